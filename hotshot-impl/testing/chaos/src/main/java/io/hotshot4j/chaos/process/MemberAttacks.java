package io.hotshot4j.chaos.process;

import io.hotshot4j.chaos.proxy.ChaosProxy;
import io.hotshot4j.chaos.proxy.Conditions;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Does something to one member, with all others left alone. They go on all the while; afterwards
 * the one that was hit decides with them and is called ready.
 */
final class MemberAttacks {
  private static final Duration SLOW = Duration.ofMillis(500);
  private static final Duration NEVER = Duration.ofMinutes(10);

  private final Trial trial;
  private final ProcessNetwork network;
  private final Attacks attacks;

  /** Attacks on links need a trial with proxies. */
  MemberAttacks(Attacks attacks) {
    this.attacks = attacks;
    this.trial = attacks.trial;
    this.network = trial.processes;
  }

  /**
   * Each of the attacks on one member after the other, with a comparison of everything after each.
   *
   * @return the height that all nodes have in common at the end
   */
  long run(List<MemberAttack> chosen) {
    long height = 0;
    for (MemberAttack attack : chosen) {
      attacks.useTransport(attack.isOnTheProxy());
      network.members().forEach(node -> run(attack, node, attack.time()));
      height = attacks.check();
    }
    return height;
  }

  /**
   * One attack on one member for a time.
   *
   * @throws ScenarioException if the network does not do what it must, or if this machine lacks
   *     what the attack needs
   */
  void run(MemberAttack attack, int node, Duration time) {
    List<Integer> hit = List.of(node);
    String what = attack.code() + " of node " + node;
    attacks.hit(hit);
    Runnable cure = begin(attack, node);
    long end = System.nanoTime() + time.toNanos();
    trial.awaitProgress("during " + what, attacks.rest(hit));
    Eventually.pauseUntil(end);
    long cured = System.nanoTime();
    cure.run();
    trial.awaitProgress("after " + what);
    network.awaitReady(node);
    Duration resumed = Duration.ofNanos(System.nanoTime() - cured);
    attacks.done(attack.code(), hit, "progresses", resumed);
  }

  /** Begins an attack, and returns the action that ends it. */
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
        ProcessNetwork.wipe(network.state(node), network.state(node).resolve("key.pem"));
        trial.history.wiped(node);
        member.start();
        yield () -> {};
      }
      case CLOCK_AHEAD -> clock(node, "+5m");
      case CLOCK_BEHIND -> clock(node, "-5m");
      case SLOW_DISK -> slowDisk(node, SLOW);
      case HUNG_DISK -> slowDisk(node, NEVER);
      case CUT -> {
        ChaosProxy proxy = trial.proxy(node);
        proxy.shortLives(Duration.ZERO, true);
        proxy.cut(true);
        yield proxy::heal;
      }
      case HALF_OPEN -> {
        ChaosProxy proxy = trial.proxy(node);
        proxy.conditions(Conditions.NONE.withSwallow(true));
        yield proxy::heal;
      }
    };
  }

  private Runnable slowDisk(int node, Duration delay) {
    Path log = network.directory().resolve("strace-" + node + ".log");
    return new SlowDisk(network.sequencer(node), delay, log)::close;
  }

  /** The member must become ready with its false clock, or the attack would test nothing. */
  private Runnable clock(int node, String offset) {
    Program member = network.sequencer(node);
    member.kill();
    member.start(FalseClock.environment(offset));
    network.awaitReady(node);
    return () -> {
      member.kill();
      member.start();
    };
  }
}
