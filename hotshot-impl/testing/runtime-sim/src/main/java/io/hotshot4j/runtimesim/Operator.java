package io.hotshot4j.runtimesim;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Membership;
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
 * and replace a change that is still due.
 */
final class Operator {
  private static final long MILLI = VirtualTime.MILLI;
  private static final long TICK_NANOS = 50 * MILLI;

  private final World world;
  private final Universe universe;
  private final Succession succession;
  private final List<Host> hosts;
  private final Dice dice;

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
  }

  /** Starts the founders and some observers. The other nodes start once they are named. */
  void begin() {
    boolean vouches = dice.chance(0.6);
    for (Host host : hosts) {
      boolean founds = isIn(succession.step(0).committee(), host);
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
    Membership latest = world.watch().boundary().history().latest();
    return Succession.namedBy(world.watch().last().header().stateCommitment())
            == succession.wanted()
        && latest.committee().equals(step.committee())
        && latest.protocolVersion() == step.version();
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
    hosts.forEach(this::dismiss);
    universe.time.after(TICK_NANOS, this::tick);
  }

  private void advance() {
    if (!complete) {
      universe.note("changes replaced while due");
    }
    Step step = succession.advance();
    universe.log(() -> "the operator wants step " + succession.wanted() + ": " + step);
    complete = false;
    nextNanos =
        dice.chance(0.15)
            ? universe.time.nowNanos() + dice.between(0, 2_000 * MILLI)
            : Long.MAX_VALUE;
    for (Host host : hosts) {
      if (isIn(world.watch().boundary().history().latest().committee(), host)) {
        leaving.set(host.index(), dice.chance(0.8));
      }
      long delay = dice.between(0, (dice.chance(0.2) ? 3_000 : 200) * MILLI);
      universe.time.after(delay, () -> prepare(host));
    }
  }

  /** Gives a node the release for the wanted step, and starts it if that step names it. */
  private void prepare(Host host) {
    Step step = succession.step(succession.wanted());
    host.upgrade(succession.settings(step.version()));
    if (isIn(step.committee(), host)
        || isIn(world.watch().boundary().history().latest().committee(), host)) {
      wake(host);
    }
  }

  private void wake(Host host) {
    if (!gone.get(host.index())) {
      host.wake();
    }
  }

  private void dismiss(Host host) {
    Incarnation node = host.node();
    Committee latest = world.watch().boundary().history().latest().committee();
    if (isIn(latest, host) && host.isDead()) {
      // It was ready for a change that has been replaced but took place all the same.
      universe.time.after(dice.between(0, 3_000 * MILLI), () -> prepare(host));
    } else if (node != null
        && !host.isDead()
        && leaving.get(host.index())
        && !isIn(succession.step(succession.wanted()).committee(), host)
        && node.node().epochStatus().mayLeave()) {
      universe.note("former members stopped");
      host.retire();
    }
  }

  /** Faults have ended. The faulty node may stay dead, and all others that are needed run. */
  void heal() {
    noteEpochs();
    if (succession.availability().isDispersed()) {
      leaving.clear(); // Former members serve the payloads and shares of their epochs.
    }
    for (Host host : hosts) {
      int index = host.index();
      if (world.watch().isTampered(index) || succession.isFaulty(index) && dice.chance(0.4)) {
        gone.set(index);
        host.bury();
      } else if (succession.availability().isDispersed() && host.starts() > 0) {
        host.wake();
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

  /** Returns whether every running node has its payloads, and every running member signs. */
  boolean isSettled() {
    Membership latest = world.watch().boundary().history().latest();
    return hosts.stream()
        .filter(host -> !host.isDead())
        .allMatch(
            host ->
                host.hasAllPayloads()
                    && (!isIn(latest.committee(), host)
                        || world.watch().boundary().signsIn(host.index(), latest.epoch())));
  }

  private boolean isIn(Committee committee, Host host) {
    return committee.indexOf(world.signers().get(host.index()).publicKey()).isPresent();
  }
}
