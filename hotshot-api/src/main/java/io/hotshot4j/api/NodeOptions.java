package io.hotshot4j.api;

import java.time.Duration;

/**
 * The local settings of a node. None of them is part of the genesis.
 *
 * @param timing when the node proposes and times out
 * @param pool the limits of the transaction pool
 * @param verifyThreads the number of signature verification threads, 0 to 64; 0 verifies on the
 *     replica thread, which is fastest on up to 4 cores
 * @param retainedBlocks the number of decided blocks to keep below the last applied one, {@link
 *     #RETAIN_ALL} or {@link #AUTOMATIC}. The node also keeps the blocks that its next start needs:
 *     those above its latest snapshot or, without snapshots, above the application's {@linkplain
 *     io.hotshot4j.api.app.Application#durableHeight durable state}. It refuses to prune for an
 *     application that has neither
 * @param snapshotEvery the number of blocks between application snapshots, or {@link #AUTOMATIC}.
 *     With 0, snapshots are automatic if the node needs them to prune, and otherwise off. Some are
 *     skipped if a state that is streamed in chunks is large
 * @param maxSnapshotBytes the size limit for snapshots taken or restored from a peer; the heap must
 *     be able to hold a few snapshots of this size. It does not apply to streamed snapshots
 * @param retrieval whether to fetch missing payloads of decided blocks from peers, if payloads are
 *     dispersed. If not, the node fetches only those that may contain its pending transactions
 */
public record NodeOptions(
    Timing timing,
    PoolLimits pool,
    int verifyThreads,
    long retainedBlocks,
    long snapshotEvery,
    int maxSnapshotBytes,
    boolean retrieval) {
  /** The value of {@link #retainedBlocks} that keeps every decided block. */
  public static final long RETAIN_ALL = Long.MAX_VALUE;

  /**
   * The value of {@link #retainedBlocks} or {@link #snapshotEvery} that makes the node decide by
   * elapsed time and size instead of a block count. It is the default for a state machine.
   * Automatic retention is not available with dispersed payloads.
   *
   * <p>The node retains the blocks of the last hour, up to 1 GiB or a quarter of the free disk
   * space, and in any case the last 64 MiB, and without snapshots the last 10,000 blocks.
   *
   * <p>It takes a snapshot once the blocks since the last one have about 2 to 4 times that
   * snapshot's size, and otherwise hourly, but never for less than 8 MiB of blocks.
   *
   * <p>For these sizes, a block counts as its payload plus 1 KiB, or only the 1 KiB if it was
   * applied before the node's start. A storage that reports no free space keeps the minimum of
   * blocks.
   */
  public static final long AUTOMATIC = Long.MAX_VALUE / 3;

  /** The largest allowed value of {@link #maxSnapshotBytes}: 1 GiB. */
  public static final int MOST_SNAPSHOT_BYTES = 1 << 30;

  private static final int DEFAULT_SNAPSHOT_BYTES = 64 << 20;

  private static final NodeOptions DEFAULTS =
      new NodeOptions(
          Timing.defaults(), PoolLimits.defaults(), 0, RETAIN_ALL, 0, DEFAULT_SNAPSHOT_BYTES, true);

  /** Throws an {@link IllegalArgumentException} if a value is out of range. */
  public NodeOptions {
    if (verifyThreads < 0 || verifyThreads > 64) {
      throw new IllegalArgumentException("verify threads must be 0 to 64: " + verifyThreads);
    }
    if (retainedBlocks < 0) {
      throw new IllegalArgumentException("retained blocks must not be negative: " + retainedBlocks);
    }
    if (snapshotEvery < 0) {
      throw new IllegalArgumentException(
          "snapshot interval must not be negative: " + snapshotEvery);
    }
    if (maxSnapshotBytes < 1 || maxSnapshotBytes > MOST_SNAPSHOT_BYTES) {
      throw new IllegalArgumentException(
          "snapshot limit must be 1 to " + MOST_SNAPSHOT_BYTES + " bytes: " + maxSnapshotBytes);
    }
  }

  /**
   * Returns the defaults: default timing and pool limits, verification on the replica thread, no
   * pruning, no snapshots, and retrieval enabled.
   */
  public static NodeOptions defaults() {
    return DEFAULTS;
  }

  /** Returns a copy with this timing. */
  public NodeOptions withTiming(Timing other) {
    return new NodeOptions(
        other, pool, verifyThreads, retainedBlocks, snapshotEvery, maxSnapshotBytes, retrieval);
  }

  /** Returns a copy with this upper limit for the adaptive view timeout (default 60 s). */
  public NodeOptions withViewTimeout(Duration timeout) {
    return withTiming(timing.withViewTimeout(timeout));
  }

  /** Returns a copy with these pool limits. */
  public NodeOptions withPool(PoolLimits limits) {
    return new NodeOptions(
        timing, limits, verifyThreads, retainedBlocks, snapshotEvery, maxSnapshotBytes, retrieval);
  }

  /** Returns a copy with this number of signature verification threads. */
  public NodeOptions withVerifyThreads(int threads) {
    return new NodeOptions(
        timing, pool, threads, retainedBlocks, snapshotEvery, maxSnapshotBytes, retrieval);
  }

  /** Returns a copy that retains this number of decided blocks. */
  public NodeOptions withRetainedBlocks(long blocks) {
    return new NodeOptions(
        timing, pool, verifyThreads, blocks, snapshotEvery, maxSnapshotBytes, retrieval);
  }

  /**
   * Returns a copy with this snapshot interval, in blocks.
   *
   * <p>Use the same interval on all members, so that they can continue each other's streamed
   * downloads. Other downloads start again after a failure. If the state is streamed in chunks and
   * has 4 MiB or more, the node skips some snapshots: with 1 GiB, a node takes at most about one
   * snapshot every 9 minutes, and fewer if taking one is slow. A member sends snapshots to current
   * and next members at 64 MiB/s in total.
   *
   * <p>If the application fails to take a snapshot, the node tries again after 1, 2, 4 ... blocks,
   * or at the next block if the failure was at an empty one. A snapshot above 1 MiB must leave 16
   * MiB plus a quarter of its size free, at most 1 GiB. Otherwise the node logs the shortage, keeps
   * its previous snapshot and the blocks above that, and tries again later.
   */
  public NodeOptions withSnapshotEvery(long blocks) {
    return new NodeOptions(
        timing, pool, verifyThreads, retainedBlocks, blocks, maxSnapshotBytes, retrieval);
  }

  /** Returns a copy with this snapshot size limit, in bytes (default 64 MiB). */
  public NodeOptions withMaxSnapshotBytes(int bytes) {
    return new NodeOptions(
        timing, pool, verifyThreads, retainedBlocks, snapshotEvery, bytes, retrieval);
  }

  /** Returns a copy with retrieval of missing payloads enabled or disabled. */
  public NodeOptions withRetrieval(boolean wanted) {
    return new NodeOptions(
        timing, pool, verifyThreads, retainedBlocks, snapshotEvery, maxSnapshotBytes, wanted);
  }
}
