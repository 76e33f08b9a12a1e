package io.hotshot4j.examples.sequencer.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.NodeReadiness.Reason;
import io.hotshot4j.api.Rejoining;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.hotshot4j.examples.sequencer.http.NodeGateway.Readiness;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Of one of four members with the CDN server's default timing, in virtual time. */
class HealthTest {
  private static final Timing TIMING =
      Timing.defaults().withProposeTimes(Duration.ofSeconds(1), Duration.ofSeconds(30));

  private final FakeNode node = new FakeNode();
  private Health health = new Health(TIMING, () -> 4);
  private long seconds;

  @BeforeEach
  void settle() {
    pass(3);
    ready();
  }

  /** The node is looked at each second. */
  private void pass(int more) {
    for (int i = 0; i < more; i++) {
      look();
      seconds++;
    }
  }

  private Readiness look() {
    return health.judge(node, TimeUnit.SECONDS.toNanos(seconds));
  }

  private void ready() {
    Readiness now = look();
    assertTrue(now.ready(), now.detail());
  }

  private void waitsFor(String... parts) {
    Readiness now = look();
    assertFalse(now.ready(), now.detail());
    for (String part : parts) {
      assertTrue(now.detail().contains(part), now.detail());
    }
  }

  @Test
  void anIdleNetworkIsHealthy() {
    for (int block = 0; block < 10; block++) {
      for (int i = 0; i < 30; i++) {
        pass(1);
        ready();
      }
      node.decide();
    }
  }

  /** One of four is dead: after its view nobody is in a hurry. */
  @Test
  void anIdleNetworkWithADeadMemberIsHealthy() {
    for (int round = 0; round < 5; round++) {
      node.gaveUp = true;
      pass(1);
      node.fail();
      for (int view = 0; view < 3; view++) {
        for (int i = 0; i < 30; i++) {
          pass(1);
          ready();
        }
        node.decide();
      }
    }
  }

  @Test
  void aNetworkUnderLoadIsHealthy() {
    for (int i = 0; i < 100; i++) {
      node.waiting = i + 1;
      pass(1);
      ready();
      node.decide();
    }
  }

  @Test
  void transactionsDoNotWaitForLong() {
    node.waiting = 1;
    pass(5);
    ready();
    pass(5);
    waitsFor("quorum", "view 9", "nothing was decided for", "1 transaction");
    node.decide();
    ready();
  }

  /** Leaders are told to wait for more. */
  @Test
  void fewTransactionsMayWaitForMore() {
    health = new Health(TIMING.withMinTransactions(10), () -> 4);
    node.waiting = 9;
    pass(60);
    ready();
    node.waiting = 10;
    pass(10);
    waitsFor("10 transactions");
  }

  /** What there is to do elsewhere is seen by a view that does not end. */
  @Test
  void aViewThatNobodyEndsIsAStall() {
    pass(60);
    ready();
    node.gaveUp = true;
    pass(3);
    ready();
    pass(5);
    waitsFor("quorum", "view 9");
    node.fail();
    ready();
  }

  @Test
  void viewsThatFailOneAfterTheOtherAreAStall() {
    for (int i = 0; i < 10; i++) {
      pass(1);
      node.fail();
    }
    waitsFor("quorum", "view 19");
  }

  @Test
  void whoSeesNothingFailNoticesInTheEnd() {
    pass(170);
    ready();
    pass(30);
    waitsFor("nothing was decided for");
  }

  @Test
  void saysHowFarItIsBehind() {
    node.certified = 228;
    node.applied = 90;
    waitsFor("at height 90 of 228");
    node.applied = 227;
    ready();
  }

  /** At 100 blocks per second, while the others decide 20. */
  @Test
  void saysHowLongItWillBeBehind() {
    node.certified = 10_000;
    int told = 0;
    for (int second = 0; second < 40; second++) {
      node.certified += 20;
      node.applied += 100;
      pass(1);
      told += health.progress().isPresent() ? 1 : 0;
    }
    assertEquals(3, told, "lines in the log");
    node.certified += 20;
    node.applied += 100;
    waitsFor("at height 4105 of 10820, 100 blocks per second, 84 s left");
    node.applied = node.certified;
    pass(20);
    ready();
    assertEquals(Optional.empty(), health.progress());
  }

  @Test
  void aNodeThatIsBehindAndDoesNotAdvanceSaysWhy() {
    node.certified = 10_000;
    pass(30);
    Readiness now = look();
    assertTrue(now.detail().startsWith("behind, with no progress for"), now.detail());
    assertFalse(now.detail().contains("no action"), now.detail());
    waitsFor("at height 5 of 10000", "no peer has supplied the next block", "--retain");
    assertEquals(Optional.empty(), health.progress());

    node.decided = 50;
    waitsFor("the blocks up to 50 are decided but not applied");
    node.applied++;
    waitsFor("catching up: at height 6");
  }

  @Test
  void aStuckNodeGivesTheLatestWarningUntilItDecidesAgain() {
    health.onEvent(new NodeEvent.Trouble(1, "no reachable member retains the blocks"));
    ready();
    node.certified = 10_000;
    pass(30);
    waitsFor("no reachable member retains the blocks");
    health.onEvent(new NodeEvent.BlockDecided(2, new BlockHeight(6), new View(9), Hash.ZERO, 0));
    assertFalse(look().detail().contains("retains the blocks"));
  }

  @Test
  void aCheckpointThatTheChainHasNotReachedIsNamed() {
    String detail = "catching up: at height 5, below the checkpoint at 900";
    node.readiness = Optional.of(NodeReadiness.of(Reason.CATCHING_UP, detail));
    waitsFor("below the checkpoint at 900");
    pass(30);
    waitsFor("no progress", "below the checkpoint at 900");
  }

  @Test
  void theEngineDecidesWhetherTheNodeIsBehind() {
    node.certified += 1000;
    node.readiness = Optional.of(NodeReadiness.of(Reason.READY, "member in view 9"));
    ready();
    node.readiness = Optional.of(NodeReadiness.of(Reason.PROGRESS_UNKNOWN, "just started"));
    waitsFor("just started");
    node.readiness = Optional.of(NodeReadiness.of(Reason.STALLED, "stalled: onDecide is overdue"));
    waitsFor("onDecide is overdue");
  }

  @Test
  void aMemberOnItsWayBackSaysSo() {
    node.rejoining = Optional.of(new Rejoining(List.of(), 2, 3, Optional.empty(), List.of()));
    waitsFor("joining: 2 of 3 reports");
  }

  @Test
  void withoutAQuorumInReachNothingCanBeDecided() {
    node.connected = false;
    waitsFor("quorum of members", "peers present: 3");
  }
}
