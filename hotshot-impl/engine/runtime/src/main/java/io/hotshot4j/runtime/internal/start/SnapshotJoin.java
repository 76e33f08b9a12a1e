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
import io.hotshot4j.runtime.internal.history.HistoryFill;
import io.hotshot4j.runtime.internal.record.SnapshotRecord;
import io.hotshot4j.runtime.internal.snapshot.Restorer;
import io.hotshot4j.runtime.internal.snapshot.SnapshotFetch;
import io.hotshot4j.runtime.internal.snapshot.Snapshots;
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
    Snapshots snapshots,
    Function<SnapshotRecord, Restorer.Outcome> restorer,
    BlockHeight height,
    Block last) {

  /**
   * Starts the chain at the stored snapshot if that is above it and usable, and returns its height.
   *
   * @throws HotShotException if the storage cannot be written
   */
  Optional<BlockHeight> beginWithStored() {
    Optional<SnapshotRecord> own =
        snapshots
            .load()
            .filter(record -> record.block().height().isAfter(height))
            .filter(record -> record.proof().fits(record.block()))
            .filter(record -> node.epochs().mayBeginAt(record.proof()));
    own.ifPresent(record -> requireNoFork(record.block()));
    return own.filter(this::restoreStored).map(this::install);
  }

  /** A false one must not stay: the node would serve it, and prune the blocks below it. */
  private boolean restoreStored(SnapshotRecord record) {
    Restorer.Outcome outcome = restorer.apply(record);
    if (outcome == Restorer.Outcome.FALSE) {
      try {
        snapshots.putBack(Optional.empty());
      } catch (IOException e) {
        throw new HotShotException("Cannot withdraw the snapshot: " + e.getMessage(), e);
      }
    } else if (outcome == Restorer.Outcome.FAILED && record.chunks().isEmpty()) {
      snapshots.distrust(); // Only a restore verifies a whole snapshot.
    }
    return outcome.isRestored();
  }

  /** Like {@link #beginWithStored}, but prefers the members' snapshots. Needs the transport. */
  Optional<BlockHeight> begin(SnapshotFetch fetch) {
    for (var next = next(fetch); next.isPresent(); next = next(fetch)) {
      requireNoFork(next.get().block());
      if (storeAndRestore(next.get())) {
        return Optional.of(install(next.get()));
      }
    }
    Optional<BlockHeight> begun = beginWithStored(); // Its proof may have needed a peer's ends.
    if (begun.isEmpty() && !fetch.isAbandoned()) {
      node.reports()
          .info(
              "continuing from %s: no member offered a snapshot"
                  .formatted(isGenesis() ? "genesis" : "height " + height));
    }
    return begun;
  }

  private Optional<SnapshotRecord> next(SnapshotFetch fetch) {
    return node.await(fetch.next(), "Cannot fetch a snapshot");
  }

  /** After a crash, only a stored snapshot explains why the application is ahead of a chain. */
  private boolean storeAndRestore(SnapshotRecord record) {
    try {
      Optional<SnapshotRecord> own = snapshots.load();
      if (isGenesis() || snapshots.isUnreadable()) {
        snapshots.keep(record); // There is no way on without it, so it may use the disk's reserve.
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

  /** Keeps the node from giving up its chain for a block that cannot descend from it. */
  void requireNoFork(Block block) {
    if (!block.view().isAfter(last.view())) {
      throw new ForkException(
          new ForkEvidence(
              block + " has a commit proof but cannot descend from " + last, List.of()));
    }
  }

  private BlockHeight install(SnapshotRecord record) {
    install(record.beginning());
    node.reports().info("starting from the snapshot at height " + record.block().height());
    return record.block().height();
  }

  /** Makes a block the first of the chain. */
  void install(WriteBatch first) {
    ConsensusStorage storage = node.components().storage();
    HistoryFill.schedule(node);
    node.await(
        isGenesis() ? storage.append(first, Durability.SYNCED) : storage.beginAnew(first),
        "Cannot write to the storage");
  }
}
