package io.hotshot4j.explore;

import io.hotshot4j.api.types.BlockHeight;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.function.LongConsumer;

/**
 * The commit votes in a {@link State}. A behaviour follows those for one leaf, which may be any: a
 * violation of L5a or T1a needs only one commit certificate, and commit votes for other leaves only
 * raise locks. The Byzantine member casts a commit vote for every leaf.
 */
final class Commits {
  /**
   * Marks a member whose commit vote is counted, because it may cast the same one after a restart.
   * The mark is not part of its record, and outlasts the loss of it.
   */
  static final long COUNTED = 1L << 56;

  private final Bounds bounds;
  private final Leaves leaves;
  private final List<String> complaints;
  private final Map<List<Integer>, Boolean> decides = new HashMap<>();

  Commits(Bounds bounds, Leaves leaves, List<String> complaints) {
    this.bounds = bounds;
    this.leaves = leaves;
    this.complaints = complaints;
  }

  /** Returns the leaf that commit votes have decided, or the genesis leaf. */
  static int decided(State state) {
    return state.hasCommitCertificate() ? state.commitLeaf() : Leaves.GENESIS;
  }

  /** Describes the commit certificate that a step completes, if any. */
  static String consequence(Leaves leaves, State before, State after) {
    return decided(before) == decided(after)
        ? ""
        : " => CC(%1$s), %1$s is decided".formatted(leaves.label(decided(after)));
  }

  /** Returns whether a commit vote of this member in an epoch can still count. */
  boolean awaits(State state, int epoch, long member) {
    return bounds.hasCommitVotes(epoch)
        && !state.hasCommitCertificate()
        && (member & COUNTED) == 0
        && (state.commitLeaf() == Leaves.GENESIS || leaves.epoch(state.commitLeaf()) == epoch);
  }

  /** Returns whether C1 can still refuse a commit vote because of a timeout in this view. */
  boolean needsTimeout(State state, int epoch, long member, int lockView, int view) {
    return awaits(state, epoch, member)
        && view >= Math.max(lockView, leaves.view(state.commitLeaf()));
  }

  /**
   * Asks a member for a commit vote for a certified leaf, with and without showing the certificate.
   * In the last view, only a second certificate of that view could conflict with the leaf.
   */
  void acts(State state, long member, int leaf, int lastView, LongConsumer out) {
    int view = leaves.view(leaf);
    if (awaits(state, leaves.epoch(leaf), member)
        && (state.commitLeaf() == Leaves.GENESIS || state.commitLeaf() == leaf)
        && (view < lastView || !bounds.reduced())) {
      long epoch = leaves.epoch(leaf) == 1 ? 0 : Act.SECOND_EPOCH;
      out.accept(Act.of(Act.COMMIT, view, 0, 0, leaf, 0, 0) | epoch);
      out.accept(Act.of(Act.COMMIT_AFTER_QC, view, 0, 0, leaf, 0, 0) | epoch);
    }
  }

  /** Counts a member's commit vote. The signers of a certificate are dropped. */
  void add(State state, int member, Evidence epoch, int leaf) {
    state.setMember(member, state.member(member) | COUNTED);
    int honest = 0;
    for (int i = 0; i < state.members; i++) {
      honest += (state.member(i) & COUNTED) == 0 ? 0 : 1;
    }
    boolean certified =
        decides.computeIfAbsent(List.of(leaf, honest), key -> observe(epoch, leaf, key.get(1)));
    state.setCommits(leaf, certified);
    for (int i = 0; certified && i < state.members; i++) {
      state.setMember(i, state.member(i) & ~COUNTED);
    }
  }

  /** Whether a replica or a proof's verifier takes a leaf as final with so many honest signers. */
  private boolean observe(Evidence epoch, int leaf, int honest) {
    BlockHeight root = epoch.membership.root().height();
    Conversation observer =
        new Conversation(
            epoch,
            Evidence.nodeKey(-1),
            Optional.of(epoch.initial()),
            epoch.rules,
            epoch.stored(leaf).stream()
                .filter(each -> each.block().height().isAfter(root))
                .toList(),
            complaints);
    observer.show(leaf);
    observer.showCommitVote(Evidence.BYZANTINE, leaf);
    for (int signer = 0; signer < honest; signer++) {
      observer.showCommitVote(signer, leaf);
      observer.showCommitVote(Evidence.BYZANTINE, leaf); // A repetition must not count.
    }
    boolean decided = observer.decided().equals(leaves.block(leaf));
    boolean proven = epoch.provesByCommitVotes(leaf, honest);
    boolean quorum = honest >= Ledger.QUORUM;
    if (bounds.mutant() == Mutant.NONE && (decided != quorum || proven != quorum)) {
      complaints.add(
          "with %d of 4 commit votes for %s, decided=%b and proven=%b"
              .formatted(honest + 1, leaves.label(leaf), decided, proven));
    }
    return decided || proven;
  }

  /** T1a, for one certified leaf. */
  Optional<String> conflict(State state, int certified) {
    int decided = decided(state);
    return leaves.epoch(certified) == leaves.epoch(decided)
            && leaves.view(certified) >= leaves.view(decided)
            && !leaves.extendsLeaf(certified, decided)
        ? Optional.of(
            "%s is decided by commit votes, and the certificate of %s does not extend it"
                .formatted(leaves.label(decided), leaves.label(certified)))
        : Optional.empty();
  }

  /**
   * L5a.
   *
   * @param leastMaximum gives the lowest max(TC) of a view in the decided leaf's epoch, or -1
   */
  Optional<String> hiddenLock(State state, int lastView, IntUnaryOperator leastMaximum) {
    int lock = leaves.view(decided(state));
    for (int view = lock; lock > 0 && view <= lastView; view++) {
      int maximum = leastMaximum.applyAsInt(view);
      if (maximum >= 0 && maximum < lock) {
        return Optional.of(
            "%s is decided by commit votes, and the highest certificate view of TC(%d) is %d"
                .formatted(leaves.label(decided(state)), view, maximum));
      }
    }
    return Optional.empty();
  }
}
