import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.transport.cdn.CdnClient;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;

/** Creates keys and a genesis, and runs a CDN server or a member. */
void main(String[] args) throws Exception {
  Path path = Path.of(args[1]);
  switch (args[0]) {
    case "key" -> IO.println(NodeHome.of(path).publicKey());
    case "genesis" -> {
      List<PublicKey> keys = Stream.of(args).skip(2).map(PublicKey::parse).toList();
      Genesis genesis = Genesis.of(Committee.ofEqualStake(keys)).withChainId(7);
      GenesisFile.write(path, genesis);
    }
    case "cdn" -> {
      Genesis genesis = GenesisFile.read(path);
      var options = CdnServerOptions.of(Integer.parseInt(args[2]), genesis.committee().size());
      CdnServer.start(options.withGenesis(genesis), Ed25519.verifier());
      Thread.currentThread().join(); // until the process is killed
    }
    case "run" -> {
      try (Node node = builder(args).start()) {
        Runtime.getRuntime().addShutdownHook(new Thread(node::close));
        node.engine().submit(Transaction.ofUtf8("hello from " + path));
        node.ended().toCompletableFuture().join(); // throws if the node fails
      }
    }
    default -> throw new IllegalArgumentException("expected key, genesis, cdn or run");
  }
}

/** The arguments are: run HOME GENESIS URL. */
Node.Builder builder(String... args) {
  return Node.builder(NodeHome.of(Path.of(args[1])))
      .genesis(Path.of(args[2]))
      .transport(run -> CdnClient.connect(run, args[3]))
      .application(_ -> new MyApplication());
}

class MyApplication implements Application {
  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    return CompletableFuture.completedStage(Verdict.accept(block.parentState()));
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    block.transactions().forEach(transaction -> IO.println(transaction.utf8()));
    return CompletableFuture.completedStage(null);
  }
}
