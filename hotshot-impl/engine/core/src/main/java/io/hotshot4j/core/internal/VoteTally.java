package io.hotshot4j.core.internal;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.ViewMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** Counts verified votes of one kind, or timeouts. Only a member's first one in a view counts. */
public final class VoteTally<V extends ViewMessage> {
  private final Membership membership;
  private final QuorumScheme quorums;
  private final ToIntFunction<V> signer;
  private final Function<V, Signature> signature;
  private final TreeMap<View, Map<Integer, V>> votes = new TreeMap<>();

  /** Creates a tally that reads a vote with these two functions. */
  public VoteTally(
      Membership membership,
      QuorumScheme quorums,
      ToIntFunction<V> signer,
      Function<V, Signature> signature) {
    this.membership = membership;
    this.quorums = quorums;
    this.signer = signer;
    this.signature = signature;
  }

  /** Counts a vote, or returns the same member's earlier one in that view. */
  public Optional<V> add(V vote) {
    Map<Integer, V> ofView = votes.computeIfAbsent(vote.view(), _ -> new TreeMap<>());
    return Optional.ofNullable(ofView.putIfAbsent(signer.applyAsInt(vote), vote));
  }

  /** Returns the matching votes of a view, ordered by signer. */
  public List<V> matching(View view, Predicate<V> matches) {
    List<V> found = new ArrayList<>(votes.getOrDefault(view, Collections.emptyMap()).values());
    found.removeIf(matches.negate());
    return found;
  }

  /** Returns the shortest prefix of these votes that has this stake, or none if all have less. */
  public List<V> reaching(long stake, List<V> counted) {
    long weight = 0;
    for (int i = 0; i < counted.size(); i++) {
      weight += membership.committee().member(signer.applyAsInt(counted.get(i))).stake();
      if (weight >= stake) {
        return counted.subList(0, i + 1);
      }
    }
    return List.of();
  }

  /** Returns the signers of these votes. */
  public SignerSet signers(List<V> counted) {
    return SignerSet.of(counted.stream().mapToInt(signer).toArray());
  }

  /** Combines the signatures of votes that all sign this statement. */
  public Bytes proof(List<V> counted, Statement statement) {
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    counted.forEach(vote -> signatures.put(signer.applyAsInt(vote), signature.apply(vote)));
    return quorums.assemble(membership.committee(), statement, signatures);
  }

  /** Evicts the votes below a view, and those of the view itself if {@code inclusive}. */
  public void forget(View view, boolean inclusive) {
    if (!votes.isEmpty()) {
      votes.headMap(view, inclusive).clear();
    }
  }

  /** Returns the number of votes held. */
  public int size() {
    return votes.values().stream().mapToInt(Map::size).sum();
  }
}
