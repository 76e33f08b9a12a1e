package io.hotshot4j.examples.sequencer.node;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Measures how far the query database is behind the decided chain, from samples of both heights.
 * Backpressure starts before the node becomes unready, so that overload alone does not take all
 * nodes out of a load balancer. Thread-safe.
 */
final class QueryLag {
  /** The lag of the embedded query database above which submissions are refused. */
  static final Duration EMBEDDED_LIMIT = Duration.ofSeconds(2);

  /**
   * The lag of an external query database above which submissions are refused. It exceeds the time
   * needed to detect an unavailable server, because that is no reason to refuse submissions.
   */
  static final Duration SERVER_LIMIT = Duration.ofSeconds(10);

  /** How far the lag may exceed the limit for submissions before the node is also unready. */
  private static final Duration GRACE = Duration.ofSeconds(3);

  private static final int MAX_SAMPLES = 1_024;

  /** A decided height, and the monotonic time at which it was first observed. */
  private record Sample(long height, long nanos) {}

  // Guarded by this.
  private final Deque<Sample> unstored = new ArrayDeque<>();
  private long blocks;
  private Duration time = Duration.ZERO;

  private volatile boolean isBacklogged;
  private volatile boolean isOutdated;

  /**
   * Takes a sample of the stored and decided heights.
   *
   * @param isAvailable whether the database works; downtime does not count as lag
   */
  synchronized void observe(
      long stored, long decided, boolean isAvailable, Duration limit, long nanos) {
    while (!unstored.isEmpty() && (!isAvailable || unstored.getFirst().height() <= stored)) {
      unstored.removeFirst();
    }
    if (decided > (unstored.isEmpty() ? stored : unstored.getLast().height())) {
      long since = unstored.size() < MAX_SAMPLES ? nanos : unstored.removeLast().nanos();
      unstored.addLast(new Sample(decided, since));
    }
    blocks = Math.max(0, decided - stored);
    time = Duration.ofNanos(unstored.isEmpty() ? 0 : nanos - unstored.getFirst().nanos());
    isBacklogged = time.compareTo(limit) > 0;
    isOutdated = time.compareTo(limit.plus(GRACE)) > 0;
  }

  /** Resets the measured lag to zero. Call it when consensus has stopped. */
  void reset() {
    observe(0, 0, false, Duration.ZERO, 0);
  }

  boolean isBacklogged() {
    return isBacklogged;
  }

  /** Returns whether the query database lags so far that the node must report itself unready. */
  boolean isOutdated() {
    return isOutdated;
  }

  /** Describes the lag while submissions are refused because of it. */
  synchronized Optional<String> describe() {
    return isBacklogged
        ? Optional.of(
            "queries are %s blocks and %s s behind the chain, so submissions get status 429"
                .formatted(blocks, time.toSeconds()))
        : Optional.empty();
  }

  void bindTo(MeterRegistry registry) {
    Gauge.builder("hotshot.query.lag.blocks", this::blocks)
        .description("Number of decided blocks that queries cannot see yet.")
        .register(registry);
    Gauge.builder("hotshot.query.lag", this::seconds)
        .baseUnit("seconds")
        .description("Time since the oldest block that queries cannot see yet was decided.")
        .register(registry);
  }

  private synchronized long blocks() {
    return blocks;
  }

  private synchronized double seconds() {
    return time.toMillis() / 1e3;
  }
}
