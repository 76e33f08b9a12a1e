package io.hotshot4j.core.votes;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DaCertificate;
import io.hotshot4j.api.types.DaCommittee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.DaVote;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Collects verified DA votes by view. Only a member's first vote in a view counts. It holds at most
 * one vote per DA committee member and view in the window.
 */
public final class DaVoteCollector {
  private final Committee committee;
  private final DaCommittee daCommittee;
  private final SigningDomain domain;
  private final QuorumScheme quorums;
  private final TreeMap<View, TreeMap<Integer, DaVote>> votes = new TreeMap<>();

  /** Creates a collector for the first epoch. */
  public DaVoteCollector(Genesis genesis, QuorumScheme quorums) {
    this(Membership.of(genesis), quorums);
  }

  /** Creates a collector for an epoch. */
  public DaVoteCollector(Membership membership, QuorumScheme quorums) {
    this.committee = membership.committee();
    this.daCommittee = membership.daCommittee();
    this.domain = membership.domain();
    this.quorums = quorums;
  }

  /**
   * Counts a vote.
   *
   * @return the same member's earlier vote that conflicts with this one, if any
   */
  public Optional<DaVote> add(DaVote vote) {
    Map<Integer, DaVote> ofView = votes.computeIfAbsent(vote.view(), view -> new TreeMap<>());
    DaVote first = ofView.putIfAbsent(vote.signer(), vote);
    return Optional.ofNullable(first).filter(earlier -> !earlier.saysSameAs(vote));
  }

  /** Returns the certificate for this vote's statement, if the matching votes have enough stake. */
  public Optional<DaCertificate> certificate(DaVote like) {
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    long weight = 0;
    for (DaVote vote : votes.getOrDefault(like.view(), new TreeMap<>()).values()) {
      if (vote.saysSameAs(like)) {
        signatures.put(vote.signer(), vote.signature());
        weight += committee.member(vote.signer()).stake();
        if (weight >= daCommittee.quorum()) {
          return Optional.of(assemble(like, signatures));
        }
      }
    }
    return Optional.empty();
  }

  private DaCertificate assemble(DaVote any, SortedMap<Integer, Signature> signatures) {
    return new DaCertificate(
        any.payload(),
        any.vid(),
        any.view(),
        any.epoch(),
        SignerSet.of(signatures.keySet().stream().mapToInt(Integer::intValue).toArray()),
        quorums.assemble(committee, any.statement(domain), signatures));
  }

  /** Evicts the votes below a view. */
  public void forgetBelow(View view) {
    votes.headMap(view, false).clear();
  }

  /** Returns the number of votes held. */
  public int size() {
    return votes.values().stream().mapToInt(Map::size).sum();
  }
}
