package io.hotshot4j.state.internal.front;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayDeque;
import org.junit.jupiter.api.Test;

/** One queue, which is served twice a second. */
class QueueDelayEstimatorTest {
  private static final long SECOND = 1_000_000_000;

  private long now = -5 * SECOND;
  private final QueueDelayEstimator delay =
      new QueueDelayEstimator(() -> now, new QueueOverloadClock(() -> now, Duration.ofSeconds(30)));
  private final ArrayDeque<Runnable> queue = new ArrayDeque<>();
  private long lifetime = 30 * SECOND;
  private int refused;
  private int longest;

  private void run(int steps, int offered, int capacity) {
    for (int step = 0; step < steps; step++) {
      for (int i = 0; i < offered; i++) {
        if (delay.refuses(now + lifetime)) {
          refused++;
        } else {
          queue.add(delay.enter(1));
        }
      }
      longest = Math.max(longest, queue.size());
      now += SECOND / 2;
      for (int i = 0; i < capacity && !queue.isEmpty(); i++) {
        queue.remove().run();
      }
    }
  }

  @Test
  void anOverloadLeavesAQueueOfAThirdOfTheLifetime() {
    run(100, 300, 100);
    assertTrue(longest <= 3_400, "at most 17 s: " + longest);
    assertEquals(1_900, queue.size(), 10);
    lifetime = 6 * SECOND;
    run(100, 300, 100);
    assertEquals(300, queue.size(), 10);
    assertTrue(delay.isOverloaded());
    run(20, 100, 100);
    assertFalse(delay.isOverloaded());
  }

  @Test
  void anOverloadThatSlowsTheBlocksIsRefusedWhileTheQueueCanStillRun() {
    run(100, 120, 120);
    for (int block = 0; block < 20; block++) {
      run(4, 360, 0);
      run(1, 360, 400);
    }
    assertTrue(longest <= 160 * 22, "at most 22 s: " + longest);
  }

  @Test
  void aBurstAfterALightLoadIsAdmitted() {
    run(100, 1, 1_000);
    run(4, 10_000, 1_000);
    assertEquals(0, refused);
  }

  @Test
  void aRequestThatIsAboutToExpireGetsNoOtherRefused() {
    run(100, 1, 1_000);
    run(1, 10_000, 1_000);
    assertTrue(delay.refuses(now + SECOND));
    run(3, 10_000, 1_000);
    assertEquals(0, refused);
  }

  @Test
  void aFailedViewCausesNoRefusal() {
    run(100, 50, 100);
    run(20, 50, 0);
    run(100, 50, 100);
    assertEquals(0, refused);
  }

  @Test
  void norDoFaultsUnderALightLoadWithAShortLifetime() {
    lifetime = SECOND;
    run(100, 1, 0);
    run(1, 0, 1);
    run(100, 1, 1);
    assertEquals(0, refused);
  }

  @Test
  void norDoesAClosedLoopOnAColdNode() {
    for (int capacity = 10; capacity < 1_000; capacity += 20) {
      run(1, 2_048 - queue.size(), capacity);
    }
    for (int step = 0; step < 200; step++) {
      run(1, 2_048 - queue.size(), 75);
    }
    assertEquals(0, refused);
  }
}
