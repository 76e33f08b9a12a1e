package io.hotshot4j.examples.sequencer.state;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.sequencer.node.ExecutedChain;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.node.members.TreeSnapshots;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Configures {@link ChainTools} (check, backup, export and so on) with a sequencer's rules: each
 * header commits to its payload's namespaces and to the Merkle tree of earlier blocks.
 */
public final class SequencerChain {
  /**
   * Whether headers commit to an executed state, such as an EVM's, which only a running node can
   * check.
   */
  private final boolean isExecuted;

  /** The state commitment of the previous block, if it is known. */
  private @Nullable Hash lastState;

  /** The Merkle tree of all blocks before the next one to check; null until it is known. */
  private @Nullable BlockTree tree;

  private @Nullable BlockHeight snapshotHeight;
  private BlockTree snapshotTree = BlockTree.EMPTY;

  private SequencerChain(EpochHistory epochs, Optional<Block> parent, Optional<Bytes> snapshot)
      throws DecodeException {
    isExecuted = ExecutedChain.is(epochs.latest().genesis());
    lastState = parent.map(block -> block.header().stateCommitment()).orElse(null);
    if (parent.isPresent() && parent.get().height().equals(BlockHeight.GENESIS)) {
      tree = BlockTree.EMPTY.append(parent.get().commitment());
    }
    if (snapshot.isPresent()) {
      StoredRecords.Snapshot stored = StoredRecords.snapshot(snapshot.get());
      snapshotHeight = stored.block().height();
      snapshotTree = BlockTree.decode(TreeSnapshots.verify(stored.block(), stored.state(), epochs));
    }
  }

  /** Returns the check, backup and export tools for a data directory. */
  public static ChainTools tools(Path directory) {
    return ChainTools.of(NodeHome.of(directory))
        .commitment(payload -> NamespaceTree.of(payload).commitment())
        // A sequencer's snapshots are small enough for the format's size limit for blocks.
        .maxSnapshotBytes(1)
        .stateRule((epochs, parent, at) -> new SequencerChain(epochs, parent, at)::follow);
  }

  private Optional<String> follow(Block block) {
    Hash state = block.header().stateCommitment();
    boolean isEmpty = block.header().payloadLength() == 0;
    // In an empty block the engine may repeat the state of its parent.
    boolean repeats = isEmpty && lastState != null && state.equals(lastState);
    BlockTree below = tree;
    if (isExecuted && isEmpty && lastState != null && !repeats) {
      return Optional.of("it is empty, but changes the state commitment");
    }
    if (!isExecuted && below != null && !repeats && !state.equals(below.root())) {
      return Optional.of(
          "its block Merkle root is not %s, or the chain belongs to another application"
              .formatted(below.root()));
    }
    if (block.height().equals(snapshotHeight)) {
      below = snapshotTree;
      if (below.size() != block.height().value() || (!isExecuted && !below.root().equals(state))) {
        return Optional.of("the snapshot at this height belongs to another chain");
      }
    }
    lastState = state;
    tree = below == null ? null : below.append(block.commitment());
    return Optional.empty();
  }
}
