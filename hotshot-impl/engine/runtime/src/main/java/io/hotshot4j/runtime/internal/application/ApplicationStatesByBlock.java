package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the application's references to its states after the undecided blocks and after the last
 * decided one. On the application lane only.
 */
public final class ApplicationStatesByBlock {
  /**
   * The most states kept for decided blocks that are not applied yet. An application that is
   * further behind executes those blocks again, so that states do not pile up.
   */
  static final int MAX_UNAPPLIED = 64;

  private final Map<Hash, State> byLeaf = new HashMap<>();

  /** Undecided blocks whose states a restore has invalidated, until they are validated again. */
  private final Map<Hash, Block> invalidated = new HashMap<>();

  /** The callbacks that wait for the application's state after some block to become available. */
  private final List<Call> waiting = new ArrayList<>();

  /** The validated states of decided blocks that are not applied yet. */
  private final TreeMap<BlockHeight, StateRef> unapplied = new TreeMap<>();

  /** The last block that the replica has decided. */
  private Block decided;

  private BlockHeight applied;
  private boolean suspended;
  private volatile boolean awaitsApply;

  private record Call(Hash leaf, Consumer<State> next) {}

  /** A block, and the application's reference to the state after it. */
  record State(Block block, StateRef reference) {}

  /** Starts at the last decided block, with the application at the applied height. */
  public ApplicationStatesByBlock(Block decided, BlockHeight applied) {
    this.decided = decided;
    this.applied = applied;
  }

  BlockHeight appliedHeight() {
    return applied;
  }

  View decidedView() {
    return decided.view();
  }

  /**
   * Returns how many views between the decided block and a descendant have no block in its chain.
   */
  long failedViewsBefore(Block block) {
    long views = block.view().value() - decided.view().value();
    return Math.max(0, views - (block.height().value() - decided.height().value()));
  }

  /** Calls back with the state after a leaf once it is known, unless it is obsolete by then. */
  void whenKnown(Hash leaf, Consumer<State> call) {
    State state = suspended ? null : find(leaf);
    if (state != null) {
      call.accept(state);
    } else if (isExpected(leaf)) {
      waiting.add(new Call(leaf, call));
    }
  }

  /**
   * Returns whether the last decided block was not validated on this node, so that its state is
   * available only once it is applied. Thread-safe.
   */
  boolean awaitsApply() {
    return awaitsApply;
  }

  /** Returns whether the state after a leaf is available. */
  boolean isKnown(Hash leaf) {
    return !suspended && find(leaf) != null;
  }

  /**
   * Returns the state after a leaf, or null if it is unknown. Without a validated state, falls back
   * to the applied state, but only if the leaf is the last decided block and exactly that block is
   * applied.
   */
  private @Nullable State find(Hash leaf) {
    State validated = byLeaf.get(leaf);
    return validated == null
            && leaf.equals(decided.commitment())
            && applied.equals(decided.height())
        ? new State(decided, StateRef.of(decided.header().stateCommitment()))
        : validated;
  }

  private boolean isExpected(Hash leaf) {
    return leaf.equals(decided.commitment())
        || byLeaf.containsKey(leaf)
        || invalidated.containsKey(leaf);
  }

  private void runWaiting() {
    if (!waiting.isEmpty()) {
      List<Call> calls = List.copyOf(waiting);
      waiting.clear();
      calls.forEach(call -> whenKnown(call.leaf(), call.next()));
    }
  }

  void accepted(Block block, StateRef reference) {
    byLeaf.put(block.commitment(), new State(block, reference));
    // Commit votes can decide a block while it is being validated. The calls for its child are then
    // waiting for this state, and must be run now.
    boolean overtaken =
        block.commitment().equals(decided.commitment()) && block.height().isAfter(applied);
    if (overtaken) {
      acceptedLate(block.height(), reference);
    }
    if (invalidated.remove(block.commitment()) != null || overtaken) {
      runWaiting();
    }
  }

  /** Provides no state until {@link #resume}, because the application's state may be replaced. */
  void suspend() {
    suspended = true;
  }

  /**
   * Forgets all states, which may refer to one that a restore has replaced.
   *
   * @return the undecided blocks that have to be validated again, parents first
   */
  List<Block> invalidate() {
    byLeaf.values().stream()
        .map(State::block)
        .filter(block -> block.view().isAfter(decided.view()))
        .forEach(block -> invalidated.put(block.commitment(), block));
    byLeaf.clear();
    unapplied.clear();
    return invalidated.values().stream().sorted(Comparator.comparing(Block::view)).toList();
  }

  void resume() {
    suspended = false;
    runWaiting();
  }

  /** Records the state after a decided block that was validated right before it is applied. */
  void acceptedLate(BlockHeight height, StateRef reference) {
    unapplied.put(height, reference);
  }

  /** Drops the states below a decided block. */
  void decided(Block block) {
    State validated = byLeaf.get(block.commitment());
    awaitsApply = validated == null;
    byLeaf.values().removeIf(state -> !state.block().view().isAfter(block.view()));
    if (validated != null) {
      byLeaf.put(block.commitment(), validated);
      unapplied.put(block.height(), validated.reference());
    }
    while (unapplied.size() > MAX_UNAPPLIED) {
      unapplied.pollFirstEntry();
    }
    reached(block);
  }

  /**
   * Advances the last decided block, and drops the waiting calls and invalidated blocks that it
   * makes obsolete. The replica's next calls refer to the state after this block.
   */
  void reached(Block block) {
    if (block.height().isAfter(decided.height())) {
      decided = block;
      invalidated.values().removeIf(each -> !each.view().isAfter(block.view()));
      waiting.removeIf(call -> !isExpected(call.leaf()));
    }
  }

  /** The state after a decided block that is about to be applied, if it was validated here. */
  Optional<StateRef> validated(BlockHeight height) {
    return Optional.ofNullable(unapplied.get(height));
  }

  /**
   * Records that the application has applied the blocks up to this height, and runs the calls that
   * waited for that state.
   */
  void applied(BlockHeight height) {
    applied = height;
    unapplied.headMap(height, true).clear();
    runWaiting();
  }
}
