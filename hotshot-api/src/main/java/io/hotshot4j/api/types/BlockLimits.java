package io.hotshot4j.api.types;

import java.util.Optional;

/**
 * The most that a block may hold. The genesis names the limits of the first epoch, and from
 * protocol version 4 on the end of an epoch may raise them. {@link Membership#limits} has those of
 * an epoch.
 *
 * @param maxBlockBytes the maximum size of an encoded payload, from 1,024 to {@link
 *     Genesis#MOST_BLOCK_BYTES}
 * @param maxTransactions the maximum number of transactions, at least 1
 */
public record BlockLimits(int maxBlockBytes, int maxTransactions) {
  /**
   * The highest number to which {@link #maxTransactions} can be raised. A genesis may name more.
   */
  public static final int MAX_TRANSACTIONS = 1_000_000;

  static final int ENCODED_LENGTH = 2 * Integer.BYTES;

  /** Throws an {@link IllegalArgumentException} if a value is out of range. */
  public BlockLimits {
    requireInRange(maxBlockBytes, maxTransactions);
  }

  static void requireInRange(int maxBlockBytes, int maxTransactions) {
    if (maxTransactions < 1) {
      throw new IllegalArgumentException("max transactions must be at least 1: " + maxTransactions);
    }
    if (maxBlockBytes < 1024 || maxBlockBytes > Genesis.MOST_BLOCK_BYTES) {
      throw new IllegalArgumentException(
          "max block bytes must be 1024 to " + Genesis.MOST_BLOCK_BYTES + ": " + maxBlockBytes);
    }
  }

  /** Returns a copy with this payload size limit. */
  public BlockLimits withMaxBlockBytes(int bytes) {
    return new BlockLimits(bytes, maxTransactions);
  }

  /** Returns a copy with this limit on transactions. */
  public BlockLimits withMaxTransactions(int count) {
    return new BlockLimits(maxBlockBytes, count);
  }

  /** Returns whether neither of these limits is lower than the other's. */
  public boolean covers(BlockLimits other) {
    return maxBlockBytes >= other.maxBlockBytes && maxTransactions >= other.maxTransactions;
  }

  /**
   * Returns how a block exceeds these limits, or empty if it does not. In an epoch's last block,
   * the declaration of the next epoch counts as part of the payload.
   */
  public Optional<String> objectionTo(BlockHeader header) {
    long bytes =
        (long) header.payloadLength() + header.end().map(NextEpoch::encodedLength).orElse(0);
    return bytes > maxBlockBytes || header.transactionCount() > maxTransactions
        ? Optional.of(
            "the block has %d bytes and %d transactions, but its epoch's limits are %s"
                .formatted(bytes, header.transactionCount(), this))
        : Optional.empty();
  }

  /** Writes the canonical encoding. */
  public CanonicalWriter write(CanonicalWriter writer) {
    return writer.i32(maxBlockBytes).i32(maxTransactions);
  }

  /** Reads a value written by {@link #write}. */
  public static BlockLimits read(CanonicalReader reader) throws DecodeException {
    try {
      return new BlockLimits(reader.i32(), reader.i32());
    } catch (IllegalArgumentException e) {
      throw new DecodeException("limits of a block: " + e.getMessage());
    }
  }

  @Override
  public String toString() {
    return maxBlockBytes + " bytes and " + maxTransactions + " transactions";
  }
}
