package io.hotshot4j.server.internal.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import org.junit.jupiter.api.Test;

/** Callers that keep up to 1,000 requests waiting, in virtual time. */
class SlowStartTest {
  private static final long SECOND = 1_000_000_000;

  private record Call(SlowStart.Waiting waiting, long sinceNanos) {}

  private long now = -5 * SECOND;
  private final SlowStart start = new SlowStart(() -> now);
  private final ArrayDeque<Call> queue = new ArrayDeque<>();
  private long longestNanos;

  private void offer() {
    while (queue.size() < 1_000 && !start.refuses()) {
      queue.add(new Call(start.begin(), now));
    }
  }

  private void run(int seconds, int perSecond, boolean haveRun) {
    for (int second = 0; second < seconds; second++) {
      offer();
      now += SECOND;
      for (int i = 0; i < perSecond && !queue.isEmpty(); i++) {
        Call call = queue.remove();
        longestNanos = Math.max(longestNanos, now - call.sinceNanos());
        call.waiting().end(haveRun);
      }
    }
  }

  @Test
  void aSlowNodeAcceptsOnlyWhatItServesInTimeAndIsNeverIdle() {
    run(59, 10, true);

    assertEquals(10 * SECOND, longestNanos);
    assertEquals(SlowStart.INITIAL + 30 - 10, queue.size());
  }

  @Test
  void aFastNodeDoublesItsLimitWithEachBlock() {
    run(3, 1_000, true);
    offer();

    assertEquals(8 * SlowStart.INITIAL, queue.size());
  }

  @Test
  void requestsThatHaveNotRunProveNothing() {
    run(10, 1_000, false);
    offer();

    assertEquals(SlowStart.INITIAL, queue.size());
  }

  @Test
  void postponedRequestsDoNotKeepOutTheOneThatTheyWaitFor() {
    for (int i = 0; i < RequestBodies.MAX_BATCH; i++) {
      start.begin();
    }
    run(3, 0, true);
    assertEquals(0, queue.size());

    offer();

    assertEquals(SlowStart.INITIAL, queue.size());
  }

  @Test
  void aLargeBatchKeepsOthersOutWhileTheNodeWorksThroughIt() {
    for (int i = 0; i < RequestBodies.MAX_BATCH; i++) {
      queue.add(new Call(start.begin(), now));
    }

    run(10, 10, true);

    assertEquals(RequestBodies.MAX_BATCH - 100, queue.size());
  }

  @Test
  void theLimitEndsAMinuteAfterItsFirstRefusal() {
    now += 3_600 * SECOND;
    run(59, 1, false);
    offer();
    assertTrue(start.refuses());
    now += SECOND;
    assertFalse(start.refuses());
  }
}
