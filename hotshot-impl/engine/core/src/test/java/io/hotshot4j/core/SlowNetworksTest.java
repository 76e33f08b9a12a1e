package io.hotshot4j.core;

import static io.hotshot4j.core.Outcomes.timeouts;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Timeout;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Networks that are slow, and members that slow them down on purpose, with the default timing and
 * one client.
 */
class SlowNetworksTest {
  private static Cluster cluster(int members) {
    return new Cluster(members, 0, Timing.defaults());
  }

  /**
   * From one view to the next everything takes very long, and later it is quick again. Views fail
   * until the wait is long enough, once; and no longer than needed it is long.
   */
  @ParameterizedTest
  @Tag("slow")
  @CsvSource({"4, 2000", "4, 20000", "7, 4000", "31, 4000"})
  void theWaitFollowsWhatViewsNeed(int members, long millis) {
    Cluster cluster = cluster(members);
    Client client = new Client(cluster);
    cluster.start();
    client.decide(members);
    cluster.judgeMillis = _ -> millis;
    client.decide(2);
    long failed = timeouts(cluster);
    client.decide(2 * members);
    assertEquals(failed, timeouts(cluster), "views fail again");
    cluster.judgeMillis = _ -> 0;
    client.decide(2 * members);
    cluster.byzantine.put(2, (_, _) -> {});
    long slowest = client.decide(members);
    assertTrue(slowest <= 1_100, "a silent member costs " + slowest + " ms");
  }

  /** A third is far away from the others: the others could do without it. */
  @ParameterizedTest
  @Tag("slow")
  @CsvSource({"4, 1", "7, 2", "31, 10"})
  void farMembersLead(int members, int far) {
    Cluster cluster = cluster(members);
    cluster.distance = (from, to) -> from < far == to < far ? 0 : 150;
    cluster.start();
    new Client(cluster).decide(2 * members);
    assertEquals(0, timeouts(cluster));
  }

  /**
   * What some members send comes just before the others give up: most of the members, with less
   * than a third of the stake. Then another one fails, and is not waited for any longer for that.
   */
  @Test
  @Tag("slow")
  void whoeverIsLateOnPurposeSlowsNoOthersDown() {
    long[] stakes = new long[36];
    Arrays.fill(stakes, 1);
    Arrays.fill(stakes, 0, 6, 30);
    Cluster cluster = new Cluster(stakes, 0, Timing.defaults(), Availability.ALL);
    cluster.distance = (from, _) -> from >= 6 ? 400 : 0;
    Client client = new Client(cluster);
    cluster.start();
    client.decide(300);
    cluster.byzantine.put(5, (_, _) -> {});
    long slowest = client.decide(100);
    assertTrue(slowest <= 1_000, "a silent member costs " + slowest + " ms");
  }

  /**
   * One member votes and leads like others but gives every view up at once. A view that takes
   * longer than those before succeeds all the same.
   */
  @Test
  @Tag("slow")
  void whoeverGivesUpAtOnceIsAlone() {
    Cluster cluster = cluster(4);
    Client client = new Client(cluster);
    cluster.start();
    client.decide(20);
    cluster.judgeMillis = _ -> 400;
    giveUpAtOnce(cluster, 3);
    client.decide(8);
    assertEquals(0, timeouts(cluster));
  }

  /** Whatever view somebody is in, a member tells it every millisecond that it has given it up. */
  private static void giveUpAtOnce(Cluster cluster, int member) {
    cluster.nodes.stream()
        .filter(node -> node.index != member)
        .forEach(node -> cluster.node(member).forge(node, timeout(cluster, member, node)));
    cluster.agenda.after(Cluster.MILLI, () -> giveUpAtOnce(cluster, member));
  }

  private static Timeout timeout(Cluster cluster, int signer, Cluster.Node to) {
    View view = to.view();
    QuorumCertificate highQc = to.replica.status().record().highQc();
    Statement statement =
        Statement.timeout(cluster.genesis.domain(), Epoch.FIRST, view, highQc.view());
    return new Timeout(
        view,
        Epoch.FIRST,
        signer,
        highQc,
        Optional.empty(),
        Optional.empty(),
        ToyCrypto.sign(cluster.node(signer).key, statement));
  }

  /** Clocks begin anywhere, also below zero. */
  @ParameterizedTest
  @ValueSource(longs = {Long.MIN_VALUE + 1, -100_000_000_000L, -1_000_000_000L})
  void theClockMayBeNegative(long begin) {
    Cluster cluster = cluster(4);
    cluster.agenda.beginAt(begin);
    Client client = new Client(cluster);
    cluster.start();
    client.decide(10);
    cluster.byzantine.put(3, (_, _) -> {});
    assertTrue(client.decide(10) <= 1_100);
    cluster.node(3).kill();
    assertTrue(client.decide(10) <= 1_100);
  }
}
