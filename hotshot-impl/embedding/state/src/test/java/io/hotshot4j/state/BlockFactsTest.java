package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.receipt.BlockReceipt;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A machine and its readers see the genesis, the time and the request, also in a replay. */
@Timeout(60)
class BlockFactsTest {
  private static final Transaction CALL = Transaction.ofUtf8("call");

  @TempDir private Path directory;

  private record Seen(Instant time, Optional<Hash> request, long work) {}

  private static final class Recorder implements StateMachine<Seen> {
    @Override
    public void genesis(Store state) {
      state.put("data", StateRules.applicationData(state.genesis()));
      state.putLong("born", state.time().toEpochMilli());
    }

    @Override
    public Admission check(StateView state, Transaction transaction, PublicKey client) {
      boolean isLate = transaction.utf8().equals("early") && state.time().isAfter(Instant.EPOCH);
      return isLate ? Admission.refuse("too late") : Admission.accept();
    }

    @Override
    public Outcome<Seen> execute(Store state, Transaction transaction, BlockInfo block) {
      long before = state.workUsed();
      String facts = state.time() + " " + block.requestId() + " " + state.genesis().hash();
      Seen seen = new Seen(state.time(), block.requestId(), state.workUsed() - before);
      state.put("facts", Bytes.ofUtf8(facts));
      return Outcome.done(seen);
    }
  }

  private ReplicatedState<Seen> start() {
    NodeHome home = NodeHome.of(directory);
    Genesis plain = Genesis.of(Committee.ofEqualStake(List.of(home.publicKey())));
    return ReplicatedState.builder(new Recorder(), Backend.memory())
        .home(home)
        .genesis(StateRules.newest(plain.withApplication(Bytes.ofUtf8("alice=5")), new Recorder()))
        .transport(run -> MemoryNetwork.create().endpoint(run.id()))
        .start();
  }

  private static String text(ReplicatedState<?> node, String key) {
    return node.read(Consistency.LINEARIZABLE, state -> state.get(key).orElseThrow().utf8()).join();
  }

  @Test
  void allAgreeWithTheChain() {
    String facts;
    try (var node = start()) {
      Request request = node.prepare(CALL);
      Applied<Seen> done = node.execute(request).join();
      Consistency then = Consistency.at(done.height());
      List<BlockReceipt> receipts = node.receipts(then, BlockHeight.GENESIS, 1000).join();
      assertEquals(done.height().value(), receipts.size());
      Instant time = receipts.getLast().time();
      assertEquals(new Seen(time, Optional.of(request.id()), 0), done.result());
      assertEquals(time, node.read(then, StateView::time).join());
      assertEquals("alice=5", text(node, "data"));
      assertEquals(0, node.read(then, state -> state.getLong("born")).join());

      PublicKey client = NodeHome.of(directory).publicKey();
      Seen simulated = node.simulate(Consistency.LOCAL, client, CALL).join().result();
      assertEquals(Optional.of(Hash.ZERO), simulated.request());
      var early = node.execute(Transaction.ofUtf8("early"));
      Throwable refusal = assertThrows(CompletionException.class, early::join).getCause();
      assertEquals(
          RequestException.Reason.NOT_ADMITTED,
          assertInstanceOf(RequestException.class, refusal).reason());
      facts = text(node, "facts");
    }
    try (var replayed = start()) {
      assertEquals(facts, text(replayed, "facts"));
    }
  }
}
