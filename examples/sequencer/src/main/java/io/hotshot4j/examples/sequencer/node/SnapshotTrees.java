package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.node.members.TreeSnapshots;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Keeps the Merkle tree of earlier blocks for each of this node's recent snapshots. A joining node
 * asks for the root at a snapshot, whose block the query database may have pruned already. Each run
 * of the consensus engine has its own instance. Thread-safe.
 */
final class SnapshotTrees {
  private static final int MAX_TREES = 1_024;

  /**
   * The greatest distance, in blocks above a snapshot, at which {@link #rootBelow} gives a result.
   * Another member may have postponed its snapshot by a few blocks.
   */
  private static final int MAX_DISTANCE = 8;

  private final NavigableMap<Long, BlockTree> trees = new ConcurrentSkipListMap<>();
  private final ConsensusStorage storage;
  private final ChainReader chain;

  SnapshotTrees(ConsensusStorage storage, ChainReader chain) {
    this.storage = storage;
    this.chain = chain;
  }

  void add(BlockTree tree) {
    trees.put(tree.size(), tree);
    if (trees.size() > MAX_TREES) {
      trees.pollFirstEntry();
    }
  }

  /**
   * Replaces all trees with that of a snapshot being restored. The members will confirm only that
   * tree's root, which says nothing about the others.
   */
  void beginWith(BlockTree tree) {
    trees.clear();
    add(tree);
  }

  /** Adds the stored snapshot's Merkle tree, if it agrees with the query database's. */
  void addStored(EpochHistory epochs) {
    try {
      Optional<Bytes> record = storage.snapshot();
      if (record.isPresent()) {
        StoredRecords.Snapshot stored = StoredRecords.snapshot(record.get());
        BlockTree tree =
            BlockTree.decode(TreeSnapshots.verify(stored.block(), stored.state(), epochs));
        long height = Math.max(tree.size(), Math.max(chain.oldest(), chain.provableFrom()));
        if (height <= chain.height()
            && grow(tree, height).equals(Optional.of(chain.treeBelow(height).root()))) {
          add(tree);
        }
      }
    } catch (IOException | DecodeException | QueryException _) {
      // The engine and the database report their own damage.
    }
  }

  /**
   * Returns the Merkle root of all blocks below a height, or empty unless that height is at or just
   * above a recent snapshot.
   */
  Optional<Hash> rootBelow(long height) {
    return Optional.ofNullable(trees.floorEntry(height))
        .filter(it -> height - it.getKey() <= MAX_DISTANCE)
        .flatMap(it -> grow(it.getValue(), height));
  }

  private Optional<Hash> grow(BlockTree from, long height) {
    BlockTree tree = from;
    try {
      while (tree.size() < height) {
        Optional<StoredBlock> next = storage.decided(new BlockHeight(tree.size()));
        if (next.isEmpty()) {
          return Optional.empty();
        }
        tree = tree.append(StoredRecords.block(next.get().block()).block().commitment());
      }
      return Optional.of(tree.root());
    } catch (UncheckedIOException | DecodeException _) {
      return Optional.empty();
    }
  }
}
