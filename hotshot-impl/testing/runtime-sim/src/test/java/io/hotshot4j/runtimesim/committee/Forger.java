package io.hotshot4j.runtimesim.committee;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.node.members.ChainFormat;
import io.hotshot4j.node.members.L1Forgery;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.transport.PeerId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Replaces the proposals of faulty leaders, and certifies them with all faulty keys. */
final class Forger {
  /** A proposal, and the member that gets no share of it. */
  record Forged(
      Proposal proposal, Defect defect, Defect.Dispersed data, Membership epoch, int omitted) {}

  /** A forged block's claim about L1. */
  private enum Trick {
    NONE,
    /** A forged entry, under a header that keeps its parent's position. */
    UNANNOUNCED_ENTRY,
    /** A valid entry and its position, without the announcement. */
    UNANNOUNCED_MOVE,
    FORGED_ENTRY,
    VALID_ENTRY
  }

  final Map<Hash, Forged> byLeaf = new HashMap<>();

  private final World world;
  private final Dice dice;
  private final Map<Hash, Optional<Forged>> byOriginal = new HashMap<>();

  Forger(World world) {
    this.world = world;
    dice = world.dice.split();
  }

  /** Returns the same replacement for each retransmission, or empty to leave it alone. */
  Optional<Forged> replace(Proposal original) {
    return byOriginal.computeIfAbsent(
        original.block().commitment(),
        _ ->
            world
                .oracle
                .membership(original.block().leaf().epoch())
                .filter(_ -> world.isForging && !original.block().header().isClosing())
                .filter(it -> faulty(it).containsKey(it.leader(original.view()).index()))
                .map(it -> forge(original, it)));
  }

  private Forged forge(Proposal original, Membership epoch) {
    Leaf leaf = original.block().leaf();
    BlockHeader header = original.block().header();
    Trick trick = dice.chance(0.6) ? Trick.NONE : dice.pick(List.of(Trick.values()));
    Defect defect =
        trick != Trick.NONE && dice.chance(0.4) ? Defect.NONE : dice.pick(List.of(Defect.values()));
    Defect.Dispersed data =
        defect.apply(header, draft(header, trick, defect, epoch), epoch.committee(), dice);
    Block block =
        new Block(
            new Leaf(
                leaf.view(),
                leaf.epoch(),
                leaf.height(),
                leaf.parent(),
                data.header().commitment()),
            data.header());
    Site leader = Objects.requireNonNull(faulty(epoch).get(epoch.leader(leaf.view()).index()));
    Signature signature =
        leader.sign(
            Statement.proposal(epoch.domain(), leaf.epoch(), leaf.view(), block.commitment()));
    var proposal =
        new Proposal(
            leaf.view(), block, original.justify(), original.timeoutCertificate(), signature);
    var forged = new Forged(proposal, defect, data, epoch, dice.below(epoch.committee().size()));
    byLeaf.put(block.commitment(), forged);
    world.log(leader + " forges " + block + ": " + defect);
    return forged;
  }

  /** Payloads repeat, so that void and valid blocks have commitments in common. */
  private BlockDraft draft(BlockHeader header, Trick trick, Defect defect, Membership epoch) {
    Payload payload = Payload.of(List.of(World.transaction(7, "forged " + dice.below(2))));
    var plain = new BlockDraft(payload, header.stateCommitment(), header.application());
    if (header.end().isPresent()) {
      if (defect != Defect.NONE && epoch.hasSettlementTree()) {
        world.count(Event.VOID_END_PROPOSED);
        world.awaitsVoidEnd = false;
      }
      return plain;
    }
    if (trick == Trick.NONE) {
      return world.raises && dice.chance(0.4)
          ? new BlockDraft(oversized(epoch), plain.stateCommitment(), plain.header())
          : plain;
    }
    world.inbox.sendSome(dice);
    L1Entry entry =
        world.inbox.entry(ChainFormat.l1Position(header), epoch.committee()).orElseThrow();

    BlockDraft moved =
        trick == Trick.UNANNOUNCED_ENTRY || trick == Trick.FORGED_ENTRY
            ? dice.pick(List.of(L1Forgery.values()))
                .apply(plain, entry, world.inbox, epoch.committee(), dice)
            : L1Forgery.with(plain, entry);
    if (trick == Trick.UNANNOUNCED_ENTRY) {
      return new BlockDraft(moved.payload(), plain.stateCommitment(), plain.header());
    }
    if (trick == Trick.UNANNOUNCED_MOVE) {
      world.count(Event.UNANNOUNCED_MOVE_PROPOSED);
      return moved;
    }
    if (trick == Trick.FORGED_ENTRY || defect != Defect.NONE) {
      world.count(
          trick == Trick.FORGED_ENTRY ? Event.FORGED_ENTRY_PROPOSED : Event.VOID_ENTRY_PROPOSED);
    }
    Bytes prefix =
        assertDoesNotThrow(() -> L1Position.ofHeader(moved.header()))
            .map(L1Position::announcingPrefix)
            .orElse(Bytes.EMPTY);
    return new BlockDraft(
        moved.payload(),
        moved.stateCommitment(),
        new CanonicalWriter(256).raw(prefix).raw(L1Position.afterPrefix(moved.header())).toBytes());
  }

