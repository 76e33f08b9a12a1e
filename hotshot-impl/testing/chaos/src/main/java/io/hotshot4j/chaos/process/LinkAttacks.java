package io.hotshot4j.chaos.process;

import io.hotshot4j.chaos.proxy.ChaosProxy;
import io.hotshot4j.chaos.proxy.Conditions;
import io.hotshot4j.chaos.proxy.Direction;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.ScenarioException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * What can be done to the connections between nodes and CDN server; needs a network with proxies.
 * Each attack waits until it has shown its effect, checks what the rest does meanwhile, heals, and
 * ends with every node deciding again.
 */
final class LinkAttacks {
  /** Reconnecting waits 50 ms at least, soon seconds: far more attempts than this are a storm. */
  private static final int MAX_ATTEMPTS_PER_SECOND = 12;

  private final Trial trial;
  private final ProcessNetwork network;
  private final Attacks attacks;

  LinkAttacks(Attacks attacks) {
    this.attacks = attacks;
    this.trial = attacks.trial;
    this.network = trial.processes;
  }

  /** Everything takes longer, for all. */
  void delay(Duration min, Duration more) {
    List<Integer> hit = network.members();
    on(hit, proxy -> proxy.conditions(Conditions.NONE.withDelay(min, more)));
    trial.awaitProgress("with delays");
    heal("delay and jitter", hit, "progresses");
  }

  /** One node has hardly any bandwidth. */
  void throttle(long bytesPerSecond) {
    List<Integer> hit = attacks.anyOf(1);
    on(hit, proxy -> proxy.conditions(Conditions.NONE.withRate(bytesPerSecond)));
    trial.awaitProgress("with throttled " + hit, attacks.rest(hit));
    heal("throttle to " + bytesPerSecond + " bytes/s", hit, "progresses");
  }

  /** Nothing passes for some nodes, and nothing is lost. */
  void stall(int count) {
    List<Integer> hit = attacks.anyOf(count);
    on(hit, proxy -> proxy.conditions(Conditions.NONE.withStall(true)));
    String meanwhile = attacks.meanwhile("with stalled " + hit, hit);
    heal("stall", hit, meanwhile);
  }

  /** Every connection is ended, again and again. */
  void cut(int times, boolean reset) {
    List<Integer> hit = network.members();
    for (int i = 0; i < times; i++) {
      on(hit, proxy -> proxy.cut(reset));
      trial.awaitProgress("after cut " + (i + 1));
    }
    heal(times + " cuts" + (reset ? ", resets" : ""), hit, "progresses");
  }

  /** Both ways are swallowed and nobody is told; the silence has to be noticed. */
  void halfOpen(int count) {
    List<Integer> hit = attacks.anyOf(count);
    Map<Integer, Integer> before = accepted(hit);
    on(hit, proxy -> proxy.conditions(Conditions.NONE.withSwallow(true)));
    String meanwhile = attacks.meanwhile("with half-open " + hit, hit);
    awaitNewConnections(before, "half-open");
    for (int node : hit) {
      Eventually.until(
          "node " + node + " reports not ready on a half-open connection",
          () -> !network.api(node).isReady());
    }
    heal("half-open", hit, meanwhile);
  }

  /** One way is swallowed, the other is not. */
  void oneWay(Direction direction) {
    List<Integer> hit = attacks.anyOf(1);
    Map<Integer, Integer> before = accepted(hit);
    on(hit, proxy -> proxy.conditions(direction, Conditions.NONE.withSwallow(true)));
    trial.awaitProgress("with one direction of " + hit + " dropped", attacks.rest(hit));
    awaitNewConnections(before, "one-way");
    String lost = direction == Direction.TO_SERVER ? "to the CDN" : "from the CDN";
    heal("drop all traffic " + lost, hit, "progresses");
  }

  /**
   * Bits flip. What is damaged must not be believed: the connection goes, and comes again. Only a
   * transaction on its way between nodes may become another one, see {@link
   * io.hotshot4j.chaos.history.History#allowStrangers}.
   */
  void corrupt(double perByte) {
    List<Integer> hit = attacks.anyOf(1);
    Map<Integer, Integer> before = accepted(hit);
    trial.history.allowStrangers();
    on(hit, proxy -> proxy.conditions(Conditions.NONE.withCorruption(perByte)));
    awaitNewConnections(before, "corrupted");
    trial.awaitProgress("with corrupted " + hit, attacks.rest(hit));
    heal("corruption, " + perByte + " per byte", hit, "progresses");
  }

  /** Connections are accepted and closed at once; the node must not hammer. */
  void acceptThenClose() {
    List<Integer> hit = attacks.anyOf(1);
    Map<Integer, Integer> before = accepted(hit);
    long begin = System.nanoTime();
    on(hit, proxy -> proxy.shortLives(Duration.ZERO, false));
    on(hit, proxy -> proxy.cut(false));
    awaitNewConnections(before, "closed");
    trial.awaitProgress("with refused " + hit, attacks.rest(hit));
    requireFewAttempts(before, System.nanoTime() - begin);
    heal("accept, then close", hit, "progresses");
  }

  /** All connections of all nodes break within moments, for a while. */
  void storm(Duration longestLife, Duration time) {
    List<Integer> hit = network.members();
    long files = network.cdn().openFiles();
    long end = System.nanoTime() + time.toNanos();
    on(hit, proxy -> proxy.shortLives(longestLife, true));
    while (System.nanoTime() < end) {
      on(hit, proxy -> proxy.cut(true));
      Eventually.pause(longestLife.toMillis());
    }
    heal("reconnect storm", hit, "-");
    Eventually.until(
        "the CDN server closes the storm's connections; it had " + files + " files open before",
        () -> network.cdn().openFiles() <= files + 2L * hit.size());
  }

  private void on(List<Integer> nodes, Consumer<ChaosProxy> action) {
    attacks.hit(nodes);
    nodes.forEach(node -> action.accept(trial.proxy(node)));
  }

  private Map<Integer, Integer> accepted(List<Integer> nodes) {
    Map<Integer, Integer> accepted = new TreeMap<>();
    nodes.forEach(node -> accepted.put(node, trial.proxy(node).accepted()));
    return accepted;
  }

  private void awaitNewConnections(Map<Integer, Integer> before, String what) {
    before.forEach((node, count) ->
        Eventually.until(
            "node " + node + " replaces its " + what + " connection",
            () -> trial.proxy(node).accepted() > count));
  }

  private void requireFewAttempts(Map<Integer, Integer> before, long nanos) {
    long max = 10 + MAX_ATTEMPTS_PER_SECOND * nanos / 1_000_000_000L;
    before.forEach((node, count) -> {
      int attempts = trial.proxy(node).accepted() - count;
      if (attempts > max) {
        throw new ScenarioException(
            "node " + node + " made too many connection attempts: " + attempts);
      }
    });
  }

  private void heal(String what, List<Integer> hit, String meanwhile) {
    network.members().forEach(node -> trial.proxy(node).heal());
    Duration resumed = trial.awaitProgress("after " + what + " of " + hit);
    attacks.done(what, hit, meanwhile, resumed);
  }
}
