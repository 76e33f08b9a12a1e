package io.hotshot4j.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BuildTimeTest {
  private final BuildTime time = new BuildTime(Duration.ofMillis(100));

  private static void assertTimes(
      BuildTime time, boolean hadPending, boolean isEmpty, long... expected) {
    for (long millis : expected) {
      time.onBuilt(hadPending, isEmpty);
      assertEquals(millis, time.current().toMillis());
    }
  }

  @Test
  void itGrowsWhilePendingTransactionsAreLeftOutAndStartsOverAtTheLimit() {
    assertTimes(time, true, true, 201, 403, 807, 1615, 2500, 100);
  }

  @Test
  void itIsHalvedAfterEachBlockWithTransactions() {
    assertTimes(time, true, true, 201, 403);
    assertTimes(time, true, false, 201, 100, 100);
  }

  @Test
  void anIdleChainUsesTheConfiguredTime() {
    assertTimes(time, true, true, 201, 403);
    assertTimes(time, false, true, 100, 100);
  }

  @Test
  void itGrowsFromZeroAndIsNeverBelowTheConfiguredTime() {
    assertTimes(new BuildTime(Duration.ZERO), true, true, 1, 3);
    assertTimes(new BuildTime(Duration.ofSeconds(4)), true, true, 4000);
  }
}
