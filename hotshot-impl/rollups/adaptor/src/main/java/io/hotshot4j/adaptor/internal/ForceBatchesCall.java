package io.hotshot4j.adaptor.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds one {@code forceBatches} call, which posts the transaction data of HotShot blocks to the
 * rollup contract, within the size limits of the contract and of L1's nodes. Not thread-safe.
 */
final class ForceBatchesCall {
  private static final String FORCE = "forceBatches(uint64,uint32,(uint64,uint32,bytes)[])";

  /**
   * The rollup contract's limit on the bytes of block data in one call. Block data is split into
   * parts of at most this size, so any one part fits.
   */
  static final int MAX_BYTES = Records.PART_BYTES;

  /**
   * The limit on the encoded call data. L1's nodes take no transaction above 128 KiB, and the
   * remainder is for the transaction's other fields. It is checked apart from {@link #MAX_BYTES},
   * because ABI encoding adds much to short pieces of data.
   */
  static final int MAX_DATA = 127 * 1024;

  private static final int WORD = 32;

  /**
   * The number of ABI words that each part of a block's data takes in the call besides its bytes:
   * its offset, block height and part number, and the offset and length of the bytes.
   */
  private static final int WORDS_OF_PART = 5;

  private final long nextHeight;
  private final int nextPart;
  private final List<AbiWriter> parts = new ArrayList<>();
  private int bytes;
  private int data = 4 + 4 * WORD;

  /**
   * Starts an empty call that continues at part {@code nextPart} of the HotShot block at {@code
   * nextHeight}. The contract refuses the call if it expects another position.
   */
  ForceBatchesCall(long nextHeight, int nextPart) {
    this.nextHeight = nextHeight;
    this.nextPart = nextPart;
  }

  /**
   * Adds part {@code number} of the data of the HotShot block at {@code height} to the call, or
   * returns false if it does not fit.
   */
  boolean add(long height, int number, Bytes transactions) {
    int more = WORD * (WORDS_OF_PART + (transactions.length() + WORD - 1) / WORD);
    if (bytes + transactions.length() > MAX_BYTES || data + more > MAX_DATA) {
      return false;
    }
    bytes += transactions.length();
    data += more;
    parts.add(new AbiWriter().number(height).number(number).bytes(transactions));
    return true;
  }

  /** Returns the encoded call data. */
  Bytes call() {
    return new AbiWriter().number(nextHeight).number(nextPart).list(parts).call(FORCE);
  }
}
