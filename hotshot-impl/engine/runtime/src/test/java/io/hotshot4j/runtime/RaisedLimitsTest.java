package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtime.internal.epoch.EpochSettings;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole nodes raise the limits of their blocks. */
@Tag("slow")
class RaisedLimitsTest {
  private static final BlockLimits HIGHER = new BlockLimits(512 << 10, 100);

  /** Longer than any frame of the first epoch. */
  private static final int LARGE = 400 << 10;

  private static ChangingNetwork network(int daCommittee) {
    var network = new ChangingNetwork(new Availability(daCommittee));
    network.genesis = network.genesis.withMaxBlockBytes(1024).withMaxTransactions(1);
    return network;
  }

  private static SubmitResult submit(HotShotNode node, String text) {
    return node.submit(Transaction.ofUtf8(text)).toCompletableFuture().join();
  }

  private static void raise(ChangingNetwork network) {
    network.name(HIGHER);
    awaitRaise(network);
  }

  private static void awaitRaise(ChangingNetwork network) {
    network.await("the raise", node -> node.epochStatus().membership().limits().equals(HIGHER));
  }

  private static String decideLarge(ChangingNetwork network, int node, String letter) {
    String text = letter.repeat(LARGE);
    Await.until(
        "the pool's limit", () -> submit(network.node(node), text) == SubmitResult.ACCEPTED);
    awaitEverywhere(network, text);
    return text;
  }

  private static void awaitEverywhere(ChangingNetwork network, String text) {
    Await.until(
        () -> "the large transaction" + network,
        () ->
            network.nodes.keySet().stream()
                .allMatch(i -> network.roster(i).transactions().contains(text)));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void largerBlocksReachRunningRestartedLaggingAndNewNodes(int daCommittee) {
    try (var network = network(daCommittee)) {
      network.start(0, 1, 2, 3, 4);
      network.awaitProgress();
      assertEquals(SubmitResult.TOO_LARGE, submit(network.node(0), "a".repeat(LARGE)));
      network.stop(4);
      raise(network);
      String first = decideLarge(network, 0, "a");

      network.stop(0, 1, 2, 3);
      network.start(0, 1, 2, 3);
      decideLarge(network, 3, "b");
      network.start(4, 5);
      awaitEverywhere(network, first);
      decideLarge(network, 4, "c");
      assertEquals(new Epoch(2), network.node(5).epochStatus().membership().epoch());
    }
  }

  @Test
  void theLimitOnTransactionsRisesToo() {
    try (var network = network(0)) {
      network.start(0, 1, 2, 3);
      raise(network);
      network.awaitProgress();
      network.stop(2, 3);
      List<String> texts = List.of("a", "b", "c", "d", "e", "f", "g", "h", "i", "j");
      texts.forEach(text -> assertEquals(SubmitResult.ACCEPTED, submit(network.node(0), text)));
      network.start(2, 3, 4);
      texts.forEach(text -> awaitEverywhere(network, text));
      long height = network.node(4).status().decidedHeight().value();
      assertTrue(
          LongStream.rangeClosed(1, height)
              .mapToObj(h -> network.node(4).decided(new BlockHeight(h)).orElseThrow().block())
              .anyMatch(block -> block.header().transactionCount() > 1));
    }
  }

  @Test
  void aNewNodeJoinsFromASnapshotAboveTheRaise() {
    try (var network = network(0)) {
      network.options = network.options.withSnapshotEvery(1).withRetainedBlocks(1000);
      network.start(0, 1, 2, 3);
      raise(network);
      decideLarge(network, 0, "a");
      long root = network.node(0).epochStatus().membership().root().height().value();
      network.start(4);
      decideLarge(network, 1, "b");
      assertTrue(network.roster(4).restoredAt > root);
    }
  }

  @Test
  void aMemberWithASmallHeapSaysSoAndHoldsUpOnlyTheRaise() {
    try (var network = network(0)) {
      network.heapBytes.put(3, 32L << 20);
      network.start(0, 1, 2, 3, 4);
      network.name(HIGHER, 0, 1, 3, 4);
      network.await(
          "the new members, with the raise waiting for one",
          node ->
              node.epochStatus().membership().epoch().equals(new Epoch(2))
                  && node.epochStatus().change().filter(it -> it.ready().size() == 3).isPresent());
      Await.until("the obstacle", () -> change(network, 3).obstacle().isPresent());
      network.awaitProgress();
      EpochStatus.Change change = change(network, 3);
      assertEquals(network.genesis.limits(), network.node(0).epochStatus().membership().limits());
      assertEquals(HIGHER, change.limits());
      assertEquals(List.of(network.key(3)), change(network, 0).missing());
      assertEquals(Optional.empty(), change.patienceEnds());
      assertTrue(change.obstacle().orElseThrow().contains("heap of 32 MiB"), change::toString);

      network.stop(3);
      network.heapBytes.clear();
      network.start(3);
      awaitRaise(network);
      decideLarge(network, 3, "a");
    }
  }

  private static EpochStatus.Change change(ChangingNetwork network, int node) {
    return network.node(node).epochStatus().change().orElseThrow();
  }

  @Test
  void limitsNamedUnderVersion3RiseAfterTheUpgrade() {
    try (var network = network(0)) {
      network.genesis = network.genesis.withProtocolVersion(3);
      network.start(0, 1, 2, 3);
      network.name(HIGHER);
      network.awaitProgress();
      network.awaitProgress();
      assertEquals(Optional.empty(), network.node(0).epochStatus().change());

      network.settings =
          new EpochSettings(4, 4, EpochSettings.DEFAULT_CHANGE_TIMEOUT, Optional.empty());
      for (int member = 0; member < 4; member++) {
        network.stop(member);
        network.start(member);
      }
      awaitRaise(network);
      assertEquals(new Epoch(3), network.node(0).epochStatus().membership().epoch());
    }
  }
}
