package io.hotshot4j.sim.adversary;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.DaCertificate;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Limits;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.ReportRequest;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.sim.internal.pacing.TimeScale;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.net.SimNetwork;
import io.hotshot4j.sim.plan.FaultKind;
import io.hotshot4j.sim.world.Cluster;
import io.hotshot4j.sim.world.Library;
import io.hotshot4j.sim.world.Mouth;
import io.hotshot4j.sim.world.SimNode;
import io.hotshot4j.sim.world.World;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/** The actions of the {@link Adversary} with the Byzantine members of one epoch. */
final class Campaign extends Attacker {
  private static final int HISTORY = 400;
  private static final BitSet NOBODY = new BitSet();

  private final SimNetwork network;
  private final Cluster cluster;
  private final List<SimNode> members;
  private final List<SimNode> victims;
  private final Knowledge knowledge;
  private final Forger forger;
  private final Counterfeiter counterfeiter;
  private final Dispersal dispersal;
  private final long firstView;
  private final Map<Hash, BlockResponse> served = new HashMap<>();
  private final List<Message> history = new ArrayList<>();
  private final Map<Long, BitSet> ambushes = new HashMap<>();
  private final Map<Long, List<Forger.Offer>> offers = new HashMap<>();
  private final Set<Long> led = new HashSet<>();
  private final Set<Long> takenOver = new HashSet<>();
  private final Set<Long> givenUp = new HashSet<>();
  private final Set<Hash> extended = new HashSet<>();
  private final Set<Hash> votedFor = new HashSet<>();
  private final Map<Integer, Long> knockedOut = new HashMap<>();
  private long followed;
  private boolean stopped;

  Campaign(World world, Membership membership, SimNetwork network, Cluster cluster, Dice dice) {
    super(world, membership, dice);
    this.network = network;
    this.cluster = cluster;
    this.members =
        world.members(membership).stream().filter(node -> world.isScripted(node.index)).toList();
    this.victims = world.honest().stream().filter(node -> !cluster.isDead(node.index)).toList();
    this.knowledge = new Knowledge(world, membership);
    this.forger = new Forger(world, membership, knowledge, dice.split());
    this.counterfeiter = new Counterfeiter(world, membership, knowledge, forger, dice.split());
    this.dispersal = new Dispersal(world, membership, dice.split());
    this.firstView = membership.root().view().value() + 1;
  }

  void stop() {
    stopped = true;
  }

  Knowledge knowledge() {
    return knowledge;
  }

  /** Acts on its own accord. An epoch that all running honest nodes have left gets no more. */
  void tick(Saboteur saboteur) {
    long view = world.highestView(membership);
    if (view >= firstView || membership.equals(world.latest())) {
      knowledge.forget(view);
      follow(view);
      for (SimNode member : members) {
        mischief(member, view);
        saboteur.act(member, victims, view);
      }
    }
  }

  /** The honest nodes have come so far. */
  private void follow(long view) {
    if (view > followed) {
      followed = view;
      members.forEach(member -> lead(member, view));
    }
  }

  /** Observes a message from an honest node, whatever its recipient. */
  void overhear(int from, Message message) {

    knowledge.learn(message);
    dispersal.learn(message).ifPresent(this::certify);
    if (history.size() < HISTORY) {
      history.add(message);
    } else {
      history.set(dice.below(HISTORY), message);
    }
    switch (message) {
      case Proposal proposal -> {
        follow(proposal.view().value());
        voteFor(proposal);
      }
      case Vote vote -> {
        leadAboveEnd(vote);
        knockOut(
            world.nodes.get(from),
            vote.view(),
            offer -> !offer.proposal().block().commitment().equals(vote.leaf()));
      }
      case DaVote vote ->
          knockOut(
              world.nodes.get(from),
              vote.view(),
              offer -> !offer.proposal().block().header().vidCommitment().equals(vote.vid()));
      case Timeout timeout -> {
        if (givenUp.add(timeout.view().value())) {
          members.forEach(member -> giveUp(member, timeout.view()));
        }
        takeOver(timeout.view());
      }
      case ViewMessage _,
          Certificates _,
          PayloadMessage _,
          RequestMessage _,
          ResponseMessage _ -> {}
    }
  }

  /** Returns whether the network drops a message on the adversary's behalf. */
  boolean drops(int to, Message message) {
    OptionalLong view = Knowledge.leadersView(message);
    return view.isPresent() && !stopped && ambushes.getOrDefault(view.getAsLong(), NOBODY).get(to);
  }

