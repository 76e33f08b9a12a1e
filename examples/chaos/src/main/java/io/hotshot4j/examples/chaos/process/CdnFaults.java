package io.hotshot4j.examples.chaos.process;

import static io.hotshot4j.examples.chaos.process.MemberPaths.DIRECT;

import java.time.Duration;
import java.util.List;

/** The scenarios in which members that have only {@code --cdn-url} outlive the CDN server. */
final class CdnFaults {
  private CdnFaults() {}

  static void kill(TransportSetup setup, Figures report) {
    try (Stages stages = new Stages(setup, Hosts.LOOPBACK, report)) {
      Program cdn = stages.processes.cdn();
      cdn.start();
      stages.start(DIRECT);
      cdn.pause();
      stages.hold("SIGSTOP of the CDN server", Stages.LONG, DIRECT);
      cdn.resume();
      stages.hold("SIGCONT of the CDN server", Stages.LONG, DIRECT);
      cdn.kill();
      stages.hold("kill -9 of the CDN server", Stages.LONG, DIRECT);
      restartAll(stages);
      cdn.start();
      stages.hold("the CDN server returns", Stages.LONG, DIRECT);
      observe(stages);
      stages.check();
    }
  }

  static void upgrade(TransportSetup setup, Figures report) {
    try (Stages stages = new Stages(setup, Hosts.LOOPBACK, report)) {
      ProcessNetwork processes = stages.processes;
      processes.cdn().start();
      stages.network.start(setup.seed(), setup.rate());
      stages.warmUp();
      Eventually.pause(Stages.SHORT.toMillis());
      stages.end("the earlier release", () -> "everything passes the CDN server");
      processes.install(setup.bin());
      for (int node : processes.members()) {
        stages.stop(node, false);
        processes.configure(node, List.of());
        stages.bringBack(List.of(node));
        List<Integer> upgraded = processes.members().subList(0, node);
        stages.end(
            "upgrade of node " + node,
            () -> node == 1 ? "no other node is upgraded" : stages.paths.describe(upgraded));
      }
      stages.until("with the earlier CDN server", DIRECT);
      processes.cdn().kill();
      stages.hold("kill -9 of the earlier CDN server", Stages.LONG, DIRECT);
      processes.configureCdn();
      processes.cdn().start();
      stages.hold("the upgraded CDN server starts", Stages.LONG, DIRECT);
      observe(stages);
      stages.check();
    }
  }

  private static void restartAll(Stages stages) {
    List<Integer> all = stages.network.running();
    stages.network.kill(all);
    stages.network.awaitExit(all);
    Duration time =
        Stages.timed(
            () -> {
              stages.bringBack(all);
              all.forEach(stages.network::awaitDecision);
            });
    stages.report.line(
        "kill -9 of all members: without the CDN server, all decide again after "
            + Row.seconds(time)
            + ", including the start of their JVMs");
    stages.paths.await(DIRECT, all);
    stages.warmUp();
    stages.hold("restarted without the CDN server", Stages.SHORT, DIRECT);
  }

  /** Members admit no observers by default, so this one depends on the CDN server. */
  private static void observe(Stages stages) {
    LoadedNetwork network = stages.network;
    int observer = stages.processes.add(List.of());
    long height = network.height();
    Duration time =
        Stages.timed(
            () -> {
              stages.bringBack(List.of(observer));
              network.awaitDecision(observer);
            });
    stages.end(
        "a new observer at the CDN server",
        () ->
            "it fetched %s blocks and had a transaction decided in %s"
                .formatted(height, Row.seconds(time)));
  }
}
