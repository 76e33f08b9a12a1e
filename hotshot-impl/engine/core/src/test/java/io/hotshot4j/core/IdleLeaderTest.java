package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Timeout;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader of view 1 has nothing to propose, but other members expect a block from it. */
class IdleLeaderTest {
  private static final View ONE = new View(1);

  private static Cluster idle(int members) {
    Cluster cluster = new Cluster(members, 0, Timing.defaults());
    cluster.byzantine.put(3, (_, _) -> {});
    cluster.start();
    cluster.run(5_000);
    return cluster;
  }

  private static void assertCertifiedSoon(Cluster cluster) {
    cluster.runUntil("view 2", () -> cluster.node(0).view().isAfter(ONE), 200);
    assertEquals(0, Outcomes.timeouts(cluster));
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 17})
  void aTimeoutThatTheLeaderDoesNotReceiveFailsNoView(int members) {
    Cluster cluster = idle(members);
    QuorumCertificate root = cluster.genesis.quorumCertificate();
    Statement statement =
        Statement.timeout(cluster.genesis.domain(), Epoch.FIRST, ONE, root.view());
    Timeout timeout =
        new Timeout(
            ONE,
            Epoch.FIRST,
            3,
            root,
            Optional.empty(),
            Optional.empty(),
            ToyCrypto.sign(cluster.node(3).key, statement));
    List.of(0, 2).forEach(member -> cluster.node(3).forge(cluster.node(member), timeout));
    assertCertifiedSoon(cluster);
  }

  @Test
  void aTransactionThatTheLeaderDoesNotHaveFailsNoView() {
    Cluster cluster = idle(4);
    cluster.node(0).input(new Input.PoolChanged(1));
    assertCertifiedSoon(cluster);
  }

  /** The adaptive timeout of 1 s would end 500 ms after the view timeout. */
  @Test
  void aLateTransactionDoesNotExtendTheView() {
    Cluster cluster = new Cluster(4, 0, Timing.defaults().withViewTimeout(Duration.ofSeconds(2)));
    cluster.byzantine.put(1, (_, _) -> {});
    cluster.start();
    cluster.run(1_500);
    List.of(0, 2, 3).forEach(member -> cluster.node(member).input(new Input.PoolChanged(1)));
    cluster.runUntil("view 2", () -> cluster.node(0).view().isAfter(ONE), 550);
  }

  /** A new network skips view 1. */
  @Test
  void anOnlyMemberProposesNoEmptyBlockAfterAMissedTurn() {
    Cluster cluster = new Cluster(1, 0, Timing.defaults());
    cluster.node(0).wipe();
    cluster.node(0).restart();
    cluster.run(5_000);
    assertEquals(2, cluster.node(0).view().value());
    cluster.node(0).submit("first");
    cluster.runUntil("view 3", () -> cluster.node(0).view().value() > 2, 200);
  }

  /** Four failed views have halved the minimum timeout down to 100 ms. */
  @Test
  void aLeaderIsRemindedInTimeAfterFailedViews() {
    Cluster cluster = new Cluster(13, 0, Timing.defaults());
    List.of(1, 2, 3, 4).forEach(member -> cluster.byzantine.put(member, (_, _) -> {}));
    cluster.start();
    cluster.runUntil("view 5", () -> cluster.node(0).view().value() == 5, 600_000);
    cluster.run(1);
    cluster.node(0).input(new Input.PoolChanged(1));
    cluster.runUntil("view 6", () -> cluster.node(0).view().value() == 6, 99);
    assertEquals(5, cluster.node(0).replica.status().record().highQc().view().value());
  }

  @Test
  void remindersCauseAtMostFourEmptyBlocksPerSecond() {
    Cluster cluster = new Cluster(4, 0, Timing.defaults());
    cluster.start();
    for (int millis = 0; millis < 2_000; millis += 10) {
      for (Cluster.Node node : cluster.nodes) {
        node.input(new Input.Stale(cluster.node((node.index + 1) % 4).peer(), View.GENESIS));
      }
      cluster.run(10);
    }
    assertEquals(8, cluster.node(0).view().value());
  }

  /** Returns a network in which member 2 has led the idle view 2 for a second. */
  private static Cluster inSecondView(int members) {
    Cluster cluster = new Cluster(members, 0, Timing.defaults());
    cluster.start();
    cluster.runUntil("view 2", () -> cluster.node(2).view().isAfter(ONE), 31_000);
    cluster.run(1_000);
    return cluster;
  }

  private static boolean proposesAfterLateMessage(Cluster cluster, int sender) {
    cluster.node(2).input(new Input.Stale(cluster.node(sender).peer(), ONE));
    cluster.run(600);
    return cluster.node(2).view().value() > 2;
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 17})
  void aLateMemberGetsABlockOnlyIfItRetransmits(int members) {
    Cluster cluster = inSecondView(members);
    assertEquals(
        List.of(false, false, false, true),
        Stream.generate(() -> proposesAfterLateMessage(cluster, 3)).limit(4).toList());
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 7, 17})
  void lateMembersGetABlockAtOnceIfTheyWeighAThird(int members) {
    Cluster cluster = inSecondView(members);
    long needed = cluster.genesis.committee().oneHonest();
    for (int late = 1; late <= needed; late++) {
      assertEquals(late == needed, proposesAfterLateMessage(cluster, (2 + late) % members));
    }
  }

  @Test
  void aMemberThatRejectedACertifiedBlockAsksForTheNextOne() {
    Cluster cluster = new Cluster(4, 0, Timing.defaults());
    cluster.accepted = (node, block) -> node != 0 || !block.view().equals(ONE);
    cluster.start();
    cluster.run(31_000);
    assertEquals(1, cluster.node(1).height());
    assertTrue(cluster.node(1).view().value() <= 3, "the network is idle again");
  }
}
