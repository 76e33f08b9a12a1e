package io.hotshot4j.transport.netty.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ConnectionGroupCpuLimiterTest {
  private static final long SECOND = 1_000_000_000L;

  /** Somebody who always has more to say. */
  @Test
  void whoNeverStopsGetsTheShare() {
    ConnectionGroupCpuLimiter share = new ConnectionGroupCpuLimiter(0.25, 0);
    long taken = 0;
    for (long now = 0; now < SECOND; now += 10_000) {
      if (share.isLeft(now)) {
        share.take(10_000);
        taken += 10_000;
      }
    }
    assertEquals(0.25, taken / (double) SECOND, 0.01);
  }

  @Test
  void littleIsSavedInASilence() {
    ConnectionGroupCpuLimiter share = new ConnectionGroupCpuLimiter(0.25, 0);
    assertTrue(share.isLeft(60 * SECOND));
    share.take(ConnectionGroupCpuLimiter.SAVED_NANOS);
    assertFalse(share.isLeft(60 * SECOND));
    assertTrue(share.isLeft(60 * SECOND + 1));
  }

  @Test
  void whatIsUnlimitedNeverEnds() {
    ConnectionGroupCpuLimiter share = ConnectionGroupCpuLimiter.unlimited();
    for (int i = 0; i < 10; i++) {
      assertTrue(share.isLeft(i));
      share.take(SECOND);
    }
  }
}
