package io.hotshot4j.query;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.light.BlockTree;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullUnmarked;

/**
 * Where decided blocks are kept for queries, and the tree over them: the sequencer's only state.
 */
public interface BlockArchive {
  /** Height of the highest block kept; 0 if there is only genesis. */
  long height();

  /**
   * The highest height, at most that of the last block the engine has decided, from which the
   * application can go on with what is kept.
   */
  default long resumeFrom(long lastDecided) {
    return Math.min(height(), lastDecided);
  }

  /** Returns the lowest height that the node's log must keep. Any thread; does not block. */
  default long neededFrom() {
    return height();
  }

  /** Provides the node's epochs, so that their ends are stored with the blocks. Called first. */
  void follow(EpochHistory epochs);

  /** Told at the start: the engine has decided blocks up to a height and gives what is missing. */
  default void expect(long lastDecided) {}

  /** The tree over the blocks below a height that is at most {@link #height}. */
  BlockTree treeBelow(long height);

  /**
   * Forgets all blocks but genesis and begins with one whose payload it does not need.
   *
   * @param below the tree over the blocks below it
   */
  @NullUnmarked
  default CompletionStage<Void> begin(Block at, BlockTree below) {
    return CompletableFuture.failedStage(
        new UnsupportedOperationException("this archive cannot start from a snapshot"));
  }

  /** The lowest heights whose payload is missing, ascending, at most so many. */
  List<Long> missingPayloads(int limit);

  /** Keeps a block; one that is there already is kept once. Fails if another is at its height. */
  @NullUnmarked
  CompletionStage<Void> add(DecidedBlock block);

  /** The same with a block whose payload may still come. */
  @NullUnmarked
  CompletionStage<Void> addHeader(Block block, CommitProof proof);

  /** Keeps the payload of a block that is there; what is there already is kept once. */
  @NullUnmarked
  CompletionStage<Void> addPayload(long height, Payload payload);
}
