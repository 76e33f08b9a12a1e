package io.hotshot4j.adaptor.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds one {@code forceBatches} call of the phase 1 rollup contract, within the size limits of
 * the contract and of L1's nodes. Not thread-safe.
 */
final class ForceBatchesCall {
  private static final String FORCE = "forceBatches(uint64,uint32,(uint64,uint32,bytes)[])";

  /** The contract's limit on the bytes of all parts in one call. The largest part fits. */
  static final int MAX_BYTES = Records.PART_BYTES;

  /**
   * The limit on the encoded call data. L1's nodes take no transaction above 128 KiB, and the rest
   * is for its other fields. It is checked apart from {@link #MAX_BYTES}, because encoding adds
   * much to short parts.
   */
  static final int MAX_DATA = 127 * 1024;

  private static final int WORD = 32;

  /**
   * The ABI words that a part takes beside its data: its offset, height and number, and the data's
   * offset and length.
   */
  private static final int WORDS_OF_PART = 5;

  private final long nextHeight;
  private final int nextPart;
  private final List<AbiWriter> parts = new ArrayList<>();
  private int bytes;
  private int data = 4 + 4 * WORD;

  /**
   * Starts a call that continues from this cursor. The contract refuses the call if its own cursor
   * differs.
   */
  ForceBatchesCall(long nextHeight, int nextPart) {
    this.nextHeight = nextHeight;
    this.nextPart = nextPart;
  }

  /** Adds the next part, or returns false if it does not fit. */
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
