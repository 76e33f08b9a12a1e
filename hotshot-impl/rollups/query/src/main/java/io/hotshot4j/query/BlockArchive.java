package io.hotshot4j.query;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.light.BlockTree;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullUnmarked;

/**
 * Stores decided blocks, and the Merkle tree over their hashes ({@link BlockTree}), for queries.
 * The sequencer application has no other persistent state.
 */
public interface BlockArchive {
  /** Returns the height of the highest stored block, or 0 if only the genesis block is stored. */
  long height();

  /**
   * Returns the height from which the application can resume with the stored data. It is at most
   * {@code lastDecided}, the height of the engine's last decided block.
   */
  default long resumeFrom(long lastDecided) {
    return Math.min(height(), lastDecided);
  }

  /**
   * Returns the lowest height that the node's consensus log must keep because this archive still
   * needs it. Any thread may call it, and it does not block.
   */
  default long neededFrom() {
    return height();
  }

  /**
   * Gives the archive the node's epoch history, so that it stores the last block of each epoch and
   * its proof along with the chain. Called before the other methods.
   */
  void follow(EpochHistory epochs);

  /**
   * Tells the archive, when the node starts, that the consensus engine has decided blocks up to
   * {@code lastDecided}. The engine then delivers those that the archive lacks.
   */
  default void expect(long lastDecided) {}

  /**
   * Returns the block tree over the blocks below {@code height}, which is at most {@link #height}.
   */
  BlockTree treeBelow(long height);

  /**
   * Deletes all blocks but genesis, and restarts the chain at a snapshot's block, whose payload is
   * not needed.
   *
   * @param below the tree over the blocks below {@code at}
   */
  @NullUnmarked
  CompletionStage<Void> begin(Block at, BlockTree below);

  /** Returns the lowest heights whose payload is missing, ascending, and at most {@code limit}. */
  List<Long> missingPayloads(int limit);

  /**
   * Stores a block, unless it is stored already. Fails if another block is stored at its height.
   */
  @NullUnmarked
  CompletionStage<Void> add(DecidedBlock block);

  /** Stores a block like {@link #add}, but without its payload, which may arrive later. */
  @NullUnmarked
  CompletionStage<Void> addHeader(Block block, CommitProof proof);

  /** Stores the payload of a stored block, unless that payload is stored already. */
  @NullUnmarked
  CompletionStage<Void> addPayload(long height, Payload payload);
}
