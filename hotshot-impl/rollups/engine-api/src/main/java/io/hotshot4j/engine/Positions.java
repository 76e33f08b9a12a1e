package io.hotshot4j.engine;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.shared.L1PositionSearch;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Rules;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.l1.internal.L1Step;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how far the chain has followed L1 (its {@link L1Position}), and checks against that each
 * block's header and its batch of L1 messages ({@link L1Entry}).
 *
 * <p>A header <em>shows</em> the position if its block has a payload and does not end an epoch: it
 * starts with the position, unless there is none yet. Other blocks keep their parent's. The
 * position of an undecided block is in its {@link StateRef}, because two blocks with the same
 * execution hash can have different entries. Used on the worker thread, once that has started.
 */
final class Positions {
  /**
   * The payload bytes that a block needs in addition to its {@link L1Entry}: for the execution
   * block's header fields, its execution requests, and the length prefixes.
   */
  private static final int OTHER_BYTES = 1 << 10;

  /**
   * The source of L1 batches and the rules that validate them, for an application that follows L1.
   */
  record Following(L1Source source, L1Rules rules) {
    static Following of(Genesis genesis, L1Source source, Verifier verifier) {
      return new Following(source, new L1Rules(genesis, verifier));
    }
  }

  /**
   * The {@link StateRef} reference of a state before the first L1 batch. Later states have their
   * {@link L1Position} as the reference.
   */
  private static final Object INACTIVE = new Object();

  /**
   * The height of the latest decided block whose header can record the L1 position, or that of the
   * genesis, and the position there.
   */
  private record Shown(BlockHeight height, Optional<L1Position> position) {}

  private final Optional<Following> following;
  private final DecidedChain chain;
  private final Function<Epoch, Committee> committees;
  private BlockHeight height = BlockHeight.GENESIS;

  /**
   * The latest decided L1 position, and the height that records it; null until the node's blocks
   * have been read.
   */
  private volatile @Nullable Shown shown;

  /**
   * Creates the tracker.
   *
   * @param following empty if the chain does not follow L1; a block with an {@link L1Entry} is then
   *     invalid, and headers are not read
   */
  Positions(
      Optional<Following> following, DecidedChain chain, Function<Epoch, Committee> committees) {
    this.following = following;
    this.chain = chain;
    this.committees = committees;
  }

  /** Returns the size of a block that has an {@link L1Entry} of this length and no transactions. */
  static L1Step.Size size(int entryBytes) {
    return new L1Step.Size(2, entryBytes + OTHER_BYTES);
  }

  /**
   * Throws if this node reads L1, and the largest batch would not fit in the latest epoch's blocks.
   */
  void requireCapacity(EpochHistory epochs) {
    if (following.filter(it -> !it.source().equals(L1Source.NONE)).isPresent()) {
      Membership latest = epochs.latest();
      L1Step.Size largest = size(L1Entry.maxBytes(latest.genesis().committee().size()));
      L1Step.requireCapacity(latest.limits(), largest, EngineException::new);
    }
  }

  boolean isFollowing() {
    return following.isPresent();
  }

  /**
   * Returns whether a node can start from {@code block} without earlier blocks. If the chain
   * follows L1, the block's header must be one that records the L1 position. Thread-safe.
   */
  boolean canStartAt(Block block) {
    return following.isEmpty() || L1PositionSearch.showsPosition(block);
  }

  /**
   * Returns the height of the block from which a restart reads the L1 position, and which must
   * therefore not be pruned; empty if the chain does not follow L1. Thread-safe.
   */
  Optional<BlockHeight> oldestNeeded() {
    Shown known = shown;
    return following.map(_ -> known == null ? BlockHeight.GENESIS : known.height());
  }

  // ---------------------------------------------------------------- decided blocks

  /** Resumes after a decided block, which may be that of a snapshot that was just restored. */
  void resume(BlockHeight lastDecided) {
    if (!lastDecided.equals(height)) {
      height = lastDecided;
      shown = null;
    }
  }

  /**
   * Updates the L1 position from the next decided block, or from the block of a restored snapshot.
   */
  void onDecided(Block block) {
    height = block.height();
    if (following.isPresent() && L1PositionSearch.showsPosition(block)) {
      show(new Shown(height, read(block)));
    }
  }

  private Shown show(Shown now) {
    Shown before = shown;
    shown = now;
    if (before == null || !before.position().equals(now.position())) {
      following.orElseThrow().source().onDecided(now.position());
    }
    return now;
  }

