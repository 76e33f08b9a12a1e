package io.hotshot4j.core.verify;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DaCommittee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.core.message.ReportRequest;
import io.hotshot4j.core.message.ShareRequest;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.transport.PeerId;
import java.util.List;
import java.util.Optional;

/**
 * Performs all checks of a message that do not depend on the replica's state. These include
 * attached evidence: a message is accepted or rejected as a whole.
 */
public final class MessageVerifier {
  private final Membership membership;
  private final Committee committee;
  private final DaCommittee daCommittee;
  private final boolean dispersed;
  private final SigningDomain domain;
  private final LeaderSchedule leaders;
  private final Verifier signatures;
  private final CertificateCheck certificates;
  private final CommitProofVerifier commitProofs;
  private final PayloadCheck payloads;

  /** Creates a verifier for an epoch. It rejects the messages of all other epochs. */
  public MessageVerifier(
      Membership membership,
      LeaderSchedule leaders,
      Verifier signatures,
      CertificateCheck certificates,
      PayloadCheck payloads) {
    this.membership = membership;
    this.committee = membership.committee();
    this.daCommittee = membership.daCommittee();
    this.dispersed = membership.genesis().availability().isDispersed();
    this.domain = membership.domain();
    this.leaders = leaders;
    this.signatures = signatures;
    this.certificates = certificates;
    this.commitProofs = new CommitProofVerifier(certificates);
    this.payloads = payloads;
  }

  /** Returns the verified message, or the reason for rejecting it. */
  public Verification check(PeerId from, Message message) {
    return switch (message) {
      case Proposal proposal -> verdict(from, "proposal", checked(proposal));
      case Vote vote -> verdict(from, "vote", checked(vote));
      case CommitVote vote -> verdict(from, "commit vote", checked(vote));
      case Timeout timeout -> verdict(from, "timeout", checked(timeout));
      case DaVote vote -> verdict(from, "DA vote", checked(vote));
      case DaCertified certified -> verdict(from, "DA certificate", checked(certified));
      case Certificates pair -> verdict(from, "certificate", checked(pair));
      case BlockResponse response -> verdict(from, "block", checked(response));
      case RangeResponse response -> verdict(from, "block range", checked(response));
      case ReportRequest request -> verdict(from, "request", Optional.of(request));
      case Report report -> verdict(from, "report", checked(report));
      case DaProposal _,
          VidShare _,
          TransactionForward _,
          BlockRequest _,
          RangeRequest _,
          ShareRequest _,
          SnapshotRequest _,
          SnapshotResponse _ ->
          verdict(from, "unexpected " + message.getClass().getSimpleName(), Optional.empty());
    };
  }

  private static Verification verdict(
      PeerId from, String what, Optional<? extends Message> checked) {
    return checked.isPresent()
        ? new Verification.Passed(new Verified(from, checked.get()))
        : new Verification.Failed(new Rejection(from, what + " failed verification"));
  }

  private Optional<Proposal> checked(Proposal proposal) {
    if (!isView(proposal.view(), proposal.block().leaf().epoch())
        || !isSigned(
            leaders.leader(proposal.view()), proposal.statement(domain), proposal.signature())) {
      return Optional.empty();
    }
    Optional<QuorumCertificate> justify = certificates.verified(proposal.justify());
    Optional<Optional<TimeoutCertificate>> tc = checkedTc(proposal.timeoutCertificate());
    if (justify.isEmpty() || tc.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Proposal(
            proposal.view(), proposal.block(), justify.get(), tc.get(), proposal.signature()));
  }

  private Optional<Vote> checked(Vote vote) {
    return isView(vote.view(), vote.epoch())
            && isSigned(vote.signer(), vote.statement(domain), vote.signature())
        ? Optional.of(vote)
        : Optional.empty();
  }

  private Optional<CommitVote> checked(CommitVote vote) {
    return domain.hasCommitVotes()
            && isView(vote.view(), vote.epoch())
            && isSigned(vote.signer(), vote.statement(domain), vote.signature())
        ? Optional.of(vote)
        : Optional.empty();
  }

  private Optional<DaVote> checked(DaVote vote) {
    return dispersed
            && isView(vote.view(), vote.epoch())
            && daCommittee.contains(vote.signer())
            && isSigned(vote.signer(), vote.statement(domain), vote.signature())
        ? Optional.of(vote)
        : Optional.empty();
  }

  private Optional<DaCertified> checked(DaCertified certified) {
    return dispersed
        ? certificates.verified(certified.certificate()).map(DaCertified::new)
        : Optional.empty();
  }

