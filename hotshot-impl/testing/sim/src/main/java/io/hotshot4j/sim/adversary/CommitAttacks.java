package io.hotshot4j.sim.adversary;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.sim.disk.SimDisk;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.net.SimNetwork;
import io.hotshot4j.sim.plan.FaultKind;
import io.hotshot4j.sim.plan.Role;
import io.hotshot4j.sim.world.SimNode;
import io.hotshot4j.sim.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The attacks of one epoch's Byzantine members on commit votes and commit proofs. If the network is
 * yet to switch to version 2, they start early.
 */
final class CommitAttacks extends Attacker {
  private static final long SALT = 0x0C0441750C044175L;
  private static final int LONGEST_RANGE = 8;

  private final SimNetwork network;
  private final Knowledge knowledge;
  private final List<SimNode> members;
  private final Set<Hash> votedFor = new HashSet<>();
  private final Map<Hash, SortedMap<Integer, Signature>> signatures = new HashMap<>();

  /** The latest commit certificate that the adversary can form, as a proof carries it. */
  private Optional<QuorumCertificate> commits = Optional.empty();

  CommitAttacks(World world, Membership membership, SimNetwork network, Knowledge knowledge) {
    // Not split from the adversary's dice, which would change the runs of version 1.
    super(
        world, membership, Dice.of((world.config.seed() * 64 + membership.epoch().value()) ^ SALT));
    this.network = network;
    this.knowledge = knowledge;
    boolean active =
        membership.domain().hasCommitVotes()
            || world.changesAfter(membership).stream()
                .anyMatch(next -> next.protocolVersion() > membership.protocolVersion());
    this.members =
        world.members(membership).stream()
            .filter(node ->
                active && (world.isScripted(node.index) || world.role(node.index) == Role.TRAITOR))
            .toList();
  }

  /** Observes a replica's message, whatever its recipient. */
  void overhear(int from, Message message) {
    if (members.isEmpty()) {
      return;
    }
    switch (message) {
      case Vote vote -> {
        if (votedFor.add(vote.leaf())) {
          // Scripted members do not wait for a certificate.
          members.stream()
              .filter(member -> world.isScripted(member.index))
              .forEach(member -> cast(member, vote.view(), vote.leaf()));
        }
        if (strikes(FaultKind.FORGED_COMMIT_VOTE, 0.3)) {
          Signature signature =
              dice.chance(0.5)
                  ? vote.signature()
                  : sign(dice.pick(members), vote.view(), vote.leaf()).signature();
          sendToAny(
              new CommitVote(vote.view(), vote.epoch(), vote.leaf(), vote.signer(), signature));
        }
      }
      case CommitVote vote -> {
        collect(vote);
        if (strikes(FaultKind.FORGED_COMMIT_VOTE, 0.1)) {
          sendToAny(
              new Vote(vote.view(), vote.epoch(), vote.leaf(), vote.signer(), vote.signature()));
        }
      }
      case RangeRequest request -> offerProofs(world.nodes.get(from), request.from().value());
      case ViewMessage _,
          Certificates _,
          PayloadMessage _,
          RequestMessage _,
          ResponseMessage _ -> {}
    }
  }

  /** Sends what no node has asked for. */
  void tick() {
    if (members.isEmpty()) {
      return;
    }
    SimNode victim = dice.pick(world.honest());
    offerProofs(victim, victim.disk.decided().size() + 1L);
    if (strikes(FaultKind.FLOOD, 0.1)) {
      long view = world.highestView(membership);
      for (int i = 0; i < 20; i++) {
        SimNode member = dice.pick(members);
        View ahead = new View(view + dice.between(1, dice.pick(List.of(40L, 1L << 40))));
        send(member, victim, sign(member, ahead, Hash.ZERO));
      }
    }
  }

