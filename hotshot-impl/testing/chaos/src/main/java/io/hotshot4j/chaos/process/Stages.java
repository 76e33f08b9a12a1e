package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Hosts;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Four members under load, taken through stages. Each stage reports the longest pause at any node
 * since the stage before, and the paths at its end. One thread.
 */
final class Stages extends Trial {
  /** Longer than the silence after which a connection is given up. */
  static final Duration LONG = Duration.ofSeconds(8);

  static final Duration SHORT = Duration.ofSeconds(4);

  private static final int MEMBERS = 4;
  private static final Duration WARM_UP = Duration.ofSeconds(10);

  final MemberPaths paths = new MemberPaths(processes);

  /** Creates a network without starting it. */
  Stages(Setup setup, Hosts hosts, String... cdnOptions) {
    super(setup, MEMBERS, hosts, false, cdnOptions);
  }

  /** Gives the members the keys, the genesis and the timing, and the options of a transport. */
  void configureWithoutCdn(List<String> transport) {
    List<Path> keys =
        processes.members().stream()
            .map(node -> setup.directory().resolve("key-" + node + ".pem"))
            .toList();
    List<Program> entries =
        keys.stream().map(key -> commands.start("keygen", "--member", key)).toList();
    Path genesis = setup.directory().resolve("genesis.json");
    List<String> define = new ArrayList<>(List.of("genesis", "--out=" + genesis));
    entries.forEach(entry -> define.add(entry.awaitSuccess().outputFile().toString()));
    commands.start("sequencer", define).awaitSuccess();
    for (int node : processes.members()) {
      List<String> options = new ArrayList<>(transport);
      options.addAll(setup.isQuick() ? ProcessNetwork.QUICK_TIMING : List.of());
      options.addAll(List.of("--genesis=" + genesis, "--key=" + keys.get(node - 1)));
      processes.configure(node, options);
      processes.prepare(node, "mark-new-key", "--key=" + keys.get(node - 1));
    }
  }

  /** Starts the members and the load, and measures the network without a fault. */
  void start(String path) {
    start();
    paths.await(path, members());
    warmUp();
    hold("no fault", SHORT, path);
  }

  /** Lets new JVMs compile their code, and leaves their pauses so far out of the next stage. */
  void warmUp() {
    Eventually.pause(WARM_UP.toMillis());
    watchers.takeLongestPauseOfANode();
  }

  /** A stage that lasts for a time, after which all members must use this path. */
  void hold(String what, Duration time, String path) {
    Eventually.pause(time.toMillis());
    end(what, "");
    if (!paths.areAll(path, members())) {
      report.fault(what + ": not all paths are " + path);
    }
  }

  /** A stage that lasts until the running members use this path. */
  void until(String what, String path) {
    Duration time = timed(() -> paths.await(path, members()));
    Eventually.pause(SHORT.toMillis() / 2);
    end(what, " after " + Row.seconds(time));
  }

  /** Ends a stage; the remark follows the paths. */
  void end(String what, String remark) {
    end(what, () -> paths.describe(members()) + remark);
  }

  /** Ends a stage once every running node has decided a new transaction of its own. */
  void end(String what, Supplier<String> remark) {
    running().forEach(this::awaitDecision);
    Duration pause = watchers.takeLongestPauseOfANode();
    report.time(what, "longest pause", pause, setup.longestPause(), remark.get());
  }

  private List<Integer> members() {
    return running().stream().filter(node -> node <= MEMBERS).toList();
  }

  static Duration timed(Runnable action) {
    long begin = System.nanoTime();
    action.run();
    return Duration.ofNanos(System.nanoTime() - begin);
  }
}
