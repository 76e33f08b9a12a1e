package io.hotshot4j.sim.adversary;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.sim.world.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The adversary's knowledge of one epoch. It sees every message, whether it arrives or not, and
 * makes certificates of honest signatures as it pleases.
 */
final class Knowledge {
  private static final int VIEWS_KEPT = 40;
  private static final int SECRET_VIEWS = 2;

  private final World world;
  private final Membership membership;
  private final long firstView;
  private final Map<Hash, Block> blocks = new HashMap<>();
  private final TreeMap<Long, Map<Hash, SortedMap<Integer, Signature>>> votes = new TreeMap<>();
  private final TreeMap<Long, TreeMap<Integer, Timeout>> timeouts = new TreeMap<>();
  private final TreeMap<Long, QuorumCertificate> qcs = new TreeMap<>();
  private final TreeMap<Long, TimeoutCertificate> tcs = new TreeMap<>();

  private final Set<Long> secrets = new TreeSet<>();

  Knowledge(World world, Membership membership) {
    this.world = world;
    this.membership = membership;
    firstView = membership.root().view().value() + 1;
    blocks.put(membership.root().commitment(), membership.root());
    qcs.put(firstView - 1, membership.rootCertificate());
  }

  void learn(Message message) {
    switch (message) {
      case Proposal proposal -> {
        blocks.put(proposal.block().commitment(), proposal.block());
        learn(proposal.justify());
        proposal.timeoutCertificate().ifPresent(this::learn);
      }
      case Vote vote -> learn(vote);
      case Timeout timeout -> {
        timeouts
            .computeIfAbsent(timeout.view().value(), _ -> new TreeMap<>())
            .put(timeout.signer(), timeout);
        learn(timeout.highQc());
        timeout.timeoutCertificate().ifPresent(this::learn);
        timeout.vote().ifPresent(this::learn);
      }
      case Certificates pair -> {
        learn(pair.highQc());
        pair.highTc().ifPresent(this::learn);
      }
      case BlockResponse response -> blocks.put(response.block().commitment(), response.block());
      case ViewMessage _, PayloadMessage _, RequestMessage _, ResponseMessage _ -> {}
    }
  }

  /** The view of a statement that only the leader of a view makes, or empty for other messages. */
  static OptionalLong leadersView(Message message) {
    return switch (message) {
      case Proposal proposal -> OptionalLong.of(proposal.view().value());
      case VidShare part -> OptionalLong.of(part.view().value());
      case DaProposal part -> OptionalLong.of(part.view().value());
      case ViewMessage _,
          Certificates _,
          TransactionForward _,
          RequestMessage _,
          ResponseMessage _ ->
          OptionalLong.empty();
    };
  }

  private void learn(QuorumCertificate qc) {
    qcs.putIfAbsent(qc.view().value(), qc);
  }

  private void learn(TimeoutCertificate tc) {
    tcs.putIfAbsent(tc.view().value(), tc);
  }

  private void learn(Vote vote) {
    SortedMap<Integer, Signature> same =
        votes
            .computeIfAbsent(vote.view().value(), _ -> new TreeMap<>())
            .computeIfAbsent(vote.leaf(), _ -> new TreeMap<>());
    Committee committee = membership.committee();
    if (same.putIfAbsent(vote.signer(), vote.signature()) == null
        && committee.weightOf(signers(same)) >= committee.quorum()) {
      Bytes proof = world.crypto.assemble(committee, vote.statement(membership.domain()), same);
      learn(new QuorumCertificate(vote.leaf(), vote.view(), vote.epoch(), signers(same), proof));
    }
  }

  static SignerSet signers(SortedMap<Integer, Signature> signatures) {
    return SignerSet.of(signatures.keySet().stream().mapToInt(Integer::intValue).toArray());
  }

  Optional<Block> block(Hash leaf) {
    return Optional.ofNullable(blocks.get(leaf));
  }

  /** Returns the block with its ancestors down to the ending block, lowest first, or none. */
  List<Block> fromEndingBlock(Hash leaf) {
    List<Block> chain = new ArrayList<>();
    for (Block at = blocks.get(leaf); at != null; at = blocks.get(at.leaf().parent())) {
      chain.add(0, at);
      if (!at.header().isClosing()) {
        return membership.isEndedBy(at) ? chain : List.of();
      }
    }
    return List.of();
  }

  /** Returns the timeouts of a view. */
  List<Timeout> timeouts(long view) {
    return List.copyOf(timeouts.getOrDefault(view, new TreeMap<>()).values());
  }

  /** Leaves somebody has voted for in a view. */
  List<Hash> candidates(long view) {
    return new ArrayList<>(votes.getOrDefault(view, Map.of()).keySet());
  }

  /** Certificates of known blocks below a view, ascending. */
  List<QuorumCertificate> qcsBelow(long view) {
    return qcs.headMap(Math.max(firstView, view), false).values().stream()
        .filter(qc -> blocks.containsKey(qc.leaf()))
        .toList();
  }

  /** The highest certificate below a view that is no secret. */
  QuorumCertificate highestQcBelow(long view) {
    List<QuorumCertificate> known = qcsBelow(view);
    int last = known.size() - 1;
    while (last > 0 && secrets.contains(known.get(last).view().value())) {
      last--;
    }
    return known.get(last);
  }

  /** A certificate of this view is the adversary's own for a while. */
  void keepSecret(long view) {
    secrets.add(view);
  }

  boolean isSecret(long view) {
    return secrets.contains(view);
  }

  /** A timeout certificate of a view whose highest certificate is as low as can be. */
  Optional<TimeoutCertificate> lowestTc(long view) {
    List<Timeout> all = new ArrayList<>(timeouts(view));
    all.sort(Comparator.comparing(timeout -> timeout.highQc().view()));
    long weight = 0;
    for (int i = 0; i < all.size(); i++) {
      weight += membership.committee().member(all.get(i).signer()).stake();
      if (weight >= membership.committee().quorum()) {
        return Optional.of(assemble(new View(view), all.subList(0, i + 1)));
      }
    }
    return Optional.ofNullable(tcs.get(view));
  }

  private TimeoutCertificate assemble(View view, List<Timeout> ascending) {
    TreeMap<View, SortedMap<Integer, Signature>> groups = new TreeMap<>();
    for (Timeout timeout : ascending) {
      groups
          .computeIfAbsent(timeout.highQc().view(), _ -> new TreeMap<>())
          .put(timeout.signer(), timeout.signature());
    }
    List<TimeoutCertificate.Group> proven = new ArrayList<>();
    groups.forEach((high, signatures) ->
        proven.add(
            new TimeoutCertificate.Group(
                high,
                signers(signatures),
                world.crypto.assemble(
                    membership.committee(),
                    ascending.getFirst().statement(membership.domain()),
                    signatures))));
    return new TimeoutCertificate(view, membership.epoch(), proven, ascending.getLast().highQc());
  }

  /** Forgets what no longer matters; secrets come out. */
  void forget(long currentView) {
    secrets.removeIf(view -> view + SECRET_VIEWS < currentView);
    votes.headMap(currentView - VIEWS_KEPT).clear();
    timeouts.headMap(currentView - VIEWS_KEPT).clear();
    tcs.headMap(currentView - VIEWS_KEPT).clear();
    if (qcs.size() > 2 * VIEWS_KEPT) {
      qcs.subMap(firstView, Math.max(firstView, currentView - VIEWS_KEPT)).clear();
    }
  }
}
