// The example of doc/embedding/application.md; examples/guest/run runs it.
// snippet:hello
import io.hotshot4j.api.app.*;
import io.hotshot4j.api.types.*;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.util.concurrent.*;
class Hello implements Application {
  static final BlockingQueue<String> DECIDED = new LinkedBlockingQueue<>();
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    return CompletableFuture.completedStage(Verdict.accept(block.parentState()));
  }
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    return CompletableFuture.runAsync(() -> block.transactions().forEach(t -> DECIDED.add(t.utf8())));
  }
  public static void main(String[] args) throws Exception {
    var keys = java.util.stream.IntStream.range(0, 4).mapToObj(Ed25519::insecureKeyPair).toList();
    var genesis = Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(keys)));
    var network = MemoryNetwork.create();
    for (var key : keys)
      HotShot.node(genesis).crypto(Ed25519.suite(key)).storage(MemoryStorage.create()).application(new Hello())
          .transport(network.endpoint(key.publicKey().toPeerId())).start().submit(Transaction.ofUtf8("hello"));
    for (var key : keys) System.out.println(DECIDED.take());
  }
}
// end:hello
