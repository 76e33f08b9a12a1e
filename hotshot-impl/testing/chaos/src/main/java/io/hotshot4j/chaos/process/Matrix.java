package io.hotshot4j.chaos.process;

import io.hotshot4j.chaos.proxy.Direction;
import io.hotshot4j.harness.Hosts;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.ScenarioException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/** The rounds of {@code restart-matrix}: all attacks, or some of them on each member in turn. */
public final class Matrix {
  private static final Duration PAUSE = Duration.ofSeconds(10);
  private static final int CRASHES = 6;

  private final Figures report;
  private final Attacks attacks;
  private final LinkAttacks links;
  private final List<Row> rows = new ArrayList<>();

  private Matrix(Trial trial, int observers) {
    this.report = trial.report;
    this.attacks = new Attacks(trial, observers, this::note);
    this.links = new LinkAttacks(attacks);
  }

  /**
   * Starts a network, runs rounds on it, and prints their rows.
   *
   * @param oneByOne the attacks on each member in turn; empty for the whole matrix
   * @param isDue whether to run the round with this number
   * @throws ScenarioException if the network does not do what it must
   */
  public static void run(
      Setup setup, int size, int observers, List<MemberAttack> oneByOne, IntPredicate isDue) {
    try (Trial trial = new Trial(setup, size, Hosts.LOOPBACK, true)) {
      trial.useProxies();
      long begin = System.nanoTime();
      new Matrix(trial, observers).run(oneByOne, isDue, begin);
    }
  }

  private void run(List<MemberAttack> oneByOne, IntPredicate isDue, long begin) {
    List<String> skipped = new ArrayList<>();
    oneByOne.forEach(each ->
        each.obstacle().ifPresent(why -> skipped.add("skipped " + each.code() + ": " + why)));
    skipped.forEach(report::line);
    List<MemberAttack> possible =
        oneByOne.stream().filter(each -> each.obstacle().isEmpty()).toList();
    try {
      for (int round = 1; isDue.test(round); round++) {
        long height = oneByOne.isEmpty() ? round() : new MemberAttacks(attacks).run(possible);
        report.line("round " + round + ": all nodes have the same chain, height " + height);
      }
    } catch (ScenarioException e) {
      ProcessNetwork network = attacks.trial.processes;
      network
          .members()
          .forEach(n -> report.line("log of node " + n + ":\n" + network.sequencer(n).tail()));
      throw e;
    } finally {
      report.line("");
      report.line(Row.heading());
      rows.forEach(row -> report.line(row.line()));
      skipped.forEach(report::line);
      long seconds = Duration.ofNanos(System.nanoTime() - begin).toSeconds();
      report.line(attacks.trial.history.summary() + ", in " + seconds + " s");
    }
  }

  private void note(Row row) {
    rows.add(row);
    report.line(row.line());
    row.liveness().answers().forEach(report::line);
    row.faults().forEach(report::line);
    row.faults().forEach(report::fault);
  }

  /** Runs all attacks, with a check between the parts, and returns the common height. */
  private long round() {
    int size = attacks.trial.processes.members().size();
    int tolerated = attacks.trial.processes.tolerated();
    attacks.useTransport(true); // The proxies see only what passes the CDN server.
    breakCdn();
    breakLinks(tolerated);
    attacks.check();
    attacks.useTransport(false);
    Attacks.counts(size).forEach(attacks::killAndRestart);
    attacks.check();
    if (tolerated > 0) {
      attacks.killForEver(tolerated);
      Attacks.counts(size).stream()
          .filter(count -> count <= size - tolerated)
          .forEach(attacks::killAndRestart);
      attacks.check();
      attacks.revive();
    }
    attacks.rollingRestart();
    attacks.staggeredRestart();
    attacks.crashLoop(CRASHES);
    attacks.check();
    breakCdn();
    attacks.pause(1, PAUSE);
    attacks.pause(Math.max(1, tolerated), PAUSE);
    return attacks.check();
  }

  private void breakCdn() {
    attacks.killCdn();
    attacks.reviveCdn();
    attacks.pauseCdn(PAUSE);
  }

  private void breakLinks(int tolerated) {
    links.delay(Duration.ofMillis(20), Duration.ofMillis(30));
    links.throttle(4_000);
    List.of(1, tolerated + 1).forEach(links::stall);
    links.cut(2, false);
    links.cut(2, true);
    List.of(1, tolerated + 1).forEach(links::halfOpen);
    links.oneWay(Direction.TO_SERVER);
    links.oneWay(Direction.TO_CLIENT);
    links.corrupt(0.0005);
    links.acceptThenClose();
    links.storm(Duration.ofMillis(200), Duration.ofSeconds(5));
  }
}
