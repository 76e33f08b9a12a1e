package io.hotshot4j.node.members;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.node.internal.CertifiedSettlementTree;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Derives the members' state from what a node stores anyway: headers, the ends of epochs and its
 * snapshot. There is thus no separate file that a crash, a restore or an import could leave
 * inconsistent with the chain.
 */
final class MembersStateLoader {
  private final ChainFormat format;
  private final ConsensusStorage storage;
  private final LongFunction<Optional<Block>> copies;

  /**
   * Reads from an open storage.
   *
   * @param copies finds the decided blocks that the storage cannot read
   */
  MembersStateLoader(
      ChainFormat format, ConsensusStorage storage, LongFunction<Optional<Block>> copies) {
    this.format = format;
    this.storage = storage;
    this.copies = copies;
  }

  /** The state after the block at a height. */
  record StateAtHeight(long height, MembersState state) {}

  /**
   * Returns an epoch's roster, from the genesis, from the header that ended the previous epoch, or
   * from {@code unlisted} by the hash in that header.
   */
  static Optional<Roster> roster(ChainFormat format, Membership membership, List<Roster> unlisted) {
    if (membership.epoch().equals(Epoch.FIRST)) {
      return Optional.of(Roster.of(membership.genesis()));
    }
    try {
      HeaderPart.Ending ending = HeaderPart.Ending.of(format, membership.root().header());
      return Stream.concat(ending.roster().stream(), unlisted.stream())
          .filter(roster -> roster.hash().equals(ending.hash()))
          .findFirst();
    } catch (DecodeException | ChangeException _) {
      return Optional.empty();
    }
  }

  /**
   * Returns the membership state after a block. The block must not be a fallback block (an empty
   * one that the engine has built in place of the application).
   */
  MembersState stateAt(Block at, EpochHistory epochs) throws DecodeException {
    return stateAt(at.height().value(), true, epochs);
  }

  /** Returns the state at a height or, if the blocks for that are pruned, at a later snapshot. */
  StateAtHeight atOrAfter(long height, EpochHistory epochs) throws DecodeException {
    try {
      return new StateAtHeight(height, stateAt(height, false, epochs));
    } catch (DecodeException e) {
      return stored(epochs).filter(later -> later.height() >= height).orElseThrow(() -> e);
    }
  }

  private MembersState stateAt(long height, boolean isBuilt, EpochHistory epochs)
      throws DecodeException {
    StateAtHeight from =
        stored(epochs)
            .filter(earlier -> earlier.height() <= height)
            .orElseGet(
                () -> new StateAtHeight(0, MembersState.of(epochs.latest().genesis(), format)));
    try {
      for (EpochEnd end : epochs.ends(from.state().membership().epoch(), Integer.MAX_VALUE)) {
        if (end.block().height().value() <= height) {
          from = new StateAtHeight(end.block().height().value(), afterEnd(from, end.block()));
        }
      }
      // Search downwards for the latest header with application data, skipping the engine's own
      // empty blocks, which have none. Any other block without membership data shows that no
      // membership change has begun in this epoch.
      for (long at = height; at > from.height(); at--) {
        BlockHeader header = block(at).header();
        if (!header.application().isEmpty()) {
          return format.isSilent(header) ? from.state().apply(block(at)) : replay(from, at);
        }
        if (isBuilt
            || header.payloadLength() > 0
            || (at - 1 > from.height() && growsTree(header, at))) {
          break;
        }
      }
      return from.state();
    } catch (ChangeException e) {
      throw new DecodeException("the stored blocks are not consistent: " + e.getMessage());
    }
  }

  private boolean growsTree(BlockHeader header, long height) throws DecodeException {
    return format == ChainFormat.BLOCK_TREE
        && !header.stateCommitment().equals(block(height - 1).header().stateCommitment());
  }

  private MembersState afterEnd(StateAtHeight from, Block block) throws DecodeException {
    HeaderPart.Ending ending = HeaderPart.Ending.of(format, block.header());
    return ending.roster().isPresent()
        ? from.state().begin(block, ending.number(), ending.roster().get())
        : replay(from, ending.link()).apply(block);
  }

  /**
   * Returns the state after the block at height {@code last}, which is in the epoch of {@code
   * from}. Headers link to the previous block with a part of a membership change. Follows these
   * links back to {@code from}, and applies those blocks in ascending order.
   */
  private MembersState replay(StateAtHeight from, long last) throws DecodeException {
    int members = from.state().membership().committee().size();
    Deque<Long> heights = new ArrayDeque<>();
    for (long at = last; at > from.height(); ) {
      heights.push(at);
      long link = HeaderPart.summary(format, block(at), members).map(HeaderPart::link).orElse(at);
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

  private Optional<StateAtHeight> stored(EpochHistory epochs) {
    try {
      Optional<Bytes> record = storage.snapshot();
      if (record.isEmpty()) {
        return Optional.empty();
      }
      Optional<StoredRecords.Streamed> streamed = StoredRecords.streamed(record.get());
      if (streamed.isPresent()) {
        Block at = streamed.get().block();
        Bytes rest = StoredRecords.attachment(record.get());
        return Optional.of(
            new StateAtHeight(
                at.height().value(), MembersSnapshotCodec.readRest(format, at, rest, epochs)));
      }
      StoredRecords.Snapshot snapshot = StoredRecords.snapshot(record.get());
      Block at = snapshot.block();
      Bytes own = snapshot.state();
      if (epochs.at(at.height()).hasSettlementTree() && CertifiedSettlementTree.isIn(own)) {
        own = CertifiedSettlementTree.split(at, own, epochs).own();
      }
      MembersState state = MembersSnapshotCodec.split(format, at, own, epochs).state();
      return Optional.of(new StateAtHeight(at.height().value(), state));
    } catch (IOException | DecodeException _) {
      // Continue without the unreadable snapshot: the engine reports it, and the blocks alone may
      // be enough.
      return Optional.empty();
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
    } catch (UncheckedIOException | DecodeException _) {
      // Fall back to a copy of the unreadable block. The engine repairs the stored one when it
      // needs it.
    }
    return copies.apply(height);
  }
}
