package io.hotshot4j.explore;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The invariants of every state and step across a boundary. */
final class BoundaryProperties {
  private static final int NONE = BoundaryStep.NONE;

  private final Bounds.Aim aim;
  private final int version;
  private final Change change;
  private final Leaves leaves;
  private final Commits commits;
  private final Ledger ledger;
  private final BoundaryStep step;

  BoundaryProperties(Bounds bounds, Ledger ledger, BoundaryStep step, Commits commits) {
    this.commits = commits;
    this.ledger = ledger;
    this.step = step;
    aim = bounds.aim();
    version = bounds.version();
    change = bounds.change().orElseThrow();
    leaves = step.epoch(Leaves.GENESIS).leaves;
  }

  /** Returns what is wrong with a state, if anything. */
  Optional<String> violation(State state) {
    int[] certified = ledger.certified(state);
    return fork(state, certified)
        .or(() -> aim == Bounds.Aim.FORK ? Optional.empty() : conflict(state, certified))
        .or(() ->
            aim == Bounds.Aim.ANYTHING
                ? gapInRecord(state).or(() -> hiddenLock(state))
                : Optional.empty());
  }

  /** T1 and E1. A root counts as decided once a member has signed in the epoch that it begins. */
  private Optional<String> fork(State state, int[] certified) {
    int root = ledger.root(state);
    boolean begun = false;
    for (int node = 0; node < change.nodes(); node++) {
      begun |= NodeBits.signed(state.member(node), 2) > 0;
    }
    List<Integer> chain = new ArrayList<>(List.of(begun ? root : Leaves.GENESIS));
    chain.add(Commits.decided(state));
    for (int leaf : certified) {
      BoundaryStep.Outcome outcome = step.outcome(leaf, root);
      chain.add(Math.max(Leaves.GENESIS, outcome.decided()));
      chain.add(begun ? Math.max(Leaves.GENESIS, outcome.root()) : Leaves.GENESIS);
    }
    int highest = Collections.max(chain); // A leaf has a higher number than its ancestors.
    for (int leaf : chain) {
      if (!leaves.extendsLeaf(highest, leaf)) {
        return Optional.of(
            "a fork: both %s and %s are taken as final"
                .formatted(leaves.label(leaf), leaves.label(highest)));
      }
    }
    return Optional.empty();
  }

  /** L2, T1 and T1a within each epoch. */
  private Optional<String> conflict(State state, int[] certified) {
    for (int leaf : certified) {
      Optional<String> beside = commits.conflict(state, leaf);
      if (beside.isPresent()) {
        return beside;
      }
      int decided = step.outcome(leaf, ledger.root(state)).decided();
      for (int other : certified) {
        if (other == leaf || leaves.epoch(other) != leaves.epoch(leaf)) {
          continue;
        }
        if (leaves.view(other) == leaves.view(leaf)) {
          return Optional.of(
              "two certificates in view %d of epoch %d"
                  .formatted(leaves.view(leaf), leaves.epoch(leaf)));
        }
        if (decided != NONE
            && leaves.view(other) > leaves.view(decided)
            && !leaves.extendsLeaf(other, decided)) {
          return Optional.of(
              "%s is decided, and the later certificate of %s does not extend it"
                  .formatted(leaves.label(decided), leaves.label(other)));
        }
      }
    }
    return Optional.empty();
  }

  private Optional<String> hiddenLock(State state) {
    int epoch = leaves.epoch(Commits.decided(state));
    return commits.hiddenLock(
        state,
        ledger.lastView(epoch),
        view -> {
          int tc = ledger.tc(state, epoch, view);
          return tc == NONE ? NONE : leaves.view(tc);
        });
  }

  /** E2 and E3: a record that counts in an epoch rules out all that its member has signed there. */
  private Optional<String> gapInRecord(State state) {
    for (int node = 0; node < change.nodes(); node++) {
      long bits = state.member(node);
      for (int epoch = 1; epoch <= 2; epoch++) {
        int signed = NodeBits.signed(bits, epoch);
        long record = epoch == 2 && signed > 0 ? step.entered(bits, ledger.root(state)) : bits;
        if (NodeBits.epoch(record) == epoch && NodeBits.covered(record) < signed) {
          return Optional.of(
              "a member has signed in view %d of epoch %d, and its record lets it sign there again"
                  .formatted(signed / 2, epoch));
        }
      }
    }
    return Optional.empty();
  }

  /** L1, across all records of a member. It is checked with every aim: the model relies on it. */
  Optional<String> violation(State before, int node, long act) {
    int signed = NodeBits.signed(before.member(node), Act.epoch(act));
    return Act.signs(act) && NodeBits.rankOf(act) <= signed
        ? Optional.of(
            "a member signs again in view %d of epoch %d".formatted(Act.view(act), Act.epoch(act)))
        : change.raises() && Act.kind(act) == Act.VOTE
            ? wrongVote(before, node, act)
            : Optional.empty();
  }

  /**
   * A member votes only for blocks within their epoch's limits, and for only possible raises. After
   * the raise, it would vote for a full block wherever it votes for an empty one. All honest
   * members therefore agree on a block's validity.
   */
  private Optional<String> wrongVote(State before, int node, long act) {
    int leaf = Act.leaf(act);
    int root = ledger.root(before);
    boolean isRaised = Act.epoch(act) == 2 && leaves.kind(root) == Leaves.ENDING;
    boolean changesMore = change.replaced() > 0 || change.versionAfter(version) > version;
    boolean isValid =
        Leaves.limitCase(leaves.kind(leaf))
            .map(it -> it.isValid(isRaised, changesMore))
            .orElse(leaves.kind(leaf) != Leaves.ENDING || change.mayRaise(version));
    if (!isValid) {
      return Optional.of("a member votes for " + leaves.label(leaf) + ", which the limits forbid");
    }
    if (isRaised && leaves.kind(leaf) < Leaves.ENDING) {
      int full = leaves.sibling(leaf, LimitCase.FILLS_RAISED_LIMITS);
      if (step.after(change.firstLike(node), before.member(node), root, Act.withLeaf(act, full))
          == LocalStep.REFUSED) {
        return Optional.of("a member rejects " + leaves.label(full) + ", which the limits allow");
      }
    }
    return Optional.empty();
  }
}
