package io.hotshot4j.explore;

import io.hotshot4j.api.types.CommitCertificate;
import io.hotshot4j.api.types.DaCertificate;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Recovered;
import io.hotshot4j.core.rules.Ruleset;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.verify.CertificateCheck;
import java.util.List;
import java.util.Optional;

/**
 * The protocol with one rule left out or weakened. An explorer that misses one of them is blind.
 */
public enum Mutant {
  /** The protocol as it is. */
  NONE,
  /** One member less is a quorum. */
  QUORUM_OF_ONE_LESS,
  /** V2 without its second half: a view that was given up may still be voted in. */
  VOTE_AFTER_TIMEOUT,
  /** V4 asks for a timeout certificate and not for what its signers knew. */
  TC_MAXIMUM_IGNORED,
  /** V3 does not compare the view inside the leaf with the view of the vote. */
  LEAF_VIEW_UNCHECKED,
  /** A certified child decides its parent over any gap of views. */
  COMMIT_OVER_A_GAP,
  /** The highest certificate, which is the lock, is not durable. */
  LOCK_LOST_AT_RESTART,
  /** Neither vote nor timeout is durable. */
  VOTE_LOST_AT_RESTART,
  /** A member comes back in the view after its last vote. */
  RESTART_PAST_LAST_VOTE,
  /** A member that joins a view waits there for its own timer. */
  JOIN_WITHOUT_TIMEOUT,
  /** A member with a wiped disk votes in any view above the highest it is told of. */
  FLOOR_WITHOUT_PLUS_ONE,
  /** A member with a wiped disk gives up views at or below its floor. */
  TIMEOUTS_BELOW_THE_FLOOR,
  /** A member with a wiped disk counts the report of another one. */
  WIPED_REPORTS_COUNT,
  /** A member with a wiped disk counts its own report. */
  OWN_REPORT_COUNTS,
  /**
   * A member with a wiped disk founds the network with less than a quorum of members that know of
   * no start.
   */
  FOUNDERS_OF_ONE_LESS,
  /** A member with a wiped disk founds the network with members that have voted in view 1. */
  VOTERS_FOUND,
  /** C1 allows a commit vote after a timeout of its view. */
  COMMIT_VOTE_AFTER_TIMEOUT,
  /** C1 allows a commit vote after a timeout of a later view. */
  COMMIT_VOTE_AFTER_LATER_TIMEOUT,
  /** A member sends its commit vote, and crashes before the lock is durable. */
  COMMIT_VOTE_BEFORE_DURABLE,
  /** A member casts a commit vote for the leaf that it voted for, without its certificate. */
  COMMIT_VOTE_WITHOUT_CERTIFICATE,
  /** A member with a wiped disk casts commit votes at or below its floor. */
  COMMIT_VOTE_BELOW_THE_FLOOR,
  /** The next epoch begins on an ending block that is certified but not final. */
  BEGINS_BEFORE_FINAL,
  /** The old committee certifies and decides blocks with content above the ending block. */
  CONTENT_ABOVE_THE_END,
  /** The next epoch begins on the closing block that proves the end; there may be several. */
  BEGINS_ON_THE_PROOF,
  /** Quorum certificates and blocks of the old epoch count in the new one. */
  OLD_CERTIFICATES_COUNT,
  /** Timeout certificates of the old epoch count in the new one. */
  OLD_TIMEOUTS_COUNT,
  /** A member signs in the old epoch again after its record was replaced. */
  RETURNS_TO_THE_OLD_EPOCH,
  /** A restart in the new epoch brings back the record with which the epoch began. */
  RECORD_LOST_AT_THE_BOUNDARY,
  /** A member without a record begins the new epoch with a new one once it knows the end. */
  CAUGHT_UP_IS_CLEAN,
  /** Any signing floor of the old epoch counts as a floor of the new one. */
  OLD_FLOOR_COUNTS,
  /** A signing floor two views above the ending block still counts in the new epoch. */
  FLOOR_ONE_TOO_HIGH,
  /** An ending block gets commit votes, and their certificate begins the next epoch. */
  COMMIT_VOTE_FOR_THE_END,
  /** A member that knows the end does not send it to anybody. */
  NOBODY_TELLS_THE_END,
  /** The epoch ends without waiting for new members to get a record. */
  NOBODY_IS_READY,
  /** A member votes for a block with any number of bytes. */
  BYTES_UNCHECKED,
  /** A member votes for a block with any number of transactions. */
  COUNT_UNCHECKED,
  /** The end that a block declares does not count towards its bytes. */
  END_NOT_COUNTED,
  /** An ending block is checked against the limits that it raises to. */
  RAISED_TOO_EARLY,
  /** The limits of the genesis apply in every epoch. */
  NEVER_RAISED;

  /** Returns whether the defect concerns the boundary between two epochs. */
  boolean needsBoundary() {
    return compareTo(BEGINS_BEFORE_FINAL) >= 0;
  }

  /** Returns whether the defect concerns commit votes. */
  boolean needsCommitVotes() {
    return name().startsWith("COMMIT_VOTE_");
  }

