package io.hotshot4j.runtimesim;

import io.hotshot4j.runtimesim.node.Host;
import io.hotshot4j.runtimesim.node.Incarnation;
import io.hotshot4j.runtimesim.node.World;
import io.hotshot4j.runtimesim.plan.Shortage;
import io.hotshot4j.runtimesim.plan.Succession;
import io.hotshot4j.sim.kit.VirtualTime;
import java.util.List;

/**
 * The operator of a node that cannot take a raise. It waits for the node's report, then upgrades.
 */
final class Shortages {
  static final String OF_HEAP = "limits: raises held back by a heap";
  static final String OF_TRANSPORT = "limits: raises held back by a transport";

  /** Longer than the short change timeouts, which must not apply to a raise. */
  private static final long WAIT_NANOS = 4_000 * VirtualTime.MILLI;

  private final World world;
  private final Succession succession;
  private final List<Host> hosts;
  private long upgradeNanos = Long.MAX_VALUE;

  Shortages(World world, Succession succession, List<Host> hosts) {
    this.world = world;
    this.succession = succession;
    this.hosts = hosts;
  }

  /** Upgrades the machine once its wait is over, or the chain has outgrown it as a non-member. */
  void tick() {
    succession.shortage().ifPresent(this::lookAfter);
  }

  private void lookAfter(Shortage shortage) {
    Host host = hosts.get(shortage.node());
    long now = world.universe().time.nowNanos();
    if (upgradeNanos == Long.MAX_VALUE && reportsObstacle(host, shortage)) {
      world.universe().note(shortage.isOfHeap() ? OF_HEAP : OF_TRANSPORT);
      upgradeNanos = now + WAIT_NANOS;
    }
    if (now >= upgradeNanos || !shortage.allows(world.latest().limits())) {
      world.universe().log(() -> host.index() + " gets a larger machine");
      succession.endShortage();
      if (shortage.isOfHeap() && !host.isDead()) {
        host.crash(false);
      }
    }
  }

  private static boolean reportsObstacle(Host host, Shortage shortage) {
    Incarnation node = host.node();
    return node != null
        && node.node()
            .epochStatus()
            .change()
            .filter(change -> !shortage.allows(change.limits()) && change.obstacle().isPresent())
            .isPresent();
  }
}
