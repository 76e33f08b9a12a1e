package io.hotshot4j.api.app;

import io.hotshot4j.api.types.Proposer;

/**
 * The timestamp and proposer of a block that is being built. {@code validate} and {@code onDecide}
 * see the same values on every node.
 */
public interface BlockStamp {
  /**
   * Returns the {@linkplain io.hotshot4j.api.types.BlockHeader#timestampMillis timestamp} that the
   * block's header will contain. It is never earlier than the parent's, but may be equal to it.
   */
  long timestampMillis();

  /** Returns the member that proposes the block, which is this node. */
  Proposer proposer();

  /** Returns a stamp with these values, for example to call {@code build} in a test. */
  static BlockStamp of(long timestampMillis, Proposer proposer) {
    record Stamp(long timestampMillis, Proposer proposer) implements BlockStamp {}
    return new Stamp(timestampMillis, proposer);
  }
}
