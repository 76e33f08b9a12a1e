package io.hotshot4j.runtime.internal.pruning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.runtime.internal.NoApplication;
import io.hotshot4j.support.internal.chain.ForwardingApplication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When a node asks how far the application's state is durable. */
class DurableHeightTrackerTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private final List<String> troubles = new ArrayList<>();
  private long now = -5 * SECOND;
  private long durable;
  private long callNanos;
  private int calls;
  private boolean fails;

  private final DurableHeightTracker tracker =
      new DurableHeightTracker(
          new ForwardingApplication(new NoApplication()) {
            @Override
            public Optional<BlockHeight> durableHeight() {
              calls++;
              now += callNanos;
              if (fails) {
                throw new IllegalStateException("the database is down");
              }
              return Optional.of(new BlockHeight(durable));
            }
          },
          () -> now,
          troubles::add);

  @Test
  void itAsksOnlyWhenTheRetentionHasPassedTheLastAnswer() {
    durable = 100;
    tracker.update(0);
    assertEquals(0, calls);
    for (long retainedFrom = 1; retainedFrom <= 100; retainedFrom++) {
      tracker.update(retainedFrom);
    }
    assertEquals(List.of(1L, 100L), List.of((long) calls, tracker.height()));
    durable = 200;
    tracker.update(101);
    assertEquals(200, tracker.height());
  }

  @Test
  void aSlowAnswerTakesAtMostAHundredthOfTheTime() {
    callNanos = SECOND;
    tracker.update(1);
    now += 99 * SECOND;
    tracker.update(2);
    assertEquals(1, calls);
    now += SECOND;
    tracker.update(3);
    assertEquals(2, calls);
  }

  @Test
  void aHeightThatStandsStillForTenMinutesIsReportedOnce() {
    for (int minute = 0; minute < 30; minute++, now += 60 * SECOND) {
      durable = Math.min(minute, 10);
      tracker.update(1_000);
      assertEquals(minute < 21 ? 0 : 1, troubles.size(), "minute " + minute);
    }
    assertTrue(troubles.getFirst().contains("keeps all blocks above height 10"));
  }

  @Test
  void aFailureKeepsTheLastAnswer() {
    durable = 7;
    tracker.update(10);
    fails = true;
    tracker.update(11);
    now += 600 * SECOND;
    tracker.update(12);
    assertEquals(7, tracker.height());
    assertTrue(troubles.getFirst().contains("the database is down"), troubles::toString);
  }
}
