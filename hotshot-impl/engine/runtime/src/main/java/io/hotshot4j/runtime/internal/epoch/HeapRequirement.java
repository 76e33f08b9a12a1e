package io.hotshot4j.runtime.internal.epoch;

import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.runtime.internal.payload.UndecidedDataCache;
import java.util.Optional;

/** The heap that a node needs if faulty leaders fill all its caches with the largest blocks. */
public final class HeapRequirement {
  /**
   * The heap per byte of a cached block: the block itself, and as much again for each of the
   * shares, the frames in queues and the collector's free space.
   */
  private static final long BYTES_PER_BLOCK_BYTE = 4;

  /** The objects of a decoded transaction and its hash. */
  private static final long BYTES_PER_TRANSACTION = 128;

  private static final long MIB = 1 << 20;

  private HeapRequirement() {}

  /** Returns why a heap of this size is too small for these limits, or empty if it is not. */
  public static Optional<String> objection(long heapBytes, BlockLimits limits) {
    long transactions = Math.min(limits.maxTransactions(), limits.maxBlockBytes() / Integer.BYTES);
    long needed =
        UndecidedDataCache.BLOCKS_HELD
            * (BYTES_PER_BLOCK_BYTE * limits.maxBlockBytes()
                + BYTES_PER_TRANSACTION * transactions);
    if (heapBytes >= needed) {
      return Optional.empty();
    }
    // The JVM reports less than its option says, because it leaves out a survivor space.
    long advisedMib = Math.ceilDiv(needed + needed / 8, 256 * MIB) * 256;
    return Optional.of(
        "its heap of %d MiB is too small for blocks of %s, which need %d MiB: restart it with -Xmx%dm"
            .formatted(heapBytes / MIB, limits, Math.ceilDiv(needed, MIB), advisedMib));
  }
}
