package io.hotshot4j.adaptor.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import java.io.IOException;
import java.util.Optional;

/**
 * How much of the HotShot chain has been posted to a rollup's contract on L1.
 *
 * @param height the contract has everything of the HotShot blocks below this height
 * @param parts how many parts it has of the data of the block at this height; always 0 if it takes
 *     only commitments (phase 2)
 */
record Cursor(long height, long parts) {
  /** The value that stands for a rollup contract that is not deployed yet. */
  static final Cursor NONE = new Cursor(0, 0);

  /**
   * Reads how much of the HotShot chain a rollup contract has in the L1 block with the tag {@code
   * block}. {@code operated} is whether an operator posts the transactions themselves to it (phase
   * 1).
   */
  static Cursor read(Contract rollup, boolean operated, String block) throws IOException {
    Optional<Bytes> words =
        operated
            ? rollup.readAt(block, "nextBatch()", new AbiWriter(), 2)
            : rollup.readAt(block, "sequencedUntil()", new AbiWriter(), 1);
    if (words.isEmpty()) {
      return NONE;
    }
    return new Cursor(
        Contract.number(words.get(), 0), operated ? Contract.number(words.get(), 1) : 0);
  }
}
