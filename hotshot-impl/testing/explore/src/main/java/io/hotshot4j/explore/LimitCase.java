package io.hotshot4j.explore;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.sim.check.LimitsChecker;

/**
 * The blocks with which a Byzantine leader tests the limits, if the first epoch is to raise them.
 */
enum LimitCase {
  /** One byte more than the limits of the first epoch, or than the raised ones in the second. */
  ONE_BYTE_MORE("+byte"),
  /** The same with one transaction more. */
  ONE_TRANSACTION_MORE("+tx"),
  /** As many bytes and transactions as the raised limits allow. */
  FILLS_RAISED_LIMITS("full"),
  /** An end that raises, and whose payload alone fills the limits of the first epoch. */
  LARGE_END("e+full"),
  /** An end without the raise. */
  PLAIN_END("e-plain"),
  /** An end that raises one limit and lowers the other. */
  LOWERING_END("e-lower"),
  /** An end that raises a limit above its ceiling. */
  EXCESSIVE_END("e-excess");

  /** The limits of the genesis. */
  static final BlockLimits FIRST = new BlockLimits(1_024, 2);

  /** The limits that the application names. */
  static final BlockLimits RAISED = new BlockLimits(2_048, 4);

  /** The suffix in the label of such a leaf. */
  final String label;

  LimitCase(String label) {
    this.label = label;
  }

  boolean isEnd() {
    return compareTo(LARGE_END) >= 0;
  }

  /** Returns the header of such a block in epoch 1 or 2, given the end without a raise. */
  BlockHeader header(int epoch, NextEpoch plain) {
    BlockLimits limits = epoch == 1 ? FIRST : RAISED;
    return switch (this) {
      case ONE_BYTE_MORE -> sized(limits.maxBlockBytes() + 1, 1);
      case ONE_TRANSACTION_MORE -> sized(100, limits.maxTransactions() + 1);
      case FILLS_RAISED_LIMITS -> sized(RAISED.maxBlockBytes(), RAISED.maxTransactions());
      case LARGE_END -> sized(FIRST.maxBlockBytes(), 1).ending(plain.raisingTo(RAISED));
      case PLAIN_END -> sized(100, 1).ending(plain);
      case LOWERING_END ->
          sized(100, 1)
              .ending(plain.raisingTo(RAISED.withMaxTransactions(FIRST.maxTransactions() - 1)));
      case EXCESSIVE_END ->
          sized(100, 1)
              .ending(
                  plain.raisingTo(
                      RAISED.withMaxTransactions(LimitsChecker.CEILING.maxTransactions() + 1)));
    };
  }

  private static BlockHeader sized(int bytes, int transactions) {
    Hash payload = Sha256.hash(Bytes.ofUtf8(bytes + " " + transactions));
    return new BlockHeader(payload, bytes, transactions, Hash.ZERO, 0, Hash.ZERO, Bytes.EMPTY);
  }

  /**
   * Returns whether the specification allows a vote for such a block.
   *
   * @param isRaised whether the block's epoch began with the raise
   * @param changesMore whether the end also changes the members or the version
   */
  boolean isValid(boolean isRaised, boolean changesMore) {
    return this == FILLS_RAISED_LIMITS && isRaised || this == PLAIN_END && changesMore;
  }
}
