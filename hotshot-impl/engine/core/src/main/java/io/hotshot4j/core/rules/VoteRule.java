package io.hotshot4j.core.rules;

import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import java.util.List;
import java.util.Optional;

/** A condition for voting. {@code doc/spec/protocol.md} uses the same names. */
@FunctionalInterface
public interface VoteRule {
  /** V1: the proposal is for the replica's current view. */
  VoteRule V1_CURRENT_VIEW =
      ballot ->
          require(
              ballot.proposal().view().equals(ballot.currentView()),
              "V1: the proposal is not for the current view");

  /**
   * V2: the member has neither voted nor timed out in this view or a later one, and the view is
   * above its signing floor (the highest view in which it may have signed before it lost a safety
   * record).
   */
  VoteRule V2_FIRST_ACT =
      ballot -> {
        View view = ballot.proposal().view();
        return require(
            view.isAfter(ballot.record().lastVotedView())
                && view.isAfter(ballot.record().lastTimeoutView())
                && view.isAfter(ballot.record().floor()),
            "V2: already voted in this view or gave up on it, or may have before the record was"
                + " lost");
      };

  /** V3: the leaf has this view and epoch, and directly extends the certified leaf. */
  VoteRule V3_WELL_FORMED =
      ballot -> {
        Leaf leaf = ballot.leaf();
        Leaf parent = ballot.parent();
        QuorumCertificate justify = ballot.proposal().justify();
        return require(
            leaf.view().equals(ballot.proposal().view())
                && leaf.epoch().equals(ballot.currentEpoch())
                && leaf.parent().equals(justify.leaf())
                && parent.commitment().equals(justify.leaf())
                && justify.view().equals(parent.view())
                && leaf.view().isAfter(parent.view())
                && leaf.height().equals(parent.height().next()),
            "V3: the leaf does not directly extend the certified leaf");
      };

  /**
   * V4: the justification is for the previous view, or is at least as high as the highest
   * certificate view signed in a timeout certificate for the previous view.
   *
   * <p>This enforces the lock. A block is decided by votes for its child, and each of those voters
   * holds the block's certificate. Every quorum of timeouts includes an honest one of them, so a
   * voter need not check its own lock. Such a check would let an adversary block an honest leader
   * by showing a higher certificate to only some voters.
   */
  VoteRule V4_SAFE_JUSTIFICATION =
      ballot -> {
        View justified = ballot.proposal().justify().view();
        View view = ballot.proposal().view();
        return require(
            view.follows(justified) || !ballot.proposal().leastJustification().isAfter(justified),
            "V4: the justification is older than the previous view allows");
      };

  /** The first part of V5: the block is within the limits of its epoch. */
  VoteRule V5_WITHIN_LIMITS =
      ballot ->
          ballot.limits().objectionTo(ballot.proposal().block().header()).map(why -> "V5: " + why);

  /**
   * The voting rules, in order: current view, no earlier vote or timeout, well-formed leaf, safe
   * justification, and size. The rest of V5 (the end of an epoch, and validation by the
   * application) and V6 (availability) are separate.
   */
  List<VoteRule> ALL =
      List.of(
          V1_CURRENT_VIEW, V2_FIRST_ACT, V3_WELL_FORMED, V4_SAFE_JUSTIFICATION, V5_WITHIN_LIMITS);

  /** Returns the reason not to vote, or empty if this rule allows the vote. */
  Optional<String> objection(Ballot ballot);

  private static Optional<String> require(boolean holds, String otherwise) {
    return holds ? Optional.empty() : Optional.of(otherwise);
  }
}
