package io.hotshot4j.examples.chaos.process;

import io.hotshot4j.examples.chaos.proxy.ChaosProxy;
import io.hotshot4j.examples.chaos.proxy.Conditions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Does something to one member, with all others left alone. They go on all the while; afterwards
 * the one that was hit decides with them and is called ready.
 */
public final class MemberAttacks {
  private static final Duration SLOW = Duration.ofMillis(500);
  private static final Duration NEVER = Duration.ofMinutes(10);

  private final Trial trial;
  private final ProcessNetwork network;
  private final Consumer<Row> report;

  /** On a trial; {@code report} is told each row. Attacks on links need proxies. */
  public MemberAttacks(Trial trial, Consumer<Row> report) {
    this.trial = trial;
    this.network = trial.network();
    this.report = report;
  }

  /**
   * Each of the attacks on one member after the other, with a comparison of everything after each.
   *
   * @return the height that all nodes have in common at the end
   */
  public long run(List<MemberAttack> attacks) {
    long height = 0;
    for (MemberAttack attack : attacks) {
      new Attacks(trial, 0, report).useTransport(attack.isOnTheProxy());
      network.members().forEach(node -> run(attack, node, attack.time()));
      height = trial.check();
    }
    return height;
  }

  /**
   * One attack on one member for a time.
   *
   * @throws ScenarioException if the network does not do what it must, or if this machine lacks
   *     what the attack needs
   */
  public void run(MemberAttack attack, int node, Duration time) {
    List<Integer> hit = List.of(node);
    List<Integer> rest = new ArrayList<>(network.members());
    rest.removeAll(hit);
    String what = attack.code() + " of node " + node;
    trial.hit(hit);
    Runnable cure = begin(attack, node);
    long end = System.nanoTime() + time.toNanos();
    trial.awaitProgress("during " + what, rest);
    Eventually.pauseUntil(end);
    long cured = System.nanoTime();
    cure.run();
    trial.awaitProgress("after " + what);
    network.awaitReady(node);
    Duration resumed = Duration.ofNanos(System.nanoTime() - cured);
    report.accept(trial.row(attack.code(), hit, List.of(), "progresses", resumed));
  }

  /** Returns what puts an end to it. */
  private Runnable begin(MemberAttack attack, int node) {
    Program member = network.sequencer(node);
    return switch (attack) {
      case KILL -> {
        member.kill();
        yield member::start;
      }
      case FREEZE, LONG_FREEZE -> {
        member.pause();
        yield member::resume;
      }
      case WIPE -> {
        member.kill();
        network.wipe(node);
        trial.history().wiped(node);
        member.start();
        yield () -> {};
      }
      case CLOCK_AHEAD -> clock(node, "+5m");
      case CLOCK_BEHIND -> clock(node, "-5m");
      case SLOW_DISK -> network.slowDisk(node, SLOW)::close;
      case HUNG_DISK -> network.slowDisk(node, NEVER)::close;
      case CUT -> {
        ChaosProxy proxy = network.proxy(node);
        proxy.shortLives(Duration.ZERO, true);
        proxy.cut(true);
        yield proxy::heal;
      }
      case HALF_OPEN -> {
        ChaosProxy proxy = network.proxy(node);
        proxy.conditions(Conditions.NONE.withSwallow(true));
        yield proxy::heal;
      }
    };
  }

  /** With its false clock the member takes part, or nothing would have been tried. */
  private Runnable clock(int node, String offset) {
    Program member = network.sequencer(node);
    member.kill();
    member.start(FalseClock.environment(offset));
    network.awaitReady(node);
    return () -> {
      member.kill();
      member.start(Map.of());
    };
  }
}
