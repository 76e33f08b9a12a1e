package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.node.Disk;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.TreeSnapshots;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.Pruner;
import io.hotshot4j.query.store.QueryStore;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.storage.FileStorage;
import java.io.IOException;
import java.util.Optional;

/**
 * Prunes the blocks that {@code --retain} no longer covers while consensus is stopped for lack of
 * disk space. The consensus storage is pruned before the query database, because deleting files
 * needs almost no space, while deleting rows needs some.
 */
record Reclaim(SequencerSettings settings, NodeHome state, QueryStore database, Disk disk)
    implements NodeExtension {
  @Override
  public void reclaim() throws IOException {
    if (!settings.retention().isAll() && state.genesis().isPresent() && state.hasRun()) {
      try {
        pruneLog(database.pruner().cutoff());
      } finally {
        // Prune the database even if the log is damaged, or the node has to rejoin.
        if (settings.queryServer().isEmpty()) {
          pruneDatabase();
        }
      }
    }
  }

  private void pruneLog(long retainedFrom) throws IOException {
    if (retainedFrom <= 1) {
      return;
    }
    try (FileStorage storage = FileStorage.open(state.consensus())) {
      long last = storage.recover().lastDecided().map(BlockHeight::value).orElse(0L);
      // With a DA committee, a new snapshot needs a certificate, so prune only to the stored one.
      boolean isDispersed = state.genesis().orElseThrow().availability().isDispersed();
      long cutoff = isDispersed ? Math.min(retainedFrom, snapshotHeight(storage)) : retainedFrom;
      // A database that began at a snapshot may still be waiting for the blocks below it.
      if (cutoff > 1
          && database.pruner().needsNoneBelow(cutoff)
          && hasSnapshot(storage, cutoff, last)) {
        Retainer.keepTree(BlockTreeFile.in(state.path(), isExecuted()), database, cutoff);
        storage.prune(View.GENESIS, new BlockHeight(cutoff));
      }
    } catch (DecodeException e) {
      throw new IOException("cannot decode a stored record: " + e.getMessage(), e);
    }
  }

  /**
   * Makes sure that a snapshot exists between {@code cutoff} and {@code last}, creating one if
   * needed, and returns whether it does. A new query database or a backup cannot use pruned
   * consensus storage without one.
   */
  private boolean hasSnapshot(ConsensusStorage storage, long cutoff, long last)
      throws IOException, DecodeException {
    long stored = snapshotHeight(storage);
    if (stored >= cutoff) {
      return stored <= last;
    }
    ChainReader chain = database.pruner().stored();
    boolean isExecuted = isExecuted();
    long lowest = Math.max(cutoff, chain.provableFrom());
    for (long height = Math.min(last, database.height()); height >= lowest; height--) {
      Optional<StoredBlock> found = storage.decided(new BlockHeight(height));
      if (found.isEmpty()) {
        break;
      }
      Block block = StoredRecords.block(found.get().block()).block();
      BlockTree tree = chain.treeBelow(height);
      // In an executed chain, a block with a payload is not a fallback block. It also shows the L1
      // position, unless it ends an epoch.
      boolean fits =
          isExecuted
              ? block.header().payloadLength() > 0 && block.header().end().isEmpty()
              : tree.root().equals(block.header().stateCommitment());
      if (fits && StoredRecords.proof(found.get().proof()).isAbout(block.commitment())) {
        Bytes snapshot =
            TreeSnapshots.create(block, tree.encoded(), epochs(storage), storage, chain::headerAt);
        storage.keepSnapshot(StoredRecords.encodeSnapshot(found.get(), snapshot));
        return true;
      }
    }
    return false;
  }

  private boolean isExecuted() {
    return state.genesis().filter(ExecutedChain::is).isPresent();
  }

  private EpochHistory epochs(ConsensusStorage storage) throws IOException, DecodeException {
    Epochs epochs = new Epochs(state.genesis().orElseThrow(), Ed25519.quorumScheme());
    for (Bytes end : storage.ends()) {
      epochs.addVerified(EpochEnd.decode(end));
    }
    return epochs;
  }

  /** Returns the block height of the stored snapshot, or 0 if there is no usable one. */
  private static long snapshotHeight(ConsensusStorage storage) {
    try {
      Optional<Bytes> stored = storage.snapshot();
      return stored.isEmpty() ? 0 : StoredRecords.snapshot(stored.get()).block().height().value();
    } catch (IOException | DecodeException _) {
      return 0; // A new one replaces it.
    }
  }

  /**
   * Prunes the query database until disk space is no longer low. The node prunes the rest once it
   * runs again.
   */
  private void pruneDatabase() throws IOException {
    Pruner pruner = database.pruner();
    boolean isDue = true;
    while (isDue && disk.isLow()) {
      isDue = pruner.prune();
      while (pruner.shrink(disk.usableBytes(), true)) {
        // Step by step, so that the write-ahead log stays small.
      }
    }
  }
}
