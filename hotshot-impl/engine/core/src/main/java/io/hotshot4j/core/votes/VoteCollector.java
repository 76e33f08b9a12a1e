package io.hotshot4j.core.votes;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.VoteTally;
import io.hotshot4j.core.message.Vote;
import java.util.List;
import java.util.Optional;

/**
 * Collects verified votes by view. Only a member's first vote in a view counts; one for another
 * leaf is evidence of equivocation. It holds at most one vote per member and view in the window.
 */
public final class VoteCollector {
  private final SigningDomain domain;
  private final long quorum;
  private final VoteTally<Vote> votes;

  /** Creates a collector for an epoch, with the stake that a certificate requires. */
  public VoteCollector(Membership membership, QuorumScheme quorums, long quorum) {
    this.domain = membership.domain();
    this.votes = new VoteTally<>(membership, quorums, Vote::signer, Vote::signature);
    this.quorum = quorum;
  }

  /**
   * Counts a vote.
   *
   * @return the same member's earlier vote that conflicts with this one, if any
   */
  public Optional<Vote> add(Vote vote) {
    return votes.add(vote).filter(earlier -> !earlier.leaf().equals(vote.leaf()));
  }

  /** Returns the certificate for a leaf, if its votes have enough stake. */
  public Optional<QuorumCertificate> certificate(View view, Hash leaf) {
    List<Vote> counted =
        votes.reaching(quorum, votes.matching(view, vote -> vote.leaf().equals(leaf)));
    if (counted.isEmpty()) {
      return Optional.empty();
    }
    Vote any = counted.getFirst();
    Bytes proof = votes.proof(counted, any.statement(domain));
    return Optional.of(
        new QuorumCertificate(leaf, view, any.epoch(), votes.signers(counted), proof));
  }

  /** Evicts the votes up to and including a view. */
  public void forgetUpTo(View view) {
    votes.forget(view, true);
  }

  /** Returns the number of votes held. */
  public int size() {
    return votes.size();
  }
}
