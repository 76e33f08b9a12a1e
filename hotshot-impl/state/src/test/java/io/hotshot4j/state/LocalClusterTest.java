package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LocalClusterTest {
  static final StateMachine<Long> COUNTER = (state, tx, block) -> Outcome.done(state.add("n", 1));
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
        (state, tx, block) -> {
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

  @Test
  void rejectsAnEmptyCluster() {
    assertEquals(
        "a cluster must have 1 to 4096 members, not 0",
        assertThrows(IllegalArgumentException.class, () -> LocalCluster.start(0, COUNTER))
            .getMessage());
  }
}
