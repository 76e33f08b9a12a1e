package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.rules.LeaderSchedule;
import java.util.BitSet;
import java.util.Random;
import java.util.function.IntToLongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("NullAway.Init") // Each test begins by setting the fields.
class AdaptiveTimeoutRuleTest {
  private static final long MILLI = 1_000_000L;
  private static final long MAXIMUM_MILLIS = 16 * 3_600_000L;
  private static final long FAILS = -1;

  private int members;
  private long view;
  private AdaptiveTimeoutRule rule;

  /** Creates the rule for a committee whose members lead in turn, whatever their stakes. */
  private void committee(long... stakes) {
    Genesis genesis = new Fixture(stakes).genesis;
    members = stakes.length;
    LeaderSchedule inTurn = led -> (int) (led.value() % members);
    rule = new AdaptiveTimeoutRule(genesis.committee(), inTurn, MAXIMUM_MILLIS * MILLI);
  }

  private void equalStakes(int size) {
    committee(LongStream.generate(() -> 1).limit(size).toArray());
  }

  /** Runs one view for each leader, which takes so many milliseconds or fails. */
  private void round(IntToLongFunction millis) {
    for (int i = 0; i < members; i++) {
      long took = millis.applyAsLong((int) (++view % members));
      if (took == FAILS) {
        rule.failedBetween(new View(view - 1), new View(view + 1), 0);
      } else {
        rule.certified(new View(view), took * MILLI, 0, Math.min(took, 100) * MILLI);
      }
    }
  }

