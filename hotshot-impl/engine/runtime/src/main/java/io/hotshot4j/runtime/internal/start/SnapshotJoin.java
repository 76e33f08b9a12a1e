package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.ForkEvidence;
import io.hotshot4j.api.ForkException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.history.HistoryBackfill;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.runtime.internal.snapshot.Restorer;
import io.hotshot4j.runtime.internal.snapshot.SnapshotDownloadCoordinator;
import io.hotshot4j.runtime.internal.snapshot.SnapshotManager;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Starts the chain at a snapshot, for a node that has no chain or that stopped while it was
 * switching to a snapshot. On the thread that starts the node.
 *
 * <p>The snapshot is stored first, then the application is restored, and last the block becomes the
 * first decided one. After a crash in between, the next start finds a snapshot above its chain, and
 * does the rest without peers.
 *
 * @param restorer restores the application
 * @param height the last decided height in the storage, or genesis
 * @param last the block at that height, or an earlier one if it is unreadable
 */
record SnapshotJoin(
    NodeContext node,
    SnapshotManager snapshots,
    Function<SnapshotWithBlockRecord, Restorer.Outcome> restorer,
    BlockHeight height,
    Block last) {

  /**
   * Starts the chain at the stored snapshot if that is above it and usable, and returns its height.
   *
   * @throws HotShotException if the storage cannot be written
   */
  Optional<BlockHeight> beginWithStored() {
    Optional<SnapshotWithBlockRecord> own =
        snapshots
            .load()
            .filter(record -> record.block().height().isAfter(height))
            .filter(record -> record.proof().fits(record.block()))
            .filter(record -> node.epochs().mayBeginAt(record.proof()));
    own.ifPresent(record -> requireNoFork(record.block()));
    return own.filter(
            record -> new LogSkipCheck(node, snapshots).allowsStored(height, record.block()))
        .filter(this::restoreStored)
        .map(this::install);
  }

  /**
   * Restores the stored snapshot, and returns whether that succeeded. An invalid snapshot is
   * discarded, or the node would serve it and prune the blocks below it.
   */
  private boolean restoreStored(SnapshotWithBlockRecord record) {
    Restorer.Outcome outcome = restorer.apply(record);
    if (outcome == Restorer.Outcome.FALSE) {
      try {
        snapshots.putBack(Optional.empty());
      } catch (IOException e) {
        throw new HotShotException("Cannot withdraw the snapshot: " + e.getMessage(), e);
      }
    } else if (outcome == Restorer.Outcome.FAILED && record.chunks().isEmpty()) {
      // A snapshot that is not streamed is verified only by a successful restore, so this one may
      // be invalid.
      snapshots.distrust();
    }
    return outcome.isRestored();
  }

  /**
   * Starts the chain at a snapshot downloaded from the members, or failing that at the stored one,
   * and returns its height. The transport must have been started.
   */
  Optional<BlockHeight> begin(SnapshotDownloadCoordinator fetch) {
    for (var next = next(fetch); next.isPresent(); next = next(fetch)) {
      requireNoFork(next.get().block());
      if (storeAndRestore(next.get())) {
        return Optional.of(install(next.get()));
      }
    }
    // Tries the stored snapshot again: its proof may have needed epoch ends that peers have
    // supplied since.
    Optional<BlockHeight> begun = beginWithStored();
    if (begun.isEmpty() && !fetch.isAbandoned()) {
      node.reporter()
          .info(
              "continuing from %s: no member offered a snapshot"
                  .formatted(isGenesis() ? "genesis" : "height " + height));
    }
    return begun;
  }

  private Optional<SnapshotWithBlockRecord> next(SnapshotDownloadCoordinator fetch) {
    return node.await(fetch.next(), "Cannot fetch a snapshot");
  }

  /**
   * Stores a fetched snapshot and then restores it; puts the previous one back and returns false if
   * the restore fails. Storing comes first because, after a crash, only a stored snapshot explains
   * why the application is ahead of the chain.
   */
  private boolean storeAndRestore(SnapshotWithBlockRecord record) {
    try {
      Optional<SnapshotWithBlockRecord> own = snapshots.load();
      if (isGenesis() || snapshots.isUnreadable()) {
        // Skips the free-space check: the node cannot continue without this snapshot, so it may use
        // the disk's reserve.
        snapshots.keep(record);
      } else {
        snapshots.replaceBy(record);
      }
      boolean restored = restorer.apply(record).isRestored();
      if (!restored) {
        snapshots.putBack(own);
      }
      return restored;
    } catch (IOException e) {
      throw new HotShotException("Cannot store the snapshot: " + e.getMessage(), e);
    }
  }

  private boolean isGenesis() {
    return height.equals(BlockHeight.GENESIS);
  }

  /**
   * Throws a {@code ForkException} if a block cannot descend from the last decided one, so that the
   * node does not abandon its chain for it.
   */
  void requireNoFork(Block block) {
    if (!block.view().isAfter(last.view())) {
      throw new ForkException(
          new ForkEvidence(
              block + " has a commit proof but cannot descend from " + last, List.of()));
    }
  }

  /** Throws a {@code ForkException} unless a decided block extends the stored one below it. */
  static void requireChild(Block block, Block own) {
    if (own.height().next().equals(block.height()) && !block.leaf().isChildOf(own.leaf())) {
      throw new ForkException(
          new ForkEvidence(block + " has a commit proof but does not extend " + own, List.of()));
    }
  }

  private BlockHeight install(SnapshotWithBlockRecord record) {
    install(record.beginning());
    node.reporter().info("starting from the snapshot at height " + record.block().height());
    return record.block().height();
  }

  /** Makes a block the first of the chain. */
  void install(WriteBatch first) {
    ConsensusStorage storage = node.components().storage();
    HistoryBackfill.schedule(node);
    node.await(
        isGenesis() ? storage.append(first, Durability.SYNCED) : storage.beginAnew(first),
        "Cannot write to the storage");
  }
}
