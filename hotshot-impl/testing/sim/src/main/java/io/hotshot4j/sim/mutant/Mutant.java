package io.hotshot4j.sim.mutant;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.rules.AvailabilityRule;
import io.hotshot4j.core.rules.Ballot;
import io.hotshot4j.core.rules.CommitRule;
import io.hotshot4j.core.rules.Custody;
import io.hotshot4j.core.rules.FreshnessRule;
import io.hotshot4j.core.rules.Ruleset;
import io.hotshot4j.core.rules.Thresholds;
import io.hotshot4j.core.rules.VoteRule;
import io.hotshot4j.core.safety.SafetyRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Deliberate defects in a replica. The checkers must detect each of them, which shows that the
 * checkers work.
 */
public enum Mutant {
  /** No defect. */
  NONE,
  /** Restarts in the view after its last vote, which no other member enters. */
  RESTART_PAST_LAST_VOTE,
  /** Does not compare the view in a leaf with the view of the proposal. */
  LEAF_VIEW_UNCHECKED,
  /** Accepts any justification once there is a timeout certificate. */
  TC_MAXIMUM_IGNORED,
  /** Forgets its highest certificate in a crash. */
  LOST_LOCK,
  /** Forgets its last vote in a crash. */
  LOST_VOTE,
  /** Accepts one vote fewer than a quorum. */
  QUORUM_TOO_SMALL,
  /** Decides a block when any child is certified, even if their views are not consecutive. */
  COMMIT_ACROSS_VIEW_GAP,
  /** Votes in a view in which it has timed out. */
  VOTE_AFTER_TIMEOUT,
  /** Sends statements before they are durable. */
  SEND_BEFORE_DURABLE,

  // ---------------------------------------------------------------- more rules

  /** Votes twice in a view if it gets the chance. */
  VOTE_TWICE,
  /** Votes without checking the proposal's justification. */
  JUSTIFICATION_UNCHECKED,
  /** Never accepts a timeout certificate in place of the previous view's quorum certificate. */
  TIMEOUTS_NEVER_JUSTIFY,
  /** Does not compare a block's height with its parent's. */
  HEIGHT_UNCHECKED,
  /** Counts members instead of stake. */
  QUORUM_BY_HEADS,
  /** Keeps votes and timeouts of any view. */
  UNBOUNDED_WINDOW,
  /** Trusts the transport's report that a leader is offline, despite messages from that leader. */
  HEARS_NOBODY,

  // ---------------------------------------------------------------- memory

  /** Forgets its last timeout in a crash. */
  LOST_TIMEOUT,
  /** Forgets its last proposal in a crash. */
  LOST_PROPOSAL,
  /** Signs after its disk was wiped as if it had never signed before. */
  SIGNS_WITHOUT_RECORD,

  // ---------------------------------------------------------------- checks of what comes in

  /** Does not verify the signature of a vote. */
  VOTE_SIGNATURE_UNCHECKED,
  /** Accepts a proposal from any member. */
  LEADER_UNCHECKED,
  /** Does not verify the proof of a certificate. */
  CERTIFICATE_PROOF_UNCHECKED,
  /** Signs and verifies without the chain ID. */
  CHAIN_ID_DROPPED,
  /** Accepts any certificate of view 0 as the genesis certificate. */
  GENESIS_ALWAYS_VALID,
  /** Counts a signer as often as it occurs in a timeout certificate. */
  SIGNER_COUNTED_TWICE,
  /** Does not compare the quorum certificate in a timeout certificate with the signed views. */
  TC_JUSTIFICATION_UNCHECKED,
  /** Does not check that a payload matches its block. */
  PAYLOAD_UNCHECKED,
  /** Keeps the first vote or timeout of a member and view, and verifies it afterwards. */
  FIRST_COME_BEFORE_VERIFYING,

  // ---------------------------------------------------------------- what it does

  /** Decides the ancestors of a block from newest to oldest. */
  WRONG_ANCESTOR_ORDER,
  /** Stores a block only after voting for it. */
  VOTE_BEFORE_STORED,
  /** Does not remember which transactions are decided. */
  POOL_FORGETS_DECIDED,

  // ---------------------------------------------------------------- where payloads are dispersed

  /** Does not verify its share. */
  SHARE_UNCHECKED,
  /** Does not verify the leader's commitment to the shares of a payload. */
  VID_UNCHECKED,
  /** Sends a DA vote for a payload that it does not hold. */
  VOUCH_WITHOUT_PAYLOAD,
  /** Forgets its last data availability vote in a crash. */
  LOST_DA_VOTE,
  /** Votes as soon as it has its share, without a DA certificate. */
  DA_CERTIFICATE_NOT_NEEDED,

