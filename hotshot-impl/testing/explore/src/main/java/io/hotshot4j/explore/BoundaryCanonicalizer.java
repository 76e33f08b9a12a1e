package io.hotshot4j.explore;

import java.util.Optional;

/**
 * Derives what follows from the signatures of two epochs, and makes states equal that no rule can
 * tell apart. It relies on one property, which {@link BoundaryProperties} checks: a member signs
 * only above its last statement in an epoch.
 */
final class BoundaryCanonicalizer {
  private static final int NONE = BoundaryStep.NONE;

  private final Bounds bounds;
  private final Change change;
  private final Leaves leaves;
  private final Commits commits;
  private final Ledger ledger;
  private final BoundaryStep step;
  private final int[] order;

  /** Whether the verifier of the second epoch accepts certificates of the first. */
  private final boolean oldCertificatesCount;

  BoundaryCanonicalizer(Bounds bounds, Ledger ledger, BoundaryStep step, Commits commits) {
    this.commits = commits;
    this.bounds = bounds;
    this.ledger = ledger;
    this.step = step;
    change = bounds.change().orElseThrow();
    order = new int[change.nodes()];
    Evidence first = step.epoch(Leaves.GENESIS);
    leaves = first.leaves;
    int end = leaves.id(1, 1, Leaves.GENESIS, Leaves.ENDING);
    Evidence second = step.epoch(end);
    oldCertificatesCount =
        second.accepts(first.qc(end), Optional.empty())
            || second.accepts(first.qc(leaves.id(2, 2, end, Leaves.CLOSING)), Optional.empty())
            || second.accepts(second.qc(end), Optional.of(first.tc(2, end)));
    if (oldCertificatesCount && bounds.aim() == Bounds.Aim.ANYTHING) {
      step.complaints().add("the second epoch accepts a certificate of the first");
    }
  }

  /** Where each node was before the last {@link #normalize}. */
  int[] order() {
    return order;
  }

  void normalize(State state) {
    int[] certified = ledger.certified(state);
    derive(state, certified);
    if (bounds.reduced()) {
      for (int node = 0; node < change.nodes(); node++) {
        state.setMember(node, withoutPast(state, node));
      }
      forget(state, 1);
      forget(state, 2);
      if (!change.live() && isFirstEpochOver(state, certified)) {
        forgetFirstEpoch(state);
      }
    }
    sortNodes(state);
  }

  /** Finds the root, and whether the new members are ready. Both only add possible steps. */
  private void derive(State state, int[] certified) {
    int root = ledger.root(state);
    for (int i = 0; i < certified.length && root == Leaves.GENESIS; i++) {
      root = Math.max(Leaves.GENESIS, step.outcome(certified[i], root).root());
    }
    if (bounds.mutant() == Mutant.COMMIT_VOTE_FOR_THE_END
        && root == Leaves.GENESIS
        && leaves.kind(Commits.decided(state)) == Leaves.ENDING) {
      root = Commits.decided(state);
    }
    boolean ready = true;
    for (int node = Evidence.HONEST; node < change.nodes() && !ledger.isReady(state); node++) {
      long bits = state.member(node);
      ready &= NodeBits.epoch(bits) > 0 && hasPassed(state, certified, NodeBits.floor(bits));
    }
    ledger.setFacts(state, root, ledger.losses(state), ready);
  }

  private boolean hasPassed(State state, int[] certified, int floor) {
    for (int view = floor; view <= ledger.lastView(1); view++) {
      if (ledger.tc(state, 1, view) != NONE) {
        return true;
      }
    }
    return certified.length > 0 && leaves.view(certified[certified.length - 1]) >= floor;
  }

  /** A node that keeps its record for good is limited by that, whatever it has signed before. */
  private long withoutPast(State state, int node) {
    long bits = state.member(node);
    int epoch = NodeBits.epoch(bits);
    int timeout = NodeBits.oldTimeout(bits);
    if (timeout > 0
        && !commits.needsTimeout(state, epoch, bits, leaves.view(NodeBits.lock(bits)), timeout)) {
      bits = NodeBits.withOldTimeout(bits, 0);
    }
    boolean keeps = ledger.losses(state) == 0 && bounds.mutant() != Mutant.RETURNS_TO_THE_OLD_EPOCH;
    return keeps && epoch == 2 && change.isMember(node, 1)
        ? NodeBits.withSigned(bits, 1, NodeBits.LAST_RANK)
        : bits;
  }

  /** Returns how many members of an epoch may still sign a statement of this rank. */
  private int signers(State state, int epoch, int rank) {
    int count = 0;
    int first = change.firstOf(epoch);
    for (int node = first; node < first + Evidence.HONEST; node++) {
      count += NodeBits.signed(state.member(node), epoch) < rank ? 1 : 0;
    }
    return count;
  }

