package io.hotshot4j.core;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.MisbehaviourReporter.Kind;
import io.hotshot4j.core.internal.VoteTally;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.safety.Unsigned.UnsignedCommitVote;
import io.hotshot4j.core.tree.Entry;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Casts this member's commit votes (second-round votes that decide a certified block without a
 * child), and collects those of all members into certificates. It holds at most one commit vote per
 * member and view, for views near the current one.
 */
final class CommitVoteHandler {
  private final ReplicaState state;
  private final MisbehaviourReporter misbehaviour;
  private final boolean casts;
  private final VoteTally<CommitVote> votes;
  private final TreeMap<View, CommitCertificate> certificates = new TreeMap<>();
  private View lastCast = View.GENESIS;

  CommitVoteHandler(ReplicaState state, MisbehaviourReporter misbehaviour) {
    this.state = state;
    this.misbehaviour = misbehaviour;
    this.votes =
        new VoteTally<>(
            state.membership, state.config.quorums(), CommitVote::signer, CommitVote::signature);
    // A member without which there is no quorum casts no commit votes. If it lost its safety
    // record, it would have to resume from the QC in the last commit proof, and a proof made of
    // commit votes contains no QC.
    this.casts =
        state.membership.domain().hasCommitVotes()
            && state.broadcastsVotes
            && state.memberIndex.stream().noneMatch(state.committee::isInEveryQuorum);
  }

  /**
   * Casts a commit vote, a second-round vote for the highest certified block, if the commit rule
   * allows it and none was cast for that block. Called after every input.
   */
  void consider() {
    boolean started = state.view().isAfter(state.record.highQc().view());
    if (casts && started && state.self.isPresent()) {
      state
          .config
          .rules()
          .commit()
          .commitVote(state.record, leaf -> state.tree.find(leaf).map(Entry::block))
          .filter(block -> block.view().isAfter(lastCast))
          .ifPresent(this::cast);
    }
  }

  private void cast(Block block) {
    lastCast = block.view();
    state.lastCommitView = View.max(state.lastCommitView, lastCast);
    state.attest(
        state.record,
        new UnsignedCommitVote(
            block.view(), state.epoch(), block.commitment(), state.self.getAsInt()),
        Recipients.EVERYONE);
  }

  /** Counts a verified commit vote. Only a member's first one in a view counts. */
  void add(CommitVote vote) {
    state.own.check(vote);
    View view = vote.view();
    if (!view.isAfter(state.tree.decided().view())
        || state.isForgotten(view)
        || state.isBeyondWindow(view)) {
      return;
    }
    Optional<CommitVote> first = votes.add(vote);
    if (first.isPresent() && !first.get().leaf().equals(vote.leaf())) {
      misbehaviour.equivocation(Kind.COMMIT_VOTE, vote.signer(), view, first.get(), vote);
    } else if (first.isEmpty() && !certificates.containsKey(view)) {
      certifyIfQuorum(vote);
    }
  }

  private void certifyIfQuorum(CommitVote last) {
    List<CommitVote> counted = votes.matching(last.view(), each -> each.leaf().equals(last.leaf()));
    if (!votes.reaching(state.config.rules().thresholds().quorum(), counted).isEmpty()) {
      Bytes proof = votes.proof(counted, last.statement(state.membership.domain()));
      certificates.put(
          last.view(),
          new CommitCertificate(
              last.leaf(), last.view(), last.epoch(), votes.signers(counted), proof));
    }
  }

  /** Returns the certificates of recent views, whose blocks may be decided already. */
  Collection<CommitCertificate> certificates() {
    return certificates.values();
  }

  void forgetUpTo(View view) {
    votes.forget(view, true);
    if (!certificates.isEmpty()) {
      certificates.headMap(view, true).clear();
    }
  }

  int size() {
    return votes.size();
  }
}
