package io.hotshot4j.query.internal.index;

import io.hotshot4j.query.TransactionPlace;

/**
 * Packs a transaction's position into a {@code long} that orders by block height, then by index in
 * the block.
 */
final class PackedPosition {
  static final long NONE = -1;

  /**
   * The number of low bits that hold a transaction's index in its block. A payload of 4 MiB has at
   * most 2^20 transactions.
   */
  private static final int INDEX_BITS = 22;

  private PackedPosition() {}

  static long of(long height, int index) {
    if (height >>> (Long.SIZE - 1 - INDEX_BITS) != 0 || index >>> INDEX_BITS != 0) {
      throw new IllegalArgumentException("cannot index position " + index + " of block " + height);
    }
    return height << INDEX_BITS | index;
  }

  /** Returns the height of a packed position, which is negative for {@link #NONE}. */
  static long height(long position) {
    return position >> INDEX_BITS;
  }

  static TransactionPlace unpack(long position) {
    return new TransactionPlace(height(position), (int) (position & ((1 << INDEX_BITS) - 1)));
  }
}