  // ---------------------------------------------------------------- where members change
  /** Begins the next epoch on an end whose proof it has not verified. */
  END_UNCHECKED,
  /** Takes an ending block for final once any closing block above it is certified. */
  END_ACROSS_VIEW_GAP,
  /** Decides the ending block without storing the end. */
  END_NOT_STORED,
  /** Never sends an end to another node. */
  END_NEVER_SENT,
  /** Votes for an ending block whatever committee it declares. */
  COMMITTEE_UNCHECKED,
  /** Ends an epoch although the new members have no safety record yet. */
  READINESS_UNCHECKED,
  /** Accepts the certificates of the previous epoch in the messages of the current one. */
  OLD_CERTIFICATES_COUNT,
  /** Uses the thresholds of the first committee in every epoch. */
  OLD_THRESHOLDS,
  /** Begins its epoch with a record of nothing signed at every restart. */
  RECORD_RESET_AT_RESTART,
  /** Takes itself for a member that has signed nothing once it has caught up to a later epoch. */
  CLEAN_BY_CATCHING_UP,
  /** Asks only the members of its own epoch for blocks, although they may have left. */
  ASKS_ONLY_FORMER_MEMBERS,

  // ---------------------------------------------------------------- in protocol version 2

  /** Casts a commit vote for an ending block. */
  COMMIT_VOTE_FOR_ENDING_BLOCK,
  /** Casts a commit vote in a view in which it has timed out. */
  COMMIT_VOTE_AFTER_TIMEOUT,
  /** Casts a commit vote after it has timed out in a later view. */
  COMMIT_VOTE_AFTER_LATER_TIMEOUT,
  /** Casts a commit vote along with its vote, before the block is certified. */
  COMMIT_VOTE_WITHOUT_CERTIFICATE,
  /** Casts a commit vote at or below its signing floor. */
  COMMIT_VOTE_BELOW_FLOOR,
  /** Sends a commit vote before its lock is durable. */
  COMMIT_VOTE_BEFORE_DURABLE,
  /** Does not verify the signature of a commit vote. */
  COMMIT_VOTE_SIGNATURE_UNCHECKED,
  /** Accepts a quorum certificate in place of a commit certificate. */
  QC_AS_COMMIT_CERTIFICATE,

  // ---------------------------------------------------------------- where limits rise
  /** Votes for a block with any number of bytes. */
  BYTES_UNCHECKED,
  /** Votes for a block with any number of transactions. */
  COUNT_UNCHECKED,
  /** Does not count the end that a block declares towards its bytes. */
  END_NOT_COUNTED,
  /** Checks an ending block against the limits that it raises to. */
  RAISED_TOO_EARLY,
  /** Keeps the limits of the genesis in every epoch. */
  NEVER_RAISED,
  /** Votes for any possible raise, whatever limits the application names. */
  RAISE_UNCHECKED;

  /** Returns whether the defect has an effect only with dispersed payloads. */
  public boolean isAboutDispersal() {
    return compareTo(SHARE_UNCHECKED) >= 0 && compareTo(END_UNCHECKED) < 0;
  }

  /** Returns whether the defect has an effect only if members change. */
  public boolean isAboutEpochs() {
    return compareTo(END_UNCHECKED) >= 0 && compareTo(COMMIT_VOTE_FOR_ENDING_BLOCK) <= 0;
  }

  /** Returns whether the defect has an effect only in protocol version 2. */
  public boolean isAboutCommitVotes() {
    return compareTo(COMMIT_VOTE_FOR_ENDING_BLOCK) >= 0 && !isAboutLimits();
  }

  /** Returns whether the defect has an effect only if the limits are small and rise. */
  public boolean isAboutLimits() {
    return compareTo(BYTES_UNCHECKED) >= 0;
  }

  /** Returns a copy of the rules with which a member that has this defect casts commit votes. */
  public Ruleset withCommitVotes(Ruleset rules) {
    return breaksCommitVoteRule()
        ? new Ruleset(
            rules.voting(),
            new MutantCommitRule(this, rules.commit()),
            AvailabilityRule.V6,
            rules.restart(),
            rules.thresholds(),
            FreshnessRule.CURRENT_OR_LAST_VIEW,
            Ruleset.VIEW_WINDOW)
        : rules.withCommitVotes();
  }