  /** Returns a payload just above the epoch's limits, or one that needs the raised ones early. */
  private Payload oversized(Membership epoch) {
    BlockLimits limits = world.audit.limits.of(epoch.epoch());
    world.count(Event.OVERSIZED_BLOCK_PROPOSED);
    return switch (dice.below(limits.equals(World.SMALL_LIMITS) ? 3 : 2)) {
      case 0 -> World.payload("forged", limits.maxBlockBytes() + 1, 1);
      case 1 -> World.payload("forged", 2_000, limits.maxTransactions() + 1);
      default ->
          World.payload(
              "forged", World.RAISED_LIMITS.maxBlockBytes(), World.RAISED_LIMITS.maxTransactions());
    };
  }

  /** Sends the shares, the proposal and its DA votes. Faulty members get the original. */
  void send(Forged forged, Proposal original, Site leader) {
    Membership epoch = forged.epoch();
    View view = forged.proposal().view();

    Hash payload = forged.data().header().payloadCommitment();
    Hash vid = forged.data().header().vidCommitment();
    SortedMap<Integer, Site> faulty = faulty(epoch);
    for (int i = 0; i < epoch.committee().size(); i++) {
      PeerId to = epoch.committee().member(i).key().toPeerId();
      if (i == forged.omitted() && !faulty.containsKey(i)) {
        world.count(Event.SHARE_WITHHELD);
        continue;
      }
      leader.inject(
          to,
          new VidShare(
              view,
              vid,
              i,
              forged.data().common().encoded(),
              forged.data().shares().get(i).encoded()));
      if (epoch.daCommittee().contains(i) || dice.chance(0.3)) {
        leader.inject(to, new DaProposal(view, forged.data().claimed().encoded()));
      }
    }
    world.sites.forEach(
        it -> leader.inject(it.key().toPeerId(), it.isFaulty ? original : forged.proposal()));
    Statement stored = Statement.daVote(epoch.domain(), epoch.epoch(), view, payload, vid);

    faulty.forEach((index, site) -> {
      if (epoch.daCommittee().contains(index)) {
        broadcast(site, new DaVote(view, epoch.epoch(), payload, vid, index, site.sign(stored)));
      }
    });
  }

  /**
   * Replaces a vote for an original. An engine stops if it finds its vote in a view without one.
   */
  boolean voteInstead(Vote original, Site voter) {
    Optional<Forged> forged = byOriginal.getOrDefault(original.leaf(), Optional.empty());
    forged.ifPresent(it -> {
      Hash leaf = it.proposal().block().commitment();
      Signature signature =
          voter.sign(Statement.vote(it.epoch().domain(), original.epoch(), original.view(), leaf));
      broadcast(
          voter, new Vote(original.view(), original.epoch(), leaf, original.signer(), signature));
    });
    return forged.isPresent();
  }

  /** A faulty engine must not see a DA vote in its name, which it has not cast. */
  private void broadcast(Site from, Message message) {
    world.sites.stream()
        .filter(to -> !to.isFaulty || message instanceof Vote)
        .forEach(to -> from.inject(to.key().toPeerId(), message));
  }

  private SortedMap<Integer, Site> faulty(Membership epoch) {
    SortedMap<Integer, Site> members = new TreeMap<>();
    world
        .faulty()
        .forEach(it -> epoch.committee().indexOf(it.key()).ifPresent(i -> members.put(i, it)));
    return members;
  }
}
