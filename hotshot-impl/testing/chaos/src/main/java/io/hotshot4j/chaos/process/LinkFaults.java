package io.hotshot4j.chaos.process;

import static io.hotshot4j.chaos.process.MemberPaths.CDN;
import static io.hotshot4j.chaos.process.MemberPaths.DIRECT;

import io.hotshot4j.harness.Eventually;
import java.time.Duration;
import java.util.List;

/**
 * Faults of the link between members 1 and 2, and members that change their address. Member 4 is
 * stopped during the faults, so that every quorum needs both ends of the link.
 *
 * <p>The link is cut, delayed and throttled. Pauses may last 5 s by default, or 10 s when a running
 * member changes its address.
 */
final class LinkFaults {
  private static final List<Integer> PAIR = List.of(1, 2);
  private static final int STOPPED = 4;
  private static final Duration DELAY = Duration.ofMillis(100);

  /** Less than the link carries at the default load. */
  private static final int KILOBITS = 64;

  /** The silence after which a connection is given up, and time to connect again and catch up. */
  private static final Duration MOVE_LIMIT = Duration.ofSeconds(10);

  private final Namespaces hosts;
  private final Stages stages;

  private LinkFaults(Namespaces hosts, Stages stages) {
    this.hosts = hosts;
    this.stages = stages;
  }

  static void run(Setup setup) {
    try (Namespaces hosts = new Namespaces(setup.directory(), true);
        Stages stages = new Stages(setup, hosts)) {
      hosts.create(stages.processes.members());

      stages.start(DIRECT);
      stages.kill(List.of(STOPPED));
      stages.hold("node 4 is stopped", Stages.SHORT, DIRECT);
      LinkFaults faults = new LinkFaults(hosts, stages);
      faults.cut();
      faults.slowDown("1-2 delayed by 100 ms each way", hosts.delay(1, 2, DELAY));
      faults.slowDown("1>2 throttled to " + KILOBITS + " kbit/s", hosts.throttle(1, 2, KILOBITS));
      stages.bringBack(List.of(STOPPED));
      stages.until("node 4 returns", DIRECT);
      faults.move();
      stages.conclude();
    }
  }

  private void cut() {
    Namespaces.Fault forth = hosts.cut(1, 2);
    awaitFallback("1>2 cut");
    forth.end();
    stages.until("1>2 restored", DIRECT);
    Namespaces.Fault both = hosts.split(List.of(1), List.of(2));
    awaitFallback("1>2 and 2>1 cut");
    both.end();
    stages.until("both restored", DIRECT);
  }

  private void awaitFallback(String what) {
    long end = System.nanoTime() + Stages.LONG.toNanos();
    Duration time = Stages.timed(() -> stages.paths.await(CDN, PAIR));
    Eventually.pauseUntil(end);
    stages.end(what, "; noticed after " + Row.seconds(time));
  }

  private void slowDown(String what, Namespaces.Fault fault) {
    Eventually.pause(Stages.LONG.toMillis());
    stages.end(what, "");
    stages.report.line("    " + fault.end());
    stages.until("the link is restored", DIRECT);
  }

  private void move() {
    restartElsewhere(1, "");
    moveWhileRunning(2);
    stages.processes.cdn().kill();
    restartElsewhere(3, ", no CDN");
  }

  /** The node loses all its connections without a word, so its own pause has another limit. */
  private void moveWhileRunning(int node) {
    stages.withdraw(node);
    String address = hosts.move(node);
    Duration time = Stages.timed(() -> stages.awaitDecision(node));
    stages.awaitReady(List.of(node));
    stages.until("node " + node + " moves to " + address + " as it runs", DIRECT);
    stages.report.time(
        "    the node itself",
        "decides again after",
        time,
        MOVE_LIMIT,
        "it must first notice the silence");
  }

  private void restartElsewhere(int node, String remark) {
    stages.kill(List.of(node));
    String address = hosts.move(node);
    stages.bringBack(List.of(node));
    stages.until("node " + node + " restarts at " + address + remark, DIRECT);
  }
}