  /** Returns the certificate check of the second epoch, given the real ones of both epochs. */
  CertificateCheck certificates(CertificateCheck real, CertificateCheck old) {
    return new CertificateCheck() {
      @Override
      public Optional<QuorumCertificate> verified(QuorumCertificate qc) {
        return Mutant.this == OLD_CERTIFICATES_COUNT
            ? real.verified(qc).or(() -> old.verified(qc))
            : real.verified(qc);
      }

      @Override
      public Optional<TimeoutCertificate> verified(TimeoutCertificate tc) {
        return Mutant.this == OLD_TIMEOUTS_COUNT
            ? real.verified(tc).or(() -> old.verified(tc))
            : real.verified(tc);
      }

      @Override
      public Optional<CommitCertificate> verified(CommitCertificate certificate) {
        return real.verified(certificate);
      }

      @Override
      public Optional<DaCertificate> verified(DaCertificate certificate) {
        return real.verified(certificate);
      }
    };
  }

  /** Returns the real guard of a node that starts in an epoch, with or without a durable record. */
  SafetyGuard guard(Optional<SafetyRecord> durable, Membership membership) {
    boolean second = !membership.epoch().equals(Epoch.FIRST);
    boolean replaced = durable.filter(record -> !record.epoch().equals(Epoch.FIRST)).isPresent();
    boolean passesForNew =
        switch (this) {
          case RETURNS_TO_THE_OLD_EPOCH -> replaced && !second;
          case RECORD_LOST_AT_THE_BOUNDARY -> replaced && second;
          case CAUGHT_UP_IS_CLEAN -> durable.isEmpty() && second;
          default -> false;
        };
    SafetyRecord initial = SafetyRecord.initial(membership.genesis().quorumCertificate());
    SafetyGuard guard =
        passesForNew
            ? new SafetyGuard(initial)
            : durable.map(SafetyGuard::new).orElseGet(() -> SafetyGuard.withoutRecord(initial));
    View ended =
        switch (this) {
          case OLD_FLOOR_COUNTS -> new View(Integer.MAX_VALUE);
          case FLOOR_ONE_TOO_HIGH -> membership.root().view().next();
          default -> membership.root().view();
        };
    guard.enter(membership, _ -> ended);
    return guard;
  }

  /** Returns what a replica resumes from if its node has stored these blocks of any epoch. */
  Recovered recovered(Membership membership, SafetyGuard guard, List<Recovered.Undecided> stored) {
    Recovered real =
        new Recovered(guard.record(), membership.root(), Optional.empty(), stored, Optional.empty())
            .in(membership, guard, () -> Hash.ZERO);
    return this == OLD_CERTIFICATES_COUNT
        ? new Recovered(real.record(), real.decided(), real.proof(), stored, real.wayBack())
        : real;
  }

  /** The rules to follow. Commit votes are on, which must have no effect in version 1. */
  Ruleset rules(Membership membership) {
    var defect = inRules();
    return defect.withCommitVotes(
        defect.withLimits(defect.rules(membership.committee()), membership.genesis()));
  }

  /**
   * Returns the simulator's mutant that has the same defect in its rules, if it is in the rules.
   */
  private io.hotshot4j.sim.mutant.Mutant inRules() {
    return switch (this) {
      case QUORUM_OF_ONE_LESS -> io.hotshot4j.sim.mutant.Mutant.QUORUM_TOO_SMALL;
      case VOTE_AFTER_TIMEOUT -> io.hotshot4j.sim.mutant.Mutant.VOTE_AFTER_TIMEOUT;
      case TC_MAXIMUM_IGNORED -> io.hotshot4j.sim.mutant.Mutant.TC_MAXIMUM_IGNORED;
      case LEAF_VIEW_UNCHECKED -> io.hotshot4j.sim.mutant.Mutant.LEAF_VIEW_UNCHECKED;
      case COMMIT_OVER_A_GAP -> io.hotshot4j.sim.mutant.Mutant.COMMIT_ACROSS_VIEW_GAP;
      case RESTART_PAST_LAST_VOTE -> io.hotshot4j.sim.mutant.Mutant.RESTART_PAST_LAST_VOTE;
      case COMMIT_VOTE_AFTER_TIMEOUT -> io.hotshot4j.sim.mutant.Mutant.COMMIT_VOTE_AFTER_TIMEOUT;
      case COMMIT_VOTE_AFTER_LATER_TIMEOUT ->
          io.hotshot4j.sim.mutant.Mutant.COMMIT_VOTE_AFTER_LATER_TIMEOUT;
      case COMMIT_VOTE_WITHOUT_CERTIFICATE ->
          io.hotshot4j.sim.mutant.Mutant.COMMIT_VOTE_WITHOUT_CERTIFICATE;
      case COMMIT_VOTE_BELOW_THE_FLOOR -> io.hotshot4j.sim.mutant.Mutant.COMMIT_VOTE_BELOW_FLOOR;
      case COMMIT_VOTE_FOR_THE_END -> io.hotshot4j.sim.mutant.Mutant.COMMIT_VOTE_FOR_ENDING_BLOCK;
      case BYTES_UNCHECKED, COUNT_UNCHECKED, END_NOT_COUNTED, RAISED_TOO_EARLY, NEVER_RAISED ->
          io.hotshot4j.sim.mutant.Mutant.valueOf(name());
      default -> io.hotshot4j.sim.mutant.Mutant.NONE;
    };
  }

  /** Whether a restart makes a member forget what it signed or knew. */
  boolean forgets() {
    return this == LOCK_LOST_AT_RESTART || this == VOTE_LOST_AT_RESTART;
  }
}
