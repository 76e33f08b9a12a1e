package io.hotshot4j.runtime.internal.apply;

import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The states after undecided blocks and the last decided one, as the application named them. On the
 * application lane only.
 */
public final class States {
  /** An application that is further behind executes blocks again, so states do not pile up. */
  static final int MAX_UNAPPLIED = 64;

  private final Map<Hash, State> byLeaf = new HashMap<>();

  /** Calls that need the last decided block applied, because it was not validated here. */
  private final List<Runnable> waiting = new ArrayList<>();

  /** What validation gave for decided blocks that are not applied yet. */
  private final TreeMap<BlockHeight, StateRef> unapplied = new TreeMap<>();

  /** The last block that the replica has decided. */
  private Block decided;

  private BlockHeight applied;

  /** A block, and what the application is given as the state after it. */
  record State(Block block, StateRef reference) {}

  /** After the last decided block, with an application that has come so far. */
  public States(Block decided, BlockHeight applied) {
    this.decided = decided;
    this.applied = applied;
  }

  View decidedView() {
    return decided.view();
  }

  /** Continues with the state after a leaf once there is one; never if it is decided over. */
  void whenKnown(Hash leaf, Consumer<State> call) {
    State validated = byLeaf.get(leaf);
    if (validated != null) {
      call.accept(validated);
    } else if (leaf.equals(decided.commitment())) {
      State own = new State(decided, StateRef.of(decided.header().stateCommitment()));
      waiting.add(() -> call.accept(own));
      applied(applied);
    }
  }

  void accepted(Block block, StateRef reference) {
    byLeaf.put(block.commitment(), new State(block, reference));
  }

  /** Forgets what lies below a decided block. */
  void decided(Block block) {
    State validated = byLeaf.get(block.commitment());
    byLeaf.values().removeIf(state -> !state.block().view().isAfter(block.view()));
    if (validated != null) {
      byLeaf.put(block.commitment(), validated);
      unapplied.put(block.height(), validated.reference());
    }
    if (unapplied.size() > MAX_UNAPPLIED) {
      unapplied.pollFirstEntry();
    }
    reached(block);
  }

  /** The replica has decided up to this block: its next calls are about the state after it. */
  void reached(Block block) {
    if (block.height().isAfter(decided.height())) {
      decided = block;
      waiting.clear();
    }
  }

  /** The state after a decided block that is about to be applied, if it was validated here. */
  Optional<StateRef> validated(BlockHeight height) {
    return Optional.ofNullable(unapplied.get(height));
  }

  /** The application has applied blocks up to here. */
  void applied(BlockHeight height) {
    applied = height;
    unapplied.headMap(height, true).clear();
    while (!waiting.isEmpty() && !decided.height().isAfter(height)) {
      waiting.remove(0).run();
    }
  }
}
