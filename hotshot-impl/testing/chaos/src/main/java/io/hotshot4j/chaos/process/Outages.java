package io.hotshot4j.chaos.process;

import static io.hotshot4j.chaos.process.MemberPaths.DIRECT;

import io.hotshot4j.harness.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Members and links that fail silently. While a quorum is connected, each of its members must
 * decide each of its transactions within the limit on pauses, and within twice that after a heal.
 *
 * <p>The scenario {@code cuts} cuts off each member, and with it each link between two others.
 * {@code partitions} has two halves, all members alone, a member that cannot send, and 5% loss on
 * all links.
 */
final class Outages {
  /** Longer than the silence after which a connection is given up. */
  private static final Duration HOLD = Duration.ofSeconds(7);

  /** Long enough for the pauses between retransmissions and between dials to grow. */
  private static final Duration SPLIT = Duration.ofSeconds(20);

  private static final int LOSS_PERCENT = 5;

  private final RoutedNetwork network;
  private final Namespaces hosts;
  private final Figures report;
  private final Duration limit;

  Outages(RoutedNetwork network) {
    this.network = network;
    this.hosts = network.hosts;
    this.report = network.stages.report;
    this.limit = network.stages.setup.longestPause();
  }

  /** Cuts off each member, and meanwhile each link between two others. */
  void cuts() {
    network.start();
    for (int gone : network.members()) {
      List<Integer> rest = without(network.members(), gone);
      Namespaces.Fault isolation = hosts.split(List.of(gone), without(hosts.all(), gone));
      for (int between : rest) {
        List<Integer> ends = without(rest, between);
        Namespaces.Fault cut = hosts.split(ends.subList(0, 1), ends.subList(1, 2));
        hold("node %s and link %s-%s gone".formatted(gone, ends.get(0), ends.get(1)), rest);
        heal("    the link returns", cut, rest);
      }
      heal("node " + gone + " returns", isolation, network.members());
    }
  }

  /** Splits the network, silences one member, and loses packets on all links. */
  void partitions() {
    network.start();
    List<Integer> members = network.members();
    List<Integer> half = members.subList(0, members.size() / 2);
    List<Integer> others = hosts.all().stream().filter(host -> !half.contains(host)).toList();
    halt("two halves", hosts.split(half, others), SPLIT);
    halt("all members alone", hosts.lose(hosts.all(), hosts.all(), 100), HOLD);

    Namespaces.Fault mute = hosts.lose(List.of(1), hosts.all(), 100);
    hold("node 1 cannot send", without(members, 1));
    heal("    it can again", mute, members);

    Namespaces.Fault loss = hosts.lose(hosts.all(), hosts.all(), LOSS_PERCENT);
    hold(LOSS_PERCENT + " % loss on all links", members);
    heal("    the loss ends", loss, members);
  }

  private void halt(String stage, Namespaces.Fault fault, Duration time) {
    long end = System.nanoTime() + time.toNanos();
    network.stages.awaitStandstill(stage);
    Eventually.pauseUntil(end);
    heal(stage + " for " + time.toSeconds() + " s, then healed", fault, network.members());
  }

  private void hold(String stage, List<Integer> connected) {
    long end = System.nanoTime() + HOLD.toNanos();
    List<Duration> times = new ArrayList<>();
    while (System.nanoTime() - end < 0) {
      times.add(network.decide(stage, connected, limit));
    }
    String paths = network.stages.paths.describe(connected);
    report.time(stage, "slowest decision", Collections.max(times), limit, paths);
  }

  /** Returns when all links work again, so that the next fault does not add to this one. */
  private void heal(String stage, Namespaces.Fault fault, List<Integer> connected) {
    Duration longer = limit.multipliedBy(2);
    String effect = fault.end();
    Duration time = network.decide(stage.strip(), connected, longer);
    report.time(stage, "decided after", time, longer, effect);
    network.stages.paths.await(DIRECT, connected);
  }

  private static List<Integer> without(List<Integer> all, int one) {
    return all.stream().filter(each -> each != one).toList();
  }
}
