package io.hotshot4j.runtimesim.load;

import static io.hotshot4j.runtimesim.load.LoadNetwork.MILLI;

import io.hotshot4j.runtimesim.load.SweepScenario.Event;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Plays a scenario's events under its load, one at a time, and measures waits and stalls. */
final class SweepRun {
  private static final long LONG_STALL_MILLIS = 60_000;

  private final SweepScenario scenario;
  private final LoadNetwork network;
  private final Dice dice;
  private final SweepClients clients;
  private final long[] lastUnreadyMillis;
  private long pauseEndMillis;
  private long decided;
  private long progressMillis;
  private long longestStallMillis;
  private boolean wasReadyInStall;

  private SweepRun(SweepScenario scenario, LoadNetwork network) {
    this.scenario = scenario;
    this.network = network;
    dice = network.dice.split();
    clients = new SweepClients(scenario, network, dice.split());
    lastUnreadyMillis = new long[network.nodes.size()];
    progressMillis = network.healthyMillis();
    network.nodes.forEach(each -> each.syncMillis = SweepScenario.SYNC_MILLIS);
    long link = scenario.workload.latencyMillis * MILLI;
    network.net.setMostLatencyNanos(link / 5);
    network.net.tap =
        (_, _, frame) -> {
          long paused = Math.max(0, pauseEndMillis - network.millis()) * MILLI;
          network.net.setAddedLatencyNanos(paused + link * 9 / 10);
          return Optional.of(frame);
        };
  }

  static SweepResult run(SweepScenario scenario) {
    try (var network = new LoadNetwork(scenario.seed, scenario.workload)) {
      var run = new SweepRun(scenario, network);
      try {
        run.play();
        // No engine has to wait for a member that has been slowed down.
        return run.result(run.laggards().allMatch(it -> it.diskSlowdown * it.counter.slowdown > 1));
      } catch (Violation e) {
        System.out.println("seed " + scenario.seed + ": " + e.getMessage());
        return run.result(false);
      }
    }
  }

  private void play() {
    clients.start();
    long end = network.millis() + scenario.loadMillis();
    int victim = dice.below(network.nodes.size());
    for (Event event : scenario.events) {
      long gap = dice.between(10_000, scenario.loadMillis() / 5);
      pass(event == Event.FINAL_CRASH ? end - 30_000 - network.millis() : gap);
      apply(event, victim);
    }
    pass(Math.max(30_000, end - network.millis()));
    clients.stop();
    end = network.millis() + Math.max(LONG_STALL_MILLIS + 10_000, scenario.boundMillis());
    while (network.millis() < end
        && (!network.open.isEmpty() || laggards().findAny().isPresent())) {
      pass(100);
    }
  }

  private void apply(Event event, int victim) {
    int members = network.nodes.size();
    LoadNode node = network.nodes.get(victim);
    switch (event) {
      case MEMBER_DOWN -> restart(victim, 20_000);
      case ROLLING_RESTART -> {
        for (int i = 0; i < members; i++) {
          restart(i, 2_000);
        }
      }
      case DATABASE_OUTAGE -> {
        network.databaseBackMillis = network.beginOutage(SweepScenario.OUTAGE_MILLIS);
        pass(SweepScenario.OUTAGE_MILLIS);
      }
      case NETWORK_PAUSE -> {
        pauseEndMillis = network.beginOutage(scenario.pauseMillis);
        pass(scenario.pauseMillis);
      }
      case SLOW_DISK -> {
        node.diskSlowdown = scenario.diskSlowdown;
        node.syncMillis *= scenario.diskSlowdown;
      }
      case SLOW_APPLICATION -> node.counter.slowdown = scenario.applicationSlowdown;
      case FINAL_CRASH -> kill((victim + 1 + dice.below(members - 1)) % members);
    }
  }

  private void kill(int index) {
    network.nodes.get(index).kill();
    clients.onKilled(network.nodes.get(index));
  }

  /** Restarts a member, and waits 3 to 30 s for it to be ready, as an operator would. */
  private void restart(int index, long downMillis) {
    kill(index);
    pass(downMillis);
    network.nodes.get(index).restart();
    for (int i = 0; i < 3 || i < 30 && !network.nodes.get(index).isReady(); i++) {
      pass(1_000);
    }
  }

  /** Lets time pass. A stall is a time in which good transactions wait and none is decided. */
  private void pass(long millis) {
    for (long end = network.millis() + millis; network.millis() < end; ) {
      network.runUntil(Math.min(end, network.millis() + 100));
      long now = network.healthyMillis();
      if (network.open.isEmpty() || network.waits.size() > decided) {
        decided = network.waits.size();
        progressMillis = now;
      }
      long stall = now - progressMillis;
      longestStallMillis = Math.max(longestStallMillis, stall);
      for (int i = 0; stall > 0 && i < lastUnreadyMillis.length; i++) {
        lastUnreadyMillis[i] = network.nodes.get(i).isReady() ? lastUnreadyMillis[i] : now;
        wasReadyInStall |= stall > LONG_STALL_MILLIS && lastUnreadyMillis[i] <= progressMillis;
      }
    }
  }

  /** Returns the running members that are not ready, or have yet to commit a good transaction. */
  private Stream<LoadNode> laggards() {
    return network.nodes.stream()
        .filter(it -> !it.isKilled())
        .filter(it -> !it.isReady() || it.counter.committedHeight < network.lastFilledHeight);
  }

  /** Returns the result, in which an open transaction counts with its wait so far. */
  private SweepResult result(boolean endsReady) {
    List<Long> waits = new ArrayList<>(network.waits);
    network.open.values().forEach(each -> waits.add(network.healthyMillis() - each.millis()));
    waits.sort(null);
    boolean isInTime = network.open.isEmpty() && waits.getLast() <= scenario.boundMillis();
    return new SweepResult(
        scenario.seed,
        isInTime && endsReady,
        waits.get(waits.size() / 2),
        waits.get(waits.size() * 99 / 100),
        longestStallMillis,
        wasReadyInStall,
        endsReady,
        scenario.toString());
  }
}
