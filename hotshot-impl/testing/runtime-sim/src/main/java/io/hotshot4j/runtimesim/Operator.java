package io.hotshot4j.runtimesim;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.runtimesim.kit.Fault;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.node.Host;
import io.hotshot4j.runtimesim.node.Incarnation;
import io.hotshot4j.runtimesim.node.World;
import io.hotshot4j.runtimesim.plan.Succession;
import io.hotshot4j.runtimesim.plan.Succession.Step;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import java.util.BitSet;
import java.util.List;

/**
 * Takes a network through its {@link Succession}: names each step, starts new members, upgrades
 * nodes, and stops former members once they may leave. While faults last, it may start nodes late
 * and replace a change that is still due. {@link Succession} lists the cases that are left out.
 */
final class Operator {
  static final String WITH_SETTLEMENT_TREE =
      "epochs ended under faults, with dispersed payloads in version 3";

  private static final long MILLI = VirtualTime.MILLI;
  private static final long TICK_NANOS = 50 * MILLI;

  private final World world;
  private final Universe universe;
  private final Succession succession;
  private final List<Host> hosts;
  private final Dice dice;
  private final Shortages shortages;

  /** The nodes that are stopped once the network no longer needs them. */
  private final BitSet leaving = new BitSet();

  private final BitSet gone = new BitSet();
  private long nextNanos = Long.MAX_VALUE;
  private boolean complete;
  private boolean done;

  Operator(World world, Succession succession, List<Host> hosts, Dice dice) {
    this.world = world;
    this.universe = world.universe();
    this.succession = succession;
    this.hosts = hosts;
    this.dice = dice;
    shortages = new Shortages(world, succession, hosts);
  }

  /** Starts the founders and some observers. The other nodes start once they are named. */
  void begin() {
    boolean vouches = dice.chance(0.6);
    for (Host host : hosts) {
      boolean founds = host.seatIn(succession.step(0).committee()).isPresent();
      host.upgrade(succession.settings(succession.step(0).version()));
      if (founds ? vouches : dice.chance(0.15)) {
        host.vouch();
      }
      host.retire();
      if (founds || dice.chance(0.25)) {
        universe.time.after(dice.between(0, 100 * MILLI), () -> wake(host));
      }
    }
    tick();
  }

  /** Returns whether the last step is complete. */
  boolean isDone() {
    return done;
  }

  /** Returns whether the chain names the wanted step, and its epoch has begun. */
  boolean isComplete() {
    Step step = succession.step(succession.wanted());
    Membership latest = world.latest();
    Hash state = world.watch().last().header().stateCommitment();
    return Succession.namedBy(state) == succession.wanted()
        && latest.protocolVersion() == step.version()
        && latest.committee().equals(succession.committeeOf(state))
        && !isRaiseDue(step, latest);
  }

  /** A raise needs all members, so none is due while one of them is gone for good. */
  private boolean isRaiseDue(Step step, Membership latest) {
    return step.limits()
            .filter(named -> world.watch().boundary().limits().isPossible(latest.epoch(), named))
            .isPresent()
        && gone.stream().noneMatch(node -> hosts.get(node).seatIn(latest.committee()).isPresent());
  }

  private void tick() {
    long now = universe.time.nowNanos();
    if (!complete && isComplete() && world.watch().height() > 0) {
      complete = true;
      nextNanos = now + dice.between(0, dice.pick(List.of(0L, 300L, 1_000L)) * MILLI);
    }
    if (now >= nextNanos && !universe.faults.isHealed()) {
      if (succession.hasNext()) {
        advance();
      } else {
        done = complete;
      }
    }
    shortages.tick();
    hosts.forEach(this::releaseFounder);
    hosts.forEach(this::killKeeper);
    hosts.forEach(this::dismiss);
    universe.time.after(TICK_NANOS, this::tick);
  }

  private void advance() {
    if (!complete) {
      universe.note("changes replaced while due");
    }
    succession.advance();
    removeDead();
    onWanted();
  }

  /** Names a committee without the dead node if the wanted DA committee needs it. */
  private boolean removeDead() {
    return !gone.isEmpty() && succession.removeFaultyIfNeeded();
  }

  private void onWanted() {
    Step step = succession.step(succession.wanted());
    universe.log(() -> "the operator wants step " + succession.wanted() + ": " + step);
    complete = false;
    nextNanos =
        dice.chance(0.15)
            ? universe.time.nowNanos() + dice.between(0, 2_000 * MILLI)
            : Long.MAX_VALUE;
    for (Host host : hosts) {
      if (host.seatIn(world.latest().committee()).isPresent()) {
        leaving.set(host.index(), dice.chance(0.8));
      }
      long delay = dice.between(0, (dice.chance(0.2) ? 3_000 : 200) * MILLI);
      // The chain should name a raise before its version can end the epoch alone.
      long wait = step.kind() == Succession.Kind.LIMITS ? 1_000 * MILLI : 0;
      universe.time.after(wait + delay, () -> prepare(host));
    }
  }

