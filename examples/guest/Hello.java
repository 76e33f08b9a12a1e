// The bare engines of doc/embedding/transports.md; examples/guest/run runs them.
import io.hotshot4j.api.app.*;
import io.hotshot4j.api.types.*;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;

final BlockingQueue<String> decided = new LinkedBlockingQueue<>();

class MyApplication implements Application {
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    return CompletableFuture.completedStage(Verdict.accept(block.parentState()));
  }
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    return CompletableFuture.runAsync(() -> block.transactions().forEach(t -> decided.add(t.utf8())));
  }
}

void main() throws InterruptedException {
  var keys = IntStream.range(0, 4).mapToObj(Ed25519::insecureKeyPair).toList();
  var genesis = Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(keys)));
  var network = MemoryNetwork.create();
  for (var key : keys)
    HotShot.node(genesis).crypto(Ed25519.suite(key)).storage(MemoryStorage.create()).application(new MyApplication())
        .transport(network.endpoint(key.publicKey().toPeerId())).start().submit(Transaction.ofUtf8("hello"));
  for (var _ : keys) IO.println(decided.take());
}
