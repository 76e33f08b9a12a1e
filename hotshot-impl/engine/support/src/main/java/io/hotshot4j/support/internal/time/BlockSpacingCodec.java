package io.hotshot4j.support.internal.time;

import io.hotshot4j.api.Timing;
import java.time.Duration;

/**
 * Encodes the block spacing (a rate limit, as the time per block) in a {@link Timing}, which is
 * what the CDN server sends and a node stores. The minimum propose time is set to the spacing minus
 * 1 ns; options are whole microseconds, so no explicit minimum has such a value. A node that does
 * not decode the spacing waits that long in each view, which keeps its blocks within about the same
 * rate.
 */
public final class BlockSpacingCodec {
  /** The longest block spacing that can be set. */
  public static final Duration LONGEST = Duration.ofSeconds(1);

  private BlockSpacingCodec() {}

  /**
   * Returns a copy of the timing whose minimum propose time encodes the spacing, which must be
   * whole microseconds. The spacing is capped at the maximum propose time.
   */
  public static Timing of(Timing timing, Duration spacing) {
    Duration most = timing.maxProposeTime();
    long nanos = Math.min(spacing.toNanos(), most.toNanos());
    return timing.withProposeTimes(Duration.ofNanos(Math.max(0, nanos - 1)), most);
  }

  /** Returns the block spacing that is encoded in a timing's minimum propose time, or zero. */
  public static Duration spacing(Timing timing) {
    Duration spacing = timing.minProposeTime().plusNanos(1);
    boolean isMarked = spacing.getNano() % 1000 == 0;
    return isMarked && spacing.compareTo(LONGEST) <= 0 ? spacing : Duration.ZERO;
  }

  /** Returns the timing without the block spacing that its minimum propose time may encode. */
  public static Timing withoutSpacing(Timing timing) {
    return spacing(timing).isZero() ? timing : of(timing, Duration.ZERO);
  }
}
