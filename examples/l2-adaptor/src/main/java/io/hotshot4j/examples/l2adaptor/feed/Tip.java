package io.hotshot4j.examples.l2adaptor.feed;

import io.hotshot4j.examples.l2adaptor.chain.Activation;
import java.math.BigInteger;
import java.util.Optional;

/**
 * The end of a node's chain.
 *
 * @param number the number of the last block
 * @param timeSeconds its timestamp
 * @param empty whether it has no transactions
 * @param baseFee the base fee of the next block
 * @param gasLimit the gas limit of the next block
 * @param position the last position that the blocks account for
 * @param start the block that activated rules 2, if there is one
 */
record Tip(
    long number,
    long timeSeconds,
    boolean empty,
    BigInteger baseFee,
    long gasLimit,
    Position position,
    Optional<Start> start) {
  /** An activation and the number of the empty block that it added. */
  record Start(long block, Activation activation) {
    /** Returns the position after everything in the activation's HotShot block. */
    Position position() {
      return new Position(activation.height(), Integer.MAX_VALUE);
    }
  }

  /** Returns whether the last block was added only because time had passed. */
  boolean idle() {
    return empty && start.isPresent() && number > start.get().block();
  }
}
