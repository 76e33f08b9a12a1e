package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.sequencer.members.ExecutingApplication;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.BlockArchive;
import io.hotshot4j.query.store.SequencerApplication;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The application of a node that executes blocks and prunes old ones. The executor's own snapshot
 * is empty, so a snapshot holds only the Merkle tree of earlier blocks. No header commits to that
 * tree, so the members must sign its root before the node accepts it from a peer. See also {@link
 * TreeCheck}.
 */
final class PruningExecution extends ExecutingApplication implements SnapshotApplication {
  private final SnapshotApplication executor;
  private final BlockArchive archive;
  private final TreeCheck check;
  private final SnapshotTrees trees;
  private final Settlement settlement;
  private volatile @Nullable EpochHistory epochs;

  PruningExecution(
      SnapshotApplication executor,
      BlockArchive archive,
      TreeCheck check,
      SnapshotTrees trees,
      Settlement settlement) {
    super(executor, new SequencerApplication(archive));
    this.executor = executor;
    this.archive = archive;
    this.check = check;
    this.trees = trees;
    this.settlement = settlement;
  }

  @Override
  public void setEpochHistory(EpochHistory history) {
    epochs = history;
    super.setEpochHistory(history);
  }

  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    check.onStart(lastDecided);
    trees.addStored(Objects.requireNonNull(epochs));
    return super.onStart(lastDecided);
  }

  @Override
  public boolean canSnapshot(Block at) {
    return check.maySnapshot() && executor.canSnapshot(at);
  }

  @Override
  public CompletionStage<Bytes> snapshot(DecidedBlock at) {
    BlockTree tree = archive.treeBelow(at.height().value());
    trees.add(tree);
    return CompletableFuture.completedStage(tree.encoded());
  }

  @Override
  public CompletionStage<Void> checkSnapshot(Block at, Bytes snapshot) {
    return executor
        .checkSnapshot(at, Bytes.EMPTY)
        .thenRunAsync(
            () -> {
              try {
                settlement.checkRoot(Objects.requireNonNull(epochs), at, tree(at, snapshot).root());
              } catch (DecodeException | IOException | InterruptedException e) {
                throw new CompletionException(e);
              }
            },
            task -> DaemonThreads.named("sequencer-root-check").newThread(task).start());
  }

  private BlockTree tree(Block at, Bytes snapshot) throws DecodeException {
    BlockTree tree = BlockTree.decode(snapshot);
    if (tree.size() != at.height().value()) {
      throw new DecodeException("its block tree has %d blocks".formatted(tree.size()));
    }
    if (!executor.canSnapshot(at)) {
      throw new DecodeException("no node takes a snapshot at block " + at.height());
    }
    return tree;
  }

  /**
   * Returns the state commitment that the executing application gives for a snapshot. That does not
   * cover the size of the snapshot's {@link BlockTree}, so this method checks it.
   */
  @Override
  public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) throws DecodeException {
    tree(at, snapshot);
    return executor.snapshotCommitment(at, Bytes.EMPTY);
  }

  @Override
  public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
    try {
      BlockTree tree = tree(at, snapshot);
      check.beforeRestore(at);
      trees.beginWith(tree);
      return archive.begin(at, tree).thenCompose(_ -> executor.restore(at, Bytes.EMPTY));
    } catch (DecodeException | IOException e) {
      return CompletableFuture.failedStage(e);
    }
  }
}
