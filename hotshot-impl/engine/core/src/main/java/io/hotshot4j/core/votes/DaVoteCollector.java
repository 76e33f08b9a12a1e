package io.hotshot4j.core.votes;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DaCertificate;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.VoteTally;
import io.hotshot4j.core.message.DaVote;
import java.util.List;
import java.util.Optional;

/**
 * Collects verified DA votes by view. Only a member's first vote in a view counts. It holds at most
 * one vote per DA committee member and view in the window.
 */
public final class DaVoteCollector {
  private final long quorum;
  private final SigningDomain domain;
  private final VoteTally<DaVote> votes;

  /** Creates a collector for an epoch. */
  public DaVoteCollector(Membership membership, QuorumScheme quorums) {
    this.quorum = membership.daCommittee().quorum();
    this.domain = membership.domain();
    this.votes = new VoteTally<>(membership, quorums, DaVote::signer, DaVote::signature);
  }

  /**
   * Counts a vote.
   *
   * @return the same member's earlier vote that conflicts with this one, if any
   */
  public Optional<DaVote> add(DaVote vote) {
    return votes.add(vote).filter(earlier -> !earlier.saysSameAs(vote));
  }

  /** Returns the certificate for this vote's statement, if the matching votes have enough stake. */
  public Optional<DaCertificate> certificate(DaVote like) {
    List<DaVote> counted = votes.reaching(quorum, votes.matching(like.view(), like::saysSameAs));
    if (counted.isEmpty()) {
      return Optional.empty();
    }
    Bytes proof = votes.proof(counted, like.statement(domain));
    return Optional.of(
        new DaCertificate(
            like.payload(), like.vid(), like.view(), like.epoch(), votes.signers(counted), proof));
  }

  /** Evicts the votes below a view. */
  public void forgetBelow(View view) {
    votes.forget(view, false);
  }

  /** Returns the number of votes held. */
  public int size() {
    return votes.size();
  }
}