  /**
   * Lets so many honest members see the proposal of a view that they can certify it together with
   * the Byzantine ones, but not alone. The Byzantine ones keep their votes.
   */
  private void ambush(long view) {
    long missing = membership.committee().quorum() - weight(members);
    BitSet blind = new BitSet();
    List<SimNode> left = new ArrayList<>(victims);
    left.removeIf(node -> world.seat(membership, node) < 0);
    long seeing = weight(left);
    while (!left.isEmpty()) {
      SimNode next = left.remove(dice.below(left.size()));
      long stake = world.stake(membership, next);
      if (seeing - stake >= missing) {
        seeing -= stake;
        blind.set(next.index);
      }
    }
    ambushes.put(view, blind);
    knowledge.keepSecret(view);
  }

  private long weight(List<SimNode> nodes) {
    return nodes.stream().mapToLong(node -> world.stake(membership, node)).sum();
  }

  /** Returns the sender that alters the outgoing messages of a {@code TRAITOR} node. */
  Mouth mouthOf(int node, Dice own) {
    return new Traitor(world, membership, network, knowledge, world.nodes.get(node), own);
  }

  /**
   * A victim has just voted or vouched for a Byzantine block: kill it, and show it another one.
   * Once in a view, since it says the same again as soon as it is back.
   */
  private void knockOut(SimNode victim, View voted, Predicate<Forger.Offer> isOther) {
    long view = voted.value();
    List<Forger.Offer> others = offers.getOrDefault(view, List.of());
    if (others.size() < 2
        || cluster.isHealed()
        || knockedOut.getOrDefault(victim.index, 0L) >= view
        || !victim.isUp()
        || !dice.chance(0.3)
        || !strikes(FaultKind.CRASH, 1)) {
      return;
    }
    knockedOut.put(victim.index, view);
    cluster.crash(victim, 1);
    SimNode leader = world.leader(membership, voted);
    for (Forger.Offer offer : others) {
      if (isOther.test(offer)) {
        offer
            .payload()
            .filter(_ -> world.dispersed())
            .ifPresent(part -> later(leader, victim, part, 0.3));
        later(leader, victim, offer.proposal(), 0.3);
      }
    }
  }

  /** Handles a message addressed to a Byzantine member. */
  void receive(int from, int member, Message message) {
    if (stopped) {
      return;
    }
    Optional<? extends Message> answer = Optional.empty();
    switch (message) {
      case Timeout timeout -> collect(world.nodes.get(member), timeout);
      case BlockRequest request -> answer = Optional.ofNullable(served.get(request.leaf()));
      case RangeRequest request ->
          answer = Optional.of(Library.range(dice.pick(victims).disk, request.from()));
      case ReportRequest request ->
          answer =
              Optional.of(
                  forger.report(
                      world.nodes.get(member),
                      request.nonce(),
                      world.seat(membership, world.nodes.get(from))));
      case ViewMessage _,
          Certificates _,
          PayloadMessage _,
          RequestMessage _,
          ResponseMessage _ -> {}
    }
    if (answer.isEmpty() || strikes(FaultKind.UNANSWERED_REQUEST, 0.7)) {
      return;
    }
    boolean bad = strikes(FaultKind.POISONED_ANSWER, 0.7);
    network.sendLater(
        member, from, bad ? Poison.answer(answer.get(), dice) : answer.get(), span(0, 0.1));
  }

  /** A faulty collector keeps timeouts to itself, or passes them or their certificate to a few. */
  private void collect(SimNode member, Timeout timeout) {
    if (membership.committee().size() <= Limits.VOTE_TO_EVERYONE_MEMBERS) {
      return;
    }
    if (strikes(FaultKind.SELECTIVE_SEND, 0.3)) {
      later(member, dice.pick(victims), timeout, 0.2);
    }
    Optional<TimeoutCertificate> formed = knowledge.lowestTc(timeout.view().value());
    if (formed.isPresent() && strikes(FaultKind.WITHHELD_CERTIFICATE, 0.3)) {
      later(
          member, dice.pick(victims), new Certificates(membership.rootCertificate(), formed), 0.2);
    }
  }

  // ---------------------------------------------------------------- as a leader

  private void lead(SimNode member, long view) {
    if (world.leader(membership, new View(view + 2)).equals(member)
        && !ambushes.containsKey(view + 1)
        && strikes(FaultKind.AMBUSH, 1)) {
      ambush(view + 1);
    }
    for (long next = Math.max(firstView, view); next <= view + 1; next++) {
      if (world.leader(membership, new View(next)).equals(member) && led.add(next)) {
        proposeSoon(member, next);
      }
    }
  }

  /** A view has failed: now its timeouts allow a proposal in the next one. */
  private void takeOver(View failed) {
    SimNode leader = world.leader(membership, failed.next());
    if (world.isScripted(leader.index)
        && knowledge.lowestTc(failed.value()).isPresent()
        && takenOver.add(failed.value())) {
      proposeSoon(leader, failed.value() + 1);
    }
  }

