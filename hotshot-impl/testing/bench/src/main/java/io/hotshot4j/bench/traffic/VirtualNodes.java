package io.hotshot4j.bench.traffic;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.runtime.internal.NodeRuntime;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.SimScheduling;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.sim.kit.Dice;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** Starts and runs whole nodes in one thread and in virtual time. Their work takes no time. */
final class VirtualNodes {
  private static final long MOST_EVENTS = 100_000_000;

  final Universe universe;
  private final Dice dice;
  private final List<HotShotNode> nodes = new ArrayList<>();

  VirtualNodes(Dice dice) {
    this.dice = dice;
    universe = new Universe(dice.split(), null);
    universe.faults.heal();
  }

  /** Starts one more node, whose scheduling the caller may wrap. */
  void start(NodeComponents parts, UnaryOperator<Scheduling> wrap) {
    int index = nodes.size();
    SimScheduling scheduling =
        new SimScheduling(universe, dice.split(), new NodeClock(universe, dice.split()), 0);
    Scheduling wrapped = wrap.apply(scheduling);
    scheduling.onHostThread("start-" + index, () -> nodes.add(NodeRuntime.start(parts, wrapped)));
    run(() -> nodes.size() > index, "node " + index + " started");
  }

  /** Runs until a condition holds. */
  void run(BooleanSupplier done, String what) {
    long limit = universe.time.events() + MOST_EVENTS;
    while (!done.getAsBoolean()) {
      if (!universe.time.runNext() || universe.time.events() > limit) {
        throw new IllegalStateException("The simulation stopped before " + what);
      }
    }
  }

  void runFor(long nanos) {
    long end = nowNanos() + nanos;
    universe.time.at(end, () -> {});
    run(() -> nowNanos() >= end, "its end");
  }

  long nowNanos() {
    return universe.time.nowNanos();
  }

  /** The nodes in the order in which they were started. */
  List<HotShotNode> all() {
    return List.copyOf(nodes);
  }
}
