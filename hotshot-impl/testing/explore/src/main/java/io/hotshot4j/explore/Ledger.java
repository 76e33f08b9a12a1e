package io.hotshot4j.explore;

import java.util.Arrays;

/**
 * Reads and writes the signatures of two epochs in a {@link State}. The views of the second epoch,
 * from view 2 on, follow those of the first. Signers are counted and not named, which is exact as
 * long as no member signs twice in a view. A view holds its two timeouts with the lowest locks,
 * each as the leaf of the lock plus one. The cells after the last node hold the facts of the
 * network.
 */
final class Ledger {
  /** The honest signers that make a quorum together with the Byzantine member. */
  static final int QUORUM = 2;

  private static final int LOSSES = 0;
  private static final int READY = 4;
  private static final int ROOT = 16;

  private final int firstViews;
  private final Change change;
  private final Leaves leaves;

  Ledger(int firstViews, Change change, Leaves leaves) {
    this.firstViews = firstViews;
    this.change = change;
    this.leaves = leaves;
  }

  State blank() {
    return new State(row(2, change.views()), change.nodes() + 1);
  }

  /** Returns the lowest view that an epoch can have. */
  int firstView(int epoch) {
    return epoch;
  }

  int lastView(int epoch) {
    return epoch == 1 ? firstViews : change.views();
  }

  private int row(int epoch, int view) {
    return epoch == 1 ? view : firstViews + view - 1;
  }

  private boolean has(int epoch, int view) {
    return view >= firstView(epoch) && view <= lastView(epoch);
  }

  /** Returns the leaf in a slot, or {@link BoundaryStep#NONE}. */
  int leaf(State state, int epoch, int view, int slot) {
    return state.leaf(row(epoch, view), slot) - 1;
  }

  int votes(State state, int epoch, int view, int slot) {
    return state.voters(row(epoch, view), slot);
  }

  void setVotes(State state, int epoch, int view, int slot, int leaf, int votes) {
    state.setSlot(row(epoch, view), slot, leaf + 1, votes);
  }

  /** Returns the certified leaves of both epochs, by epoch and view. */
  int[] certified(State state) {
    int[] found = new int[State.SLOTS * state.views];
    int count = 0;
    for (int row = 1; row <= state.views; row++) {
      for (int slot = 0; slot < State.SLOTS; slot++) {
        if (state.voters(row, slot) >= QUORUM) {
          found[count++] = state.leaf(row, slot) - 1;
        }
      }
    }
    return Arrays.copyOf(found, count);
  }

  /** Returns the lock in the lowest (0) or second lowest (1) timeout of a view, or none. */
  int timeout(State state, int epoch, int view, int place) {
    return has(epoch, view) ? state.timeout(row(epoch, view), place) - 1 : BoundaryStep.NONE;
  }

  /** Returns the highest lock in the timeout certificate that demands least, or none. */
  int tc(State state, int epoch, int view) {
    return timeout(state, epoch, view, QUORUM - 1);
  }

  void setTimeouts(State state, int epoch, int view, int lowest, int second) {
    state.setTimeout(row(epoch, view), 0, lowest + 1);
    state.setTimeout(row(epoch, view), 1, second + 1);
  }

  void addTimeout(State state, int epoch, int view, int lock) {
    int lowest = timeout(state, epoch, view, 0);
    if (isBelow(lock, lowest)) {
      setTimeouts(state, epoch, view, lock, lowest);
    } else if (isBelow(lock, timeout(state, epoch, view, 1))) {
      setTimeouts(state, epoch, view, lowest, lock);
    }
  }

  private boolean isBelow(int lock, int other) {
    return other == BoundaryStep.NONE || leaves.view(lock) < leaves.view(other);
  }

  /** Returns the root of the second epoch, or the genesis leaf until there is one. */
  int root(State state) {
    return (int) (state.member(change.nodes()) >>> ROOT);
  }

  /** Returns how many more records may be lost. */
  int losses(State state) {
    return state.field(change.nodes(), LOSSES);
  }

  /** Returns whether the new members have been ready, so that a block may end the epoch. */
  boolean isReady(State state) {
    return state.field(change.nodes(), READY) == 1;
  }

  void setFacts(State state, int root, int losses, boolean ready) {
    state.setMember(
        change.nodes(), (long) root << ROOT | (long) losses << LOSSES | (ready ? 1L << READY : 0));
  }
}
