package io.hotshot4j.runtimesim;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DaCommittee;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.internal.link.Links;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.net.SimNet;
import io.hotshot4j.runtimesim.node.Host;
import io.hotshot4j.runtimesim.node.Incarnation;
import io.hotshot4j.runtimesim.node.World;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Transactions;
import io.hotshot4j.sim.kit.VirtualTime;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * A late phase of a run with dispersed payloads or snapshots, in which no random fault excuses a
 * repeated transaction or a lost payload. With dispersed payloads, a member returns from an outage
 * on a slow link. Then the members' disks are replaced one at a time, each when all are ready.
 */
final class Maintenance {
  static final String RETURNS = "members that returned on a slow link";
  static final String DISKS = "disks replaced while all were ready";

  private static final long MILLI = VirtualTime.MILLI;
  private static final long SECOND = 1_000 * MILLI;
  private static final long LIMIT_NANOS = 300 * SECOND;
  private static final int LARGE_BYTES = 2_900;
  private static final int MAX_DISKS = 4;

  private final World world;
  private final Universe universe;
  private final Dice dice;
  private final Runner runner;
  private final List<Host> members;

  /** The members' retention, and the height from which they have had it. */
  private long retainedBlocks = NodeOptions.RETAIN_ALL;

  private long retainedSince = 1;

  /** Runs the simulation until a condition holds, and reports a violation at the time limit. */
  @FunctionalInterface
  interface Runner {
    void until(BooleanSupplier done, long nanos, String what);
  }

  Maintenance(World world, List<Host> hosts, Dice dice, Runner runner) {
    this.world = world;
    this.universe = world.universe();
    this.dice = dice;
    this.runner = runner;
    this.members = hosts.stream().filter(host -> !host.isDead() && seat(host) >= 0).toList();
  }

  void play() {
    world.net().setMostLatencyNanos(20 * MILLI);
    List<Host> dispensable = members.stream().filter(this::isDispensable).toList();
    List<Host> mayBeAway = mayBeAway();
    if (world.options().snapshotEvery() > 0) {
      lengthenRetention();
    } else if (!mayBeAway.isEmpty()) {
      returnFromOutage(dice.pick(mayBeAway));
    }
    dispensable.stream().limit(MAX_DISKS).forEach(this::replaceDisk);
  }

  List<Host> members() {
    return members;
  }

  /** Returns the members without which the others can decide blocks and let it rejoin. */
  List<Host> mayBeAway() {
    return members.stream()
        .filter(this::isDispensable)
        .filter(
            host -> !world.genesis().availability().isDispersed() || isDispensableForPayloads(host))
        .toList();
  }

  /** The run's own retention is so short that it has passed a snapshot before a member is ready. */
  private void lengthenRetention() {
    retainedBlocks = dice.pick(List.of(60L, 1_000L));
    members.forEach(host -> host.retain(retainedBlocks));
    awaitReadiness();
    retainedSince = world.watch().height() + 1;
    long height = retainedSince + 2 * world.options().snapshotEvery();
    submitUntil(
        () -> world.watch().height() >= height, members, Long.BYTES, 50 * MILLI, "two snapshots");
  }

  /** The member has more payloads to retrieve than its link carries in several of its turns. */
  private void returnFromOutage(Host host) {
    universe.note(RETURNS);
    SimNet net = world.net();
    host.cutOff();
    List<Host> others = members.stream().filter(other -> !other.equals(host)).toList();
    long decided = world.watch().delivery().decidedTransactions() + dice.between(50, 250);
    submitUntil(
        () -> world.watch().delivery().decidedTransactions() >= decided,
        others,
        Math.min(LARGE_BYTES, Transactions.longestIn(world.latest().limits().maxBlockBytes())),
        10 * MILLI,
        "decisions without node " + host.index());
    host.reconnect();
    net.setBandwidth(host.index(), dice.pick(List.of(1, 1, 2, 10)) * Links.MEGABIT);
    long height = world.watch().height();
    submitUntil(
        () ->
            world.watch().delivery().height(host.index()) >= height && host.hasPayloadsUpTo(height),
        List.of(host, dice.pick(others)),
        Long.BYTES,
        200 * MILLI,
        "the payloads that node " + host.index() + " has missed");
    net.setBandwidth(host.index(), Links.UNLIMITED);
  }

  private void replaceDisk(Host host) {
    awaitReadiness();
    universe.note(DISKS);
    long height = world.watch().height();
    if (!world.genesis().availability().isDispersed() && dice.chance(0.3)) {
      host.loseLog();
    } else {
      host.replaceDisk(dice.chance(0.7));
    }
    if (dice.chance(0.5)) {
      runUntil(host::isBack, "the rejoin of " + host.index());
      host.crash(dice.chance(0.5));
    }
    awaitReadiness();
    long first = Math.max(retainedSince, world.watch().height() - retainedBlocks);
    universe.guard(() -> host.requireOwnParts(first, height));
  }

  void awaitReadiness() {
    runUntil(() -> members.stream().allMatch(Host::isReady), "all members to be ready");
  }

  /** Submits a few small transactions a second until a condition holds. */
  void runUntil(BooleanSupplier condition, String what) {
    submitUntil(condition, members, Long.BYTES, 200 * MILLI, what);
  }

  /** Checks the condition once per transaction, as an operator polls. */
  private void submitUntil(
      BooleanSupplier condition, List<Host> via, int length, long pauseNanos, String what) {
    var clients = new Clients(condition, via, length, pauseNanos);
    clients.tick();
    runner.until(() -> clients.isDone, LIMIT_NANOS, what);
  }

  private final class Clients {
    private final BooleanSupplier condition;
    private final List<Host> via;
    private final int length;
    private final long pauseNanos;
    private boolean isDone;

    Clients(BooleanSupplier condition, List<Host> via, int length, long pauseNanos) {
      this.condition = condition;
      this.via = via;
      this.length = length;
      this.pauseNanos = pauseNanos;
    }

    void tick() {
      isDone = condition.getAsBoolean();
      if (isDone) {
        return;
      }
      Incarnation node = dice.pick(via).node();
      if (node != null) {
        byte[] bytes = ByteBuffer.allocate(length).putLong(dice.number()).array();
        node.submit(Transaction.of(Bytes.wrap(bytes)));
      }
      universe.time.after(dice.between(0, 2 * pauseNanos), this::tick);
    }
  }

  /** Whether the other running members are a quorum, so that this one can rejoin. */
  private boolean isDispensable(Host host) {
    Committee committee = world.latest().committee();
    return seatsWithout(host).mapToLong(seat -> committee.member(seat).stake()).sum()
        >= committee.quorum();
  }

  private boolean isDispensableForPayloads(Host host) {
    DaCommittee keepers = world.latest().daCommittee();
    return keepers.weightOf(SignerSet.of(seatsWithout(host).sorted().toArray()))
        >= keepers.quorum();
  }

  private IntStream seatsWithout(Host host) {
    return members.stream().filter(other -> !other.equals(host)).mapToInt(this::seat);
  }

  private int seat(Host host) {
    return host.seatIn(world.latest().committee()).orElse(-1);
  }
}
