package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.QuietNetwork.Ledger;
import io.hotshot4j.support.internal.time.BlockSpacingCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Four whole nodes with block spacing, whose pools forward transactions to the leaders. */
class SpacedBlocksTest {
  private static final long SEED = 1;

  private static QuietNetwork start(long spacingMillis) {
    return start(spacingMillis, 0);
  }

  private static QuietNetwork start(long spacingMillis, long serversMillis) {
    System.out.println("seed " + SEED);
    QuietNetwork network = new QuietNetwork(SEED, 4, 4, Availability.ALL, 1);
    network.net.setMostLatencyNanos(2_000_000);
    network.blockSpacing = Duration.ofMillis(spacingMillis);
    network.options =
        network.options.withTiming(
            BlockSpacingCodec.of(network.options.timing(), Duration.ofMillis(serversMillis)));
    network.start(0, 1, 2, 3);
    network.decide(0);
    return network;
  }

  /** Submits 100 transactions per second to the nodes in turn, and returns when each was sent. */
  private static Map<String, Long> load(QuietNetwork network, int seconds) {
    Map<String, Long> sent = new HashMap<>();
    for (int i = 0; i < 100 * seconds; i++) {
      sent.put(network.submit(i % 4), network.millis());
      network.run(Duration.ofMillis(10));
    }
    return sent;
  }

  @Test
  void theSequencersDefaultKeepsASteadyLoadWithin20BlocksPerSecondAnd150Millis() {
    try (QuietNetwork network = start(55)) {
      Ledger ledger = network.machine(0).ledger;
      load(network, 3);
      int before = ledger.blocks.size();
      Map<String, Long> sent = load(network, 3);
      int blocks = ledger.blocks.size() - before;
      network.require("the rest", () -> ledger.transactions.containsAll(sent.keySet()));
      List<Long> waits = new ArrayList<>();
      ledger.payloads.forEach((height, payload) -> {
        long decided = Objects.requireNonNull(ledger.decidedMillis.get(height));
        payload.transactions().stream()
            .map(each -> sent.get(each.utf8()))
            .filter(Objects::nonNull)
            .forEach(since -> waits.add(decided - since));
      });
      waits.sort(null);
      long median = waits.get(waits.size() / 2);
      System.out.println(blocks + " blocks, median " + median + " ms");
      assertTrue(blocks <= 3 * 20, blocks + " blocks");
      assertTrue(median <= 150, median + " ms");
      assertEquals(0, network.node(0).status().viewsTimedOut());
    }
  }

  @Test
  void theSpacingOfACdnServerDoesNotDelayALoneTransaction() {
    try (QuietNetwork network = start(0, 1_000)) {
      long begun = network.millis();
      network.decide(0);
      assertTrue(network.millis() - begun < 100, network.millis() - begun + " ms");
    }
  }

  /** The node's own spacing, that of a CDN server, and its own in place of the server's. */
  @ParameterizedTest
  @CsvSource({"1000, 0", "0, 1000", "1000, 55"})
  void aLargeTransactionDoesNotWaitWhileSmallOnesDo(long ownMillis, long serversMillis) {
    try (QuietNetwork network = start(ownMillis, serversMillis)) {
      load(network, 2);
      network.decide(0);
      long begun = network.millis();
      String large = "x".repeat(network.genesis.maxBlockBytes() / 32 + 1);
      var _ = network.node(1).submit(Transaction.ofUtf8(large));
      network.require("it", () -> network.machine(1).ledger.transactions.contains(large));
      assertTrue(network.millis() - begun < 500, network.millis() - begun + " ms");
      network.decide(0);
      network.decide(0);
      assertTrue(network.millis() - begun > 2_000, network.millis() - begun + " ms");
    }
  }
}
