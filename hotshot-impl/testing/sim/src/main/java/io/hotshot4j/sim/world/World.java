package io.hotshot4j.sim.world;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.core.rules.Ruleset;
import io.hotshot4j.sim.check.Checkers;
import io.hotshot4j.sim.disk.SimDisk;
import io.hotshot4j.sim.kit.FakeCrypto;
import io.hotshot4j.sim.kit.FakeVid;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.sim.plan.FaultKind;
import io.hotshot4j.sim.plan.FaultPlan;
import io.hotshot4j.sim.plan.Role;
import io.hotshot4j.sim.plan.Scenario;
import io.hotshot4j.sim.plan.SimConfig;
import io.hotshot4j.sim.trace.TraceHash;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The state that the components of a simulation share. */
public final class World {
  public static final Consumer<String> NO_LOG = _ -> {};

  public final SimConfig config;
  public final Scenario scenario;
  public final FaultPlan plan;
  public final VirtualTime time;
  public final Genesis genesis;

  /** The leader schedule of the first epoch. */
  public final LeaderSchedule leaders;

  /** The rules of the first epoch. */
  public final Ruleset rules;

  public final FakeCrypto crypto;
  public final FakeVid vid = new FakeVid();
  public final Checkers checkers;
  public final TraceHash trace;
  public final BitSet byzantine;
  public final List<SimNode> nodes;

  /** The number of payloads sent before their parent was certified. */
  public long payloadsAhead;

  private final Consumer<String> log;
  private final List<SimNode> honest;

  /** The declaration that the application names for the end of each epoch. */
  private final List<NextEpoch> changes;

  /** The epochs that any node knows of, and the nodes in their seats. */
  private final List<Membership> memberships = new ArrayList<>();

  private final List<List<SimNode>> members = new ArrayList<>();
  private Consumer<Membership> onEpoch = _ -> {};
  private final Map<PeerId, Integer> indices = new HashMap<>();

  public World(
      SimConfig config,
      Scenario scenario,
      FaultPlan plan,
      VirtualTime time,
      Genesis genesis,
      FakeCrypto crypto,
      BitSet byzantine,
      List<SimNode> nodes,
      Consumer<String> log) {
    this.config = config;
    this.scenario = scenario;
    this.plan = plan;
    this.time = time;
    this.genesis = genesis;
    this.leaders = LeaderSchedule.of(genesis);
    this.changes = scenario.changes(nodes.stream().map(node -> node.key).toList());
    this.rules = config.mutant().rules(genesis.committee());
    this.crypto = crypto;
    this.byzantine = byzantine;
    this.nodes = nodes;
    this.honest = nodes.stream().filter(node -> !byzantine.get(node.index)).toList();
    this.log = log;
    this.checkers =
        new Checkers(genesis, crypto, nodes.size(), byzantine, LeaderSchedule.of(genesis), vid);
    this.trace = new TraceHash();
    nodes.forEach(node -> indices.put(node.peer, node.index));
    memberships.add(Membership.of(genesis));
    members.add(nodes(genesis.committee()));
  }

  /** Sets what is called when the first node learns of an epoch. */
  public void onEpoch(Consumer<Membership> listener) {
    onEpoch = listener;
  }

  /** Checks an end that a node has accepted, and begins the next epoch if it is the first. */
  void onEnd(SimNode node, EpochEnd end) {
    if (!byzantine.get(node.index)) {
      checkers.onEnd(node.index, end);
    }
    Membership ended = latest();
    if (!end.epoch().equals(ended.epoch())) {
      return;
    }
    Violation.unless(
        isNamed(ended, end.block().height(), end.next()),
        "I-2 validity",
        () -> "the application has not named the committee or limits of the " + end);
    Violation.unless(
        !ended.hasSettlementTree() || end.block().header().payloadLength() == 0,
        "I-2 validity",
        () -> "the " + end + " has a payload (W1)");
    Membership next = ended.next(end.block());
    memberships.add(next);
    members.add(nodes(next.committee()));
    checkers.onEpoch(next, members(next).stream().map(member -> member.index).toList());
    plan.count(FaultKind.EPOCH_END);
    if (Collections.disjoint(members(ended), members(next))) {
      plan.count(FaultKind.TOTAL_REPLACEMENT);
    }
    if (next.protocolVersion() > ended.protocolVersion()) {
      plan.count(FaultKind.PROTOCOL_UPGRADE);
    }
    log(() -> next + " begins on " + end.block());
    onEpoch.accept(next);
  }

  /** Returns the latest epoch that any node knows of. */
  public Membership latest() {
    return memberships.getLast();
  }

