package io.hotshot4j.examples.chaos.process;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Four members under load, taken through stages. Each stage reports the longest pause at any node
 * since the stage before, and the paths at its end. One thread.
 */
final class Stages implements AutoCloseable {
  /** Longer than the silence after which a connection is given up. */
  static final Duration LONG = Duration.ofSeconds(8);

  static final Duration SHORT = Duration.ofSeconds(4);

  private static final int MEMBERS = 4;
  private static final Duration WARM_UP = Duration.ofSeconds(10);

  final TransportSetup setup;
  final LoadedNetwork network;
  final ProcessNetwork processes;
  final MemberPaths paths;
  final Figures report;

  /** Creates a network without starting it. */
  Stages(TransportSetup setup, Hosts hosts, Figures report) {
    this.setup = setup;
    this.report = report;
    this.processes =
        new ProcessNetwork(
            setup.earlierBin().orElse(setup.bin()),
            setup.directory(),
            MEMBERS,
            -1,
            ProcessNetwork.QUICK,
            List.of(),
            hosts);
    this.network = new LoadedNetwork(processes, new Commands(setup.bin(), setup.directory()));
    this.paths = new MemberPaths(processes);
    Runtime.getRuntime().addShutdownHook(new Thread(network::close, "shutdown"));
  }

  /** Starts the members and the load, and measures the network without a fault. */
  void start(String path) {
    network.start(setup.seed(), setup.rate());
    paths.await(path, members());
    warmUp();
    hold("no fault", SHORT, path);
  }

  /** Lets new JVMs compile their code, and leaves their pauses so far out of the next stage. */
  void warmUp() {
    Eventually.pause(WARM_UP.toMillis());
    network.load.takeLongestPauseOfANode();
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
    network.running().forEach(network::awaitDecision);
    Duration pause = network.load.takeLongestPauseOfANode();
    report.time(what, "longest pause", pause, setup.longestPause(), remark.get());
  }

  /** Stops a node with SIGTERM or kills it, and returns when its process has exited. */
  void stop(int node, boolean isKill) {
    if (!isKill) {
      network.load.withdraw(node);
      processes.sequencer(node).stop();
    }
    network.kill(List.of(node));
    network.awaitExit(List.of(node));
  }

  /** Starts nodes, and returns when they have caught up. */
  void bringBack(List<Integer> nodes) {
    network.launch(nodes);
    network.awaitReady(nodes);
  }

  private List<Integer> members() {
    return network.running().stream().filter(node -> node <= MEMBERS).toList();
  }

  /** Ends the load and checks that nothing accepted is lost. */
  void check() {
    report.line(network.check());
  }

  static Duration timed(Runnable action) {
    long begin = System.nanoTime();
    action.run();
    return Duration.ofNanos(System.nanoTime() - begin);
  }

  @Override
  public void close() {
    network.close();
  }
}
