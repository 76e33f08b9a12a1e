package io.hotshot4j.runtime.internal.pruning;

import io.hotshot4j.api.types.Block;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.function.BiPredicate;

/**
 * Describes which blocks an application keeps in the log.
 *
 * @param mayBeKept tests whether the block in its first argument may be kept while the block in its
 *     second is the latest
 * @param blocks the largest distance from the latest block at which a block can be guaranteed to be
 *     kept
 * @param age the largest age at which a block can be guaranteed to be kept
 */
public record BlockRetentionPolicy(BiPredicate<Block, Block> mayBeKept, long blocks, Duration age) {
  /**
   * Creates a policy that guarantees to keep every block that the predicate accepts, with no limit
   * on distance or age.
   */
  public static BlockRetentionPolicy of(BiPredicate<Block, Block> isKept) {
    return new BlockRetentionPolicy(isKept, Long.MAX_VALUE, ChronoUnit.FOREVER.getDuration());
  }

  /**
   * Returns whether a block this many blocks below the latest, and of this age, is within the
   * limits up to which retention can be guaranteed.
   */
  public boolean covers(long distance, long ageMillis) {
    return distance <= blocks && Duration.ofMillis(ageMillis).compareTo(age) <= 0;
  }
}
