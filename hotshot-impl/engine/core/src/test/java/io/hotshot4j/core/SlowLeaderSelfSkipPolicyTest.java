package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.Timing;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Members that report a delay of their own, and silent leaders. A message takes 1 ms. */
class SlowLeaderSelfSkipPolicyTest {
  private static final long SLOW_NANOS = 100 * Cluster.MILLI;

  private Cluster cluster = started(4);
  private int submitted;

  private static Cluster started(int members) {
    Cluster cluster = new Cluster(members, 0, Timing.defaults());
    cluster.start();
    return cluster;
  }

  private void setDelay(int member, long nanos) {
    cluster.node(member).replica.step(cluster.now(), new Input.OwnDelay(nanos, true, false));
  }

  /** Has member 0 decide transactions one after the other, and returns the milliseconds. */
  private long decide(int count) {
    long start = cluster.now();
    Cluster.Node node = cluster.node(0);
    for (int i = 0; i < count; i++) {
      int before = node.decided.size();
      node.submit("transaction " + submitted++);
      cluster.runUntil(
          "a decision",
          () ->
              node.decided.stream()
                  .skip(before)
                  .anyMatch(each -> each.block().header().transactionCount() > 0),
          30_000);
    }
    return (cluster.now() - start) / Cluster.MILLI;
  }

  /** Returns how many blocks a member has had decided with so many further transactions. */
  private long blocksOf(int member, int transactions) {
    int before = cluster.node(0).decided.size();
    decide(transactions);
    return cluster.node(0).decided.stream()
        .skip(before)
        .filter(each -> each.block().view().value() % cluster.nodes.size() == member)
        .count();
  }

  @Test
  void aSlowMemberCostsNoTimeoutEvenInItsFirstTurn() {
    decide(8);
    setDelay(3, SLOW_NANOS);

    assertTrue(decide(8) < 100);
    assertEquals(0, blocksOf(3, 20));
  }

  @Test
  void itLeadsAgainWithinTwoRoundsOfHealing() {
    setDelay(3, SLOW_NANOS);
    decide(20);
    setDelay(3, 0);

    assertTrue(blocksOf(3, 5) > 0);
  }

  @Test
  void aShortDelayIsNotWorthAFailedView() {
    setDelay(3, 20 * Cluster.MILLI);
    decide(8);

    assertTrue(blocksOf(3, 8) > 0);
  }

  @Test
  void aDelayCountsOnlyIfItFarExceedsTheVoting() {
    cluster.distance = (_, _) -> 30;
    setDelay(3, SLOW_NANOS);
    decide(8);

    assertTrue(blocksOf(3, 8) > 0);
  }

  @Test
  void itTakesOneTurnOnRequestAndOneInEachViewTimeout() {
    setDelay(3, SLOW_NANOS);
    decide(20);

    cluster.node(3).replica.step(cluster.now(), new Input.OwnDelay(SLOW_NANOS, true, true));
    assertEquals(1, blocksOf(3, 20));

    cluster.run(Timing.defaults().viewTimeout().toMillis());
    assertEquals(1, blocksOf(3, 20));
  }

  @Test
  void turnsThatTakeAWholeViewTimeoutDoNotKeepItFromStandingBack() {
    Timing timing =
        Timing.defaults()
            .withProposeTimes(Duration.ZERO, Duration.ofMillis(500))
            .withViewTimeout(Duration.ofSeconds(1));
    cluster = new Cluster(4, 0, timing);
    cluster.start();
    setDelay(3, SLOW_NANOS);
    decide(20);
    cluster.buildMillis =
        _ ->
            cluster.node(3).view().value() % 4 == 3 && cluster.node(0).view().value() % 4 != 0
                ? 2_000
                : 0;

    cluster.node(3).replica.step(cluster.now(), new Input.OwnDelay(SLOW_NANOS, true, true));

    long millis = decide(20);
    assertTrue(millis < 2_500, "two attempts should fail, but the wait was " + millis + " ms");
  }

