package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.types.Block;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.function.BiPredicate;

/**
 * The blocks that an application keeps in the log.
 *
 * @param mayBeKept whether its first block may be kept when its second is the latest
 * @param blocks no block further from the latest is certain to be kept
 * @param age no older block is certain to be kept
 */
public record RetainedHistory(BiPredicate<Block, Block> mayBeKept, long blocks, Duration age) {
  /** Describes a retention whose predicate is exact. */
  public static RetainedHistory of(BiPredicate<Block, Block> isKept) {
    return new RetainedHistory(isKept, Long.MAX_VALUE, ChronoUnit.FOREVER.getDuration());
  }

  /** Returns whether a block of this distance and age is within both limits. */
  public boolean covers(long distance, long ageMillis) {
    return distance <= blocks && Duration.ofMillis(ageMillis).compareTo(age) <= 0;
  }
}
