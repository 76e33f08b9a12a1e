package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.runtimesim.QuietNetwork.Ledger;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Four whole nodes with a block period. They cast commit votes in protocol version 2. */
class BlockPeriodTest {
  private static final long SEED = 1;
  private static final long PERIOD = 1_000;
  private static final int PERIODS = 12;

  /** The time that messages, disks and the drift of clocks may add. */
  private static final long SLACK_MILLIS = 100;

  private static QuietNetwork start(int version, long viewTimeoutMillis) {
    System.out.println("seed " + SEED);
    QuietNetwork network = new QuietNetwork(SEED, 4, 4, Availability.ALL, version);
    network.net.setMostLatencyNanos(2_000_000);
    network.options =
        network.options.withTiming(
            Timing.defaults()
                .withViewTimeout(Duration.ofMillis(viewTimeoutMillis))
                .withBlockPeriod(Duration.ofMillis(PERIOD)));
    network.start(0, 1, 2, 3);
    network.require("two blocks", () -> network.machine(0).ledger.blocks.size() >= 2);
    return network;
  }

  private static long proposedMillis(Ledger ledger, long height) {
    return Objects.requireNonNull(ledger.blocks.get(height)).header().timestampMillis();
  }

  /**
   * The network is idle, has an occasional transaction, or is under load. A short timeout is
   * raised.
   */
  @ParameterizedTest
  @CsvSource({
    "1, 60000, 0",
    "1, 60000, 2300",
    "1, 60000, 50",
    "2, 60000, 0",
    "2, 60000, 2300",
    "2, 60000, 50",
    "2, 500, 2300"
  })
  void blocksAreEvenlySpacedAndFinalInTime(int version, long viewTimeout, long submitEveryMillis) {
    try (QuietNetwork network = start(version, viewTimeout)) {
      Ledger ledger = network.machine(0).ledger;
      long first = ledger.blocks.lastKey() + 1;
      long end = network.millis() + PERIODS * PERIOD;
      for (int i = 0; network.millis() < end; i++) {
        if (submitEveryMillis > 0) {
          network.submit(i % 4);
        }
        network.run(Duration.ofMillis(submitEveryMillis > 0 ? submitEveryMillis : PERIOD));
      }

      assertTrue(ledger.blocks.lastKey() - first >= PERIODS - 3, network.toString());
      assertEquals(submitEveryMillis == 0, ledger.transactions.isEmpty());
      assertEquals(0, network.node(0).status().viewsTimedOut());
      for (long height = first; height <= ledger.blocks.lastKey(); height++) {
        long gap =
            Objects.requireNonNull(ledger.decidedMillis.get(height))
                - Objects.requireNonNull(ledger.decidedMillis.get(height - 1));
        assertTrue(Math.abs(gap - PERIOD) <= SLACK_MILLIS, gap + " ms before block " + height);
        long stamps = proposedMillis(ledger, height) - proposedMillis(ledger, height - 1);
        assertTrue(Math.abs(stamps - PERIOD) <= SLACK_MILLIS, stamps + " ms between timestamps");
      }
      long begun = nextCertificate(network);
      long certified = network.node(0).status().certifiedHeight().value();
      network.require("its decide", () -> ledger.blocks.containsKey(certified));
      long wait = network.millis() - begun;
      assertTrue(Math.abs(wait - (version == 2 ? 0 : PERIOD)) <= SLACK_MILLIS, wait + " ms");
    }
  }

  /** The simulated clocks differ by up to 4 %, which is more than a timeout in such a period. */
  @ParameterizedTest
  @CsvSource({"1, 45", "2, 45", "3, 45", "4, 1800"})
  void aLeaderWithASlowClockKeepsItsViewInALongPeriod(long seed, long seconds) {
    System.out.println("seed " + seed);
    try (QuietNetwork network = new QuietNetwork(seed, 4, 4, Availability.ALL, 2)) {
      Duration period = Duration.ofSeconds(seconds);
      network.options = network.options.withTiming(Timing.defaults().withBlockPeriod(period));
      network.start(0, 1, 2, 3);
      network.run(period.multipliedBy(6));
      assertTrue(network.machine(0).ledger.blocks.size() >= 5, network.toString());
      assertEquals(0, network.node(0).status().viewsTimedOut());
    }
  }

  /** Waits until the next block is certified, and returns the time. */
  private static long nextCertificate(QuietNetwork network) {
    long before = network.node(0).status().certifiedHeight().value();
    network.require("a block", () -> network.node(0).status().certifiedHeight().value() > before);
    return network.millis();
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2, false", "1, true", "2, true"})
  void aFailedMemberDoesNotCostTheWholeViewTimeout(int version, boolean staysConnected) {
    try (QuietNetwork network = start(version, 60_000)) {
      Ledger ledger = network.machine(0).ledger;
      if (staysConnected) {
        network.net.tap = (from, _, frame) -> from == 3 ? Optional.empty() : Optional.of(frame);
      } else {
        network.kill(3);
      }
      int before = ledger.blocks.size();
      network.run(Duration.ofSeconds(40));
      assertTrue(ledger.blocks.size() - before >= 20, ledger.decidedMillis.toString());
    }
  }
}
