package io.hotshot4j.chaos.process;

import static io.hotshot4j.chaos.process.MemberPaths.DIRECT;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Hosts;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The scenarios in which members that have only {@code --cdn-url} outlive the CDN server. */
final class CdnFaults {
  private CdnFaults() {}

  static void kill(Setup setup) {
    try (Stages stages = new Stages(setup, Hosts.LOOPBACK)) {
      Program cdn = stages.processes.cdn();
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
      stages.conclude();
    }
  }

  static void upgrade(Setup setup, Path earlierLaunchers) {
    try (Stages stages = new Stages(setup, Hosts.LOOPBACK)) {
      ProcessNetwork processes = stages.processes;
      processes.install(earlierLaunchers);
      stages.start();
      stages.warmUp();
      Eventually.pause(Stages.SHORT.toMillis());
      stages.end("the earlier release", () -> "everything passes the CDN server");
      processes.install(Program.launchers());
      for (int node : processes.members()) {
        stages.stop(node);
        stages.bringBack(List.of(node));
        List<Integer> upgraded = processes.members().subList(0, node);
        stages.end(
            "upgrade of node " + node,
            () -> node == 1 ? "no other node is upgraded" : stages.paths.describe(upgraded));
      }
      stages.until("with the earlier CDN server", DIRECT);
      processes.cdn().kill();
      stages.hold("kill -9 of the earlier CDN server", Stages.LONG, DIRECT);
      processes.cdn().start();
      stages.hold("the upgraded CDN server starts", Stages.LONG, DIRECT);
      observe(stages);
      stages.conclude();
    }
  }

  private static void restartAll(Stages stages) {
    List<Integer> all = stages.running();
    stages.kill(all);
    Duration time =
        Stages.timed(() -> {
          stages.bringBack(all);
          all.forEach(stages::awaitDecision);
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

    int observer = stages.processes.add();
    long height = stages.height();
    Duration time =
        Stages.timed(() -> {
          stages.bringBack(List.of(observer));
          stages.awaitDecision(observer);
        });
    stages.end(
        "a new observer at the CDN server",
        () ->
            "it fetched %s blocks and had a transaction decided in %s"
                .formatted(height, Row.seconds(time)));
  }
}