  /** The views above an ending block are few, so a leader of one proposes as soon as it can. */
  private void leadAboveEnd(Vote vote) {
    View next = vote.view().next();
    SimNode leader = world.leader(membership, next);
    if (world.isScripted(leader.index)
        && !knowledge.fromEndingBlock(vote.leaf()).isEmpty()
        && knowledge.highestQcBelow(next.value()).leaf().equals(vote.leaf())
        && extended.add(vote.leaf())) {
      propose(leader, next.value());
    }
  }

  private void proposeSoon(SimNode leader, long view) {
    int tries = 1 + dice.below(3);
    for (int i = 0; i < tries; i++) {
      world.time.after(span(0, i == 0 ? 0.1 : 0.9), () -> propose(leader, view));
    }
  }

  private void propose(SimNode member, long view) {
    if (stopped) {
      return;
    }
    Forger.Offer first = forger.propose(member, view);
    offer(member, first, strikes(FaultKind.SELECTIVE_SEND, 0.6) ? 0.6 : 1);
    if (strikes(FaultKind.EQUIVOCATION, 0.7)) {
      offer(member, forger.propose(member, view), 0.6);
    }
  }

  private void offer(SimNode member, Forger.Offer offer, double share) {
    Proposal proposal = offer.proposal();
    knowledge.learn(proposal);
    offers.computeIfAbsent(proposal.view().value(), _ -> new ArrayList<>()).add(offer);
    served.put(proposal.block().commitment(), offer.response());
    voteFor(proposal);
    boolean late = strikes(FaultKind.SLOW_LEADER, 0.6);
    boolean fickle = strikes(FaultKind.PAYLOAD_EQUIVOCATION, 0.5);
    boolean broken = strikes(FaultKind.BAD_PAYLOAD, 0.3);
    Proposal shown = broken ? forger.sibling(member, proposal, true) : proposal;
    DaProposal otherPayload = new DaProposal(proposal.view(), forger.payload().encoded());
    for (SimNode victim : victims) {
      if (dice.chance(share)) {
        long delay = late ? span(0.95, 0.99) : dice.chance(0.7) ? span(0, 0.05) : span(0, 1);
        offer
            .payload()
            .map(part -> fickle && dice.chance(0.5) ? otherPayload : part)
            .flatMap(part -> dispersal.part(proposal.block().header(), part, victim))
            .ifPresent(part -> network.sendLater(member.index, victim.index, part, delay));
        network.sendLater(member.index, victim.index, shown, delay);
      }
    }
  }

  /** A Byzantine leader has what it takes to let everybody vote. */
  private void certify(DaCertificate certificate) {
    SimNode leader = world.leader(membership, certificate.view());
    if (world.isScripted(leader.index) && !strikes(FaultKind.WITHHELD_CERTIFICATE, 0.5)) {
      say(leader, new DaCertified(certificate), FaultKind.SELECTIVE_SEND);
    }
  }

  // ---------------------------------------------------------------- as a follower

  private void vouchFor(Proposal proposal) {
    for (SimNode member : members) {
      for (DaVote vote : dispersal.votes(member, proposal.view(), proposal.block().header())) {
        dispersal.learn(vote).ifPresent(this::certify);
        say(member, vote, FaultKind.SELECTIVE_SEND);
      }
    }
  }

  private void voteFor(Proposal proposal) {
    Hash leaf = proposal.block().commitment();
    if (votedFor.add(leaf)) {
      if (world.dispersed()) {
        vouchFor(proposal);
      }
      boolean another = knowledge.candidates(proposal.view().value()).size() > 1;
      for (SimNode member : members) {
        if (another && !strikes(FaultKind.CONFLICTING_VOTE, 1)) {
          continue;
        }
        Message vote = forger.vote(member, proposal.view(), leaf);
        knowledge.learn(vote);
        if (!ambushes.containsKey(proposal.view().value())
            && !strikes(FaultKind.WITHHELD_VOTE, 0.8)) {
          say(member, vote, FaultKind.SELECTIVE_SEND);
        }
      }
    }
  }

  private void giveUp(SimNode member, View view) {
    if (dice.chance(0.2)) {
      return;
    }
    boolean stale = strikes(FaultKind.STALE_CERTIFICATE, 0.8);
    Timeout timeout = forger.timeout(member, view, stale);
    knowledge.learn(timeout);
    say(member, timeout, FaultKind.SELECTIVE_SEND);
    if (strikes(FaultKind.CONFLICTING_TIMEOUT, 0.7)) {
      Timeout other = forger.timeout(member, view, !stale);
      if (!other.highQc().equals(timeout.highQc())) {
        say(member, other, FaultKind.CONFLICTING_TIMEOUT);
      }
    }
  }

