package io.hotshot4j.sim.world;

import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.core.Input;
import io.hotshot4j.sim.disk.SimDisk;
import io.hotshot4j.sim.internal.pacing.TimeScale;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.net.SimNetwork;
import io.hotshot4j.sim.plan.FaultKind;
import io.hotshot4j.sim.plan.FaultPlan;
import io.hotshot4j.sim.plan.Role;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Starts and kills nodes, and notifies them when peers go online or offline. */
public final class Cluster {
  private static final int NOBODY = -1;
  private static final double MAX_CRASHES_PER_EFFECT = 0.001;
  private static final int BOUNDARY_CRASH_FACTOR = 10;

  private final World world;
  private final Dice dice;
  private final Dice crashes;
  private final long[] diskDelay;
  private final boolean[] dead;
  private final long[][] noticed;
  private final long[] plannedStarts;
  private final Map<Integer, SimDisk.Image> images = new HashMap<>();
  private final BitSet wiped = new BitSet();

  /** The later members that have not been set up yet. Until then they count as dead. */
  private final BitSet planned = new BitSet();

  private final int[] saidToBeGone;
  private @Nullable SimNetwork network;
  private @Nullable IntFunction<Mouth> mouths;
  private boolean healed;

  public Cluster(World world, Dice dice) {
    this.world = world;
    this.dice = dice;
    this.crashes = dice.split();
    this.diskDelay = new long[world.nodes.size()];
    this.dead = new boolean[world.nodes.size()];
    this.noticed = new long[world.nodes.size()][world.nodes.size()];
    this.plannedStarts = new long[world.nodes.size()];
    this.saidToBeGone = new int[world.nodes.size()];
    Arrays.fill(saidToBeGone, NOBODY);
    for (SimNode node : world.nodes.subList(world.config.nodes(), world.nodes.size())) {
      if (!world.scenario.isObserver(node.index)) {
        plan(node);
      }
    }
  }

  /** A later member may have no safety record, and may be set up only when its turn is near. */
  private void plan(SimNode node) {
    if (dice.chance(0.5)) {
      node.disk.wipe();
      wiped.set(node.index);
    }
    if (dice.chance(0.85)) {
      planned.set(node.index);
      dead[node.index] = true;
    }
  }

  /**
   * Sets up and starts the nodes that are members of the epoch after this one for the first time.
   */
  public void prepareChange(Membership membership) {
    for (NextEpoch next : world.changesAfter(membership).stream().limit(1).toList()) {
      for (SimNode node : world.nodes(next.committee())) {
        if (planned.get(node.index)) {
          planned.clear(node.index);
          dead[node.index] = false;
          startLater(node, dice.between(0, world.scenario.mostLatencyNanos));
          if (world.isScripted(node.index)) {
            world.nodes.forEach(other -> notice(other, node, true));
          }
        }
      }
    }
  }

  /**
   * A node has seen a certified block of a new epoch. It may shut down if it has no further part.
   */
  void mayLeave(SimNode node, Membership begun) {
    boolean needed =
        world.scenario.isObserver(node.index)
            || world.seat(begun, node) >= 0
            || world.changesAfter(begun).stream()
                .anyMatch(next -> next.committee().indexOf(node.key).isPresent());
    if (!needed && world.plan.has(FaultKind.DEPARTURE)) {
      world.plan.count(FaultKind.DEPARTURE);
      bury(node);
    }
  }

  /** Sets the network that carries the ends of epochs. */
  public void carryEndsBy(SimNetwork by) {
    network = by;
  }

  /** Sends ends of epochs, which need not be valid, to a node. */
  public void sendEnds(SimNode from, SimNode to, List<EpochEnd> ends) {
    post(from, to, peer -> peer.onEnds(from, ends));
  }

  void post(SimNode from, SimNode to, Consumer<Handover> arrival) {
    Objects.requireNonNull(network)
        .post(
            from.index,
            to.index,
            () -> {
              Incarnation running = to.running();
              if (running != null) {
                running.whenAwake(() -> arrival.accept(running.handover()));
              }
            });
  }

  public void connect(IntFunction<Mouth> by) {
    mouths = by;
  }

  /** Starts a node that is down. */
  public void start(SimNode node) {
    if (node.isUp() || dead[node.index] || world.isScripted(node.index)) {
      return;
    }
    if (node.disk.isFull()) {
      startLater(node, TimeScale.nanos(world.scenario.viewTimeoutNanos));
      return;
    }
    Mouth mouth = Objects.requireNonNull(mouths).apply(node.index);
    Incarnation incarnation;
    try {
      incarnation = new Incarnation(world, node, mouth, this, dice.split());
    } catch (RuntimeException e) {
      if (!world.byzantine.get(node.index)) {
        throw e;
      }
      // Failure policy: what a lying disk has left may be no state at all. That node is gone.
      world.log(() -> node.index + " cannot start: " + e);
      dead[node.index] = true;
      return;
    }
    node.runs(incarnation);
    world.time.after(0, () -> incarnation.step(new Input.Started()));
    for (SimNode other : world.nodes) {
      if (other != node && isReachable(other)) {
        notice(node, other, true);
        notice(other, node, true);
      }
    }
  }

  /** Kills a running node. It restarts after the given time unless it is to stay down. */
  public void crash(SimNode node, long downNanos) {
    kill(node);
    startLater(node, downNanos);
  }