  /** Leader 1 sends heartbeats and proposes late, in the hope of a longer timeout in each turn. */
  @Test
  void aFaultyLeaderCannotAddItsSlowViewsToThoseGivenUp() {
    setDelay(3, 100 * SLOW_NANOS);
    decide(20);
    long[] lateMillis = {900};
    cluster.messageLost =
        (to, message) -> {
          if (!(message instanceof Proposal it) || it.view().value() % 4 != 1) {
            return false;
          }
          Certificates heartbeat = new Certificates(it.justify(), Optional.empty());
          for (int i = 0; i < 9; i++) {
            sendLater(30, 1, to, heartbeat);
          }
          sendLater(lateMillis[0], 1, to, it);
          return true;
        };
    assertTrue(blocksOf(1, 4) > 0);

    lateMillis[0] = 2_000;

    decide(1);
    assertEquals(0, blocksOf(1, 4));
  }

  private void sendLater(long millis, int from, int to, Message message) {
    cluster.agenda.after(
        millis * Cluster.MILLI, () -> cluster.node(from).forge(cluster.node(to), message));
  }

  @Test
  @Tag("slow")
  void aboveSixteenMembersItCostsNoTimeoutEither() {
    cluster = started(19);
    decide(20);
    setDelay(3, SLOW_NANOS);
    decide(40);

    assertTrue(decide(19) < 150);
    assertEquals(0, blocksOf(3, 19));
  }

  /** All need 30 ms to validate, and a proposal reaches member 3 late, as behind a payload. */
  @Test
  void lateProposalsDoNotMakeTheOthersLookQuick() {
    cluster.judgeMillis = _ -> 30;
    IntStream.range(0, 4).forEach(member -> setDelay(member, 30 * Cluster.MILLI));
    cluster.messageLost =
        (to, message) -> {
          boolean isLate = to == 3 && message instanceof Proposal;
          if (isLate) {
            sendLater(26, 0, 3, message);
          }
          return isLate;
        };
    decide(10);

    assertEquals(10, blocksOf(3, 20));
  }

  @Test
  @Tag("slow")
  void ifAllBecomeSlowAtOnceNoViewFails() {
    cluster = started(16);
    decide(16);
    long failed = cluster.node(0).view().value() - cluster.node(0).height();
    cluster.judgeMillis = _ -> 100;
    IntStream.range(0, 16).forEach(member -> setDelay(member, SLOW_NANOS));

    decide(24);

    assertEquals(failed, cluster.node(0).view().value() - cluster.node(0).height());
  }

  /** Version 1 needs two consecutive views, which members 0 and 2 alone do not have. */
  @Test
  void itLeadsIfAnotherLeaderNeverProposes() {
    setDelay(3, SLOW_NANOS);
    decide(20);
    cluster.messageLost =
        (_, message) -> message instanceof Proposal it && it.view().value() % 4 == 1;

    assertTrue(blocksOf(3, 8) > 0);
  }

  @Test
  @Tag("slow")
  void atMostAThirdStandsBackWhateverTheMembersReport() {
    cluster = started(7);
    IntStream.range(0, 7).forEach(member -> setDelay(member, SLOW_NANOS));
    decide(20);
    long view = cluster.node(0).view().value();
    long height = cluster.node(0).height();

    decide(50);

    long views = cluster.node(0).view().value() - view;
    assertTrue(3 * (cluster.node(0).height() - height) >= 2 * views);
  }

  @Test
  void aLeaderThatStaysSilentLosesItsWaitUntilItIsHeard() {
    decide(8);
    cluster.lost = (from, _) -> from == 3;
    assertTrue(decide(8) > 1_100);
    assertTrue(decide(8) < 100);

    cluster.lost = (_, _) -> false;
    assertTrue(blocksOf(3, 5) > 0);
  }

  @Test
  @Tag("slow")
  void aDistantMemberRegainsEveryTurnAfterASilence() {
    cluster.distance = (from, to) -> from == 3 || to == 3 ? 150 : 0;
    decide(8);
    cluster.lost = (from, _) -> from == 3;
    decide(20);
    cluster.lost = (_, _) -> false;
    decide(100);
    long view = cluster.node(0).view().value();
    long height = cluster.node(0).height();

    decide(20);

    assertEquals(cluster.node(0).view().value() - view, cluster.node(0).height() - height);
  }

  @Test
  void aMemberThatCannotBuildSendsNoHeartbeats() {
    decide(8);
    cluster.node(3).replica.step(cluster.now(), new Input.OwnDelay(0, false, false));
    cluster.buildMillis =
        _ ->
            cluster.node(3).view().value() % 4 == 3 && cluster.node(0).view().value() % 4 != 0
                ? 60_000
                : 0;
    decide(8);

    assertTrue(decide(8) < 100);
  }
}