  /** Returns the committees and versions that are to follow an epoch, in order. */
  public List<NextEpoch> changesAfter(Membership membership) {
    return changes.subList(position(membership), changes.size());
  }

  /** Returns the change that a block of this epoch and height may declare, if one is due. */
  Optional<NextEpoch> due(Membership membership, BlockHeight height) {
    long blocks = height.value() - membership.root().height().value() - 1;
    return endOf(membership).filter(_ -> blocks >= scenario.blocksUntilChange(membership.epoch()));
  }

  /** Returns the change that is to end an epoch, with its raise if it has one. */
  public Optional<NextEpoch> endOf(Membership membership) {
    return changesAfter(membership).stream()
        .findFirst()
        .map(next ->
            scenario
                .limits(membership.epoch().next())
                .filter(named -> !named.equals(checkers.limits.of(membership.epoch())))
                .map(next::raisingTo)
                .orElse(next));
  }

  /** Returns whether a block declares the change that is due, with or without its raise (V5). */
  boolean isNamed(Membership membership, BlockHeight height, NextEpoch declared) {
    return due(membership, height)
        .filter(due -> declared.equals(due) || declared.equals(due.withoutRaise()))
        .isPresent();
  }

  /** Returns the members of an epoch that has begun, in the order of its committee. */
  public List<SimNode> members(Membership membership) {
    return members.get(position(membership));
  }

  /** Returns the nodes of a committee, in its order. */
  List<SimNode> nodes(Committee committee) {
    return committee.members().stream()
        .map(member -> nodes.get(index(member.key().toPeerId())))
        .toList();
  }

  /** Returns a node's index in the committee of an epoch, or -1 if it is not a member. */
  public int seat(Membership membership, SimNode node) {
    return members(membership).indexOf(node);
  }

  /** Returns the leader of a view of an epoch. */
  public SimNode leader(Membership membership, View view) {
    return members(membership).get(membership.leader(view).index());
  }

  /** Returns a node's stake in an epoch, which is 0 if it is not a member. */
  public long stake(Membership membership, SimNode node) {
    int seat = seat(membership, node);
    return seat < 0 ? 0 : membership.committee().member(seat).stake();
  }

  private static int position(Membership membership) {
    return (int) (membership.epoch().value() - Epoch.FIRST.value());
  }

  public void log(Supplier<String> what) {
    if (!log.equals(NO_LOG)) {
      log.accept(time.nowNanos() / 1_000 + " us " + what.get());
    }
  }

  public int index(PeerId peer) {
    Integer index = indices.get(peer);
    if (index == null) {
      throw new IllegalArgumentException("no such peer in this simulation: " + peer);
    }
    return index;
  }

  /** Returns the honest nodes, including those that are down. */
  public List<SimNode> honest() {
    return honest;
  }

  /** Returns whether a DA committee stores the payloads. */
  public boolean dispersed() {
    return genesis.availability().isDispersed();
  }

  /** Returns whether a node stores complete payloads in the first epoch. */
  public boolean storesPayloads(int node) {
    return memberships.getFirst().daCommittee().contains(node);
  }

  /** Returns the payload that any node obtains when it retrieves the block with this header. */
  public Payload payloadOf(BlockHeader header) {
    return vid.restore(header.vidCommitment())
        .filter(payload -> SimApplication.matches(header, payload))
        .orElse(Payload.EMPTY);
  }

  Payload payloadOf(SimDisk.Stored stored) {
    return dispersed() ? payloadOf(stored.block().header()) : stored.payload();
  }

  /** Returns the disks of all members and observers. */
  public List<SimDisk> disks() {
    return nodes.stream().map(node -> node.disk).toList();
  }

  /** Returns a node's role. */
  public Role role(int node) {
    return node < scenario.roles.size() ? scenario.roles.get(node) : Role.HONEST;
  }

  /** Returns whether the adversary controls a node. */
  public boolean isScripted(int node) {
    return role(node) == Role.SCRIPTED;
  }

  /** Returns the view of the most advanced honest node. */
  public long highestView() {
    return highestView(_ -> true);
  }

  /**
   * Returns the view of the most advanced honest node in an epoch, or its root's if there is none.
   */
  public long highestView(Membership membership) {
    return Math.max(
        membership.root().view().value(),
        highestView(running -> running.epoch().equals(membership.epoch())));
  }

  private long highestView(Predicate<Incarnation> counts) {
    long highest = 0;
    for (SimNode node : honest()) {
      Incarnation running = node.running();
      if (running != null && counts.test(running)) {
        highest = Math.max(highest, running.status().view().value());
      }
    }
    return highest;
  }
}