  /** Starts a node after a while, unless something else was decided about it meanwhile. */
  private void startLater(SimNode node, long nanos) {
    long mine = ++plannedStarts[node.index];
    world.time.after(
        nanos,
        () -> {
          if (plannedStarts[node.index] == mine) {
            start(node);
          }
        });
  }

  private void kill(SimNode node) {
    Incarnation running = node.running();
    if (running == null) {
      return;
    }
    world.log(() -> node.index + " dies");
    running.die();
    node.runs(null);
    world.trace.add(node.index);
    damage(node);
    world.checkers.delivery.onCrash(node.index);
    for (SimNode other : world.nodes) {
      if (other != node) {
        notice(other, node, false);
      }
    }
  }

  /** Applies a power failure to the disk. */
  private void damage(SimNode node) {
    FaultPlan plan = world.plan;
    boolean torn =
        node.disk.unsyncedWrites() > 0 && plan.strikes(FaultKind.TORN_TAIL, 0.7, crashes);
    if (node.disk.crash(crashes, torn || plan.has(FaultKind.LOST_TAIL)) > 0
        && plan.has(FaultKind.LOST_TAIL)) {
      plan.count(FaultKind.LOST_TAIL);
    }
    if (!healed
        && world.scenario.doomed.get(node.index)
        && plan.strikes(FaultKind.CORRUPT_RECORD, 0.3, crashes)) {
      world.log(() -> node.index + " finds its disk corrupted");
      dead[node.index] = true;
    }
    if (world.role(node.index) == Role.BAD_DISK) {
      SimDisk.Image image = images.get(node.index);
      if (image != null && plan.strikes(FaultKind.ROLLBACK, 0.7, crashes)) {
        node.disk.restore(image);
      } else if (image == null || crashes.chance(0.5)) {
        images.put(node.index, node.disk.image());
      }
    }
  }

  /** Kills a node if it is running, wipes its disk, and restarts it after the given time. */
  public void wipe(SimNode node, long downNanos) {
    kill(node);
    world.log(() -> node.index + " loses its disk");
    node.disk.wipe();
    wiped.set(node.index);
    world.checkers.onWiped(node.index);
    startLater(node, downNanos);
  }

  /** Returns whether a node's disk has ever been wiped. */
  public boolean wasWiped(int node) {
    return wiped.get(node);
  }

  /** Kills a node permanently. */
  public void bury(SimNode node) {
    planned.clear(node.index);
    dead[node.index] = true;
    kill(node);
  }

  public boolean isDead(int node) {
    return dead[node];
  }

  /** Whether the node dies right here, between two effects. */
  boolean strikesDown(Incarnation incarnation) {
    if (healed || !world.plan.strikes(FaultKind.CRASH, mostCrashes(incarnation), crashes)) {
      return false;
    }
    long longest =
        crashes.pick(List.of(0L, 1L, 4L)) * TimeScale.nanos(world.scenario.viewTimeoutNanos);
    crash(incarnation.node(), crashes.between(0, longest));
    return true;
  }

  /**
   * A disk that lies shows it after a crash only. In a large network a restart has so many effects
   * that each would lead to another. The steps between two epochs are few, so they get more.
   */
  private double mostCrashes(Incarnation incarnation) {
    boolean lies = world.role(incarnation.node().index) == Role.BAD_DISK;
    double members = world.config.nodes();
    double most = MAX_CRASHES_PER_EFFECT * Math.min(1, 50 / (members * members));
    return (lies ? 5 * most : most)
        * (incarnation.handover().isAtBoundary() ? BOUNDARY_CRASH_FACTOR : 1);
  }

  public boolean isHealed() {
    return healed;
  }

  /** Notifies a node that a peer went online or offline. Notifications arrive in order. */
  public void notice(SimNode node, SimNode about, boolean present) {
    Incarnation running = node.running();
    if (running != null) {
      long delay = dice.between(0, 2 * world.scenario.mostLatencyNanos);
      long[] last = noticed[node.index];
      last[about.index] = Math.max(last[about.index] + 1, world.time.nowNanos() + delay);
      boolean told = present && saidToBeGone[node.index] != about.index;
      world.time.at(last[about.index], () -> running.step(new Input.PeerChanged(about.peer, told)));
    }
  }

  /** Makes a node see a peer as offline from now on, whatever the peer's real state. */
  public void stickAbsence(SimNode node, SimNode about) {
    if (node != about) {
      saidToBeGone[node.index] = about.index;
      notice(node, about, false);
    }
  }

  /** Returns whether any node permanently sees a peer as offline. */
  public boolean isPresenceStuck() {
    return Arrays.stream(saidToBeGone).anyMatch(about -> about != NOBODY);
  }

  public boolean isReachable(SimNode node) {
    return node.isUp() || world.isScripted(node.index) && !dead[node.index];
  }

  long diskLatency(int node) {
    return dice.between(1_000, world.scenario.diskLatencyNanos) + diskDelay[node];
  }

  long diskDelay(int node) {
    return diskDelay[node];
  }

  public void slowDisk(int node, long nanos) {
    diskDelay[node] = nanos;
  }

  /** Stops injecting faults and notifies every node of its peers' real state. */
  public void heal() {
    healed = true;
    Arrays.fill(diskDelay, 0);
    for (SimNode node : world.nodes) {
      node.disk.fill(false);
      node.setWallClock(0);
      start(node);
    }
    for (SimNode node : world.nodes) {
      for (SimNode other : world.nodes) {
        if (node != other) {
          notice(node, other, isReachable(other));
        }
      }
    }
  }
}
