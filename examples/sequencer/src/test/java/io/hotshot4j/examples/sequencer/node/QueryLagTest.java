package io.hotshot4j.examples.sequencer.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QueryLagTest {
  private final QueryLag lag = new QueryLag();

  private void observe(long second, long stored, long decided, boolean isAvailable) {
    lag.observe(stored, decided, isAvailable, QueryLag.EMBEDDED_LIMIT, second * 1_000_000_000);
  }

  @Test
  void aDatabaseThatFollowsWithinTheLimitIsNotBehind() {
    for (long second = 1; second < 20; second++) {
      observe(second, 1_000 * (second - 1), 1_000 * second, true);
      assertEquals(Optional.empty(), lag.describe());
    }
  }

  @Test
  void backpressureComesFirstThenUnreadiness() {
    MeterRegistry registry = new SimpleMeterRegistry();
    lag.bindTo(registry);
    observe(0, 0, 10, true);
    observe(3, 5, 40, true);
    assertTrue(lag.isBacklogged());
    assertFalse(lag.isOutdated());
    observe(6, 9, 70, true);
    assertTrue(lag.isOutdated());
    assertEquals(61, registry.get("hotshot.query.lag.blocks").gauge().value());
    assertEquals(6, registry.get("hotshot.query.lag").gauge().value());
    observe(7, 40, 70, true);
    assertFalse(lag.isBacklogged() || lag.isOutdated());
  }

  @Test
  void anOutageOfTheServerRefusesNoSubmissions() {
    for (long second = 0; second < 60; second++) {
      observe(second, 0, second, second == 59);
      assertFalse(lag.isBacklogged());
    }
  }

  @Test
  void aLongStallIsNotForgottenWhenItsFirstBlocksAreStored() {
    for (long second = 0; second < 3_000; second++) {
      observe(second, 0, second, true);
    }
    observe(3_000, 2_000, 3_000, true);
    assertTrue(lag.isOutdated());
    lag.reset();
    assertFalse(lag.isBacklogged());
  }
}