  private void forget(State state, int epoch) {
    int last = ledger.lastView(epoch);
    for (int view = ledger.firstView(epoch); view <= last; view++) {
      forgetVotes(state, epoch, view);
      if (epoch == 2 || !oldCertificatesCount) {
        forgetTimeouts(state, epoch, view);
      }
    }
    if (change.live() || epoch == 1 && oldCertificatesCount) {
      return;
    }
    // A timeout of the last view can only bring others into an earlier view.
    boolean moot = signers(state, epoch, NodeBits.timeoutRank(last - 1)) == 0;
    int lowest = moot ? NONE : ledger.timeout(state, epoch, last, 0);
    ledger.setTimeouts(state, epoch, last, lowest, NONE);
    for (int node = 0; node < change.nodes(); node++) {
      long bits = state.member(node);
      // After a vote in the last view, a member can still cast a commit vote for an earlier one.
      int done =
          moot && !commits.awaits(state, epoch, bits)
              ? NodeBits.voteRank(last)
              : NodeBits.timeoutRank(last);
      if (NodeBits.epoch(bits) == epoch && NodeBits.rank(bits) >= done) {
        state.setMember(node, finished(state, bits, epoch));
      }
    }
  }

  /** The lock of a member that signs nothing more in an epoch does not matter. */
  private long finished(State state, long bits, int epoch) {
    int last = ledger.lastView(epoch);
    int rank = NodeBits.timeoutRank(last);
    int root = epoch == 1 ? Leaves.GENESIS : ledger.root(state);
    long record = NodeBits.of(epoch, last, rank, root, NodeBits.floor(bits));
    return NodeBits.withSigned(NodeBits.withRecord(bits, record), epoch, rank);
  }

  /** Drops a leaf that can no longer be certified, and orders the others. */
  private void forgetVotes(State state, int epoch, int view) {
    if (ledger.leaf(state, epoch, view, 0) == NONE) {
      return;
    }
    int least = Ledger.QUORUM - signers(state, epoch, NodeBits.voteRank(view));
    int[] leaf = new int[State.SLOTS];
    int[] votes = new int[State.SLOTS];
    for (int slot = 0; slot < State.SLOTS; slot++) {
      boolean kept = ledger.votes(state, epoch, view, slot) >= least;
      leaf[slot] = kept ? ledger.leaf(state, epoch, view, slot) : NONE;
      votes[slot] = kept ? ledger.votes(state, epoch, view, slot) : 0;
    }
    int higher = leaf[1] > leaf[0] ? 1 : 0;
    ledger.setVotes(state, epoch, view, 0, leaf[higher], votes[higher]);
    ledger.setVotes(state, epoch, view, 1, leaf[1 - higher], votes[1 - higher]);
  }

  /** Once nobody can join in, all that is left of a view's timeouts is their certificate. */
  private void forgetTimeouts(State state, int epoch, int view) {
    if (signers(state, epoch, NodeBits.timeoutRank(view)) == 0) {
      boolean usable =
          view < ledger.lastView(epoch)
              && signers(state, epoch, NodeBits.timeoutRank(view + 1)) > 0;
      int tc = usable ? ledger.tc(state, epoch, view) : NONE;
      ledger.setTimeouts(state, epoch, view, tc, tc);
    }
  }

  /**
   * Whether the root is all that matters of the first epoch: it certifies nothing more, gets no
   * more commit votes, has decided nothing beside or above the root, and nobody will ask it for
   * reports.
   */
  private boolean isFirstEpochOver(State state, int[] certified) {
    int root = ledger.root(state);
    int last = ledger.lastView(1);
    if (root == Leaves.GENESIS
        || oldCertificatesCount
        || ledger.losses(state) > 0
        || signers(state, 1, NodeBits.voteRank(last)) >= Ledger.QUORUM) {
      return false;
    }
    boolean over = true;
    for (int node = 0; node < change.nodes(); node++) {
      long bits = state.member(node);
      over &= NodeBits.epoch(bits) > 0;
      over &=
          !change.isMember(node, 1)
              || !commits.awaits(state, 1, bits)
              || NodeBits.signed(bits, 1) >= NodeBits.timeoutRank(last);
    }
    for (int view = 1; view <= last; view++) {
      over &= ledger.votes(state, 1, view, 0) != 1 && ledger.votes(state, 1, view, 1) != 1;
    }
    for (int leaf : certified) {
      BoundaryStep.Outcome outcome = step.outcome(leaf, root);
      int highest = Math.max(outcome.decided(), outcome.root());
      over &= leaves.epoch(leaf) == 2 || highest == NONE || leaves.extendsLeaf(root, highest);
      over &= commits.conflict(state, leaf).isEmpty();
    }
    return over;
  }

  private void forgetFirstEpoch(State state) {
    for (int view = 1; view <= ledger.lastView(1); view++) {
      ledger.setVotes(state, 1, view, 0, NONE, 0);
      ledger.setVotes(state, 1, view, 1, NONE, 0);
      ledger.setTimeouts(state, 1, view, NONE, NONE);
    }
    for (int node = 0; node < change.nodes(); node++) {
      if (NodeBits.epoch(state.member(node)) == 1) {
        state.setMember(node, finished(state, state.member(node), 1));
      }
    }
  }

  private void sortNodes(State state) {
    for (int node = 0; node < order.length; node++) {
      long bits = state.member(node);
      int at = node;
      for (; at > change.firstLike(node) && state.member(at - 1) > bits; at--) {
        state.setMember(at, state.member(at - 1));
        order[at] = order[at - 1];
      }
      state.setMember(at, bits);
      order[at] = node;
    }
  }
}
