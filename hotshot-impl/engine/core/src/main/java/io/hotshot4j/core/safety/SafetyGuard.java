package io.hotshot4j.core.safety;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.core.safety.SafetyRecord.DaChoice;
import io.hotshot4j.core.safety.SafetyRecord.LeafChoice;
import io.hotshot4j.core.safety.SafetyRecord.TimeoutChoice;
import io.hotshot4j.core.safety.Unsigned.UnsignedCommitVote;
import io.hotshot4j.core.safety.Unsigned.UnsignedDaVote;
import io.hotshot4j.core.safety.Unsigned.UnsignedProposal;
import io.hotshot4j.core.safety.Unsigned.UnsignedReport;
import io.hotshot4j.core.safety.Unsigned.UnsignedTimeout;
import io.hotshot4j.core.safety.Unsigned.UnsignedVote;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Protects the signing key independently of the replica. From the last safety record and the next
 * one alone, it determines whether a statement could conflict with an earlier signature. It allows
 * an identical statement to be signed again, as a restarted node must.
 */
public final class SafetyGuard {
  private SafetyRecord last;
  private boolean recordLost;

  /** Creates a guard that resumes from the durable record. */
  public SafetyGuard(SafetyRecord last) {
    this.last = last;
  }

  /**
   * Returns a guard for a member without a safety record. Until {@link #objectionToReturn}
   * succeeds, the member may sign only blank reports: replies to a peer which say that it has not
   * seen the network start.
   */
  public static SafetyGuard withoutRecord(SafetyRecord initial) {
    SafetyGuard guard = new SafetyGuard(initial);
    guard.recordLost = true;
    return guard;
  }

  /** Returns the last record, which is only a placeholder if the member has none. */
  public SafetyRecord record() {
    return last;
  }

  /** Returns whether the member has a safety record. */
  public boolean hasRecord() {
    return !recordLost;
  }

  /** Returns whether the member has a safety record and has not begun a later epoch. */
  public boolean maySignIn(Epoch epoch) {
    return !recordLost && last.epoch().equals(epoch);
  }

  /**
   * Begins an epoch with a record of nothing signed, unless the record is of that epoch or a later
   * one already. Nothing can be signed in earlier epochs afterwards. The record counts as lost if
   * the signing floor, the highest view that an earlier lost record may have covered, is so high
   * that the member may have signed in later epochs already. The block that ended the previous
   * epoch, and its proof, must be durable.
   *
   * @param ends gives the view of the block that ended an earlier epoch
   */
  public void enter(Membership next, Function<Epoch, View> ends) {
    if (next.epoch().compareTo(last.epoch()) <= 0) {
      return;
    }
    recordLost = recordLost || !last.isGoodAfter(ends.apply(last.epoch()));
    last =
        recordLost
            ? SafetyRecord.lost(next.rootCertificate())
            : SafetyRecord.initial(next.rootCertificate()).withFloor(last.floor());
  }

  /**
   * Returns why a member without a safety record must not resume signing, given the other members'
   * reports of their highest views. The reports must be verified replies to the nonce that it chose
   * at startup. If the result is empty, the guard adopts {@code next}, and the member may sign in
   * views above {@code next.floor()} once that record is durable.
   */
  public Optional<String> objectionToReturn(
      SafetyRecord next, Collection<Report> reports, Committee committee, int self) {
    if (!recordLost) {
      return Optional.of("the member still has its safety record");
    }
    if (reports.stream().anyMatch(report -> report.signer() == self)) {
      return Optional.of("the reports include the member's own");
    }
    if (!next.epoch().equals(last.epoch())
        || reports.stream().anyMatch(report -> !report.epoch().equals(last.epoch()))) {
      return Optional.of("the record and the reports must be of epoch " + last.epoch());
    }
    boolean founding =
        last.epoch().equals(Epoch.FIRST) && SigningFloor.isFounding(committee, reports, self);
    boolean quorum =
        reports.stream().noneMatch(Report::blank)
            && SigningFloor.weight(committee, reports) >= committee.quorum();
    if (!founding && !quorum) {
      return Optional.of("the reports come from less than a quorum");
    }
    if (SigningFloor.of(reports).isAfter(next.floor())) {
      return Optional.of(
          "signing floor " + next.floor() + " is below the required " + SigningFloor.of(reports));
    }
    if (next.lastVote().isPresent()
        || next.lastTimeout().isPresent() && !next.equals(next.withFoundersFloor(next.floor()))
        || next.lastTimeout().isPresent() && !founding
        || next.lastProposal().isPresent()
        || next.lastDaVote().isPresent()) {
      return Optional.of("the new safety record already contains a statement");
    }
    last = next;
    recordLost = false;
    return Optional.empty();
  }

