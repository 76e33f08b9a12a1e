package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockHeight;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The block of a lone transaction decides the empty block before it, which needs no own sync. */
class SharedSyncTest {
  private static final long SEED = 1;

  private final QuietNetwork network = new QuietNetwork(SEED, 4, 4, Availability.ALL, 1);
  private BlockHeight empty = BlockHeight.GENESIS;

  @BeforeEach
  void decideTheEmptyBlock() {
    System.out.println("seed " + SEED);
    network.net.setMostLatencyNanos(2_000_000);
    network.start(0, 1, 2, 3);
    network.decide(0);
    network.run(Duration.ofSeconds(1));
    empty = network.node(0).status().decidedHeight().next();
    var view = network.node(0).status().view();
    network.submit(0);
    network.require("the decision", () -> network.node(0).status().view().isAfter(view));
  }

  @AfterEach
  void close() {
    network.close();
  }

  private boolean isDurable(BlockHeight height) {
    return network.node(0).decided(height).isPresent();
  }

  private boolean isApplied() {
    return network.machine(0).ledger.blocks.containsKey(empty.value());
  }

  @Test
  void bothDecisionsBecomeDurableTogether() {
    network.require("the sync", () -> isDurable(empty));
    assertTrue(isDurable(empty.next()));
  }

  @Test
  void theEmptyBlockIsAppliedSoonIfNoDecisionFollows() {
    network.kill(1, 2, 3);
    assertFalse(network.runUntil(this::isApplied, Duration.ofMillis(40)));
    assertTrue(network.runUntil(this::isApplied, Duration.ofMillis(40)));
  }

  @Test
  void aPowerLossOfAllNodesDoesNotChangeTheDeferredDecision() {
    var decided = network.machine(0).ledger.proofs.lastEntry().getValue().child().commitment();
    for (int node = 0; node < 4; node++) {
      network.machine(node).losePower();
    }
    network.start(0, 1, 2, 3);
    network.require("the block", this::isApplied);
    assertEquals(decided, network.node(0).decided(empty).orElseThrow().block().commitment());
  }
}
