package io.hotshot4j.runtimesim;

import io.hotshot4j.runtimesim.kit.Fault;
import io.hotshot4j.runtimesim.kit.Faults;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.node.Host;
import io.hotshot4j.runtimesim.node.World;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import java.util.List;

/**
 * Concentrates faults around the boundaries between epochs. Between them faults are rare, so that a
 * short run gets through several epochs.
 */
final class Storms {
  private static final long MILLI = VirtualTime.MILLI;
  private static final double LULL = 0.05;

  private final World world;
  private final Universe universe;
  private final Faults faults;
  private final List<Host> hosts;
  private final Dice dice;
  private long untilNanos;

  Storms(World world, List<Host> hosts, Dice dice) {
    this.world = world;
    this.universe = world.universe();
    this.faults = universe.faults;
    this.hosts = hosts;
    this.dice = dice;
  }

  void begin() {
    hosts.forEach(host -> host.watchBoundary(() -> onBoundary(host)));
    tick();
  }

  private void tick() {
    if (dice.chance(0.02)) {
      storm();
    }
    faults.scale(universe.time.nowNanos() < untilNanos ? 1 : LULL);
    if (!faults.isHealed()) {
      universe.time.after(100 * MILLI, this::tick);
    }
  }

  private void storm() {
    untilNanos = Math.max(untilNanos, universe.time.nowNanos() + dice.between(0, 500 * MILLI));
    faults.scale(1);
    for (Host host : hosts) {
      if (world.succession().orElseThrow().isFaulty(host.index())
          && faults.strikes(Fault.WIPE, 0.1, dice)) {
        soon(dice.chance(0.5) ? host::wipe : host::loseLog);
      }
    }
  }

  /** A node takes a step from one epoch to the next. */
  private void onBoundary(Host host) {
    storm();
    host.disk().strain();
    world.net().mayPartition(0.05);
    boolean power = faults.strikes(Fault.POWER_LOSS, 0.08, dice);
    if (power || faults.strikes(Fault.KILL, 0.08, dice)) {
      boolean all = dice.chance(0.2);
      universe.note(all ? "crashes of all nodes at a boundary" : "crashes of one at a boundary");
      soon(() -> (all ? hosts : List.of(host)).forEach(each -> each.crash(power)));
    }
  }

  private void soon(Runnable fault) {
    universe.time.after(
        dice.between(0, dice.pick(List.of(0L, 2L, 50L)) * MILLI),
        () -> {
          if (!faults.isHealed()) {
            fault.run();
          }
        });
  }
}
