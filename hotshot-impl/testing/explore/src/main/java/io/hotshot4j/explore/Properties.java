package io.hotshot4j.explore;

import java.util.Arrays;
import java.util.Optional;

/** The invariants of every state and step. */
final class Properties {
  private final Bounds bounds;
  private final Evidence evidence;
  private final Leaves leaves;
  private final Commits commits;
  private final Canonicalizer canonicalizer;
  private byte[] decides = new byte[1 << 10];

  Properties(Bounds bounds, Evidence evidence, Canonicalizer canonicalizer, Commits commits) {
    this.commits = commits;
    this.bounds = bounds;
    this.evidence = evidence;
    this.leaves = evidence.leaves;
    this.canonicalizer = canonicalizer;
  }

  /** Returns the violation in a state, if any. */
  Optional<String> violation(State state) {
    int[] certified = canonicalizer.certified(state);
    for (int leaf : certified) {
      Optional<String> wrong = violation(leaf, certified);
      if (wrong.isEmpty() && state.hasCommitCertificate()) {
        wrong = besideCommitted(state, leaf);
      }
      if (wrong.isPresent()) {
        return wrong;
      }
    }
    return bounds.aim() == Bounds.Aim.ANYTHING
        ? commits.hiddenLock(state, state.views, view -> canonicalizer.leastMaximum(state, view))
        : Optional.empty();
  }

  private Optional<String> besideCommitted(State state, int certified) {
    int decided = Commits.decided(state);
    int parent = leaves.parent(certified);
    if (decidesParent(certified)
        && !leaves.extendsLeaf(parent, decided)
        && !leaves.extendsLeaf(decided, parent)) {
      return Optional.of(
          "a fork: %s is decided by commit votes, and %s by the certificate of %s"
              .formatted(leaves.label(decided), leaves.label(parent), leaves.label(certified)));
    }
    return bounds.aim() == Bounds.Aim.FORK ? Optional.empty() : commits.conflict(state, certified);
  }

  private Optional<String> violation(int leaf, int[] certified) {
    for (int other : certified) {
      if (bounds.aim() != Bounds.Aim.FORK
          && other != leaf
          && leaves.view(other) == leaves.view(leaf)) {
        return Optional.of("two certificates in view " + leaves.view(leaf));
      }
    }
    if (!decidesParent(leaf)) {
      return Optional.empty();
    }
    int decided = leaves.parent(leaf);
    for (int second : certified) {
      if (bounds.aim() != Bounds.Aim.FORK
          && leaves.view(second) > leaves.view(decided)
          && !leaves.extendsLeaf(second, decided)) {
        return Optional.of(
            leaves.label(decided)
                + " is decided, and the later certificate of "
                + leaves.label(second)
                + " does not extend it");
      }
      int parent = leaves.parent(second);
      if (decidesParent(second)
          && !leaves.extendsLeaf(parent, decided)
          && !leaves.extendsLeaf(decided, parent)) {
        return Optional.of(
            "a fork: %s is decided by the certificate of %s, and %s by that of %s"
                .formatted(
                    leaves.label(decided),
                    leaves.label(leaf),
                    leaves.label(parent),
                    leaves.label(second)));
      }
    }
    return Optional.empty();
  }

  boolean decidesParent(int leaf) {
    if (leaf >= decides.length) {
      decides = Arrays.copyOf(decides, 2 * leaf);
    }
    if (decides[leaf] == 0) {
      decides[leaf] = (byte) (evidence.decidesParent(leaf) ? 2 : 1);
    }
    return decides[leaf] == 2;
  }

  /** Returns the violation in a step, if any. Members keep their numbers only before it. */
  Optional<String> violation(State before, int member, long act) {
    if (bounds.aim() != Bounds.Aim.ANYTHING) {
      return Optional.empty();
    }
    int kind = Act.kind(act);
    if (kind == Act.CRASH) {
      return Optional.of("a restart changes a member's state");
    }
    int view = Act.view(act);
    long bits = before.member(member);
    if (kind == Act.VOTE) {
      if (MemberBits.get(bits, MemberBits.VOTED) >= view) {
        return Optional.of("a second vote in view " + view);
      }
      if (MemberBits.get(bits, MemberBits.TIMEOUT) >= view) {
        return Optional.of("a vote in view " + view + " after its timeout");
      }
    }
    return bounds.reduced() && !bounds.someForget()
        ? Optional.empty()
        : contradiction(before, member, kind, view, act);
  }

  /** The same against what was sent, where members have names. */
  private Optional<String> contradiction(State before, int member, int kind, int view, long act) {
    if (kind == Act.VOTE) {
      int other = before.voters(view, 1 - Act.slot(act));
      if (other != State.CERTIFIED && (other >> member & 1) != 0) {
        return Optional.of("a member votes twice in view " + view);
      }
      for (int later = view; later <= before.views; later++) {
        if (before.timeout(later, member) > 0) {
          return Optional.of(
              "a member votes in view " + view + " after timing out in view " + later);
        }
      }
    }
    boolean timeout = kind >= Act.TIMEOUT && kind <= Act.JOIN;
    // A member that bootstraps may repeat its statements, because only the genesis existed.
    boolean repeats =
        before.field(member, MemberBits.STATUS) == MemberBits.FOUNDER
            && before.field(member, MemberBits.HIGH_QC) == 0
            && before.timeout(view, member) == 1
            && Act.leaf(act) == Leaves.GENESIS;
    if (timeout && before.timeout(view, member) > 0 && !repeats) {
      return Optional.of("a member times out in view " + view + " twice");
    }
    return Optional.empty();
  }
}