  /** Gives a node the release for the wanted step, and starts it if that step names it. */
  private void prepare(Host host) {
    Step step = succession.step(succession.wanted());
    host.upgrade(succession.settings(step.version()));
    if (host.seatIn(step.committee()).isPresent()
        || host.seatIn(world.latest().committee()).isPresent()) {
      wake(host);
    }
  }

  private void wake(Host host) {
    if (!gone.get(host.index())) {
      host.wake();
    }
  }

  /** A founder that the genesis depends on may fail once the network no longer does. */
  private void releaseFounder(Host host) {
    if (succession.isNeededFounder(host.index())
        && succession.tolerates(
            world.watch().boundary().history().at(world.watch().last().height()).committee())
        && (!succession.availability().isDispersed() || mayLeave(host))) {
      succession.releaseFounder();
      if (!universe.faults.isHealed() && dice.chance(0.5)) {
        universe.note("founders wiped that the genesis depended on");
        universe.faults.count(Fault.WIPE);
        host.wipe();
      }
    }
  }

  /** The faulty node may die for good while the DA committee needs it. */
  private void killKeeper(Host host) {
    if (succession.isFaulty(host.index())
        && gone.isEmpty()
        && !universe.faults.isHealed()
        && world.watch().height() > 0
        && succession.daCommitteeNeedsFaulty(world.latest().committee())
        && dice.chance(0.1)) {
      universe.note("members that died while the DA committee needed them");
      gone.set(host.index());
      host.bury();
      if (removeDead()) {
        onWanted();
      }
    }
  }

  private static boolean mayLeave(Host host) {
    Incarnation node = host.node();
    return node != null && node.node().epochStatus().mayLeave();
  }

  private void dismiss(Host host) {
    Committee latest = world.latest().committee();
    if (host.seatIn(latest).isPresent() && host.isDead()) {
      // It was ready for a change that has been replaced but took place all the same.
      universe.time.after(dice.between(0, 3_000 * MILLI), () -> prepare(host));
    } else if (!host.isDead()
        && leaving.get(host.index())
        && !host.seatIn(succession.step(succession.wanted()).committee()).isPresent()
        && mayLeave(host)) {
      universe.note("former members stopped");
      universe.guard(() ->
          host.requirePayloadsOn(
              hosts.stream().filter(other -> other.index() != host.index()).toList()));
      host.retire();
    }
  }

  /**
   * Faults have ended. The faulty node may stay dead, and is removed if the DA committee needs it.
   */
  void heal() {
    noteEpochs();
    for (Host host : hosts) {
      int index = host.index();
      if (world.watch().isTampered(index) || succession.isFaulty(index) && dice.chance(0.4)) {
        gone.set(index);
        host.bury();
        removeDead();
      }
      prepare(host);
      if (dice.chance(0.15)) {
        host.crash(dice.chance(0.5));
      } else {
        host.start();
      }
    }
  }

  private void noteEpochs() {
    EpochHistory history = world.watch().boundary().history();
    for (EpochEnd end : history.ends(Epoch.FIRST, Integer.MAX_VALUE)) {
      Membership ended = history.membership(end.epoch()).orElseThrow();
      universe.note("epochs ended under faults");
      if (ended.genesis().availability().isDispersed()) {
        universe.note("epochs ended under faults, with dispersed payloads");
      }
      if (ended.hasSettlementTree()) {
        universe.note(WITH_SETTLEMENT_TREE);
      }
      if (ended.protocolVersion() == 1 && end.next().protocolVersion() > 1) {
        universe.note("epochs ended under faults, leaving version 1");
      }
      if (end.next().protocolVersion() > ended.protocolVersion()) {
        universe.note("epochs ended under faults, with a higher version");
      }
      if (end.next().committee().members().stream()
          .allMatch(member -> ended.committee().indexOf(member.key()).isEmpty())) {
        universe.note("epochs ended under faults, with all members replaced");
      }
    }
  }

  /** Returns whether every running node has its payloads, and either signs or may leave. */
  boolean isSettled() {
    Membership latest = world.latest();
    return hosts.stream()
        .filter(host -> !host.isDead())
        .allMatch(host ->
            host.hasAllPayloads()
                && (host.seatIn(latest.committee()).isPresent()
                    ? world.watch().boundary().signsIn(host.index(), latest.epoch())
                    : mayLeave(host)));
  }
}
