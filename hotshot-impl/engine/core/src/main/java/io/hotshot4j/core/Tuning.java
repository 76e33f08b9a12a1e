package io.hotshot4j.core;

import io.hotshot4j.api.types.Block;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The settings of a replica that its operator or application chooses. Members need not agree on
 * them.
 *
 * @param voteBroadcastLimit the largest committee in which it broadcasts its votes
 * @param blockSpacing the average time between blocks that are not large; zero for no limit
 * @param trailingBlock whether another block is decided after each one with transactions
 * @param validationSpread the longest time that a view waits for members that validate more slowly
 *     than this one, from 0 to 1 hour. It doubles with each failed view
 * @param needsPayload which proposals, if payloads are dispersed as shares, need their whole
 *     payload and not only their header to be validated (rule W2)
 */
public record Tuning(
    int voteBroadcastLimit,
    Duration blockSpacing,
    boolean trailingBlock,
    Optional<Duration> validationSpread,
    Predicate<Block> needsPayload) {
  /** No pacing, no limit of the spread, and dispersed blocks are validated by their headers. */
  public static final Tuning NONE =
      new Tuning(
          Limits.VOTE_TO_EVERYONE_MEMBERS, Duration.ZERO, false, Optional.empty(), _ -> false);

  /** Checks the validation spread. */
  public Tuning {
    Duration spread = validationSpread.orElse(Duration.ZERO);
    if (spread.isNegative() || spread.compareTo(Duration.ofHours(1)) > 0) {
      throw new IllegalArgumentException("the validation spread must be from 0 to 1 h: " + spread);
    }
  }

  /** Returns a copy that paces the blocks that it proposes. */
  public Tuning withPacing(Duration spacing, boolean trailing) {
    return new Tuning(voteBroadcastLimit, spacing, trailing, validationSpread, needsPayload);
  }
}