  private long timeoutMillis(int leader, int failedViews) {
    return rule.timeoutNanos(leader, failedViews) / MILLI;
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 7, 31, 100})
  void faultyLeadersCannotRaiseTheTimeout(int size) {
    equalStakes(size);
    long minimum = size <= 16 ? 1_000 : 500;
    for (int i = 0; i < 10; i++) {
      long faulty = i % 2 == 0 ? FAILS : minimum;
      round(leader -> leader < (size - 1) / 3 ? faulty : 5);
      assertEquals(minimum, timeoutMillis(size - 1, 0));
    }
  }

  @Test
  void stakeCountsAndTheNumberOfLeadersDoesNot() {
    committee(30, 30, 30, 1, 1, 1, 1, 1, 1, 1);
    round(leader -> leader >= 3 ? FAILS : 5);
    assertEquals(1_000, timeoutMillis(0, 0));
    round(leader -> leader >= 2 ? FAILS : 5);
    assertEquals(4_000, timeoutMillis(0, 0));
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 7, 31})
  void itGrowsInEveryRoundInWhichAThirdFailsAndShrinksAfterOneGoodRound(int size) {
    equalStakes(size);
    long minimum = timeoutMillis(0, 0);
    for (int i = 1; i <= 4; i++) {
      round(leader -> leader >= 1 && leader <= size / 3 + 1 ? FAILS : 5);
      assertEquals(minimum << 2 * i, timeoutMillis(0, 0));
    }
    round(_ -> 5);
    assertEquals(minimum, timeoutMillis(0, 0));
  }

  @Test
  void itIsFourTimesWhatTheSlowerThirdNeedsIfThatExceedsTheBaseTimeout() {
    equalStakes(7);
    round(_ -> 999);
    assertEquals(1_000, timeoutMillis(0, 0));
    round(_ -> FAILS);
    round(leader -> 300L * (leader + 1));
    assertEquals(4 * 1_500, timeoutMillis(0, 0));
  }

  @Test
  void slowBuildsRaiseItBeforeAViewFails() {
    equalStakes(4);
    rule.certified(new View(1), 610 * MILLI, 600 * MILLI, 0);
    rule.certified(new View(2), 610 * MILLI, 600 * MILLI, 0);
    assertEquals(2_400, timeoutMillis(0, 0));
  }

  /** Runs a round in which each certificate follows its proposal after so many milliseconds. */
  private void votingRound(IntToLongFunction millis) {
    for (int i = 0; i < members; i++) {
      long nanos = millis.applyAsLong((int) (++view % members)) * MILLI;
      rule.certified(new View(view), Math.min(nanos, 400 * MILLI), 0, nanos);
    }
  }

  @Test
  void latencyCountsOnlyIfMoreThanTwoThirdsOfTheViewsShowIt() {
    equalStakes(19);
    votingRound(leader -> leader < 12 ? 400 : 100);
    assertEquals(500, timeoutMillis(0, 0));
    assertEquals(125 * MILLI, rule.retransmitNanos(0));
    votingRound(leader -> leader < 13 ? 400 : 100);
    assertEquals(500 + 8 * 300, timeoutMillis(0, 0));
    assertEquals((125 + 5 * 300 + 200) * MILLI, rule.retransmitNanos(0));
  }

  /** Creates the rule with the real schedule for these stakes, and returns that schedule. */
  private LeaderSchedule unequalStakes(long[] stakes) {
    Genesis genesis = new Fixture(stakes).genesis;
    LeaderSchedule leaders = LeaderSchedule.of(genesis);
    rule = new AdaptiveTimeoutRule(genesis.committee(), leaders, MAXIMUM_MILLIS * MILLI);
    return leaders;
  }

  private void certifyNextView(long votingMillis) {
    rule.certified(new View(++view), 400 * MILLI, 0, votingMillis * MILLI);
  }

  /** Faulty members delay every certificate of a view that one of them leads or collects. */
  @ParameterizedTest
  @ValueSource(ints = {3, 10, 1_000})
  void faultyMembersCannotRaiseTheLatencyWithUnequalStakes(int highestStake) {
    Random random = new Random(highestStake);
    for (int run = 0; run < 20; run++) {
      long[] stakes = random.longs(17 + run, 1, highestStake + 1).toArray();
      LeaderSchedule leaders = unequalStakes(stakes);
      BitSet faulty = new BitSet();
      long spare = (LongStream.of(stakes).sum() - 1) / 3;
      for (int member = 0; member < stakes.length; member++) {
        faulty.set(member, stakes[member] <= spare && random.nextInt(5) < 2);
        spare -= faulty.get(member) ? stakes[member] : 0;
      }
      for (int i = 0; i < 300; i++) {
        View next = new View(view + 1);
        boolean late = faulty.get(leaders.leader(next)) || faulty.get(leaders.leader(next.next()));
        certifyNextView(late ? 400 : 5);
        assertEquals(500, timeoutMillis(0, 0), "run " + run + ", view " + i);
      }
      assertEquals(125 * MILLI, rule.retransmitNanos(0), "run " + run);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 10, 1_000})
  void theLatencyFollowsTheNetworkWithUnequalStakes(int highestStake) {
    Random random = new Random(highestStake);
    for (int size = 17; size < 50; size++) {
      unequalStakes(random.longs(size, 1, highestStake + 1).toArray());
      for (long latency : new long[] {300, 0}) {
        for (int i = 0; i < 6 * size; i++) {
          certifyNextView(100 + latency);
          if (i >= 3 * size) {
            assertEquals(500 + 8 * latency, timeoutMillis(0, 0), size + " members, view " + i);
          }
        }
      }
    }
  }

  @Test
  void faultyMembersDelayRetransmissionsOnlyInTheFirstRoundAndWithinTheMinimum() {
    equalStakes(19);
    for (int leader = 1; leader <= 14; leader++) {
      certifyNextView(leader <= 12 ? 400 : 5);
    }
    assertEquals(450 * MILLI, rule.retransmitNanos(0));
    for (int leader = 15; leader <= 19; leader++) {
      certifyNextView(5);
    }
    assertEquals(125 * MILLI, rule.retransmitNanos(0));
  }

  @Test
  void theNextEpochKeepsTheLatency() {
    equalStakes(19);
    votingRound(_ -> 400);
    AdaptiveTimeoutRule previous = rule;
    equalStakes(20);
    rule.inherit(previous);
    assertEquals(500 + 8 * 300, timeoutMillis(0, 0));
  }

  @Test
  void aFailureWithAHalvedMinimumCountsOnlyIfItIsRepeated() {
    equalStakes(4);
    rule.failedBetween(new View(0), new View(2), 0);
    rule.failedBetween(new View(0), new View(3), 1);
    assertEquals(1_000, timeoutMillis(0, 0));
    rule.failedBetween(new View(5), new View(7), 1);
    assertEquals(4_000, timeoutMillis(0, 0));
  }

  @Test
  void theBuildTimeNeedsAThirdOfTheStakeAndIsGrantedTwice() {
    equalStakes(7);
    long build = 15_000 * MILLI;
    rule.ended(0, true, 400 * MILLI);
    rule.ended(1, true, 400 * MILLI);
    assertEquals(0, rule.extensionNanos(0, build));
    assertEquals(0, rule.extensionNanos(1, build));
    assertEquals(build, rule.extensionNanos(2, build));
    rule.ended(2, true, build);
    assertEquals(build, rule.extensionNanos(3, build));
    rule.ended(3, true, build);
    assertEquals(0, rule.extensionNanos(4, build));
  }

  @Test
  void withoutThatProofTheLeadersOfARoundShareOneBudget() {
    equalStakes(31);
    assertEquals(1_800 * MILLI, rule.extensionNanos(0, Long.MAX_VALUE));
    rule.ended(0, true, 100 * MILLI);
    rule.ended(1, false, 700 * MILLI);
    assertEquals(1_000 * MILLI, rule.extensionNanos(2, Long.MAX_VALUE));
    rule.ended(1, false, 0);
    assertEquals(1_700 * MILLI, rule.extensionNanos(2, Long.MAX_VALUE));
  }

  @Test
  void anOutageCountsAsOneTimeout() {
    equalStakes(4);
    round(leader -> leader == 1 || leader == 2 ? 600_000 : 5);
    assertEquals(4_000, timeoutMillis(0, 0));
  }

  @Test
  void oldCertificatesChangeNothing() {
    equalStakes(4);
    rule.failedBetween(View.GENESIS, new View(5), 0);
    rule.failedBetween(View.GENESIS, new View(5), 0);
    assertEquals(4_000, timeoutMillis(0, 0));
    view = 4;
    round(_ -> 5);
    rule.failedBetween(View.GENESIS, new View(5), 0);
    assertEquals(1_000, timeoutMillis(0, 0));
    assertFalse(rule.hasFailed(1));
  }

  @Test
  void aCertifiedViewThatTheChainSkipsHasFailed() {
    equalStakes(4);
    round(_ -> 5);
    rule.failedBetween(new View(2), new View(4), 0);
    assertTrue(rule.hasFailed(3));
    assertFalse(rule.hasFailed(2));
  }

  @Test
  void theMinimumIsHalvedOnlyForLeadersThatWereQuick() {
    equalStakes(10);
    round(leader -> leader == 1 ? FAILS : leader == 2 ? 150 : 5);
    assertEquals(500, timeoutMillis(0, 1));
    assertEquals(125, timeoutMillis(0, 5));
    assertEquals(1_000, timeoutMillis(1, 5));
    assertEquals(600, timeoutMillis(2, 5));
  }

  @Test
  void aSilentLeaderGetsOnlyTheTimeOfAMessageInTransit() {
    equalStakes(4);
    rule.setSilent(1, true);
    assertEquals(1_000, timeoutMillis(1, 0), "before the first measurement");
    round(leader -> leader == 1 ? FAILS : 5);
    rule.setSilent(1, true);
    assertEquals(100, timeoutMillis(1, 0));
    votingRound(_ -> 200);
    rule.setSilent(1, true);
    assertEquals(300, timeoutMillis(1, 0));
  }

  @Test
  void withoutDecisionsItReachesTheMaximumEvenForSilentLeaders() {
    equalStakes(4);
    rule.setSilent(1, true);
    assertEquals(2_000, timeoutMillis(1, 4));
    assertEquals(4_000, timeoutMillis(1, 8));
    assertEquals(MAXIMUM_MILLIS, timeoutMillis(1, Integer.MAX_VALUE));
    for (int i = 0; i < 40; i++) {
      round(_ -> FAILS);
    }
    assertEquals(MAXIMUM_MILLIS, timeoutMillis(0, 0));
  }
}
