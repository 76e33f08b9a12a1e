package io.hotshot4j.core.votes;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Vote;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Collects verified votes by view. Only a member's first vote in a view counts; one for another
 * leaf is evidence of equivocation. It holds at most one vote per member and view in the window.
 */
public final class VoteCollector {
  private final Committee committee;
  private final SigningDomain domain;
  private final QuorumScheme quorums;
  private final long quorum;
  private final TreeMap<View, TreeMap<Integer, Vote>> votes = new TreeMap<>();

  /** Creates a collector for the first epoch, with the stake that a certificate requires. */
  public VoteCollector(Genesis genesis, QuorumScheme quorums, long quorum) {
    this(Membership.of(genesis), quorums, quorum);
  }

  /** Creates a collector for an epoch, with the stake that a certificate requires. */
  public VoteCollector(Membership membership, QuorumScheme quorums, long quorum) {
    this.committee = membership.committee();
    this.domain = membership.domain();
    this.quorums = quorums;
    this.quorum = quorum;
  }

  /**
   * Counts a vote.
   *
   * @return the same member's earlier vote that conflicts with this one, if any
   */
  public Optional<Vote> add(Vote vote) {
    Map<Integer, Vote> ofView = votes.computeIfAbsent(vote.view(), view -> new TreeMap<>());
    Vote first = ofView.putIfAbsent(vote.signer(), vote);
    return Optional.ofNullable(first).filter(earlier -> !earlier.leaf().equals(vote.leaf()));
  }

  /** Returns the certificate for a leaf, if its votes have enough stake. */
  public Optional<QuorumCertificate> certificate(View view, Hash leaf) {
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    long weight = 0;
    for (Vote vote : votes.getOrDefault(view, new TreeMap<>()).values()) {
      if (vote.leaf().equals(leaf)) {
        signatures.put(vote.signer(), vote.signature());
        weight += committee.member(vote.signer()).stake();
        if (weight >= quorum) {
          return Optional.of(assemble(vote, signatures));
        }
      }
    }
    return Optional.empty();
  }

  private QuorumCertificate assemble(Vote any, SortedMap<Integer, Signature> signatures) {
    return new QuorumCertificate(
        any.leaf(),
        any.view(),
        any.epoch(),
        SignerSet.of(signatures.keySet().stream().mapToInt(Integer::intValue).toArray()),
        quorums.assemble(committee, any.statement(domain), signatures));
  }

  /** Evicts the votes up to and including a view. */
  public void forgetUpTo(View view) {
    votes.headMap(view, true).clear();
  }

  /** Returns the number of votes held. */
  public int size() {
    return votes.values().stream().mapToInt(Map::size).sum();
  }
}
