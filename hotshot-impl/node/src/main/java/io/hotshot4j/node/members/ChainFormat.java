package io.hotshot4j.node.members;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Hash;

/**
 * How a chain's headers and snapshots carry the state of changes. It is part of the rules for valid
 * blocks, so all nodes of a network need the same one.
 */
public enum ChainFormat {
  /** For any application. Each header that the application builds repeats the state of changes. */
  GENERAL,

  /**
   * That of the example sequencer, whose state commitment is the root of the block tree. Its
   * snapshots are {@link TreeSnapshots}.
   */
  BLOCK_TREE,

  /** That of the example EVM node, whose state commitment changes only with a payload. */
  EXECUTED;

  /** Returns whether a block may be the engine's fallback, which the application has not built. */
  boolean isFallback(Block block, Hash parentState) {
    return this == BLOCK_TREE
        ? block.header().stateCommitment().equals(parentState)
        : isEmpty(block.header());
  }

  /** Returns whether a header has nothing from the application, and does not end its epoch. */
  static boolean isBare(BlockHeader header) {
    return header.application().isEmpty() && header.end().isEmpty();
  }

  static boolean isEmpty(BlockHeader header) {
    return isBare(header) && header.payloadLength() == 0;
  }
}
