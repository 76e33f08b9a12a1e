package io.hotshot4j.engine;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.View;
import java.util.Optional;

/**
 * The deterministic validity rules for an execution block that consensus must check, because the
 * execution client does not know them.
 *
 * @param minStep the least number of seconds from one timestamp to the next that this member votes
 *     for
 */
record BlockRules(ForkSchedule forks, Fees fees, int minStep) {
  /**
   * The most that an execution block's timestamp may lag behind that of the HotShot header that
   * carries it. A header may be this far ahead of the clock, and an honest leader dates its
   * execution block by the clock.
   */
  private static final long MAX_BEHIND_SECONDS = 12;

  /** The facts about a HotShot block from which the attributes of its execution block follow. */
  record Place(Epoch epoch, View view, Proposer proposer, Hash parentLeaf, long timestampMillis) {}

  /**
   * Returns the execution block timestamp closest to {@code seconds} that members would vote for.
   */
  long timestamp(Tip parent, Place place, long seconds) {
    long earliest = Math.max(parent.timestamp() + minStep, latest(place) - MAX_BEHIND_SECONDS);
    return Math.max(earliest, Math.min(seconds, latest(place)));
  }

  /**
   * Returns why this member withholds its vote from a valid block whose timestamp is too old or too
   * close to its parent's; empty if it is neither. This is not a validity rule, because the block
   * period is a local setting that may change.
   */
  Optional<String> objectionToTimestamp(ExecutionBlock block, Tip parent, Place place) {
    long behind = latest(place) - block.timestamp();
    if (isBackdated(block.timestamp(), place)) {
      return Optional.of(
          "%s is dated %d s before its HotShot block; its leader is faulty, or has a slow clock"
              .formatted(block, behind));
    }
    return block.timestamp() < parent.timestamp() + minStep
        ? Optional.of(
            block
                + " has its parent's timestamp; check that all members have the same block period")
        : Optional.empty();
  }

  /**
   * Returns whether an execution block's timestamp is too far behind that of its HotShot block for
   * members to vote for it.
   */
  static boolean isBackdated(long timestamp, Place place) {
    return timestamp < latest(place) - MAX_BEHIND_SECONDS;
  }

  private static long latest(Place place) {
    return place.timestampMillis() / 1000;
  }

  /** Describes the first validity rule that {@code block} breaks; empty if it breaks none. */
  Optional<String> violation(ExecutionBlock block, Tip parent, Place place) {
    if (!block.parentHash().equals(parent.id().hash())
        || block.number() != parent.id().number() + 1) {
      return Optional.of(
          "%s has the parent %s, but must follow %s"
              .formatted(block, block.parentHash(), parent.id()));
    }
    long earliest = parent.timestamp();
    if (block.timestamp() < earliest || block.timestamp() > latest(place)) {
      return Optional.of(
          "%s has the timestamp %d, but it must be from %d to %d"
              .formatted(block, block.timestamp(), earliest, latest(place)));
    }
    if (!block.requests().isEmpty() && !forks.at(block.timestamp()).hasRequests()) {
      return Optional.of(block + " has execution requests, but Prague has not begun");
    }
    Attributes actual = block.fields().attributes();
    Attributes expected = fees.expected(parent, place, actual);
    return differs(
            block,
            "fee recipient",
            "0x" + actual.feeRecipient().toHex(),
            "0x" + expected.feeRecipient().toHex())
        .or(() -> differs(block, "prevRandao", actual.prevRandao(), expected.prevRandao()))
        .or(() -> differs(block, "beacon root", actual.beaconRoot(), expected.beaconRoot()));
  }

  private static Optional<String> differs(
      ExecutionBlock block, String name, Object actual, Object expected) {
    return actual.equals(expected)
        ? Optional.empty()
        : Optional.of(
            "%s has the %s %s, but it must be %s".formatted(block, name, actual, expected));
  }
}
