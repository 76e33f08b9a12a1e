package io.hotshot4j.engine;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * An {@link EngineApplication} with snapshots enabled. It is a class of its own because the
 * consensus engine detects support for snapshots by the type.
 */
final class PrunableApplication extends BasicApplication implements SnapshotApplication {
  PrunableApplication(Builder builder) {
    super(builder);
  }

  /**
   * Returns an empty snapshot. The block's header has the execution block's hash, which identifies
   * the whole state.
   */
  @Override
  public CompletionStage<Bytes> snapshot(DecidedBlock at) {
    return CompletableFuture.completedStage(Bytes.EMPTY);
  }

  /**
   * Returns whether a node can start from this block. On a chain that may follow L1, its header
   * must record how far it has done so.
   */
  @Override
  public boolean canSnapshot(Block at) {
    return positions.canStartAt(at);
  }

  @Override
  public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) throws DecodeException {
    if (!snapshot.isEmpty()) {
      throw new DecodeException(
          "a snapshot must be empty, but has " + snapshot.length() + " bytes");
    }
    return Optional.of(at.header().stateCommitment());
  }

  /**
   * Skips ahead to the decided block of a snapshot. It does not wait for the execution client to
   * sync to that block.
   */
  @Override
  public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
    if (!canSnapshot(at)) {
      return CompletableFuture.failedStage(
          new EngineException("block " + at.height() + " does not show the L1 position"));
    }
    return snapshot.isEmpty()
        ? decisions.restore(at).thenApply(_ -> at.header().stateCommitment())
        : CompletableFuture.failedStage(
            new EngineException(
                "a snapshot must be empty, but has " + snapshot.length() + " bytes"));
  }

  /**
   * Returns the lowest height that the node must not prune. It must keep the latest execution
   * block, which all execution clients could lose, and the block that records how far the chain has
   * followed L1.
   */
  @Override
  public Optional<BlockHeight> oldestNeededBlock() {
    Optional<Tip> tip = follower.tip();
    return tip.isEmpty()
        ? Optional.of(BlockHeight.GENESIS)
        : positions.oldestNeeded().or(() -> tip.filter(Tip::isCarried).map(Tip::height));
  }
}
