package io.hotshot4j.runtime.internal.application;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.SlowLinkTransitTime;
import org.junit.jupiter.api.Test;

class LargePayloadSendBackoffTest {
  private static final long SECOND = 1_000_000_000L;
  private static final int LARGE = 1_000_000;

  private long nanos;
  private View view = View.GENESIS;
  private final LargePayloadSendBackoff delay = new LargePayloadSendBackoff(() -> nanos);

  private void propose(int bytes, int seconds, boolean certified) {
    long held = delay.nanos(bytes);
    nanos += held;
    delay.onSent(view, bytes, held);
    nanos += seconds * SECOND - held;
    view = view.next();
    delay.onViewEntered(view, certified);
  }

  private void failTwice(int bytes) {
    propose(bytes, 1, false);
    propose(bytes, 1, false);
  }

  @Test
  void oneFailureDelaysNothing() {
    propose(LARGE, 1, false);
    assertEquals(0, delay.nanos(LARGE));
  }

  @Test
  void aSimilarPayloadWaitsUntilItsViewHasOutlastedTheFailedOnes() {
    failTwice(LARGE);
    assertEquals(SECOND * 5 / 4, delay.nanos(LARGE));
    propose(LARGE, 4, false);
    assertEquals(5 * SECOND, delay.nanos(LARGE));
  }

  @Test
  void theDelayEndsWithTheTransitTime() {
    failTwice(LARGE);
    nanos = SECOND + SlowLinkTransitTime.nanos(LARGE, 1) - 1;
    assertEquals(1, delay.nanos(LARGE));
    nanos += SECOND;
    assertEquals(0, delay.nanos(LARGE));
  }

  @Test
  void aPayloadThatTheWindowHasShrunkIsSentAtOnce() {
    failTwice(LARGE);
    assertEquals(0, delay.nanos(LARGE / 4));
  }

  @Test
  void theFailureOfASmallPayloadDelaysNothing() {
    failTwice(SlowLinkTransitTime.PROMPT_BYTES);
    assertEquals(0, delay.nanos(LARGE));
  }

  @Test
  void aSuccessEndsTheDelay() {
    failTwice(LARGE);
    propose(LARGE, 2, true);
    assertEquals(0, delay.nanos(LARGE));
  }

  @Test
  void aPayloadThatWasSentAheadDoesNotFailWithThePreviousView() {
    propose(LARGE, 1, false);
    delay.onSent(view.next(), LARGE, 0);
    nanos += SECOND;
    delay.onViewEntered(view.next(), false);
    assertEquals(0, delay.nanos(LARGE));
  }
}
