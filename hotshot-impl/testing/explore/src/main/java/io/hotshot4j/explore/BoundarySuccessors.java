package io.hotshot4j.explore;

import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/**
 * Every step out of a state with two epochs, with the adversary of {@link Successors}. It asks
 * every member of an epoch to sign there, whatever the member's record, with every kind of block
 * and with the certificates of both epochs. Only the real code refuses.
 */
final class BoundarySuccessors {
  private static final int NONE = BoundaryStep.NONE;

  private final Bounds bounds;
  private final Change change;
  private final Leaves leaves;
  private final Commits commits;
  private final Ledger ledger;
  private final BoundaryStep step;
  private final BoundaryCanonicalizer canonicalizer;
  private final State next;

  BoundarySuccessors(
      Bounds bounds,
      Ledger ledger,
      BoundaryStep step,
      Commits commits,
      BoundaryCanonicalizer canonicalizer) {
    this.commits = commits;
    this.bounds = bounds;
    this.ledger = ledger;
    this.step = step;
    this.canonicalizer = canonicalizer;
    change = bounds.change().orElseThrow();
    leaves = step.epoch(Leaves.GENESIS).leaves;
    next = ledger.blank();
  }

  void of(State state, Successors.Sink sink) {
    int[] certified = ledger.certified(state);
    int epochs = ledger.root(state) == Leaves.GENESIS ? 1 : 2;
    for (int epoch = 1; epoch <= epochs; epoch++) {
      long[] acts = acts(state, epoch, certified);
      for (int node = 0; node < change.nodes(); node++) {
        if (isLikePrevious(state, node)) {
          continue;
        }
        if (change.isMember(node, epoch)) {
          for (long act : acts) {
            attempt(state, node, act, sink);
          }
          commitVotes(state, node, epoch, certified, sink);
        }
        rejoins(state, node, epoch, sink);
      }
    }
    for (int node = 0; node < change.nodes() && ledger.losses(state) > 0; node++) {
      if (NodeBits.epoch(state.member(node)) > 0) {
        next.set(state);
        ledger.setFacts(next, ledger.root(state), ledger.losses(state) - 1, ledger.isReady(state));
        recover(node, NodeBits.NO_RECORD, Act.of(Act.RECOVERY, Act.WIPE, 0, 0, 0, 0, 0), sink);
      }
    }
  }

  private boolean isLikePrevious(State state, int node) {
    return node > change.firstLike(node) && state.member(node) == state.member(node - 1);
  }

  /** Everything that the adversary can ask of a member of an epoch. */
  private long[] acts(State state, int epoch, int[] certified) {
    LongStream.Builder acts = LongStream.builder();
    long flag = epoch == 1 ? 0 : Act.SECOND_EPOCH;
    int root = epoch == 1 ? Leaves.GENESIS : ledger.root(state);
    for (int view = leaves.view(root) + 1; view <= ledger.lastView(epoch); view++) {
      LongConsumer out = act -> acts.add(act | flag);
      proposals(state, epoch, view, root, out);
      for (int parent : certified) {
        boolean inEpoch = leaves.epoch(parent) == epoch;
        boolean aboveRoot = parent != root && leaves.extendsLeaf(parent, root);
        if (leaves.view(parent) < view && leaves.epoch(parent) <= epoch && aboveRoot) {
          proposals(state, epoch, view, parent, out);
        }
        if (leaves.view(parent) == view - 1 && inEpoch) {
          out.accept(Act.of(Act.TIMEOUT_AFTER_QC, view, 0, 0, parent, 0, 0));
        }
      }
      timeouts(state, epoch, view, out);
    }
    return acts.build().toArray();
  }

  private void proposals(State state, int epoch, int view, int parent, LongConsumer out) {
    for (int kind = 0; kind < leaves.kinds(); kind++) {
      boolean ends =
          kind == Leaves.ENDING || Leaves.limitCase(kind).filter(LimitCase::isEnd).isPresent();
      boolean possible =
          ends
              ? epoch == 1 && ledger.isReady(state)
              : kind >= Leaves.CLOSING || kind < bounds.variants();
      if (!possible) {
        continue;
      }
      int leaf = leaves.id(view, view, parent, epoch == 1 ? kind : kind + Leaves.SECOND_EPOCH);
      int slot = slotFor(state, epoch, view, leaf);
      if (slot == NONE) {
        continue;
      }
      out.accept(Act.of(Act.VOTE, view, 0, slot, leaf, 0, 0));
      for (int source = epoch; source >= 1; source--) {
        int tc = ledger.tc(state, source, view - 1);
        if (tc != NONE) {
          long old = source == epoch ? 0 : Act.OLD_TC;
          out.accept(Act.of(Act.VOTE, view, 0, slot, leaf, tc + 1, 0) | old);
        }
      }
    }
  }

