package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.node.internal.CertifiedSettlementTree;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the {@link OwnTree} skip a block whose payload the members pruned before this node could
 * retrieve it, by adopting a quorum-signed tree from a peer. It also answers such requests from
 * others. Not thread-safe.
 */
final class PrunedBlockSkipper {
  private static final Logger LOG = LoggerFactory.getLogger(PrunedBlockSkipper.class);
  static final int TIMEOUT_TICKS = 120;
  static final int REPEAT_TICKS = 20;

  /**
   * How many calls of {@link #tick} to wait before skipping a block if less than a quorum lacks its
   * payload, so that the other members can still serve it.
   */
  static final int LONG_TIMEOUT_TICKS = 10 * TIMEOUT_TICKS;

  /** The most peer requests to answer per call of {@link #tick}, because each reads a block. */
  private static final int ANSWERS_PER_TICK = 4;

  private final OwnChain chain;
  private final OwnTree tree;
  private final EthereumAddress own;
  private final Peers peers;
  private final Random random;

  /**
   * The current members that cannot serve the block that this node's tree needs next, each with the
   * unverified tree that it offers instead.
   */
  private final Map<Member, Optional<CertifiedSettlementTree>> answers = new LinkedHashMap<>();

  private long awaited;
  private long ticks;

  PrunedBlockSkipper(OwnChain chain, EthereumAddress own, Peers peers, Random random) {
    this.own = own;
    this.chain = chain;
    this.tree = chain.tree().orElseThrow();
    this.peers = peers;
    this.random = random;
  }

  void tick(List<PeerMessageQueue.Received> messages) {
    Membership present = chain.epochs().latest();
    serve(messages, present.epoch());
    if (awaited != tree.size()
        || !tree.covers(awaited)
        || awaited > chain.decidedHeight().getAsLong()) {
      awaited = tree.size();
      ticks = 0;
      answers.clear();
    }
    if (++ticks < TIMEOUT_TICKS) {
      return;
    }
    if (ticks == TIMEOUT_TICKS) {
      LOG.warn(
          "this node signs no state from block {} on, because it lacks that payload: check"
              + " that retrieval is on, and that the members are running. It continues when the"
              + " payload arrives, or when the members have pruned it",
          awaited);
    }
    for (PeerMessageQueue.Received received : messages) {
      if (received.message() instanceof Message.Pruned answer && answer.height() == awaited) {
        present.committee().members().stream()
            .filter(member -> member.key().toPeerId().equals(received.from()))
            .forEach(member -> answers.put(member, answer.tree()));
      }
    }
    if (ticks % REPEAT_TICKS == 0) {
      peers.broadcast(new Message.Lacking(present.epoch(), awaited));
    } else if (ticks % REPEAT_TICKS == REPEAT_TICKS / 4) {
      skip(present);
    }
  }

  /**
   * Adopts the highest valid tree of blocks that peers have offered, if enough members cannot serve
   * the block that this node needs next. Skipping loses the proofs of older blocks, so faulty
   * members alone must not be able to cause it.
   */
  private void skip(Membership present) {
    Committee committee = present.committee();
    answers.keySet().retainAll(Set.copyOf(committee.members()));
    long stake = answers.keySet().stream().mapToLong(Member::stake).sum();
    long ownStake = chain.committees().apply(present.epoch()).map(it -> it.stakeOf(own)).orElse(0L);
    if (stake < committee.oneHonest()
        || (stake + ownStake < committee.quorum() && ticks < LONG_TIMEOUT_TICKS)) {
      return;
    }
    Optional<CertifiedSettlementTree> best =
        answers.values().stream()
            .flatMap(Optional::stream)
            .filter(it -> it.height() >= awaited)
            .sorted(Comparator.comparingLong(CertifiedSettlementTree::height).reversed())
            .filter(this::isValid)
            .findFirst();
    if (best.isPresent()) {
      tree.adopt(best.get());
      LOG.info(
          "block {} is pruned, so the settlement tree continues from block {}",
          awaited,
          best.get().height());
    }
  }

  private boolean isValid(CertifiedSettlementTree offered) {
    Optional<Block> block = OwnTree.readable(chain.blocks(), offered.height());
    try {
      if (block.isPresent()) {
        offered.verify(block.get(), chain.epochs());
      }
      return block.isPresent();
    } catch (DecodeException _) {
      return false;
    }
  }

  private void serve(List<PeerMessageQueue.Received> messages, Epoch epoch) {
    Map<PeerId, Long> heights = new LinkedHashMap<>();
    for (PeerMessageQueue.Received received : messages) {
      if (received.message() instanceof Message.Lacking request && request.height() < tree.size()) {
        heights.put(received.from(), request.height());
      }
    }
    List<Map.Entry<PeerId, Long>> requests = new ArrayList<>(heights.entrySet());
    Collections.shuffle(requests, random);
    requests.stream()
        .limit(ANSWERS_PER_TICK)
        .filter(it -> OwnTree.readable(tree.log::settled, it.getValue()).isEmpty())
        .forEach(it ->
            peers.send(it.getKey(), new Message.Pruned(epoch, it.getValue(), tree.certified())));
  }
}
