package io.hotshot4j.node.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class L1StartupTimeBudgetTest {
  @Test
  void allChecksShareTwoSecondsFromTheFirst() {
    AtomicLong nanos = new AtomicLong();
    L1StartupTimeBudget wait = new L1StartupTimeBudget(nanos::get);
    nanos.addAndGet(9_000_000_000L);
    assertEquals(Duration.ofSeconds(2), wait.remaining());
    nanos.addAndGet(1_500_000_000L);
    assertEquals(Duration.ofMillis(500), wait.remaining());
    nanos.addAndGet(1_500_000_000L);
    assertEquals(Duration.ZERO, wait.remaining());
  }
}