  /** A third leaf of a view could get only the vote of the third honest member. */
  private int slotFor(State state, int epoch, int view, int leaf) {
    for (int slot = 0; slot < State.SLOTS; slot++) {
      int there = ledger.leaf(state, epoch, view, slot);
      if (there == leaf || there == NONE) {
        return slot;
      }
    }
    return NONE;
  }

  private void timeouts(State state, int epoch, int view, LongConsumer out) {
    out.accept(Act.of(Act.TIMEOUT, view, 0, 0, 0, 0, 0));
    int tc = ledger.tc(state, epoch, view - 1);
    if (tc != NONE) {
      out.accept(Act.of(Act.TIMEOUT_AFTER_TC, view, 0, 0, tc, 0, 0));
    }
    for (int later = view; later <= ledger.lastView(epoch); later++) {
      int lock = ledger.timeout(state, epoch, later, 0);
      if (lock != NONE) {
        out.accept(Act.of(Act.JOIN, view, later, 0, lock, 0, 0));
      }
    }
  }

  private void commitVotes(
      State state, int node, int epoch, int[] certified, Successors.Sink sink) {
    for (int leaf : certified) {
      if (leaves.epoch(leaf) == epoch) {
        commits.acts(
            state,
            state.member(node),
            leaf,
            ledger.lastView(epoch),
            act -> attempt(state, node, act, sink));
      }
    }
  }

  private void attempt(State state, int node, long act, Successors.Sink sink) {
    long before = state.member(node);
    long record = step.after(change.firstLike(node), before, ledger.root(state), act);
    if (record == LocalStep.REFUSED) {
      return;
    }
    int epoch = Act.epoch(act);
    int view = Act.view(act);
    long after = NodeBits.withRecord(before, record);
    if (Act.signs(act)) {
      after = NodeBits.withSigned(after, epoch, NodeBits.rankOf(act));
    }
    next.set(state);
    next.setMember(node, after);
    if (Act.commits(act)) {
      int root = epoch == 1 ? Leaves.GENESIS : ledger.root(state);
      commits.add(next, node, step.epoch(root), Act.leaf(act));
    } else if (Act.kind(act) == Act.VOTE) {
      int votes = Math.min(Ledger.QUORUM, ledger.votes(state, epoch, view, Act.slot(act)) + 1);
      ledger.setVotes(next, epoch, view, Act.slot(act), Act.leaf(act), votes);
    } else {
      ledger.addTimeout(next, epoch, view, NodeBits.lock(record));
    }
    canonicalizer.normalize(next);
    sink.accept(next, node, act, true);
    if (bounds.tornSends()) {
      next.set(state);
      next.setMember(node, after);
      canonicalizer.normalize(next);
      sink.accept(next, node, act, false);
    }
  }

  /**
   * A node without a record for an epoch hears a quorum. The reports arrive together: a later one
   * could only raise its floor.
   */
  private void rejoins(State state, int node, int epoch, Successors.Sink sink) {
    int root = ledger.root(state);
    long record = epoch == 1 ? state.member(node) : step.entered(state.member(node), root);
    if (NodeBits.epoch(record) > 0 || epoch == 2 && !change.isMember(node, 2)) {
      return;
    }
    int first = change.firstOf(epoch);
    for (int one = first; one < first + Evidence.HONEST; one++) {
      for (int other = one + 1; other < first + Evidence.HONEST; other++) {
        long back =
            one == node || other == node
                ? LocalStep.REFUSED
                : step.rejoined(state, node, root, epoch, one, other);
        if (back != LocalStep.REFUSED) {
          int seats = 1 << (one - first) | 1 << (other - first);
          long act = Act.of(Act.RECOVERY, Act.RETURN, seats, 0, 0, 0, 0);
          next.set(state);
          recover(node, back, epoch == 1 ? act : act | Act.SECOND_EPOCH, sink);
        }
      }
    }
  }

  private void recover(int node, long record, long act, Successors.Sink sink) {
    next.setMember(node, NodeBits.withRecord(next.member(node), record));
    canonicalizer.normalize(next);
    sink.accept(next, node, act, true);
  }
}
