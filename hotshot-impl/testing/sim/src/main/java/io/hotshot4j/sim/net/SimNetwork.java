package io.hotshot4j.sim.net;

import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.sim.internal.pacing.TimeScale;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.sim.plan.FaultKind;
import io.hotshot4j.sim.plan.FaultPlan;
import io.hotshot4j.sim.plan.Scenario;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** An unreliable simulated network whose traffic the adversary can observe. */
public final class SimNetwork {
  private static final double BURST_LOSS = 0.95;

  private final VirtualTime time;
  private final Scenario scenario;
  private final FaultPlan plan;
  private final Dice dice;
  private final int nodes;
  private final BitSet blocked = new BitSet();
  private final BitSet broken = new BitSet();
  private final long[] slowness;
  private final long[] linkSlowness;
  private final long[] burstUntil;
  private final long[] cloggedUntil;
  private final Deliver deliver;
  private final Tap tap;
  private int filteredNode = -1;
  private Class<?> filteredKind = Message.class;
  private boolean silent;
  private boolean healed;
  private long era;

  /** Delivers a message to a node. */
  public interface Deliver {
    void deliver(int from, int to, Message message);
  }

  /** Observes every message that honest nodes send, and may drop it. */
  public interface Tap {
    void hear(int from, Message message);

    boolean drops(int to, Message message);
  }

  public SimNetwork(
      VirtualTime time,
      Scenario scenario,
      FaultPlan plan,
      Dice dice,
      int nodes,
      Deliver deliver,
      Tap tap) {
    this.time = time;
    this.scenario = scenario;
    this.plan = plan;
    this.dice = dice;
    this.nodes = nodes;
    this.slowness = new long[nodes];
    this.linkSlowness = new long[nodes * nodes];
    this.burstUntil = new long[nodes * nodes];
    this.cloggedUntil = new long[nodes];
    this.deliver = deliver;
    this.tap = tap;
  }

  /** Sends a message to all other nodes. */
  public void broadcast(int from, Message message) {
    hear(from, message);
    for (int to = 0; to < nodes; to++) {
      if (to != from) {
        carry(from, to, message);
      }
    }
  }

  /** Sends a message to one node. */
  public void send(int from, int to, Message message) {
    hear(from, message);
    carry(from, to, message);
  }

  /** Shows a message to the listeners without delivering it. */
  public void hear(int from, Message message) {
    tap.hear(from, message);
  }

  /** Returns the number of nodes. */
  public int nodes() {
    return nodes;
  }

  /** Sends a message to one node after the given delay, bypassing the listeners. */
  public void sendLater(int from, int to, Message message, long delayNanos) {
    time.after(delayNanos, () -> carry(from, to, message));
  }

  /** Sends something that is not a {@link Message}, under the same faults, and runs its arrival. */
  public void post(int from, int to, Runnable arrival) {
    carry(from, to, null, arrival);
  }

  private void carry(int from, int to, Message message) {
    carry(from, to, message, () -> deliver.deliver(from, to, message));
  }

  private void carry(int from, int to, @Nullable Message message, Runnable arrival) {
    if (healed) {
      schedule(arrival, latency(from, to));
      return;
    }
    int link = from * nodes + to;
    if (blocked.get(link)
        || broken.get(link)
        || burstUntil[link] > time.nowNanos() && dice.chance(BURST_LOSS)
        || silent && (message instanceof Vote || message instanceof Timeout)
        || message != null && tap.drops(to, message)
        || to == filteredNode && filteredKind.isInstance(message) && count()
        || plan.strikes(FaultKind.LOSS, 0.4, dice)) {
      return;
    }
    long delay = latency(from, to) + linkSlowness[link];
    long clogged = Math.max(cloggedUntil[from], cloggedUntil[to]) - time.nowNanos();
    delay = Math.max(delay, clogged);
    if (plan.strikes(FaultKind.REORDER, 0.3, dice)) {
      delay += dice.between(0, TimeScale.nanos(scenario.viewTimeoutNanos) / 4);
    }
    if (plan.strikes(FaultKind.DELAY, 0.1, dice)) {
      delay += (long) (TimeScale.nanos(scenario.viewTimeoutNanos) / (0.05 + dice.unit()));
    }
    schedule(arrival, delay);
    if (plan.strikes(FaultKind.DUPLICATION, 0.3, dice)) {
      schedule(arrival, delay + dice.between(0, TimeScale.nanos(scenario.viewTimeoutNanos)));
    }
  }

  private boolean count() {
    plan.count(FaultKind.SELECTIVE_LOSS);
    return true;
  }

  private void schedule(Runnable arrival, long delay) {
    long sentIn = era;
    time.after(
        delay,
        () -> {
          if (sentIn == era) {
            arrival.run();
          }
        });
  }

  private long latency(int from, int to) {
    return dice.between(scenario.leastLatencyNanos, scenario.mostLatencyNanos)
        + slowness[from]
        + slowness[to];
  }

  /** Cuts the links between the given nodes and all others. */
  public void partition(BitSet side) {
    blocked.clear();
    for (int from = 0; from < nodes; from++) {
      for (int to = 0; to < nodes; to++) {
        blocked.set(from * nodes + to, side.get(from) != side.get(to));
      }
    }
  }

  /** Drops all inbound or all outbound messages of a node. */
  public void cutOneWay(int node, boolean inbound) {
    for (int other = 0; other < nodes; other++) {
      blocked.set(inbound ? other * nodes + node : node * nodes + other);
    }
  }

  /** Cuts a single link in both directions. */
  public void breakLink(int one, int other) {
    broken.set(one * nodes + other);
    broken.set(other * nodes + one);
  }

  /** Restores all links that were cut individually. */
  public void mendLinks() {
    broken.clear();
  }

  /** Makes a link drop nearly all messages for the given time. */
  public void burst(int from, int to, long nanos) {
    burstUntil[from * nodes + to] = time.nowNanos() + nanos;
  }

  /** Adds a delay to a link; 0 removes it. */
  public void slowLink(int from, int to, long nanos) {
    linkSlowness[from * nodes + to] = nanos;
  }

  /** Holds back all messages to and from a node for the given time. */
  public void clog(int node, long nanos) {
    cloggedUntil[node] = time.nowNanos() + nanos;
  }

  /** Drops messages of one type to one node. A negative node index removes the filter. */
  public void filter(int node, Class<?> kind) {
    filteredNode = node;
    filteredKind = kind;
  }

  public void slowDown(int node, long nanos) {
    slowness[node] = nanos;
  }

  public void unblock() {
    blocked.clear();
  }

  /** Drops all further votes and timeouts, so that each node knows only its own. */
  public void silence() {
    silent = true;
  }

  /** Drops all messages in flight. */
  public void dropInFlight() {
    era++;
  }

  /** Ends all faults, so that every further message arrives promptly. */
  public void heal() {
    healed = true;
    blocked.clear();
    Arrays.fill(slowness, 0);
    filteredNode = -1;
  }
}