  /**
   * Returns how far the chain has followed L1 as of the last decided block; empty before the first
   * L1 batch, or if it does not follow L1.
   *
   * @throws EngineException if the node has pruned the block whose header records that
   */
  Optional<L1Position> decided() {
    if (following.isEmpty()) {
      return Optional.empty();
    }
    Shown known = shown;
    return (known == null ? show(find()) : known).position();
  }

  private Shown find() {
    Optional<Block> found =
        stored(height.value())
            .map(top -> L1PositionSearch.from(top, at -> stored(at.height().value() - 1)))
            .filter(L1PositionSearch::showsPosition);
    return new Shown(
        found.map(Block::height).orElse(BlockHeight.GENESIS), found.flatMap(Positions::read));
  }

  /** Returns a decided block, or empty for the genesis. */
  private Optional<Block> stored(long at) {
    if (at == 0) {
      return Optional.empty();
    }
    Optional<Block> block = chain.blocks().apply(new BlockHeight(at)).map(DecidedBlock::block);
    if (block.isEmpty()) {
      throw new EngineException(
          ("cannot tell how far the chain has followed L1, because block %s is pruned: restore the"
                  + " data directory from a backup, or start with an empty one and the same key")
              .formatted(at));
    }
    return block;
  }

  private static Optional<L1Position> read(Block decided) {
    try {
      return L1Position.ofHeader(decided.header().application());
    } catch (DecodeException e) {
      throw new EngineException(
          "cannot read the L1 position of block " + decided.height() + ": " + e.getMessage(), e);
    }
  }

  // ---------------------------------------------------------------- undecided blocks

  /**
   * Returns the L1 position of a state. A state without a reference is that of the last decided
   * block.
   */
  Optional<L1Position> in(StateRef state) {
    if (state.reference() instanceof L1Position position) {
      return Optional.of(position);
    }
    return INACTIVE.equals(state.reference()) ? Optional.empty() : decided();
  }

  /**
   * Returns the state after a valid block, with the resulting L1 position as its reference, which
   * {@code ChainFormat.EXECUTED} reads.
   */
  StateRef state(Hash commitment, Optional<L1Entry> entry, Optional<L1Position> parent) {
    Object reference = L1Step.after(entry, parent).map(Object.class::cast).orElse(INACTIVE);
    return new StateRef(commitment, following.isEmpty() ? null : reference);
  }

  /** Returns the signed batch of L1 messages to put into this member's block, if there is one. */
  Optional<L1Entry> entry(Optional<L1Position> parent, Epoch epoch, boolean ends) {
    return following.flatMap(
        it -> new L1Step(parent, committees.apply(epoch), ends).choose(it.source()));
  }

  /**
   * Returns the payload bytes to reserve for an {@link L1Entry} in the blocks after {@code block};
   * 0 until the chain follows L1.
   */
  int reservedBytes(Block block) {
    return following.isPresent() && decided().isPresent()
        ? L1Entry.maxBytes(committees.apply(block.leaf().epoch()).size())
        : 0;
  }

  /**
   * Returns the start of a block header's application data: the encoded L1 position after {@code
   * entry}, or no bytes before the first L1 batch.
   */
  static Bytes prefix(Optional<L1Entry> entry, Optional<L1Position> parent) {
    return L1Step.after(entry, parent).map(L1Position::headerPrefix).orElse(Bytes.EMPTY);
  }

  /**
   * Describes the first rule for following L1 that a block's header or {@link L1Entry} breaks;
   * empty if it breaks none.
   */
  Optional<String> violation(Block block, Optional<L1Entry> entry, Optional<L1Position> parent) {
    if (following.isEmpty()) {
      return entry.map(_ -> "the payload has an L1 entry, but this node does not follow L1 (X1)");
    }
    Optional<L1Position> expected =
        L1Step.after(entry, parent).filter(_ -> L1PositionSearch.showsPosition(block));
    try {
      if (!L1Position.ofHeader(block.header().application()).equals(expected)) {
        return Optional.of(
            expected
                .map(position -> "the header must start with " + position + " (X7)")
                .orElse("the header must not start with an L1 position (X7)"));
      }
    } catch (DecodeException e) {
      return Optional.of("the L1 position in the header is malformed (X7): " + e.getMessage());
    }
    Epoch epoch = block.leaf().epoch();
    boolean ends = block.header().end().isPresent();
    L1Rules rules = following.get().rules();
    return entry.flatMap(
        it -> new L1Step(parent, committees.apply(epoch), ends).objectionTo(it, rules));
  }
}
