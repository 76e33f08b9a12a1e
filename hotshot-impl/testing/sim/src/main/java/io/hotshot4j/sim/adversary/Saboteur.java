package io.hotshot4j.sim.adversary;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.net.SimNetwork;
import io.hotshot4j.sim.plan.FaultKind;
import io.hotshot4j.sim.world.Cluster;
import io.hotshot4j.sim.world.SimApplication;
import io.hotshot4j.sim.world.SimNode;
import io.hotshot4j.sim.world.World;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The attacks of Byzantine members on the beginning and the end of one epoch. */
final class Saboteur extends Attacker {
  private final SimNetwork network;
  private final Cluster cluster;
  private final Knowledge knowledge;
  private final @Nullable Knowledge previous;
  private boolean endSent;

  Saboteur(
      World world,
      Membership membership,
      SimNetwork network,
      Cluster cluster,
      Knowledge knowledge,
      @Nullable Knowledge previous,
      Dice dice) {
    super(world, membership, dice);
    this.network = network;
    this.cluster = cluster;
    this.knowledge = knowledge;
    this.previous = previous;
  }

  /** Lets a member attack while the honest nodes are in a view. */
  void act(SimNode member, List<SimNode> victims, long view) {
    if (previous != null && strikes(FaultKind.OLD_EPOCH_REPLAY, 0.7)) {
      for (Message message : fromPreviousEpoch(member, previous, new View(view).next())) {
        network.sendLater(member.index, dice.pick(victims).index, message, 1);
      }
    }
    if (!world.plan.has(FaultKind.EPOCH_END)) {
      return;
    }
    List<QuorumCertificate> known = knowledge.qcsBelow(Long.MAX_VALUE);
    QuorumCertificate highest = known.getLast();
    List<Block> chain = knowledge.fromEndingBlock(highest.leaf());
    if (chain.isEmpty()) {
      return;
    }
    EpochEnd end = end(member, chain, highest);
    if (chain.size() > 1 && end.isLinked()) {
      if (!endSent && strikes(FaultKind.WITHHELD_END, 1)) {
        endSent = true;
        cluster.sendEnds(member, dice.pick(victims), List.of(end));
      }
    } else if (strikes(FaultKind.FORGED_END, 1)) {
      victims.forEach(victim -> cluster.sendEnds(member, victim, List.of(end)));
    }
  }

  /**
   * Returns the end that a certified chain suggests. If only the ending block is certified, the
   * member invents a closing block and certifies it alone.
   */
  private EpochEnd end(SimNode member, List<Block> chain, QuorumCertificate highest) {
    Block ending = chain.getFirst();
    if (chain.size() > 1) {
      return new EpochEnd(ending, chain.stream().skip(1).map(Block::leaf).toList(), highest);
    }
    Epoch epoch = membership.epoch();
    Block closing =
        Block.extending(ending.leaf(), ending.view().next(), epoch, BlockHeader.closing());
    Statement vote =
        Statement.vote(membership.domain(), epoch, closing.view(), closing.commitment());
    SignerSet signers =
        dice.chance(0.5) ? SignerSet.of(world.seat(membership, member)) : highest.signers();
    return new EpochEnd(
        ending,
        List.of(closing.leaf()),
        new QuorumCertificate(
            closing.commitment(), closing.view(), epoch, signers, sign(member, vote).encoded()));
  }

  /** Returns messages that try to make what the previous committee signed count in this epoch. */
  private List<Message> fromPreviousEpoch(SimNode member, Knowledge old, View view) {
    List<QuorumCertificate> known = old.qcsBelow(Long.MAX_VALUE);
    QuorumCertificate qc = known.get(Math.max(0, known.size() - 1 - dice.below(3)));
    View after = View.max(view, qc.view().next());
    long failed = membership.root().view().value() + dice.below(4) - 1;
    Optional<TimeoutCertificate> tc = old.lowestTc(failed);
    Epoch epoch = membership.epoch();
    QuorumCertificate root = membership.rootCertificate();
    return switch (dice.below(7)) {
      case 0 -> List.of(new Certificates(qc, tc));
      case 1 -> List.of(certificate(qc.leaf(), qc.view(), qc.signers(), qc.proof()));
      case 2 -> List.of(new Certificates(root, tc));
      case 3 ->
          List.of(
              new Certificates(
                  root,
                  tc.map(real -> new TimeoutCertificate(real.view(), epoch, real.groups(), root))));
      case 4 -> {
        Statement timeout = Statement.timeout(membership.domain(), epoch, after, qc.view());
        yield List.of(timeout(after, world.seat(membership, member), qc, sign(member, timeout)));
      }
      case 5 -> List.of(proposal(member, old.block(qc.leaf()).orElseThrow(), qc, after));
      default ->
          old.timeouts(failed).stream()
              .<Message>map(real ->
                  dice.chance(0.5)
                      ? real
                      : timeout(real.view(), real.signer(), root, real.signature()))
              .toList();
    };
  }

  /** Returns a proposal of this epoch on a block of the previous one, in the member's next turn. */
  private Proposal proposal(SimNode member, Block parent, QuorumCertificate justify, View from) {
    View view =
        Stream.iterate(from, View::next)
            .limit(membership.committee().size())
            .filter(each -> world.leader(membership, each).equals(member))
            .findFirst()
            .orElse(from);
    BlockHeader old = parent.header();
    BlockHeader header =
        SimApplication.header(
            Payload.EMPTY, Hash.ZERO, old.stateCommitment(), old.timestampMillis());
    Block block = Block.extending(parent.leaf(), view, membership.epoch(), header);
    return proposal(member, view, block, justify, Optional.empty());
  }
}
