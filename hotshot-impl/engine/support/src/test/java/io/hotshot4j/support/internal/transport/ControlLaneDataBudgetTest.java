package io.hotshot4j.support.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ControlLaneDataBudgetTest {
  private static final long SECOND = 1_000_000_000;

  private long nanos;
  private final ControlLaneDataBudget budget = new ControlLaneDataBudget(() -> nanos);

  private static ByteBuffer forward(int length) {
    return ByteBuffer.allocate(3 + length).put(3, (byte) 1).put(4, (byte) 10).position(3);
  }

  /** Offers forwards at a steady rate for a second, and returns the bytes that were admitted. */
  private long offer(int length, int bytesPerSecond) {
    int count = bytesPerSecond / length;
    long admitted = 0;
    for (int i = 0; i < count; i++) {
      admitted += budget.admits(forward(length)) ? length : 0;
      nanos += SECOND / count;
    }
    return admitted;
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 1_000, 16_000})
  void aBurstHoldsVotesUpForLessThan100MillisAt10Megabits(int length) {
    long admitted = offer(length, 6_000_000);
    assertTrue(admitted > 0 && admitted < 125_000, admitted + " bytes");
  }

  @Test
  void aLightLoadIsAlwaysAdmitted() {
    for (int second = 0; second < 10; second++) {
      assertEquals(100_000, offer(1_000, 100_000));
    }
  }

  @Test
  void aHeavyLoadStaysOffTheControlConnectionUntilItEnds() {
    offer(1_000, 300_000);
    assertEquals(0, offer(1_000, 300_000));
    nanos += SECOND;
    assertEquals(100_000, offer(1_000, 100_000));
  }

  @Test
  void framesThatAreNotTheEnginesAreAlwaysAdmitted() {
    offer(1_000, 6_000_000);
    assertFalse(budget.admits(forward(2)));
    assertTrue(budget.admits(forward(1_000).put(3, (byte) 2)));
    assertTrue(budget.admits(forward(2).limit(4)));
    assertTrue(budget.admits(ByteBuffer.allocate(0)));
  }

  @Test
  void theApplicationsMessagesAreData() {
    assertFalse(
        budget.admits(
            (byte) SideChannels.APPLICATION, (byte) 0, 2 * ControlLaneDataBudget.BURST_BYTES));
  }
}
