package io.hotshot4j.runtime.internal.application;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.View;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class EmptyBlocksAfterDaFailureTest {
  private long nanos;
  private int bytes = 100;
  private View view = View.GENESIS;
  private final EmptyBlocksAfterDaFailure attempts =
      new EmptyBlocksAfterDaFailure(Duration.ofSeconds(60), () -> nanos);

  private void propose(int seconds, boolean certified) {
    attempts.onSent(view, bytes);
    nanos += Duration.ofSeconds(seconds).toNanos();
    endView(certified);
  }

  private void endView(boolean certified) {
    view = view.next();
    attempts.onViewEntered(view, certified);
  }

  private void pause(int times) {
    for (int i = 0; i < times; i++) {
      propose(1, false);
      assertFalse(attempts.allowsPayload(false));
      attempts.onEmptyBlockDecided();
      assertTrue(attempts.allowsPayload(false));
    }
  }

  @Test
  void failedViewsOfOtherLeadersStartNoPause() {
    propose(1, true);
    for (int i = 0; i < 100; i++) {
      endView(false);
      assertTrue(attempts.allowsPayload(true));
    }
  }

  @Test
  void aPayloadThatWasSentAheadDoesNotFailWithThePreviousView() {
    attempts.onSent(view.next(), bytes);
    endView(false);
    assertTrue(attempts.allowsPayload(true));
  }

  @Test
  void aSlowPayloadEventuallyGetsHalfOfTheViewTimeout() {
    pause(3);
    propose(15, false);
    assertTrue(attempts.allowsPayload(false));
    propose(16, false);
    assertFalse(attempts.allowsPayload(false));
    attempts.onEmptyBlockDecided();

    pause(11);
    propose(29, false);
    assertTrue(attempts.allowsPayload(false));
    propose(30, false);
    assertFalse(attempts.allowsPayload(false));
  }

  @Test
  void afterTheFirstPauseALargePayloadGetsItsTransitTime() {
    bytes = 1_000_000;
    pause(1);
    propose(7, false);
    assertTrue(attempts.allowsPayload(false));
    assertFalse(attempts.allowsPayload(true));
    propose(8, false);
    assertFalse(attempts.allowsPayload(false));
  }

  @Test
  void anEndingBlockIsEmptyUntilAPayloadIsCertified() {
    pause(1);
    assertFalse(attempts.allowsPayload(true));
    propose(1, true);
    assertTrue(attempts.allowsPayload(true));
  }
}
