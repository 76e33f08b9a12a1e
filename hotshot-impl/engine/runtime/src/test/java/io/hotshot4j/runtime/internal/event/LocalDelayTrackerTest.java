package io.hotshot4j.runtime.internal.event;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.StepListener.Step;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LocalDelayTrackerTest {
  private static final long MILLI = 1_000_000;

  private long now;
  private final LocalDelayTracker delays = new LocalDelayTracker(() -> now);

  private void call(Step step, long... millis) {
    for (long each : millis) {
      StepTimer.Span span = delays.begin(step);
      now += each * MILLI;
      span.end();
    }
  }

  private long delayMillis() {
    return delays.longest().nanos() / MILLI;
  }

  @Test
  void aDelayNeedsThreeCallsAndEndsWithOne() {
    call(Step.SIGN, 100, 90);
    assertEquals(0, delayMillis());
    call(Step.SIGN, 120);
    assertEquals(new LocalDelayTracker.Delay(Step.SIGN, 90 * MILLI), delays.longest());
    call(Step.SIGN, 2);
    assertEquals(2, delayMillis());
  }

  @Test
  void oneStallCountsOnceHoweverManySyncsItHolds() {
    var held = Stream.generate(() -> delays.begin(Step.SYNC)).limit(20).toList();
    now += 500 * MILLI;
    held.forEach(StepTimer.Span::end);

    assertEquals(0, delayMillis());
  }

  @Test
  void payloadsExplainALongSync() {
    for (int i = 0; i < 5; i++) {
      delays.onStored(1_000_000);
      call(Step.SYNC, 100);
    }
    assertEquals(0, delayMillis());

    call(Step.SYNC, 100, 100, 100);
    assertEquals(100, delayMillis());
  }
}