  // ---------------------------------------------------------------- for its own sake

  private void mischief(SimNode member, long view) {

    SimNode victim = dice.pick(victims);
    QuorumCertificate highest = knowledge.highestQcBelow(Long.MAX_VALUE);
    if (strikes(FaultKind.WITHHELD_CERTIFICATE, 0.3)) {
      later(member, victim, new Certificates(highest, Optional.empty()), 0.5);
    } else if (!world.plan.has(FaultKind.WITHHELD_CERTIFICATE) && dice.chance(0.3)) {
      say(member, new Certificates(highest, knowledge.lowestTc(view)), FaultKind.SELECTIVE_SEND);
    }
    if (strikes(FaultKind.STALE_CERTIFICATE, 0.3)) {
      QuorumCertificate old = dice.pick(knowledge.qcsBelow(Long.MAX_VALUE));
      later(member, victim, new Certificates(old, knowledge.lowestTc(old.view().value())), 0.1);
    }
    if (strikes(FaultKind.FORGED_CERTIFICATE, 0.4)) {
      later(member, victim, counterfeiter.forgery(member, view), 0.1);
    }
    if (world.dispersed()) {
      mischiefWithCertificates(member, victim, new View(view));
    }
    if (strikes(FaultKind.FLOOD, 0.2)) {
      for (int i = 0; i < 60; i++) {
        later(member, victim, counterfeiter.ahead(member, view), 0.2);
      }
    }
    if (strikes(FaultKind.FOREIGN_REPLAY, 0.4)) {
      for (int i = 0; i < 5; i++) {
        later(member, dice.pick(victims), counterfeiter.fromAbroad(view), 0.2);
      }
    }
    if (strikes(FaultKind.BOGUS_FIRST_VOTE, 0.5)) {
      for (int i = 0; i < 4 * membership.committee().size(); i++) {
        later(member, dice.pick(victims), counterfeiter.premature(member, view), 0.1);
      }
    }
    if (strikes(FaultKind.USURPATION, 0.3)) {
      usurp(member, view);
    }
    if (strikes(FaultKind.REQUEST_STORM, 0.2)) {
      for (int i = 0; i < 20; i++) {
        Message request =
            dice.chance(0.5)
                ? new RangeRequest(new BlockHeight(1 + dice.below(20)))
                : new BlockRequest(highest.leaf(), true);
        later(member, victim, request, 0.1);
      }
    }
    if (!history.isEmpty() && strikes(FaultKind.REPLAY, 0.4)) {
      for (int i = 0; i < 5; i++) {
        later(member, dice.pick(victims), dice.pick(history), 0.2);
      }
    }
  }

  private void mischiefWithCertificates(SimNode member, SimNode victim, View view) {
    Optional<Block> candidate =
        knowledge.candidates(view.value()).stream()
            .flatMap(leaf -> knowledge.block(leaf).stream())
            .findFirst();
    if (candidate.isPresent()
        && view.isAfter(View.GENESIS)
        && strikes(FaultKind.FORGED_DA_CERTIFICATE, 0.5)) {
      QuorumCertificate real = knowledge.highestQcBelow(Long.MAX_VALUE);
      BlockHeader header = candidate.get().header();
      later(member, victim, dispersal.forgery(member, header, view, real), 0.1);
    }
    if (strikes(FaultKind.DA_CERTIFICATE_REPLAY, 0.4)) {
      dispersal.replay(view).ifPresent(old -> later(member, victim, old, 0.1));
    }
  }

  /** Proposes in a view it does not lead. */
  private void usurp(SimNode member, long view) {
    long next = Math.max(firstView, view) + dice.below(2);
    Forger.Offer offer = forger.propose(member, next);
    for (SimNode victim : victims) {
      offer.payload().ifPresent(part -> later(member, victim, part, 0.05));
      later(member, victim, offer.proposal(), 0.05);
    }
  }

  private void say(SimNode member, Message message, FaultKind choosy) {
    boolean toSome = strikes(choosy, 0.7);
    for (SimNode victim : victims) {
      if (!toSome || dice.chance(0.5)) {
        later(member, victim, message, 0.05);
      }
    }
  }

  private void later(SimNode member, SimNode victim, Message message, double most) {
    if (strikes(FaultKind.BAD_SIGNATURE, 0.1)) {
      Poison.signature(message, dice)
          .ifPresent(bad -> network.sendLater(member.index, victim.index, bad, span(0, most)));
    }
    network.sendLater(member.index, victim.index, message, span(0, most));
  }

  long span(double least, double most) {
    return 1
        + (long)
            ((least + (most - least) * dice.unit())
                * TimeScale.nanos(world.scenario.viewTimeoutNanos));
  }
}