  private boolean breaksCommitVoteRule() {
    return isAboutCommitVotes() && compareTo(COMMIT_VOTE_BELOW_FLOOR) <= 0;
  }

  public Ruleset rules(Committee committee) {
    Ruleset sound = Ruleset.of(committee);
    return switch (this) {
      case RESTART_PAST_LAST_VOTE ->
          new Ruleset(
              sound.voting(),
              sound.commit(),
              AvailabilityRule.V6,
              Mutant::pastLastVote,
              sound.thresholds(),
              FreshnessRule.CURRENT_OR_LAST_VIEW,
              Ruleset.VIEW_WINDOW);
      case LEAF_VIEW_UNCHECKED ->
          withVoting(sound, VoteRule.V3_WELL_FORMED, Mutant::sitsOnCertified);
      case TC_MAXIMUM_IGNORED ->
          withVoting(sound, VoteRule.V4_SAFE_JUSTIFICATION, Mutant::followsAnyCertificate);
      case QUORUM_TOO_SMALL ->
          new Ruleset(
              sound.voting(),
              sound.commit(),
              AvailabilityRule.V6,
              sound.restart(),
              new Thresholds(sound.thresholds().quorum() - 1, sound.thresholds().oneHonest()),
              FreshnessRule.CURRENT_OR_LAST_VIEW,
              Ruleset.VIEW_WINDOW);
      case COMMIT_ACROSS_VIEW_GAP -> {
        CommitRule any = (parent, child) -> child.view().isAfter(parent.view());
        yield new Ruleset(
            sound.voting(),
            any,
            AvailabilityRule.V6,
            sound.restart(),
            sound.thresholds(),
            FreshnessRule.CURRENT_OR_LAST_VIEW,
            Ruleset.VIEW_WINDOW);
      }
      case VOTE_AFTER_TIMEOUT -> onlyAbove(sound, SafetyRecord::lastVotedView, "V2: already voted");
      case VOTE_TWICE -> onlyAbove(sound, SafetyRecord::lastTimeoutView, "V2: given up");
      case JUSTIFICATION_UNCHECKED ->
          withVoting(sound, VoteRule.V4_SAFE_JUSTIFICATION, _ -> Optional.empty());
      case TIMEOUTS_NEVER_JUSTIFY ->
          withVoting(sound, VoteRule.V4_SAFE_JUSTIFICATION, Mutant::followsItsJustification);
      case HEIGHT_UNCHECKED -> withVoting(sound, VoteRule.V3_WELL_FORMED, Mutant::sitsAtAnyHeight);
      case QUORUM_BY_HEADS -> {
        int members = committee.size();
        Thresholds heads = new Thresholds(2L * members / 3 + 1, members / 3 + 1);
        yield new Ruleset(
            sound.voting(),
            sound.commit(),
            AvailabilityRule.V6,
            sound.restart(),
            heads,
            FreshnessRule.CURRENT_OR_LAST_VIEW,
            Ruleset.VIEW_WINDOW);
      }
      case UNBOUNDED_WINDOW ->
          new Ruleset(
              sound.voting(),
              sound.commit(),
              sound.availability(),
              sound.restart(),
              sound.thresholds(),
              sound.freshness(),
              View.MAX_VALUE);
      case HEARS_NOBODY ->
          new Ruleset(
              sound.voting(),
              sound.commit(),
              sound.availability(),
              sound.restart(),
              sound.thresholds(),
              (_, _) -> false,
              sound.viewWindow());
      case VOUCH_WITHOUT_PAYLOAD ->
          withAvailability(
              sound,
              new AvailabilityRule() {
                @Override
                public boolean allowsDaVote(Custody custody) {
                  return custody.storesPayloads() && !custody.isEmpty();
                }
              });
      case DA_CERTIFICATE_NOT_NEEDED ->
          withAvailability(
              sound,
              new AvailabilityRule() {
                @Override
                public boolean allowsVote(Custody custody) {
                  return custody.isEmpty() || custody.held();
                }
              });
      default -> sound;
    };
  }

  /** Returns a copy of the rules with this defect's check of a block against the limits. */
  public Ruleset withLimits(Ruleset rules, Genesis genesis) {
    return isAboutLimits()
        ? withVoting(
            rules,
            VoteRule.V5_WITHIN_LIMITS,
            ballot -> objectionToSize(ballot.proposal().block().header(), ballot.limits(), genesis))
        : rules;
  }

