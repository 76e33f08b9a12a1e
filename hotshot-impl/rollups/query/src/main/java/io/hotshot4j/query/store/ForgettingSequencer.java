package io.hotshot4j.query.store;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.BlockArchive;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A {@link SequencerApplication} for nodes that prune old blocks. A new node starts from a snapshot
 * of a few hundred bytes: the roots of the complete subtrees of the {@link BlockTree} over all
 * earlier blocks.
 */
public final class ForgettingSequencer extends SequencerApplication implements SnapshotApplication {
  private final BlockArchive archive;

  /** Creates the application, which stores decided blocks in {@code archive}. */
  public ForgettingSequencer(BlockArchive archive) {
    super(archive);
    this.archive = archive;
  }

  /**
   * Returns whether the block's header commits to the current block tree. An empty block that the
   * engine proposed because the leader's build was late does not.
   */
  @Override
  public boolean canSnapshot(Block at) {
    return decided().root().equals(at.header().stateCommitment());
  }

  @Override
  public CompletionStage<Bytes> snapshot(DecidedBlock at) {
    if (!canSnapshot(at.block())) {
      return CompletableFuture.failedStage(
          new IllegalStateException("block " + at.height() + " repeats its parent's state"));
    }
    return CompletableFuture.completedStage(decided().encoded());
  }

  @Override
  public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) throws DecodeException {
    BlockTree tree = BlockTree.decode(snapshot);
    if (tree.size() != at.height().value()) {
      throw new DecodeException("its block tree has %d blocks".formatted(tree.size()));
    }
    return Optional.of(tree.root());
  }

  @Override
  public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
    BlockTree tree;
    try {
      tree = BlockTree.decode(snapshot);
    } catch (DecodeException e) {
      return CompletableFuture.failedStage(e);
    }
    boolean isTrue =
        tree.size() == at.height().value() && tree.root().equals(at.header().stateCommitment());
    return isTrue
        ? archive.begin(at, tree).thenApply(_ -> rootAfter(tree))
        : CompletableFuture.failedStage(
            new IllegalArgumentException("the snapshot does not match its block"));
  }

  /**
   * Makes the block tree from a snapshot the application's state, and returns its root. The engine
   * may restore an application that has started already, and does not call {@code onStart} again.
   */
  private Hash rootAfter(BlockTree restored) {
    resumeFrom(restored);
    return restored.root();
  }
}
