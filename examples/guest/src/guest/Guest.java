package guest;

import com.google.protobuf.Timestamp;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.cdn.CdnClient;
import io.hotshot4j.transport.cdn.CdnClientListener;
import io.hotshot4j.transport.cdn.CdnClientOptions;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import io.hotshot4j.transport.tcp.FallbackTransport;
import io.hotshot4j.transport.tcp.MeshOptions;
import io.hotshot4j.transport.tcp.MeshTransport;
import io.netty.channel.nio.NioEventLoopGroup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Uses its own protobuf and Netty, and runs four members that meet at a CDN server and then do
 * without it.
 */
public final class Guest {
  private static final int MEMBERS = 4;

  private final BlockingQueue<String> decided = new LinkedBlockingQueue<>();
  private final List<CdnClient> clients = new ArrayList<>();
  private final List<MeshTransport> meshes = new ArrayList<>();
  private final List<HotShotNode> nodes = new ArrayList<>();

  /** Fails unless every member decides the transaction. An argument adds the Engine API check. */
  public static void main(String[] arguments) throws Exception {
    if (arguments.length > 0) {
      EngineCheck.run();
    }
    Timestamp sent = Timestamp.newBuilder().setSeconds(1_800_000_000).build();
    String text = "at " + Timestamp.parseFrom(sent.toByteArray()).getSeconds();
    NioEventLoopGroup loops = new NioEventLoopGroup(1);
    try {
      loops.submit(() -> new Guest().decide(text)).get(60, TimeUnit.SECONDS);
    } finally {
      loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    }
    System.out.printf(
        "Java %s, %s path, %s, %s: decided%n",
        Runtime.version().feature(),
        Guest.class.getModule().isNamed() ? "module" : "class",
        jar(Timestamp.class),
        jar(NioEventLoopGroup.class));
  }

  /** Runs four members until each has decided this text, and closes them. */
  public Void decide(String text) throws Exception {
    try (CdnServer server =
        CdnServer.start(
            CdnServerOptions.of(0, MEMBERS).withStartDelay(Duration.ZERO), Ed25519.verifier())) {
      for (int i = 0; i < MEMBERS; i++) {
        KeyPair key = Ed25519.insecureKeyPair(i);
        CdnAddress address = CdnAddress.parse("tcp://127.0.0.1:" + server.port());
        clients.add(
            CdnClient.create(CdnClientOptions.of(address, Ed25519.signer(key), 0), new Quiet()));
      }
      for (int i = 0; i < MEMBERS; i++) {
        CdnClient client = clients.get(i);
        Genesis genesis = client.network().toCompletableFuture().get().genesis();
        CryptoSuite crypto = Ed25519.suite(Ed25519.insecureKeyPair(i));
        meshes.add(MeshTransport.open(MeshOptions.of(genesis, crypto)));
        nodes.add(
            HotShot.node(genesis)
                .crypto(crypto)
                .transport(FallbackTransport.of(meshes.get(i), client.transport()))
                .storage(MemoryStorage.create())
                .application(new Host())
                .start());
      }
      while (meshes.stream().anyMatch(mesh -> mesh.status().connected().size() < MEMBERS - 1)
          || !nodes.stream().allMatch(node -> node.readiness().isReady())) {
        Thread.sleep(20);
      }
      clients.forEach(CdnClient::close);
      nodes.getFirst().submit(Transaction.ofUtf8(text));
      for (int i = 0; i < MEMBERS; i++) {
        String got = decided.poll(30, TimeUnit.SECONDS);
        if (!text.equals(got)) {
          throw new AssertionError("decided: " + got);
        }
      }
      return null;
    } finally {
      nodes.forEach(HotShotNode::close);
      clients.forEach(CdnClient::close);
    }
  }

  private static Path jar(Class<?> type) throws Exception {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).getFileName();
  }

  private final class Host implements Application {
    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      return CompletableFuture.completedStage(Verdict.accept(block.parentState()));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      block.transactions().stream().map(Transaction::utf8).forEach(decided::add);
      return CompletableFuture.completedStage(null);
    }
  }

  private static final class Quiet implements CdnClientListener {
    @Override
    public void onConnected(CdnAddress address) {}

    @Override
    public void onDisconnected(String reason) {}

    @Override
    public void onProgress(int connected, int expected) {}

    @Override
    public void onNotice(String text) {}
  }
}
