package io.hotshot4j.core;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.DaCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.MisbehaviourReporter.Kind;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.rules.Custody;
import io.hotshot4j.core.safety.SafetyRecord.DaChoice;
import io.hotshot4j.core.safety.Unsigned.UnsignedDaVote;
import io.hotshot4j.core.tree.Entry;
import io.hotshot4j.core.votes.DaVoteCollector;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Handles data availability if payloads are dispersed. DA committee members cast a DA vote for the
 * payload that they store. Other members vote for a block only if they have their share, and either
 * a DA certificate or the whole payload, which they have checked themselves (W2).
 */
final class DataAvailability {
  private final ReplicaState state;
  private final BlockSynchronizer synchronizer;
  private final MisbehaviourReporter misbehaviour;
  private final DaVoteCollector votes;

  /** The latest DA certificate of each view, from the current view on. */
  private final TreeMap<View, DaCertificate> certificates = new TreeMap<>();

  DataAvailability(
      ReplicaState state, BlockSynchronizer synchronizer, MisbehaviourReporter misbehaviour) {
    this.state = state;
    this.synchronizer = synchronizer;
    this.misbehaviour = misbehaviour;
    this.votes = new DaVoteCollector(state.membership, state.config.quorums());
  }

  /**
   * Returns whether the data availability rule (V6) allows a vote for a proposal, and requests the
   * payload or share if it is missing. If this member has checked the whole payload itself (W2), it
   * needs no DA certificate.
   */
  boolean allowsVote(Proposal proposal, Entry entry) {
    if (!entry.payloadHeld()) {
      synchronizer.wantPayload(entry);
    }
    return state.config.rules().availability().allowsVote(custody(proposal, entry.payloadHeld()))
        || entry.payloadHeld() && synchronizer.hasCheckedPayload(entry);
  }

  /**
   * Casts one DA vote for the current view's proposal as soon as its payload is held, regardless of
   * the application's verdict on the block.
   */
  void vouch(Proposal proposal) {
    if (!state.dispersed()
        || !state.maySign()
        || state.hasGivenUp()
        || !proposal.block().view().equals(proposal.view())
        || !state.view().isAfter(state.record.lastDaVotedView())) {
      return;
    }
    Optional<Entry> entry = state.tree.find(proposal.block().commitment());
    boolean held = entry.filter(Entry::payloadHeld).isPresent();
    if (!state.config.rules().availability().allowsDaVote(custody(proposal, held))) {
      return;
    }
    BlockHeader header = proposal.block().header();
    state.attest(
        state.record.withDaVote(
            new DaChoice(proposal.view(), header.payloadCommitment(), header.vidCommitment())),
        new UnsignedDaVote(
            proposal.view(),
            state.epoch(),
            header.payloadCommitment(),
            header.vidCommitment(),
            state.self.orElseThrow()),
        state.daVotesGoTo(proposal.view()));
  }

  private Custody custody(Proposal proposal, boolean held) {
    return new Custody(
        proposal.view(),
        proposal.block().header(),
        state.storesPayloads(),
        held,
        Optional.ofNullable(certificates.get(proposal.view())));
  }

  /** Counts a DA vote if this member collects those of its view, and forms the certificate. */
  void onVote(DaVote vote) {
    state.own.check(vote);
    if (isOfNoUse(vote.view()) || !state.collectsDaVotes(vote.view())) {
      return;
    }
    votes
        .add(vote)
        .ifPresent(first ->
            misbehaviour.equivocation(Kind.DA_VOTE, vote.signer(), vote.view(), first, vote));
    DaCertificate known = certificates.get(vote.view());
    if (known != null && known.payload().equals(vote.payload()) && known.vid().equals(vote.vid())) {
      return;
    }
    votes
        .certificate(vote)
        .ifPresent(certificate -> {
          state.trace(new TraceEvent.DaCertificateFormed(certificate));
          certificates.put(certificate.view(), certificate);
          if (!state.votesGoToEveryone() && state.leads(vote.view())) {
            state.send(Recipients.EVERYONE, new DaCertified(certificate));
          }
        });
  }

  /**
   * Stores a verified certificate, unless the stored one already covers the proposal. A certificate
   * for another payload, which needs a Byzantine quorum of the DA committee, must not replace it.
   */
  void learn(DaCertificate certificate, @Nullable Proposal proposal) {
    state.own.check(certificate);
    DaCertificate known = certificates.get(certificate.view());
    boolean needed =
        known != null && proposal != null && known.certifies(proposal.block().header());
    if (!isOfNoUse(certificate.view()) && !needed) {
      certificates.put(certificate.view(), certificate);
    }
  }

  private boolean isOfNoUse(View view) {
    return !state.dispersed() || state.view().isAfter(view) || state.isBeyondWindow(view);
  }

  /** Returns the current view's certificate for retransmission, if this member is the leader. */
  Optional<DaCertified> toRepeat() {
    return Optional.ofNullable(certificates.get(state.view()))
        .filter(_ -> state.leads(state.view()))
        .map(DaCertified::new);
  }

  void forgetBelow(View view) {
    votes.forgetBelow(view);
    certificates.headMap(view, false).clear();
  }

  /** How many votes are remembered. */
  int votes() {
    return votes.size();
  }

  /** How many certificates are remembered. */
  int certificates() {
    return certificates.size();
  }
}
