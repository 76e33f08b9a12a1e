package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ExtendableViewTimerTest {
  private static final long SECOND = 1_000_000_000L;

  private final ExtendableViewTimer clock = new ExtendableViewTimer();

  /** Starts a view with a timeout of 1 s, whose proposal is due at once. */
  private void start(long second) {
    clock.reset(second * SECOND);
    clock.set(second * SECOND, OptionalLong.of(second * SECOND), SECOND);
  }

  private void validate(long fromSecond, long toSecond) {
    clock.onProposal(fromSecond * SECOND);
    clock.setValidating(true, fromSecond * SECOND);
    assertEquals(-1, clock.deadlineNanos(-1));
    clock.setValidating(false, toSecond * SECOND);
  }

  private void assertDeadline(long second) {
    assertEquals(second * SECOND, clock.deadlineNanos(-1));
  }

  @Test
  void aProposalStartsTheClockOfAnIdleViewForGood() {
    clock.set(30 * SECOND, OptionalLong.empty(), SECOND);
    assertEquals(-1, clock.deadlineNanos(-1));
    clock.onProposal(30 * SECOND);
    clock.set(30 * SECOND, OptionalLong.empty(), SECOND);
    assertDeadline(31);
  }

  @Test
  void aRunningClockIsNotSetBack() {
    start(0);
    clock.set(SECOND / 2, OptionalLong.of(SECOND / 2), SECOND);
    assertDeadline(1);
  }

  @Test
  void validationExtendsTheTimeoutAndIsNotMeasured() {
    start(0);
    validate(0, 5);
    assertDeadline(21);
    assertEquals(SECOND, clock.elapsedNanos(6 * SECOND));
  }

  @Test
  void aLimitedSpreadShortensOnlyTheWaitForOthers() {
    clock.limitSpread(4 * SECOND);
    start(0);
    validate(0, 1);
    assertDeadline(5);

    start(10);
    validate(10, 15);
    assertDeadline(20);

    start(20);
    validate(20, 40);
    assertDeadline(46);
  }

  @Test
  void aRejectedBlockOnlyStopsTheClockOfItsView() {
    start(0);
    validate(0, 5);
    clock.onRejected();
    assertDeadline(6);
    start(10);
    validate(10, 15);
    assertDeadline(31);
  }

  @Test
  void votingIsMeasuredFromTheProposal() {
    start(0);
    assertEquals(-1, clock.votingNanos(SECOND));
    validate(2, 5);
    assertEquals(SECOND, clock.votingNanos(6 * SECOND));
  }
}
