package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ViewClockTest {
  private static final long SECOND = 1_000_000_000L;
  private static final long BUILD_LIMIT = 15 * SECOND;

  private final ViewClock clock = new ViewClock();

  /** Starts a view with a timeout of 1 s, whose proposal is due at once. */
  private void start(long second) {
    clock.reset(second * SECOND);
    clock.set(second * SECOND, OptionalLong.of(second * SECOND), SECOND);
  }

  private void heartbeat(long second) {
    clock.onHeartbeat(second * SECOND, BUILD_LIMIT);
  }

  private void validate(long fromSecond, long toSecond) {
    clock.onProposal(fromSecond * SECOND);
    clock.setValidating(true, fromSecond * SECOND);
    assertEquals(OptionalLong.empty(), clock.deadlineNanos());
    clock.setValidating(false, toSecond * SECOND);
  }

  private void assertDeadline(long second) {
    assertEquals(OptionalLong.of(second * SECOND), clock.deadlineNanos());
  }

  @Test
  void aProposalStartsTheClockOfAnIdleViewForGood() {
    clock.set(30 * SECOND, OptionalLong.empty(), SECOND);
    assertEquals(OptionalLong.empty(), clock.deadlineNanos());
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
    assertEquals(OptionalLong.of(SECOND), clock.elapsedNanos(6 * SECOND));
  }

  @Test
  void heartbeatsCountUntilTheProposalOrTheBuildLimit() {
    start(0);
    heartbeat(15);
    heartbeat(16);
    assertDeadline(16);
    start(1_000);
    clock.onProposal(1_000 * SECOND);
    heartbeat(1_001);
    assertDeadline(1_001);
  }

  @Test
  void heartbeatsAreIgnoredForTenTimesTheTimeThatTheyWasted() {
    start(0);
    heartbeat(10);
    start(11);
    start(110);
    clock.onHeartbeat(111 * SECOND - 1, BUILD_LIMIT);
    assertDeadline(111);
    heartbeat(111);
    assertDeadline(112);
  }

  @Test
  void aBuildThatItsValidationExplainsIsNoWaste() {
    start(0);
    heartbeat(5);
    validate(5, 10);
    start(10);
    heartbeat(11);
    assertDeadline(12);
  }
}
