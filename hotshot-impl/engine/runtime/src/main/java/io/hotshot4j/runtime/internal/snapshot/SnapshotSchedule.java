package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.runtime.internal.pruning.LogRetention;
import java.util.Arrays;

/**
 * Chooses the heights of automatic snapshots. One is due when the blocks since the last one are
 * twice its size, so snapshots take a fixed share of the work, whatever the size of the state.
 *
 * <p>At a height with k trailing zero bits, only the last 2^k blocks count towards that size. This
 * favors round heights, so members tend to choose the same heights, whenever they started. On the
 * application lane.
 */
final class SnapshotSchedule {
  /** The minimum bytes of blocks between two snapshots. */
  private static final long MIN_BYTES = 8 << 20;

  /** The number of empty blocks that add up to {@code MIN_BYTES}. */
  static final long BLOCKS = MIN_BYTES / LogRetention.BLOCK_BYTES;

  /**
   * One hour. At the first block of each hour, a snapshot is due after only {@code MIN_BYTES} of
   * blocks, whatever the state's size, which limits the length of a replay.
   */
  private static final long HOUR_MILLIS = 3_600_000;

  /**
   * Element k is the running total of payload bytes, {@link #payloads}, at the last height
   * divisible by 2^k.
   */
  private final long[] payloadsAt = new long[Long.SIZE];

  private long payloads;
  private long payloadsAtLast;
  private long lastHeight;
  private long hour = Long.MAX_VALUE;

  /** Restarts the count of block bytes at a snapshot's height, unless a later snapshot is known. */
  void onSnapshot(long height) {
    if (height > lastHeight) {
      lastHeight = height;
      payloadsAtLast = payloads;
    }
  }

  /** Counts a block, and returns whether a snapshot of about this size is due after it. */
  boolean onApplied(long height, long millis, int payloadBytes, long snapshotBytes) {
    payloads += payloadBytes;
    int level = Long.numberOfTrailingZeros(height);
    long window = (1L << level) * LogRetention.BLOCK_BYTES + payloads - payloadsAt[level];
    Arrays.fill(payloadsAt, 0, level + 1, payloads);
    long sinceLast = (height - lastHeight) * LogRetention.BLOCK_BYTES + payloads - payloadsAtLast;
    boolean beginsHour = millis / HOUR_MILLIS > hour;
    hour = millis / HOUR_MILLIS;
    long counted = Math.min(window, sinceLast);
    boolean isDue =
        beginsHour ? sinceLast >= MIN_BYTES : counted >= MIN_BYTES && counted / 2 >= snapshotBytes;
    if (isDue) {
      onSnapshot(height);
    }
    return isDue;
  }
}
