package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.sequencer.members.ExecutingApplication;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.BlockArchive;
import io.hotshot4j.query.store.SequencerApplication;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The application of a node that executes blocks and prunes them. The executor's snapshot is empty,
 * so a snapshot is the archive's block tree. No header commits to that: see {@link TreeCheck}.
 */
final class PruningExecution extends ExecutingApplication implements SnapshotApplication {
  private final SnapshotApplication executor;
  private final BlockArchive archive;
  private final TreeCheck check;

  PruningExecution(SnapshotApplication executor, BlockArchive archive, TreeCheck check) {
    super(executor, new SequencerApplication(archive));
    this.executor = executor;
    this.archive = archive;
    this.check = check;
  }

  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    check.onStart(lastDecided);
    return super.onStart(lastDecided);
  }

  @Override
  public boolean canSnapshot(Block at) {
    return check.maySnapshot() && executor.canSnapshot(at);
  }

  @Override
  public CompletionStage<Bytes> snapshot(DecidedBlock at) {
    return CompletableFuture.completedStage(archive.treeBelow(at.height().value()).encoded());
  }

  @Override
  public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
    try {
      BlockTree tree = BlockTree.decode(snapshot);
      if (tree.size() != at.height().value()) {
        throw new DecodeException("its block tree has %d blocks".formatted(tree.size()));
      }
      if (!executor.canSnapshot(at)) {
        throw new DecodeException("no node takes a snapshot at block " + at.height());
      }
      check.beforeRestore(at);
      return archive.begin(at, tree).thenCompose(begun -> executor.restore(at, Bytes.EMPTY));
    } catch (DecodeException | IOException e) {
      return CompletableFuture.failedStage(e);
    }
  }
}
