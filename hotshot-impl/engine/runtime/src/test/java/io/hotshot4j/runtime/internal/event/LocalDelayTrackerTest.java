package io.hotshot4j.runtime.internal.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.StepListener.Step;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LocalDelayTrackerTest {
  private static final long MILLI = 1_000_000;

  private long now;
  private final LocalDelayTracker delays = new LocalDelayTracker(() -> now);

  private void call(Step step, boolean hasTransactions, long... millis) {
    for (long each : millis) {
      StepTimer.Span span = delays.begin(step, hasTransactions);
      now += each * MILLI;
      span.end();
    }
  }

  private long delayMillis() {
    return delays.longest().nanos() / MILLI;
  }

  @Test
  void aDelayNeedsThreeCallsAndEndsWithOne() {
    call(Step.SIGN, false, 100, 90);
    assertEquals(0, delayMillis());
    call(Step.SIGN, false, 120);
    assertEquals(new LocalDelayTracker.Delay(Step.SIGN, 90 * MILLI), delays.longest());
    call(Step.SIGN, false, 2);
    assertEquals(2, delayMillis());
  }

  @Test
  void oneStallCountsOnceHoweverManySyncsItHolds() {
    var held = Stream.generate(() -> delays.begin(Step.SYNC, false)).limit(20).toList();
    now += 500 * MILLI;
    held.forEach(StepTimer.Span::end);

    assertEquals(0, delayMillis());
  }

  @Test
  void payloadsExplainALongSync() {
    for (int i = 0; i < 5; i++) {
      delays.onStored(1_000_000);
      call(Step.SYNC, false, 100);
    }
    assertEquals(0, delayMillis());

    call(Step.SYNC, false, 100, 100, 100);
    assertEquals(100, delayMillis());
  }

  @Test
  void expensiveBlocksOnlyCauseAnOccasionalProbe() {
    call(Step.VALIDATE, true, 300, 300);
    assertFalse(delays.takeProbe());
    call(Step.VALIDATE, true, 300);
    assertTrue(delays.takeProbe());
    call(Step.VALIDATE, false, 1);
    call(Step.VALIDATE, true, 300, 300, 300);

    assertEquals(1, delayMillis());
    assertFalse(delays.takeProbe());
  }

  @Test
  void aSlowEmptyBlockShowsASlowApplication() {
    call(Step.VALIDATE, true, 300, 300, 300);
    call(Step.VALIDATE, false, 280);

    assertEquals(new LocalDelayTracker.Delay(Step.VALIDATE, 280 * MILLI), delays.longest());
    assertFalse(delays.takeProbe());
  }
}
