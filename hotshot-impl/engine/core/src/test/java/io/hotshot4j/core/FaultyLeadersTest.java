package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.Timeout;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Members that are dead, hung or silent, with the default timing and one client. Messages take a
 * millisecond.
 */
class FaultyLeadersTest {
  private static Cluster withSilent(int members, Set<Integer> silent) {
    Cluster cluster = new Cluster(members, 0, Timing.defaults());
    silent.forEach(each -> cluster.byzantine.put(each, (_, _) -> {}));
    cluster.start();
    return cluster;
  }

  /**
   * Connected and silent: nobody reports them gone. The first time each of them is found out; from
   * then on it costs next to nothing. In neighbouring seats they fail one view after the other; in
   * every other seat they also keep any two good views from following each other.
   */
  @ParameterizedTest
  @Tag("slow")
  @CsvSource({
    "4, 1, 1, 2000, 1000",
    "7, 2, 1, 2000, 1000",
    "7, 2, 2, 2100, 1000",
    "31, 10, 1, 10000, 2000",
    "31, 10, 2, 10000, 3000"
  })
  void silentMembersAreNotWaitedForTwice(
      int members, int silent, int apart, long firstMillis, long laterMillis) {
    Set<Integer> seats =
        IntStream.range(0, silent)
            .mapToObj(i -> members - 1 - i * apart)
            .collect(Collectors.toSet());
    Cluster cluster = withSilent(members, seats);
    Client client = new Client(cluster);
    long slowest = 0;
    while (cluster.node(0).view().value() < members + 1) {
      slowest = Math.max(slowest, client.decide(1));
    }
    assertTrue(slowest <= firstMillis, "one took " + slowest + " ms when they were found out");
    slowest = 0;
    while (cluster.node(0).view().value() < 3L * members) {
      slowest = Math.max(slowest, client.decide(1));
    }
    assertTrue(slowest <= laterMillis, "one took " + slowest + " ms later");
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"1, 5000", "2, 10000"})
  void silentMembersAreNotWaitedForTwiceAmongAHundred(int apart, long laterMillis) {
    silentMembersAreNotWaitedForTwice(100, 33, apart, 10_000, laterMillis);
  }

  /** Honest builds take 99 ms. The faulty leader sends heartbeats to some members, or to all. */
  @ParameterizedTest
  @ValueSource(ints = {0b001, 0b110, 0b111})
  void falseHeartbeatsDelayATransactionByAtMostThreeSeconds(int recipients) {
    Cluster cluster = withSilent(4, Set.of(3));
    cluster.buildMillis = _ -> 99;
    sendHeartbeats(cluster, recipients);
    long slowest = new Client(cluster).decide(12);
    assertTrue(slowest <= 3_000, "a transaction took " + slowest + " ms");
  }

  /**
   * Faulty members can make an honest leader's view fail after it has sent its certificates as a
   * collector, and again after a missed turn. That is no evidence of a slow build.
   */
  @Test
  void certificatesOfALeaderThatIsNotBuildingEarnAFaultyOneNoTime() {
    Cluster cluster = withSilent(4, Set.of(3));
    cluster.messageLost = (_, message) -> message instanceof Proposal it && it.view().value() == 2;
    cluster.node(0).submit("first");
    cluster.runUntil("view 2", () -> cluster.node(0).view().value() == 2, 5_000);
    for (int i = 0; i < 2; i++) {
      cluster.run(40);
      var highQc = cluster.node(2).replica.status().record().highQc();
      var certificates = new Certificates(highQc, Optional.empty());
      cluster.nodes.forEach(node -> cluster.node(2).forge(node, certificates));
    }
    sendHeartbeats(cluster, 0b111);
    cluster.runUntil("view 4", () -> cluster.node(0).view().value() >= 4, 3_000);
  }

  /** The links of an honest leader keep reconnecting, and then its proposal is lost. */
  @Test
  void reconnectionsOfAnHonestLeaderEarnAFaultyOneNoTime() {
    Cluster cluster = withSilent(4, Set.of(3));
    cluster.messageLost = (_, message) -> message instanceof Proposal it && it.view().value() == 2;
    cluster.buildMillis = _ -> 99;
    cluster.node(0).submit("first");
    cluster.runUntil("view 2", () -> cluster.node(0).view().value() == 2, 5_000);
    for (int i = 0; i < 3; i++) {
      cluster.run(30);
      cluster.node(2).input(new Input.PeerChanged(cluster.node(0).peer(), true));
      cluster.node(2).input(new Input.PeerChanged(cluster.node(1).peer(), true));
    }
    sendHeartbeats(cluster, 0b111);
    cluster.runUntil("view 4", () -> cluster.node(0).view().value() >= 4, 3_000);
  }

  /** Three failed views have halved the timeout to less than three heartbeats. */
  @Test
  void aLeaderWithASlowBuildKeepsItsViewAfterDeadLeaders() {
    Cluster cluster = withSilent(10, Set.of());
    new Client(cluster).decide(10);
    long first = cluster.node(0).view().value();
    LongStream.range(first, first + 3).forEach(view -> cluster.node((int) view % 10).kill());
    int leader = (int) (first + 3) % 10;
    Cluster.Node watcher = cluster.node(leader);
    cluster.buildMillis = _ -> 450;
    int before = watcher.decided.size();
    watcher.submit("slow");
    cluster.runUntil("a decision", () -> watcher.decided.size() > before + 1, 60_000);
    assertEquals(List.of(), Outcomes.lostViews(watcher, 10, seat -> seat == leader));
  }

  /** After one overrun, the next leader may build for 15 s. It proposes, but the votes are lost. */
  @Test
  void unusedBuildTimeDoesNotProlongAViewAfterItsProposal() {
    Cluster cluster = withSilent(4, Set.of());
    new Client(cluster).decide(4);
    cluster.run(1_000);
    View overrun = cluster.node(0).view();
    cluster.buildMillis = _ -> 1_200;
    cluster.node(0).submit("slow");
    cluster.run(500);
    cluster.buildMillis = _ -> 400;
    cluster.runUntil("a failed view", () -> cluster.node(0).view().isAfter(overrun), 5_000);
    cluster.run(100);
    cluster.messageLost =
        (_, message) -> !(message instanceof Proposal || message instanceof Certificates);
    long before = Outcomes.timeouts(cluster);
    cluster.runUntil("a timeout", () -> Outcomes.timeouts(cluster) > before, 5_000);
  }

  /** Its proposal brings the certificates to a member that has missed them. */
  @Test
  void anIdleLeaderProposesWhenAMemberReconnects() {
    Cluster cluster = withSilent(4, Set.of());
    cluster.runUntil("view 3", () -> cluster.node(3).view().value() == 3, 120_000);
    cluster.run(1_000);
    cluster.node(3).input(new Input.PeerChanged(cluster.node(0).peer(), true));
    cluster.runUntil("view 4", () -> cluster.node(0).view().value() == 4, 10);
  }

  /** The last timeout of a failed view arrives just after the next leader has formed the TC. */
  @Test
  void aTrailingTimeoutDoesNotWakeAnIdleLeader() {
    Cluster cluster = withSilent(4, Set.of());
    cluster.messageLost = (_, message) -> message instanceof Proposal it && it.view().value() == 2;
    cluster.runUntil("view 3", () -> cluster.node(3).view().value() == 3, 120_000);
    cluster.run(10_000);
    assertEquals(3, cluster.node(0).view().value());
  }

  private static void sendHeartbeats(Cluster cluster, int recipients) {
    for (Cluster.Node node : cluster.nodes) {
      if ((recipients >> node.index & 1) == 1) {
        var highQc = node.replica.status().record().highQc();
        cluster.node(3).forge(node, new Certificates(highQc, Optional.empty()));
      }
    }
    cluster.agenda.after(50 * Cluster.MILLI, () -> sendHeartbeats(cluster, recipients));
  }

  /** Who leads the view after next collects the votes of a view if its own collector is dead. */
  @ParameterizedTest
  @ValueSource(ints = {16, 17})
  @Tag("slow")
  void aDeadMemberIsNotWaitedFor(int members) {
    Cluster cluster = new Cluster(members, 0, Timing.defaults());
    cluster.start();
    cluster.node(5).kill();
    cluster.run(10_000);
    long begun = cluster.now();
    new Client(cluster).decide(60);
    long millis = (cluster.now() - begun) / Cluster.MILLI;
    assertTrue(millis < 1000, "60 transactions took " + millis + " ms");
  }

  /**
   * The collector of view 4 is Byzantine and keeps the votes to itself; the others of its kind do
   * not vote and give the view up at once. The block of the honest leader is certified all the
   * same.
   */
  @Test
  void aCollectorWithHelpersOrphansNothing() {
    Set<Integer> evil = Set.of(5, 11, 12, 13, 14, 15);
    Cluster cluster = new Cluster(19, 0, Timing.defaults());
    for (int each : evil) {
      cluster.byzantine.put(each, (_, message) -> giveUpAtOnce(cluster, each, message));
    }
    cluster.start();
    Client client = new Client(cluster);
    while (cluster.node(0).view().value() < 9) {
      client.decide(1);
    }
    List<Long> views =
        cluster.node(0).decided.stream().map(each -> each.block().view().value()).toList();
    assertTrue(views.contains(4L), "decided are the blocks of views " + views);
  }

  private static void giveUpAtOnce(Cluster cluster, int evil, Message message) {
    if (message instanceof Proposal proposal && proposal.view().value() == 4) {
      Timeout timeout =
          new Timeout(
              proposal.view(),
              Epoch.FIRST,
              evil,
              proposal.justify(),
              Optional.empty(),
              Optional.empty(),
              ToyCrypto.sign(
                  cluster.node(evil).key,
                  Statement.timeout(
                      cluster.genesis.domain(),
                      Epoch.FIRST,
                      proposal.view(),
                      proposal.justify().view())));
      cluster.nodes.stream()
          .filter(node -> !cluster.byzantine.containsKey(node.index))
          .forEach(honest -> cluster.node(evil).forge(honest, timeout));
    }
  }

  /** An idle network is not hurried: one block in half a minute, and nobody gives up. */
  @Test
  void anIdleNetworkIsQuiet() {
    Cluster cluster = withSilent(4, Set.of());
    cluster.run(600_000);
    long timeouts =
        cluster.nodes.stream()
            .flatMap(node -> node.sent.stream())
            .filter(Timeout.class::isInstance)
            .count();
    assertEquals(0, timeouts);
    assertTrue(cluster.node(0).view().value() <= 22, cluster.node(0).view() + " in ten minutes");
  }
}