  private Optional<Timeout> checked(Timeout timeout) {
    if (!isView(timeout.view(), timeout.epoch())
        || !timeout.view().isAfter(timeout.highQc().view())
        || !isSigned(timeout.signer(), timeout.statement(domain), timeout.signature())) {
      return Optional.empty();
    }
    if (timeout.vote().isPresent()) {
      Vote vote = timeout.vote().get();
      if (vote.signer() != timeout.signer()
          || !vote.view().equals(timeout.view())
          || checked(vote).isEmpty()) {
        return Optional.empty();
      }
    }
    Optional<QuorumCertificate> highQc = certificates.verified(timeout.highQc());
    Optional<Optional<TimeoutCertificate>> tc = checkedTc(timeout.timeoutCertificate());
    if (highQc.isEmpty() || tc.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Timeout(
            timeout.view(),
            timeout.epoch(),
            timeout.signer(),
            highQc.get(),
            tc.get(),
            timeout.vote(),
            timeout.signature()));
  }

  private Optional<Certificates> checked(Certificates pair) {
    Optional<QuorumCertificate> qc = certificates.verified(pair.highQc());
    Optional<Optional<TimeoutCertificate>> tc = checkedTc(pair.highTc());
    return qc.isPresent() && tc.isPresent()
        ? Optional.of(new Certificates(qc.get(), tc.get()))
        : Optional.empty();
  }

  private Optional<Report> checked(Report report) {
    boolean toNewcomer = report.requester() == -1 && !report.blank();
    if (!report.epoch().equals(membership.epoch())
        || !(isMember(report.requester()) || toNewcomer)
        || !isSigned(report.signer(), report.statement(domain), report.signature())) {
      return Optional.empty();
    }
    Optional<QuorumCertificate> highQc = certificates.verified(report.highQc());
    Optional<Optional<TimeoutCertificate>> highTc = checkedTc(report.highTc());
    if (highQc.isEmpty() || highTc.isEmpty() || !report.isPlausible()) {
      return Optional.empty();
    }
    return Optional.of(report.with(highQc.get(), highTc.get()));
  }

  private Optional<BlockResponse> checked(BlockResponse response) {
    if (!response.justify().leaf().equals(response.block().leaf().parent())
        || !response.block().leaf().epoch().equals(membership.epoch())
        || !matches(response.block().header(), response.payload())) {
      return Optional.empty();
    }
    return certificates
        .verified(response.justify())
        .map(justify -> new BlockResponse(response.block(), justify, response.payload()));
  }

  private Optional<RangeResponse> checked(RangeResponse response) {
    List<RangeResponse.Entry> entries = response.blocks();
    if (entries.isEmpty() || response.proof().isEmpty()) {
      return entries.isEmpty() && response.proof().isEmpty()
          ? Optional.of(response)
          : Optional.empty();
    }
    if (entries.size() > RangeResponse.MAX_BLOCKS) {
      return Optional.empty();
    }
    for (int i = 0; i < entries.size(); i++) {
      Block block = entries.get(i).block();
      if (!block.leaf().epoch().equals(membership.epoch())
          || block.header().isClosing()
          || i > 0 && !block.leaf().isChildOf(entries.get(i - 1).block().leaf())
          || i < entries.size() - 1 && membership.isEndedBy(block)) {
        return Optional.empty();
      }
    }
    Block last = entries.getLast().block();
    Optional<CommitProof> proof = commitProofs.verified(response.proof().get());
    if (proof.isEmpty() || !proof.get().fits(last)) {
      return Optional.empty();
    }
    // Payloads last: hashing them is the expensive part, and only a member could get this far.
    for (RangeResponse.Entry entry : entries) {
      if (!matches(entry.block().header(), entry.payload())) {
        return Optional.empty();
      }
    }
    return Optional.of(new RangeResponse(response.decided(), entries, proof));
  }

  /**
   * Returns whether a received payload is acceptable for this header, which must be within the
   * epoch's limits. It must match the header, except that it may be omitted if payloads are
   * dispersed as shares. A closing block, which only makes an epoch's last block final, must have
   * none.
   */
  private boolean matches(BlockHeader header, Bytes payload) {
    if (header.isClosing()) {
      return payload.isEmpty();
    }
    if (membership.limits().objectionTo(header).isPresent()) {
      return false;
    }
    return dispersed && payload.isEmpty() && header.payloadLength() > 0
        || payloads.matches(header, payload);
  }

  /** Returns empty for an invalid certificate, and an empty inner optional if there is none. */
  private Optional<Optional<TimeoutCertificate>> checkedTc(Optional<TimeoutCertificate> tc) {
    return tc.isEmpty() ? Optional.of(tc) : certificates.verified(tc.get()).map(Optional::of);
  }

  private boolean isView(View view, Epoch epoch) {
    return view.isAfter(membership.root().view()) && epoch.equals(membership.epoch());
  }

  private boolean isMember(int index) {
    return index >= 0 && index < committee.size();
  }

  private boolean isSigned(int member, Statement statement, Signature signature) {
    return isMember(member)
        && signatures.verify(committee.member(member).key(), statement, signature);
  }
}
