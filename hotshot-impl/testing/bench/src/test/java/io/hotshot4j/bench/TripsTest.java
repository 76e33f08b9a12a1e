package io.hotshot4j.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TripsTest {
  @Test
  void aSteadyLoadDoesNotWaitForAnswers() throws Exception {
    CountDownLatch submitted = new CountDownLatch(3);
    Trips.Trip slow =
        _ -> {
          submitted.countDown();
          assertTrue(submitted.await(1, TimeUnit.MINUTES));
        };
    assertEquals(3, Trips.steady(slow, 1, 3).getTotalCount());
  }

  @Test
  void theBucketIsEmptyOnceBlocksAreSpaced() throws Exception {
    var extra = new ArrayDeque<>(List.of(300L, 40L, 1L, 99L));
    Trips.emptyBucket(extra::remove);
    assertEquals(List.of(99L), List.copyOf(extra));
  }

  @Test
  void aNetworkWithoutSpacingGetsOnlyAMinutesBlocks() throws Exception {
    var extra = new ArrayDeque<>(List.of(500L, 500L, 500L, 99L));
    Trips.emptyBucket(extra::remove);
    assertEquals(List.of(99L), List.copyOf(extra));
  }

  @Test
  void aLostTransactionFailsTheLoad() {
    Trips.Trip lost =
        _ -> {
          throw new IOException("lost");
        };
    assertThrows(IOException.class, () -> Trips.steady(lost, 1, 1));
  }
}
