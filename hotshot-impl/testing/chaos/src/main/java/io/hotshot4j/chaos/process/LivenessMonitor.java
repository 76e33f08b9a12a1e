package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.ProcessNetwork;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Measures liveness as clients see it, with one {@link LivenessProbe} for each member. Between two
 * attacks it keeps the figures of the healthy members apart from those of the attacked ones.
 */
final class LivenessMonitor {
  private static final long ROUND_MILLIS = 100;

  private final ProcessNetwork network;
  private final Duration limit;
  private final Map<Integer, LivenessProbe> probes = new TreeMap<>();
  private final Set<Integer> hit = new TreeSet<>();

  /** Measures until the trial's clients finish. */
  LivenessMonitor(Trial trial, long seed) {
    this.network = trial.processes;
    this.limit = trial.setup.longestPause();
    for (int node : network.members()) {
      String name = "probe-" + Long.toHexString(seed & 0xffffff) + "-" + node;
      LivenessProbe probe =
          new LivenessProbe(
              network.api(node),
              () -> network.api(network.running().stream().findFirst().orElse(node)),
              () -> network.sequencer(node).pid(),
              System::nanoTime,
              trial.history,
              name);
      probes.put(node, probe);
      trial.clients.repeat(name, ROUND_MILLIS, () -> probe.poll(trial.clients.isFinishing()));
    }
    markDead();
  }

  /** Marks members as attacked, so that they need not be healthy until {@link #next}. */
  void hit(Collection<Integer> nodes) {
    hit.addAll(nodes);
  }

  /** Reports the period since the previous call. All running members then count as healthy. */
  LivenessReport next() {
    // One more complete poll puts each member's current state into this period.
    Map<Integer, Long> before = new TreeMap<>();
    network.running().forEach(node -> before.put(node, find(node).polls()));
    before.forEach((node, polls) ->
        Eventually.until(
            "the probe of node " + node + " polls", () -> find(node).polls() > polls + 1));
    List<ProbeResult> all = probes.values().stream().map(LivenessProbe::take).toList();
    List<ProbeResult> healthy =
        all.stream().filter(result -> !hit.contains(result.node())).toList();
    boolean hasQuorum = healthy.size() >= network.quorum();
    LivenessReport liveness =
        new LivenessReport(
            hasQuorum,
            longest(healthy, ProbeResult::pause),
            longest(healthy, ProbeResult::slowest),
            hasQuorum ? longest(healthy, ProbeResult::unready) : Duration.ZERO,
            longest(all, ProbeResult::idle),
            all.stream().filter(result -> hit.contains(result.node())).toList(),
            limit);
    hit.forEach(node -> find(node).excludePending());
    hit.clear();
    markDead();
    return liveness;
  }

  private void markDead() {
    hit.addAll(network.members());
    hit.removeAll(network.running());
  }

  private LivenessProbe find(int node) {
    return Objects.requireNonNull(probes.get(node));
  }

  private static Duration longest(List<ProbeResult> all, Function<ProbeResult, Duration> what) {
    return all.stream().map(what).max(Comparator.naturalOrder()).orElse(Duration.ZERO);
  }
}
