package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.runtimesim.node.Preparation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node does not present its own state as the network's. Node 4 is no founder. */
class StaleNodesTest {
  private static final long SEED = 3;
  private static final Duration SOON = Duration.ofSeconds(20);

  private QuietNetwork network = new QuietNetwork(SEED, 6, 4, Availability.ALL, 1);

  @AfterEach
  void close() {
    System.out.println("seed " + SEED);
    network.close();
  }

  private void found(int... nodes) {
    network.start(nodes);
    network.decide(0);
    for (int node : nodes) {
      awaitUpToDate(node);
    }
  }

  private boolean isUpToDate(int node) {
    return network.node(node).staleReason().isEmpty();
  }

  private void awaitUpToDate(int node) {
    assertTrue(
        network.runUntil(() -> isUpToDate(node), SOON),
        () -> network.node(node).staleReason() + " " + network);
  }

  private void assertStaysStale(int node, String why) {
    assertFalse(
        network.runUntil(
            () -> isUpToDate(node) || network.node(node).epochStatus().mayLeave(), SOON));
    String reason = network.node(node).staleReason().orElseThrow();
    assertTrue(reason.contains(why), reason);
  }

  /** Like a restore, this keeps the chain and drops the safety record. */
  private void startRestored(int node) {
    network.preparation = Preparation.REJOIN;
    network.start(node);
    network.preparation = Preparation.NEW_KEY;
  }

  @Test
  void aNewIdleNetworkIsUpToDate() {
    network.start(0, 1, 2, 3, 4);
    awaitUpToDate(0);
    awaitUpToDate(4);
  }

  @Test
  void aCutOffMemberIsUpToDateOnlyOnceItHasTheChangeThatItMissed() {
    found(0, 1, 2, 3, 4);
    network.kill(0);
    network.name(network.committee(1, 2, 3, 4));
    network.require("the change", () -> network.epoch(4) == 2);
    network.decide(4);
    network.kill(1, 2, 3, 4);
    network.start(0);
    assertStaysStale(0, "not connected");
    network.start(1, 2, 3, 4);
    awaitUpToDate(0);
    assertEquals(2, network.epoch(0));
  }

  @Test
  @Tag("slow")
  void aQuorumThatNeedsARestoredMemberConfirmsNothing() {
    found(0, 1, 2, 3, 4);
    network.kill(0, 1, 2, 3, 4);
    startRestored(1);
    network.start(0, 4);
    network.run(SOON);
    network.start(2);
    network.run(Duration.ofSeconds(1));
    assertTrue(network.node(0).status().connected());
    assertStaysStale(4, "to confirm");
    assertStaysStale(0, "to confirm");
    assertStaysStale(1, "rejoining");

    network.start(3);
    network.decide(0);
    network.require("the rejoin", () -> network.node(1).readiness().isReady());
    network.kill(3);
    network.run(SOON);
    List.of(0, 1, 4).forEach(this::awaitUpToDate);
    assertTrue(network.node(4).epochStatus().mayLeave());
  }

  @Test
  void aRestoredFounderDoesNotLetItsObserverLeave() {
    network = new QuietNetwork(SEED, 2, 1, Availability.ALL, 1);
    found(0, 1);
    network.kill(0, 1);
    network.start(1);
    startRestored(0);
    assertStaysStale(1, "");
    assertStaysStale(0, "rejoining");
    assertTrue(network.node(1).status().connected());
  }

  @Test
  @Tag("slow")
  void theStatusSaysWhoIsDownAndWhenThePatienceEnds() {
    found(0, 1, 2, 3);
    assertEquals(List.of(), network.node(0).epochStatus().unreachable());
    network.kill(3);
    network.name(network.committee(0, 1, 2, 4));
    network.run(SOON);
    EpochStatus status = network.node(0).epochStatus();
    assertEquals(List.of(network.key(3), network.key(4)), status.unreachable());
    assertEquals(Optional.empty(), network.node(0).staleReason());
    EpochStatus.Change change = status.change().orElseThrow();
    Instant ends = change.patienceEnds().orElseThrow();
    Duration patience = Duration.between(change.dueSince(), ends);
    assertTrue(patience.compareTo(SOON.multipliedBy(2)) > 0, patience::toString);

    Duration left = patience.minus(SOON);
    assertFalse(network.runUntil(() -> network.epoch(0) == 2, left.minusSeconds(1)));
    assertTrue(network.runUntil(() -> network.epoch(0) == 2, SOON));
  }
}
