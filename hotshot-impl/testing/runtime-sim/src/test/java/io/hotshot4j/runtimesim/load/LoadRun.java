package io.hotshot4j.runtimesim.load;

import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Violation;
import java.util.List;
import java.util.Optional;

/**
 * One seed: a steady load and a burst, with bad transactions among them. One member may be dead, or
 * its application may hang, or its application, disk or signer may be slow. The run checks that:
 *
 * <ul>
 *   <li>each good transaction is decided in a time that is bounded by the work ahead of it, or in
 *       the same draft;
 *   <li>a quorum's applications stay within {@link #MAX_LAG} blocks of the chain;
 *   <li>no member stops, and in the end the network is idle and its healthy members are ready.
 * </ul>
 */
public final class LoadRun {
  static final int MAX_LAG = 8;

  /** A leader executes a transaction and then the voters do. As much again may be wasted. */
  private static final int WORK_FACTOR = 4;

  /** The blocks that a transaction may wait for besides the work ahead of it. */
  private static final int BLOCKS = 12;

  /** A view whose members disagree on waiting for a slow build lasts 15 s, the time to build. */
  private static final long SLACK_MILLIS = 2 * 15_000;

  /** Less than the time between the blocks of an idle network. */
  private static final long IDLE_MILLIS = 15_000;

  /** The most work that a block should have, by which a backlog's blocks are counted. */
  private static final long BLOCK_WORK_MILLIS = 200;

  private final LoadNetwork network;
  private final Dice dice;
  private final double badShare;
  private long badCostMillis;
  private int badCount;

  /**
   * The work of the burst. A leader is offered all of it, which also delays the transactions at its
   * front, and the others wait for a busy leader several times as long as a block takes.
   */
  private long burstMillis;

  private LoadRun(LoadNetwork network) {
    this.network = network;
    this.dice = network.dice;
    this.badShare = dice.pick(List.of(0.0, 0.01, 0.01, 0.1));
  }

  /** Runs a seed, and returns its violation with the command that replays it. */
  public static Optional<String> violation(long seed) {
    try (var network = new LoadNetwork(seed, Workload.random(Dice.of(~seed)))) {
      try {
        new LoadRun(network).play();
        return Optional.empty();
      } catch (Violation e) {
        return Optional.of(
            ("seed %d: %s: %s%nReplay: mvn -pl :hotshot-runtime-sim -am test -Dtest=LoadRunTest#freshSeeds"
                    + " -Dload.first=%d -Dload.seeds=1 -Dsurefire.failIfNoSpecifiedTests=false")
                .formatted(seed, e.getMessage(), network, seed));
      }
    }
  }

  private void play() {
    int fault = dice.below(6);
    LoadNode last = network.nodes.getLast();
    if (fault == 0) {
      network.killOne();
    } else if (fault == 1) {
      last.hanging.add("onDecide");
    } else if (fault == 2) {
      last.callMillis = dice.pick(List.of(40L, 300L));
    } else if (fault == 3) {
      last.syncMillis = dice.pick(List.of(0L, 100L, 300L));
      last.signMillis = last.syncMillis == 0 ? 100 : 0;
    }
    int healthy = network.nodes.size() - (fault == 1 || fault == 2 ? 1 : 0);
    long pauseMillis = dice.pick(List.of(100L, 250L));
    int burstAt = dice.below(2) * 20;
    for (int i = 0; i < 60; i++) {
      if (i == burstAt) {
        int entry = dice.below(healthy);
        long costMillis = dice.pick(List.of(0L, 10L, 50L));
        for (int left = dice.pick(List.of(0, 100, 500)); left > 0; left--) {
          submit(entry, costMillis);
          burstMillis += costMillis;
        }
      }
      submit(dice.below(healthy), dice.pick(List.of(0L, 1L, 10L)));
      pass(pauseMillis);
    }
    while (!network.open.isEmpty()) {
      pass(100);
    }
    // A slow member has time for only one draft in a turn to find the bad transactions.
    long height = -1;
    for (int i = 0; height != network.height; i++) {
      Violation.unless(i < 30 + (fault == 2 ? badCount : 0), "idle", () -> "blocks do not end");
      height = network.height;
      pass(IDLE_MILLIS);
    }
    pass(network.height * network.workload.commitMillis);
    for (LoadNode each : network.nodes.subList(0, healthy)) {
      Violation.unless(each.engine().readiness().isReady(), "readiness", () -> "not all are ready");
    }
  }

  private void submit(int node, long costMillis) {
    boolean isBad = dice.chance(badShare);
    network.submit(node, isBad ? "bad" : "good", costMillis);
    badCount += isBad ? 1 : 0;
    // Each member finds a bad transaction by itself, with a few drafts.
    badCostMillis += isBad ? network.workload.members * (costMillis + blockMillis()) : 0;
  }

  private long blockMillis() {
    Workload workload = network.workload;
    return workload.commitMillis + 3 * workload.callMillis + 4 * workload.latencyMillis + 20;
  }

  private void pass(long millis) {
    network.pass(millis);
    Violation.unless(
        network.mostLag <= MAX_LAG,
        "lag",
        () -> "a quorum is " + network.mostLag + " blocks behind");
    for (LoadNetwork.Submitted each : network.open.values()) {
      long work = WORK_FACTOR * (each.aheadMillis() + badCostMillis + burstMillis);
      long blocks = BLOCKS + each.aheadMillis() / BLOCK_WORK_MILLIS;
      long allowed = SLACK_MILLIS + work + blocks * blockMillis();
      Violation.unless(
          network.millis() - each.millis() <= allowed,
          "delivery",
          () -> each + " is not decided within " + allowed + " ms");
    }
  }
}