  /**
   * Returns why this record must not be stored in a joint recovery (a coordinated restart after too
   * many members have lost their safety records), or empty if it may. Apart from adding
   * certificates, the recovery may only forbid signing up to some view: by a signing floor if the
   * member has no record, and otherwise by {@code SafetyRecord.withPause}. A recovery from backups
   * may also replace the record with one that holds only a signing floor above the views of the old
   * record, and a vote below that floor. If the result is empty, {@code next} becomes the guard's
   * last record.
   */
  public Optional<String> objectionToRecovery(SafetyRecord next) {
    SafetyRecord known = last.learning(next.highQc());
    known = next.highTc().map(known::learning).orElse(known);
    SafetyRecord allowed =
        recordLost ? known.withFloor(next.floor()) : known.withPause(next.lastTimeoutView());
    if (!isReset(next)
        && (!next.equals(allowed) || last.lastTimeoutView().isAfter(next.lastTimeoutView()))) {
      return Optional.of("the record must add only a " + (recordLost ? "floor" : "later pause"));
    }
    last = next;
    recordLost = false;
    return Optional.empty();
  }

  private boolean isReset(SafetyRecord next) {
    SafetyRecord blank = SafetyRecord.initial(next.highQc()).withFloor(next.floor());
    return next.epoch().equals(last.epoch())
        && next.lastVote()
            .filter(vote -> next.equals(blank.withVote(vote.view(), vote.leaf())))
            .isPresent()
        && Stream.of(
                next.lastVotedView(),
                last.floor(),
                last.lastVotedView(),
                last.lastTimeoutView(),
                last.lastProposedView(),
                last.lastDaVotedView(),
                last.highQc().view())
            .allMatch(next.floor()::isAfter);
  }

  /**
   * Returns the reason why the statement must not be signed. If the result is empty, {@code next}
   * becomes the guard's last record, and must be durable before the statement is signed.
   */
  public Optional<String> objection(SafetyRecord next, Unsigned statement) {
    Optional<String> objection = regression(next, statement);
    if (objection.isEmpty()) {
      objection = contradiction(next, statement);
    }
    if (objection.isEmpty()) {
      last = next;
    }
    return objection;
  }

  private Optional<String> regression(SafetyRecord next, Unsigned statement) {
    if (recordLost && !(statement instanceof UnsignedReport report && report.draft().blank())) {
      return Optional.of("the member has lost its safety record");
    }
    if (!next.floor().equals(last.floor())) {
      return Optional.of("the floor would move from view " + last.floor() + " to " + next.floor());
    }
    if (!next.epoch().equals(last.epoch())) {
      return Optional.of("the epoch would change from " + last.epoch() + " to " + next.epoch());
    }
    if (!epochOf(statement).equals(last.epoch())) {
      return Optional.of(
          "a statement of epoch " + epochOf(statement) + " with a record of epoch " + last.epoch());
    }
    if (last.highQc().view().isAfter(next.highQc().view())) {
      return Optional.of("the lock would drop to view " + next.highQc().view());
    }
    if (last.highQc().view().equals(next.highQc().view())
        && !last.highQc().leaf().equals(next.highQc().leaf())) {
      return Optional.of("the lock would change to another leaf of view " + next.highQc().view());
    }
    if (last.highTcView().isAfter(next.highTcView())) {
      return Optional.of("the highest timeout certificate would drop to view " + next.highTcView());
    }
    return takesBack("vote", last.lastVote(), next.lastVote(), LeafChoice::view)
        .or(() -> takesBack("proposal", last.lastProposal(), next.lastProposal(), LeafChoice::view))
        .or(() -> takesBack("timeout", last.lastTimeout(), next.lastTimeout(), TimeoutChoice::view))
        .or(() -> takesBack("DA vote", last.lastDaVote(), next.lastDaVote(), DaChoice::view))
        .or(() -> recordsMore(next, statement));
  }

  private static Epoch epochOf(Unsigned statement) {
    return switch (statement) {
      case UnsignedVote vote -> vote.epoch();
      case UnsignedCommitVote vote -> vote.epoch();
      case UnsignedProposal proposal -> proposal.block().leaf().epoch();
      case UnsignedTimeout timeout -> timeout.epoch();
      case UnsignedDaVote vote -> vote.epoch();
      case UnsignedReport report -> report.draft().epoch();
    };
  }

  private static <T> Optional<String> takesBack(
      String what, Optional<T> before, Optional<T> after, Function<T, View> view) {
    boolean kept = before.isEmpty() || before.equals(after);
    boolean later =
        before.isPresent()
            && after.isPresent()
            && view.apply(after.get()).isAfter(view.apply(before.get()));
    return kept || later
        ? Optional.empty()
        : Optional.of("the last recorded " + what + " would be retracted");
  }

  /**
   * Returns a rejection reason if {@code next} records a new vote, timeout, proposal or DA vote
   * other than the statement to be signed. That one would later count as already signed, and the
   * guard always lets a signed statement be signed again.
   */
  private Optional<String> recordsMore(SafetyRecord next, Unsigned statement) {
    boolean voteKept = next.lastVote().equals(last.lastVote());
    boolean timeoutKept = next.lastTimeout().equals(last.lastTimeout());
    boolean proposalKept = next.lastProposal().equals(last.lastProposal());
    boolean daVoteKept = next.lastDaVote().equals(last.lastDaVote());
    return (voteKept || statement instanceof UnsignedVote)
            && (timeoutKept || statement instanceof UnsignedTimeout)
            && (proposalKept || statement instanceof UnsignedProposal)
            && (daVoteKept || statement instanceof UnsignedDaVote)
        ? Optional.empty()
        : Optional.of("the record adds more than the statement to be signed");
  }

