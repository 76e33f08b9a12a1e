package io.hotshot4j.examples.sequencer.members;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.runtime.StoredRecords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Derives the members' state from what a node stores anyway: headers, the ends of epochs and its
 * snapshot. There is no file that a crash, a restore or an import could leave out of step.
 */
public final class StoredMembers {
  private final ConsensusStorage storage;
  private final LongFunction<Optional<Block>> copies;

  /**
   * Reads from an open storage.
   *
   * @param copies finds the decided blocks that the storage cannot read
   */
  public StoredMembers(ConsensusStorage storage, LongFunction<Optional<Block>> copies) {
    this.storage = storage;
    this.copies = copies;
  }

  /** The state after the block at a height. */
  record At(long height, MembersState state) {}

  /**
   * Returns the snapshot at a block that commits to a tree.
   *
   * @param tree the encoded block tree
   * @throws DecodeException if a block that is needed is missing or damaged
   */
  public Bytes snapshot(Block at, Bytes tree, EpochHistory epochs) throws DecodeException {
    long height = at.height().value();
    return MembersSnapshot.of(tree, stateAt(height, at.header().stateCommitment(), epochs));
  }

  /**
   * Returns the state at a height or, if the blocks for that are pruned, at a later snapshot.
   *
   * @param treeRoot the root of the tree over the blocks below that height
   */
  At atOrAfter(long height, Hash treeRoot, EpochHistory epochs) throws DecodeException {
    try {
      return new At(height, stateAt(height, treeRoot, epochs));
    } catch (DecodeException e) {
      return stored(epochs).filter(later -> later.height() >= height).orElseThrow(() -> e);
    }
  }

  private MembersState stateAt(long height, Hash treeRoot, EpochHistory epochs)
      throws DecodeException {
    At from =
        stored(epochs)
            .filter(earlier -> earlier.height() <= height)
            .orElseGet(() -> new At(0, MembersState.of(epochs.latest().genesis())));
    try {
      for (EpochEnd end : epochs.ends(from.state().membership().epoch(), Integer.MAX_VALUE)) {
        if (end.block().height().value() <= height) {
          from = new At(end.block().height().value(), afterEnd(from, end.block()));
        }
      }
      // The engine's fallback blocks repeat their parent's state commitment and have no summary.
      // A bare block that changes the commitment shows that the epoch is untouched.
      for (long at = height; at > from.height(); at--) {
        BlockHeader header = block(at).header();
        if (!header.application().isEmpty()) {
          return replay(from, at);
        }
        if (header.stateCommitment().equals(treeRoot)
            || (at - 1 > from.height()
                && !header.stateCommitment().equals(block(at - 1).header().stateCommitment()))) {
          break;
        }
      }
      return from.state();
    } catch (ChangeException e) {
      throw new DecodeException("the stored blocks are not consistent: " + e.getMessage());
    }
  }

  private MembersState afterEnd(At from, Block block) throws DecodeException {
    HeaderPart.Ending ending = HeaderPart.Ending.of(block);
    return ending.roster().isPresent()
        ? from.state().begin(block, ending.number(), ending.roster().get())
        : replay(from, ending.link()).apply(block);
  }

  /** Applies the block at a height of the same epoch, and those that it links to. */
  private MembersState replay(At from, long last) throws DecodeException {
    int members = from.state().membership().committee().size();
    Deque<Long> heights = new ArrayDeque<>();
    for (long at = last; at > from.height(); ) {
      heights.push(at);
      long link = HeaderPart.summary(block(at), members).map(HeaderPart::link).orElse(at);
      if (link >= at) {
        throw new DecodeException("block " + at + " does not link to a lower one");
      }
      at = link;
    }
    MembersState state = from.state();
    for (long at : heights) {
      state = state.apply(block(at));
    }
    return state;
  }

  private Optional<At> stored(EpochHistory epochs) {
    try {
      Optional<Bytes> record = storage.snapshot();
      if (record.isEmpty()) {
        return Optional.empty();
      }
      StoredRecords.Snapshot snapshot = StoredRecords.snapshot(record.get());
      Block at = snapshot.block();
      return Optional.of(
          new At(at.height().value(), MembersSnapshot.read(at, snapshot.state(), epochs)));
    } catch (IOException | DecodeException e) {
      return Optional.empty(); // The engine reports it, and the blocks may be enough.
    }
  }

  private Block block(long height) throws DecodeException {
    return find(height)
        .orElseThrow(() -> new DecodeException("block " + height + " is damaged or pruned"));
  }

  private Optional<Block> find(long height) {
    try {
      Optional<StoredBlock> stored = storage.decided(new BlockHeight(height));
      if (stored.isPresent()) {
        return Optional.of(StoredRecords.block(stored.get().block()).block());
      }
    } catch (UncheckedIOException | DecodeException e) {
      // The engine repairs the block when it needs it.
    }
    return copies.apply(height);
  }
}