  private Optional<String> objectionToSize(BlockHeader header, BlockLimits sound, Genesis genesis) {
    int end = header.end().map(NextEpoch::encodedLength).orElse(0);
    BlockLimits applied =
        switch (this) {
          case BYTES_UNCHECKED -> sound.withMaxBlockBytes(Genesis.MOST_BLOCK_BYTES);
          case COUNT_UNCHECKED -> sound.withMaxTransactions(Integer.MAX_VALUE);
          case END_NOT_COUNTED ->
              sound.withMaxBlockBytes(
                  Math.min(Genesis.MOST_BLOCK_BYTES, sound.maxBlockBytes() + end));
          case RAISED_TOO_EARLY -> header.end().flatMap(NextEpoch::raisedLimits).orElse(sound);
          case NEVER_RAISED -> genesis.limits();
          default -> sound;
        };
    return applied.objectionTo(header);
  }

  /** Returns the safety record that a node with this defect recovers after a crash. */
  public SafetyRecord recovered(SafetyRecord stored, Genesis genesis) {
    return new SafetyRecord(
        stored.epoch(),
        this == LOST_VOTE ? Optional.empty() : stored.lastVote(),
        this == LOST_TIMEOUT ? Optional.empty() : stored.lastTimeout(),
        this == LOST_PROPOSAL ? Optional.empty() : stored.lastProposal(),
        this == LOST_DA_VOTE ? Optional.empty() : stored.lastDaVote(),
        this == LOST_LOCK ? genesis.quorumCertificate() : stored.highQc(),
        stored.highTc(),
        stored.floor());
  }

  /** Returns whether the safety guard in front of the signing key is disabled too. */
  public boolean isUnguarded() {
    return this == VOTE_AFTER_TIMEOUT || this == VOTE_TWICE || breaksCommitVoteRule();
  }

  private static Ruleset withAvailability(Ruleset sound, AvailabilityRule by) {
    return new Ruleset(
        sound.voting(),
        sound.commit(),
        by,
        sound.restart(),
        sound.thresholds(),
        sound.freshness(),
        sound.viewWindow());
  }

  private static Ruleset withVoting(Ruleset sound, VoteRule replaced, VoteRule by) {
    List<VoteRule> voting =
        sound.voting().stream().map(rule -> rule.equals(replaced) ? by : rule).toList();
    return new Ruleset(
        voting,
        sound.commit(),
        AvailabilityRule.V6,
        sound.restart(),
        sound.thresholds(),
        FreshnessRule.CURRENT_OR_LAST_VIEW,
        Ruleset.VIEW_WINDOW);
  }

  /** Replaces V2 with one of its two comparisons. */
  private static Ruleset onlyAbove(Ruleset sound, Function<SafetyRecord, View> last, String why) {
    VoteRule half =
        ballot -> unless(ballot.proposal().view().isAfter(last.apply(ballot.record())), why);
    return withVoting(sound, VoteRule.V2_FIRST_ACT, half);
  }

  private static Optional<String> unless(boolean holds, String objection) {
    return holds ? Optional.empty() : Optional.of(objection);
  }

  private static Optional<String> followsItsJustification(Ballot ballot) {
    Proposal proposal = ballot.proposal();
    return unless(proposal.view().follows(proposal.justify().view()), "V4: not of the view before");
  }

  private static Optional<String> followsAnyCertificate(Ballot ballot) {
    View view = ballot.proposal().view();
    boolean afterTimeouts =
        ballot.proposal().timeoutCertificate().filter(tc -> view.follows(tc.view())).isPresent();
    return unless(
        afterTimeouts || view.follows(ballot.proposal().justify().view()),
        "V4: no reason to be in this view");
  }

  private static View pastLastVote(SafetyRecord record) {
    View last = View.max(record.lastVotedView(), record.lastTimeoutView());
    return View.max(last, View.max(record.highQc().view(), record.highTcView())).next();
  }

  private static Optional<String> sitsAtAnyHeight(Ballot ballot) {
    Leaf leaf = ballot.leaf();
    return leaf.view().equals(ballot.proposal().view())
            && leaf.parent().equals(ballot.proposal().justify().leaf())
            && leaf.view().isAfter(ballot.parent().view())
        ? Optional.empty()
        : Optional.of("V3: the leaf does not sit on the certified one");
  }

  private static Optional<String> sitsOnCertified(Ballot ballot) {
    Leaf leaf = ballot.leaf();
    Leaf parent = ballot.parent();
    return leaf.parent().equals(ballot.proposal().justify().leaf())
            && leaf.view().isAfter(parent.view())
            && leaf.height().equals(parent.height().next())
        ? Optional.empty()
        : Optional.of("V3: the leaf does not sit on the certified one");
  }
}