  private Optional<String> contradiction(SafetyRecord next, Unsigned statement) {
    // A report is no statement in a view, so the floor does not apply to it.
    if (!(statement instanceof UnsignedReport)
        && !statement.view().isAfter(last.floor())
        && !isFoundersTimeout(statement)) {
      return Optional.of(
          "view " + statement.view() + " is not above the signing floor " + last.floor());
    }
    return switch (statement) {
      case UnsignedVote vote -> voteContradiction(next, vote);
      case UnsignedTimeout timeout -> timeoutContradiction(next, timeout);
      case UnsignedDaVote vote -> daVoteContradiction(next, vote);
      case UnsignedCommitVote vote -> commitContradiction(next, vote);
      case UnsignedProposal proposal -> {
        LeafChoice choice = new LeafChoice(proposal.view(), proposal.block().commitment());
        yield recorded(
            next.lastProposal().equals(Optional.of(choice)), "proposal", proposal.view());
      }
      case UnsignedReport report -> understatement(next, report.draft());
    };
  }

  private boolean isFoundersTimeout(Unsigned statement) {
    return statement instanceof UnsignedTimeout timeout
        && timeout.highQc().view().equals(View.GENESIS)
        && last.isFoundersTimeout(timeout.view());
  }

  private static Optional<String> understatement(SafetyRecord next, Report report) {
    if (report.blank()) {
      return next.knowsNoStart() && !next.lastTimeoutView().isAfter(report.timeoutView())
          ? Optional.empty()
          : Optional.of("a blank report, although the member has seen the network start");
    }
    View timeout = View.max(next.lastTimeoutView(), next.floor());
    return next.lastVotedView().isAfter(report.votedView())
            || timeout.isAfter(report.timeoutView())
            || next.highQc().view().isAfter(report.highQc().view())
        ? Optional.of("the report understates the safety record")
        : Optional.empty();
  }

  private Optional<String> voteContradiction(SafetyRecord next, UnsignedVote vote) {
    Optional<LeafChoice> choice = Optional.of(new LeafChoice(vote.view(), vote.leaf()));
    boolean repeated = last.lastVote().equals(choice);
    if (!repeated && !vote.view().isAfter(last.lastTimeoutView())) {
      return Optional.of(
          "a vote in view " + vote.view() + " after a timeout for view " + last.lastTimeoutView());
    }
    return recorded(next.lastVote().equals(choice), "vote", vote.view());
  }

  /**
   * Returns the reason not to sign a commit vote: it is not for the locked leaf, or the member has
   * timed out in that view or a later one. The lock serves as the record of the vote, because a
   * view has only one certified leaf (C2).
   */
  private Optional<String> commitContradiction(SafetyRecord next, UnsignedCommitVote vote) {
    QuorumCertificate lock = next.highQc();
    if (!lock.view().equals(vote.view())
        || !lock.leaf().equals(vote.leaf())
        || lock.signers().size() == 0) {
      return Optional.of(
          "a commit vote in view " + vote.view() + " without its certificate as the lock");
    }
    return vote.view().isAfter(last.lastTimeoutView())
        ? Optional.empty()
        : Optional.of(
            "a commit vote in view %s after a timeout for view %s"
                .formatted(vote.view(), last.lastTimeoutView()));
  }

  private Optional<String> daVoteContradiction(SafetyRecord next, UnsignedDaVote vote) {
    Optional<DaChoice> choice = Optional.of(new DaChoice(vote.view(), vote.payload(), vote.vid()));
    if (!last.lastDaVote().equals(choice) && !vote.view().isAfter(last.lastTimeoutView())) {
      return Optional.of(
          "a DA vote in view "
              + vote.view()
              + " after a timeout for view "
              + last.lastTimeoutView());
    }
    return recorded(next.lastDaVote().equals(choice), "DA vote", vote.view());
  }

  private Optional<String> timeoutContradiction(SafetyRecord next, UnsignedTimeout timeout) {
    if (!timeout.view().isAfter(timeout.highQc().view())) {
      return Optional.of("a timeout for view " + timeout.view() + ", which is already certified");
    }
    if (last.lastVotedView().isAfter(timeout.view())) {
      return Optional.of(
          "a timeout for view " + timeout.view() + " after a vote in view " + last.lastVotedView());
    }
    TimeoutChoice choice = new TimeoutChoice(timeout.view(), timeout.highQc().view());
    boolean repeated = last.lastTimeout().equals(Optional.of(choice));
    if (!repeated && next.highQc().view().isAfter(timeout.highQc().view())) {
      return Optional.of("a timeout that signs a certificate view below the lock");
    }
    return recorded(next.lastTimeout().equals(Optional.of(choice)), "timeout", timeout.view());
  }

  private static Optional<String> recorded(boolean recorded, String what, View view) {
    return recorded
        ? Optional.empty()
        : Optional.of("a " + what + " in view " + view + " is missing from the safety record");
  }
}
