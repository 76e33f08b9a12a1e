package io.hotshot4j.api.types;

/**
 * Assigns a proposer to each view, identically on every node. Blocks do not store their proposer;
 * it follows from their epoch and view. Thread-safe.
 */
public interface ProposerSchedule {
  /**
   * Returns the member that leads a view.
   *
   * @throws IllegalArgumentException if this schedule does not know the committee of the epoch
   */
  Proposer leader(Epoch epoch, View view);

  /**
   * Returns the member that proposed a block.
   *
   * @throws IllegalArgumentException for the genesis block, which has no proposer, or if this
   *     schedule does not know the committee of the block's epoch
   */
  default Proposer proposer(Block block) {
    if (block.height().equals(BlockHeight.GENESIS)) {
      throw new IllegalArgumentException("the genesis block has no proposer");
    }
    return leader(block.leaf().epoch(), block.view());
  }

  /**
   * Returns the schedule of a network's first epoch, for programs that do not run a node. An
   * application should use the schedule that its node provides, which covers every epoch that the
   * node has reached.
   */
  static ProposerSchedule of(Genesis genesis) {
    return new StakeWeightedRoundRobin(Epoch.FIRST, genesis.committee());
  }
}
