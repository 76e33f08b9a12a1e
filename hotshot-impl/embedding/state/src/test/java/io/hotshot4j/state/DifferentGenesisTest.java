package io.hotshot4j.state;

import static io.hotshot4j.state.internal.app.Driver.mentions;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members whose {@code genesis()} differs, on a network without calls. */
@Tag("slow")
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DifferentGenesisTest {
  private static final Genesis GENESIS = Driver.withNewestRules(Driver.GENESIS);

  private final MemoryNetwork network = MemoryNetwork.create();
  private final List<ReplicatedState<Long>> nodes = new ArrayList<>();

  private record Bank(long balance) implements StateMachine<Long> {
    @Override
    public void genesis(Store state) {
      state.putLong("bank", balance);
    }

    @Override
    public Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
      return Outcome.done(0L);
    }
  }

  @AfterEach
  void close() {
    nodes.forEach(ReplicatedState::close);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void thoseWithoutAQuorumNameTheCauseAndRefuseReads(int different) {
    for (int i = 0; i < 4; i++) {
      nodes.add(
          ReplicatedState.builder(new Bank(i < different ? 1 : 2), Backend.memory())
              .genesis(GENESIS)
              .crypto(Ed25519.suite(Ed25519.insecureKeyPair(i)))
              .storage(MemoryStorage.create())
              .transport(node -> network.endpoint(node.id()))
              .options(it -> it.withViewTimeout(Duration.ofMillis(500)))
              .start());
    }
    for (ReplicatedState<Long> node : different == 1 ? nodes.subList(0, 1) : nodes) {
      while (!node.readiness().detail().contains("genesis()")) {
        LockSupport.parkNanos(10_000_000);
      }
      assertThrows(
          CompletionException.class, node.read(Consistency.LOCAL, StateView::height)::join);
    }
    if (different == 1) {
      var ended = nodes.get(0).ended().toCompletableFuture();
      mentions(assertThrows(CompletionException.class, ended::join), "genesis()", "#repair-one");
      mentions(nodes.get(0).readiness().detail(), "diverged", "genesis()");
      nodes.get(1).execute(Transaction.ofUtf8("")).join();
      nodes.get(1).read(Consistency.LOCAL, StateView::height).join();
    }
  }
}
