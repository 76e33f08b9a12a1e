package io.hotshot4j.chaos.process;

import static io.hotshot4j.chaos.process.MemberPaths.DIRECT;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.ScenarioException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Four members under load, each in a namespace, and how soon they decide. One thread. */
final class RoutedNetwork {
  private static final int PEER_PORT = 9000;
  private static final long POLL_MILLIS = 50;

  /** A scenario ends when a wait has taken this many times its limit. */
  private static final int MAX_OVERRUN = 3;

  final Namespaces hosts;
  final Stages stages;

  private RoutedNetwork(Namespaces hosts, Stages stages) {
    this.hosts = hosts;
    this.stages = stages;
  }

  /** Prepares a mesh, runs a scenario that must {@link #start} it, and checks the chains. */
  static void run(Setup setup, boolean hasCdn, Consumer<RoutedNetwork> scenario) {
    try (Namespaces hosts = new Namespaces(setup.directory(), hasCdn);
        Stages stages = new Stages(setup, hosts, "--start-delay=0s")) {
      List<Integer> members = stages.processes.members();
      hosts.create(members);
      if (!hasCdn) {
        String peers =
            members.stream()
                .map(node -> hosts.address(node) + ":" + PEER_PORT)
                .collect(Collectors.joining(","));
        stages.configureWithoutCdn(List.of("--peer-port=" + PEER_PORT, "--peers=" + peers));
      }
      scenario.accept(new RoutedNetwork(hosts, stages));
      stages.conclude();
    }
  }

  void start() {
    stages.start(DIRECT);
  }

  List<Integer> members() {
    return stages.processes.members();
  }

  /** Returns how long it takes until each of these members has decided a new transaction. */
  Duration decide(String stage, Collection<Integer> nodes, Duration limit) {
    Set<Integer> waiting = new TreeSet<>(nodes);
    Map<Integer, Submission> accepted = new HashMap<>();
    return await(
        limit,
        () -> {
          waiting.removeIf(node -> {
            if (!accepted.containsKey(node)) {
              stages.load.submitOnce(node, 0).ifPresent(each -> accepted.put(node, each));
            }
            Submission own = accepted.get(node);
            return own != null && own.isDecided(stages.processes.api(node));
          });
          return waiting.isEmpty();
        },
        () -> stage + ": nodes " + waiting + " have not decided their transactions");
  }

  /**
   * Returns how long it takes until a condition holds.
   *
   * @throws ScenarioException far beyond the limit
   */
  Duration await(Duration limit, BooleanSupplier condition, Supplier<String> failure) {
    long begin = System.nanoTime();
    while (true) {
      boolean isMet = condition.getAsBoolean();
      Duration time = Duration.ofNanos(System.nanoTime() - begin);
      if (isMet) {
        return time;
      }
      if (time.compareTo(limit.multipliedBy(MAX_OVERRUN)) > 0) {
        throw new ScenarioException(
            "%s after %s, and the limit is %s; %s"
                .formatted(
                    failure.get(),
                    Row.seconds(time),
                    Row.seconds(limit),
                    stages.paths.describe(members())));
      }
      Eventually.pause(POLL_MILLIS);
    }
  }
}
