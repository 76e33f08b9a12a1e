package io.hotshot4j.sim.internal.fairness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.sim.kit.VirtualTime;
import java.util.BitSet;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Histories of 7 members with equal stakes, of which 5 and 6 are faulty. */
class FairnessCheckerTest {
  private static final int ROUND = 7;
  private static final long SECOND = 1_000 * VirtualTime.MILLI;

  private final BitSet faulty = BitSet.valueOf(new long[] {0b1100000});
  private long roundNanos = Long.MAX_VALUE;
  private FairnessChecker checker = checker(false, 1, 1, 1, 1, 1, 1, 1);
  private long view;
  private long now;

  /**
   * One round to settle, 3 for honest blocks, 2 for a transaction, 2 s per view, 15 s of
   * heartbeats.
   */
  private FairnessChecker checker(boolean everyLeader, long... stakes) {
    Bounds bounds =
        new Bounds(
            ROUND, ROUND, 3 * ROUND, everyLeader, 2 * ROUND, 2 * SECOND, 15 * SECOND, roundNanos);
    FairnessChecker created =
        new FairnessChecker(new Seating(stakes, faulty), each -> (int) (each % ROUND), bounds);
    created.onTimely();
    return created;
  }

  /**
   * Runs views of a millisecond up to the given one, in which the blocks of some leaders are
   * decided.
   */
  private void runTo(long last, IntPredicate decided) {
    while (view < last) {
      if (view > 0 && decided.test((int) (view % ROUND))) {
        checker.onDecided(view);
      }
      endViewAfter(VirtualTime.MILLI);
    }
  }

  private void endViewAfter(long nanos) {
    now += nanos;
    checker.onViewEntered(++view, now);
  }

  private static void assertViolates(String bound, Executable history) {
    assertEquals(bound, assertThrows(Violation.class, history).checker());
  }

  @Test
  void acceptsHonestBlocksOfMoreThanAThirdOfTheStake() {
    runTo(100, leader -> leader <= 2);
    assertTrue(checker.hasChecked(10 * ROUND));
    assertFalse(checker.hasChecked(20 * ROUND));
  }

  @Test
  void rejectsAChainOfFaultyLeadersBlocksAsSoonAsTheBoundIsExceeded() {
    runTo(4 * ROUND, faulty::get);
    assertFalse(checker.hasChecked(ROUND));
    assertViolates(FairnessChecker.SHARE, () -> endViewAfter(1));
  }

  @Test
  void rejectsHonestBlocksOfAThirdOfTheStakeOrLess() {
    checker = checker(false, 1, 1, 1, 2, 2, 1, 1);
    assertViolates(FairnessChecker.SHARE, () -> runTo(100, leader -> leader != 3 && leader != 4));
  }

  @Test
  void doesNotAddUpBlocksOfDifferentRounds() {
    assertViolates(FairnessChecker.SHARE, () -> runTo(100, leader -> leader == view / ROUND % 5));
  }

  @Test
  void rejectsCensorshipThatStartsLater() {
    runTo(100, _ -> true);
    assertViolates(FairnessChecker.SHARE, () -> runTo(130, faulty::get));
  }

  @Test
  void requiresNothingWhileTheNetworkIsUnreliable() {
    Bounds bounds = new Bounds(ROUND, ROUND, ROUND, true, ROUND, SECOND, SECOND, roundNanos);
    checker =
        new FairnessChecker(
            new Seating(new long[] {1, 1, 1, 1, 1, 1, 1}, faulty),
            each -> (int) (each % ROUND),
            bounds);
    checker.onSubmitted(0, now);
    runTo(100, faulty::get);
    endViewAfter(100 * SECOND);
    assertFalse(checker.hasChecked(ROUND));
    checker.onTimely();
    assertThrows(Violation.class, () -> runTo(200, faulty::get));
  }

  @Test
  void rejectsTheThirdMissedTurnOfOneHonestLeaderIfEveryLeaderCounts() {
    checker = checker(true, 1, 1, 1, 1, 1, 1, 1);
    runTo(10 * ROUND, leader -> leader < 5 && (leader != 2 || view / ROUND % 3 == 0));
    runTo(12 * ROUND, leader -> leader != 2);
    assertFalse(checker.hasChecked(9 * ROUND));
    assertViolates(FairnessChecker.TURNS, () -> runTo(13 * ROUND, leader -> leader != 2));
  }

  @Test
  void rejectsATransactionThatWaitsTooManyViews() {
    runTo(10, _ -> true);
    checker.onSubmitted(0, now);
    runTo(20, _ -> true);
    checker.onSubmitted(1, now);
    checker.onTransactionDecided(0);
    runTo(20 + 2 * ROUND, _ -> true);
    assertFalse(checker.hasChecked(2 * ROUND));
    assertViolates(FairnessChecker.TRANSACTION, () -> endViewAfter(1));
  }

  @Test
  void limitsAViewOnlyFromWhenATransactionWaits() {
    runTo(ROUND, _ -> true);
    endViewAfter(30 * SECOND);
    checker.onSubmitted(0, now + 28 * SECOND);
    endViewAfter(30 * SECOND);
    assertViolates(FairnessChecker.VIEW, () -> endViewAfter(2 * SECOND + 1));
  }

  @Test
  void allowsFourTimesTheValidationOfTheBlockAndItsParent() {
    runTo(ROUND, _ -> true);
    checker.onSubmitted(0, now);
    checker.onBuilt(view, 5 * SECOND);
    endViewAfter(22 * SECOND);
    endViewAfter(22 * SECOND);
    assertViolates(FairnessChecker.VIEW, () -> endViewAfter(3 * SECOND));
  }

  @Test
  void rejectsRoundsThatDriftUpwardsAlthoughEachViewIsWithinItsBound() {
    roundNanos = 7 * SECOND;
    checker = checker(false, 1, 1, 1, 1, 1, 1, 1);
    runTo(ROUND, _ -> true);
    checker.onSubmitted(0, now);
    for (int i = 0; i < ROUND + 2; i++) {
      endViewAfter(SECOND);
    }
    assertViolates(FairnessChecker.DRIFT, () -> endViewAfter(SECOND + 1));
  }

  @Test
  void allowsNoFalseHeartbeatsAfterASlowBuildThatMetItsTimeout() {
    runTo(ROUND + 4, _ -> true);
    checker.onBuilding(view, SECOND / 2);
    endViewAfter(SECOND / 2);
    checker.onSubmitted(0, now);
    assertViolates(FairnessChecker.VIEW, () -> endViewAfter(3 * SECOND));
  }

  @Test
  void allowsFalseHeartbeatsInTwoViewsAfterAnHonestLeaderHasOverrun() {
    runTo(ROUND + 4, _ -> true);
    checker.onBuilding(view, 2 * SECOND);
    endViewAfter(SECOND);
    checker.onSubmitted(0, now);
    endViewAfter(17 * SECOND);
    endViewAfter(17 * SECOND);
    runTo(2 * ROUND + 5, _ -> true);
    assertViolates(FairnessChecker.VIEW, () -> endViewAfter(3 * SECOND));
  }
}
