package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.internal.app.Script;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalClusterTest {
  static final StateMachine<Long> COUNTER = (state, _, _) -> Outcome.done(state.add("n", 1));
  static final Transaction TICK = Transaction.ofUtf8("tick");

  @Test
  void servesCallsAtOnceAndToleratesOneStoppedMember() {
    LocalCluster<Long> cluster = LocalCluster.start(4, COUNTER);
    try (cluster) {
      assertEquals(1, cluster.node(0).execute(TICK).join().result());
      cluster.node(0).close();
      assertEquals(2, cluster.node(1).execute(TICK).join().result());
      assertEquals(2, cluster.node(3).read(Consistency.LINEARIZABLE, s -> s.getLong("n")).join());
    }
    for (ReplicatedState<Long> node : cluster.nodes()) {
      assertEquals(NodeReadiness.Reason.NOT_RUNNING, node.readiness().reason());
    }
  }

  @Test
  @Tag("slow")
  void closesAlthoughTheStateMachineNeverReturns() {
    CompletableFuture<Void> entered = new CompletableFuture<>();
    CompletableFuture<Outcome<Long>> released = new CompletableFuture<>();
    StateMachine<Long> blocking =
        (_, _, _) -> {
          entered.complete(null);
          return released.join();
        };
    LocalCluster<Long> cluster = LocalCluster.start(2, blocking);
    try {
      var call = cluster.node(0).execute(TICK);
      entered.join();

      assertTimeoutPreemptively(Duration.ofSeconds(30), cluster::close);
      assertThrows(CompletionException.class, call::join);
    } finally {
      released.complete(Outcome.done(0L));
    }
  }

  private record Cents(int machineVersion, boolean hasSlip) implements StateMachine<Long> {
    @Override
    public void onL1Message(Store state, L1Message message, BlockInfo block) {
      state.add(message.data().toHex(), message.gwei());
    }

    @Override
    public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
      return Outcome.done(state.getLong(block.client().encoded().toHex()));
    }

    @Override
    public boolean migrate(Store state, BlockInfo block) {
      if (hasSlip) {
        throw machineVersion == 2 ? new AssertionError("a slip") : new StackOverflowError("a slip");
      }
      state
          .scan("")
          .forEach(it -> state.put(it.getKey(), Bytes.ofLong(100 * it.getValue().toLong())));
      return true;
    }
  }

  @Test
  @Tag("slow")
  void migratesTheDepositsOfANamedWalletAndNamesAFailure() {
    try (LocalCluster<Long> cluster = LocalCluster.start(4, new Cents(1, false))) {
      for (int held = 1; held <= 20; held++) {
        cluster.deposit(Script.address(1), 1, LocalCluster.wallet("alice").publicKey().encoded());
        for (ReplicatedState<Long> node : cluster.nodes()) {
          assertEquals(held, node.l1Status().position().orElseThrow().next());
        }
      }
      for (int version : new int[] {2, 3}) {
        String named = "migration to version " + version;
        Driver.mentions(
            assertThrows(HotShotException.class, () -> cluster.upgrade(new Cents(version, true))),
            named,
            "a slip");
        Driver.mentions(
            cluster.nodes().stream().map(it -> it.l1Status().problem()).toList(), named);
        cluster.upgrade(new Cents(version, false));
      }
      cluster.node(3).close();
      cluster.upgrade(new Cents(4, false));
      assertEquals(
          20_000_000, cluster.node(1).execute(cluster.sign("alice", TICK)).join().result());
      assertEquals(0, cluster.node(1).execute(cluster.sign("bob", TICK)).join().result());
      assertThrows(IllegalArgumentException.class, () -> cluster.upgrade(new Cents(1, false)));
    }
  }

  /**
   * With this extension, a node is unready after each start until it has polled the application.
   */
  @Test
  @Tag("slow")
  void anUpgradeToleratesMembersThatHaveJustStarted() {
    try (LocalCluster<Long> cluster = LocalCluster.startWithMembers(1, new Cents(1, false))) {
      for (int version = 2; version <= 40; version++) {
        cluster.upgrade(new Cents(version, false));
        assertEquals(version, cluster.node(0).summary().machineVersion());
      }
    }
  }

  @Test
  void rejectsAnEmptyCluster() {
    assertEquals(
        "a cluster must have 1 to 4096 members, not 0",
        assertThrows(IllegalArgumentException.class, () -> LocalCluster.start(0, COUNTER))
            .getMessage());
  }

  @Test
  void withMembersAMachineCannotNameOthers() {
    StateMachine<Long> naming =
        (state, _, block) -> {
          state.nameCommittee(Committee.of(List.of(new Member(block.proposer().key(), 2))));
          return Outcome.done(1L);
        };
    try (LocalCluster<Long> cluster = LocalCluster.startWithMembers(1, naming)) {
      String failure =
          assertThrows(CompletionException.class, cluster.node(0).execute(TICK)::join).toString();
      assertTrue(failure.contains("Members"), failure);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  @Tag("slow")
  void blockTimeMovesForHooksCallsAndWallets(int size) {
    class Dated implements StateMachine<Instant> {
      @Override
      public void beginBlock(Store state, BlockInfo block) {
        state.putLong("time", block.time().toEpochMilli());
      }

      @Override
      public Outcome<Instant> execute(Store state, Transaction call, BlockInfo block) {
        return Outcome.done(block.time());
      }
    }
    Transaction call = Transaction.ofUtf8("when");
    try (var cluster = LocalCluster.start(size, new Dated())) {
      Instant due = cluster.node(0).execute(call).join().result().plus(Duration.ofDays(30));
      cluster.advanceTime(Duration.ofDays(30));
      for (var node : cluster.nodes()) {
        assertTrue(
            node.read(Consistency.LOCAL, it -> it.getLong("time")).join() >= due.toEpochMilli());
        assertFalse(node.execute(call).join().result().isBefore(due));
      }
      assertFalse(
          cluster.node(0).execute(cluster.sign("alice", call)).join().result().isBefore(due));
      assertThrows(IllegalArgumentException.class, () -> cluster.advanceTime(Duration.ofDays(-1)));
    }
  }
}
