package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtimesim.internal.link.Links;
import io.hotshot4j.runtimesim.node.Preparation;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Observers miss 30 s of 100 KB/s, and catch up while the load lasts. The seed is 1. */
@Tag("slow")
class LaggingObserversTest {
  private static final int MEMBERS = 4;
  private static final int OBSERVERS = 100;
  private static final int TRANSACTION_BYTES = 10_000;
  private static final Duration GAP = Duration.ofMillis(100);

  private final QuietNetwork network =
      new QuietNetwork(1, MEMBERS + OBSERVERS, MEMBERS, Availability.ALL, 1);
  private final long[] rangeBytes = new long[MEMBERS];
  private long submitted;

  @AfterEach
  void close() {
    network.close();
  }

  private void begin(int observers) {
    network.net.setMostLatencyNanos(0); // Small frames keep their order, as on real connections.
    network.net.setAddedLatencyNanos(20_000_000);
    network.segmentBytes = 256 << 10;
    network.blockSpacing = Duration.ofMillis(55);
    network.start(0, 1, 2, 3);
    load(Duration.ofSeconds(30));
    network.preparation = Preparation.NONE;
    IntStream.range(MEMBERS, MEMBERS + observers).forEach(i -> network.machine(i).start());
  }

  private void load(Duration time) {
    for (long left = time.dividedBy(GAP); left > 0; left--) {
      byte[] bytes = ByteBuffer.allocate(TRANSACTION_BYTES).putLong(submitted++).array();
      var _ = network.node(0).submit(Transaction.of(Bytes.wrap(bytes)));
      network.run(GAP);
    }
  }

  private long height(int node) {
    return network.machine(node).ledger.blocks.size();
  }

  private boolean isUpToDate(int node) {
    return height(0) - height(node) < 8 && network.node(node).readiness().isReady();
  }

  @Test
  @Tag("full")
  void aHundredObserversAreReadyWithinAMinute() {
    assertReadyWithin(OBSERVERS, 60);
  }

  /** At 1 MiB/s from each member, this would take over 15 s. */
  @Test
  void twentyObserversAreReadyWithinTenSeconds() {
    assertReadyWithin(20, 10);
  }

  private void assertReadyWithin(int observers, int limit) {
    network.net.tap =
        (from, _, frame) -> {
          if (from < MEMBERS && WireCodec.isRangeResponse(Bytes.wrap(frame))) {
            rangeBytes[from] += frame.remaining();
          }
          return Optional.of(frame);
        };
    begin(observers);
    int seconds = 0;
    for (; !IntStream.range(MEMBERS, MEMBERS + observers).allMatch(this::isUpToDate); seconds++) {
      assertTrue(seconds < limit, network::toString);
      load(Duration.ofSeconds(1));
    }
    System.out.printf("ready after %d s; sent %s%n", seconds, Arrays.toString(rangeBytes));
    var sent = Arrays.stream(rangeBytes).summaryStatistics();
    assertTrue(sent.getMax() < 0.4 * sent.getSum(), sent::toString);
  }

  /** Only ranges reach the observers, as a relay makes their copies of the broadcasts. */
  @Test
  void theyDelayNoVoteOnAnUplinkOfTenMegabits() {
    IntStream.range(0, MEMBERS).forEach(i -> network.net.setBandwidth(i, 10 * Links.MEGABIT));
    network.net.tap =
        (_, to, frame) ->
            Optional.of(frame)
                .filter(it -> to < MEMBERS || WireCodec.isRangeResponse(Bytes.wrap(it)));
    begin(30);
    long before = height(0);
    long views = network.node(0).status().view().value();
    load(Duration.ofSeconds(15));
    long blocks = height(0) - before;
    long fetched = IntStream.range(MEMBERS, MEMBERS + 30).mapToLong(this::height).sum();
    System.out.printf("%d blocks in 30 s, then %d in 15 s; %d fetched%n", before, blocks, fetched);
    assertTrue(fetched > 3_000, fetched + " blocks fetched");
    // Each of a view's three hops may wait for the segment of 13 ms that the link is sending.
    assertTrue(15_000 / blocks < 30_000 / before + 3 * 13, blocks + " blocks after " + before);
    assertEquals(network.node(0).status().view().value() - views, blocks, 2, "failed views");
  }
}