  /** Sends, withholds, splits or contradicts a member's commit vote. */
  void cast(SimNode member, View view, Hash leaf) {
    CommitVote vote = sign(member, view, leaf);
    collect(vote);
    if (strikes(FaultKind.WITHHELD_COMMIT_VOTE, 0.7)) {
      return;
    }
    boolean splits = strikes(FaultKind.SPLIT_COMMIT_VOTE, 1);
    boolean equivocates = strikes(FaultKind.CONFLICTING_COMMIT_VOTE, 0.6);
    for (SimNode node : world.nodes) {
      if (!splits || dice.chance(0.4)) {
        send(member, node, vote);
      }
      if (equivocates && dice.chance(0.5)) {
        send(member, node, sign(member, view, rival(view, leaf)));
      }
    }
  }

  private Hash rival(View view, Hash leaf) {
    return knowledge.candidates(view.value()).stream()
        .filter(other -> !other.equals(leaf))
        .findFirst()
        .orElse(Hash.ZERO);
  }

  private void collect(CommitVote vote) {
    SortedMap<Integer, Signature> same =
        signatures.computeIfAbsent(vote.leaf(), _ -> new TreeMap<>());
    same.put(vote.signer(), vote.signature());
    SignerSet signers = Knowledge.signers(same);
    Committee committee = membership.committee();
    if (committee.weightOf(signers) >= committee.quorum()) {
      Bytes proof = world.crypto.assemble(committee, vote.statement(membership.domain()), same);
      commits =
          Optional.of(
              new QuorumCertificate(vote.leaf(), vote.view(), vote.epoch(), signers, proof));
    }
  }

  private void offerProofs(SimNode victim, long from) {
    QuorumCertificate votes = knowledge.highestQcBelow(Long.MAX_VALUE);
    offer(FaultKind.SWAPPED_PROOF_FORM, victim, range(from, votes, Leaf::commitment));
    commits.ifPresent(certificate -> {
      offer(FaultKind.PRIVATE_COMMIT_PROOF, victim, range(from, certificate, Leaf::commitment));
      offer(
          FaultKind.SWAPPED_PROOF_FORM,
          victim,
          dice.chance(0.5)
              ? range(from, certificate, Leaf::parent)
              : Optional.of(new Certificates(certificate, Optional.empty())));
    });
  }

  private void offer(FaultKind kind, SimNode victim, Optional<Message> message) {
    if (message.isPresent() && strikes(kind, 0.7)) {
      send(dice.pick(members), victim, message.get());
    }
  }

  /**
   * Returns the blocks from a height on, if they are few and a random honest node has them.
   *
   * @param last selects the last block: the certificate's leaf for a proof of the second form, or
   *     its parent for one of the first
   */
  private Optional<Message> range(
      long from, QuorumCertificate certificate, Function<Leaf, Hash> last) {
    SimDisk disk = dice.pick(world.honest()).disk;
    Optional<Leaf> certified = knowledge.block(certificate.leaf()).map(Block::leaf);
    List<RangeResponse.Entry> entries = new ArrayList<>();
    Optional<SimDisk.Stored> at = certified.map(last).flatMap(disk::block);
    while (at.isPresent() && entries.size() < LONGEST_RANGE) {
      Block block = at.get().block();
      entries.add(0, new RangeResponse.Entry(block, at.get().payload().encoded()));
      if (block.height().value() == from) {
        Leaf top = entries.getLast().block().leaf();
        CommitProof proof = new CommitProof(List.of(top), certified.orElseThrow(), certificate);
        return Optional.of(new RangeResponse(top.height(), entries, Optional.of(proof)));
      }
      at = disk.block(block.leaf().parent());
    }
    return Optional.empty();
  }

  private CommitVote sign(SimNode member, View view, Hash leaf) {
    Statement statement = Statement.commit(membership.domain(), membership.epoch(), view, leaf);
    return new CommitVote(
        view, membership.epoch(), leaf, world.seat(membership, member), sign(member, statement));
  }

  private void sendToAny(Message message) {
    send(dice.pick(members), dice.pick(world.honest()), message);
  }

  private void send(SimNode member, SimNode to, Message message) {
    if (!to.equals(member)) {
      network.sendLater(
          member.index, to.index, message, dice.between(1, world.scenario.mostLatencyNanos));
    }
  }
}
