package io.hotshot4j.runtime.internal.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SnapshotFrequencyLimiterTest {
  /** When a member takes snapshots of 1 GiB in two hours, with a due height every 10 s. */
  private static List<Long> taken(long startMillis, long tookMillis) {
    SnapshotFrequencyLimiter pace = new SnapshotFrequencyLimiter();
    List<Long> taken = new ArrayList<>();
    for (long millis = startMillis; millis < 7_200_000; millis += 10_000) {
      if (pace.admits(millis)) {
        taken.add(millis);
        pace.onSnapshot(millis, 1L << 30, tookMillis);
      }
    }
    return taken.subList(1, taken.size());
  }

  @Test
  void membersChooseTheSameHeights() {
    assertEquals(13, taken(0, 5_000).size());
    assertEquals(taken(0, 5_000), taken(130_000, 60_000));
  }

  @Test
  void aSlowMemberChoosesSomeOfThem() {
    assertEquals(3, taken(0, 300_000).size());
    assertTrue(taken(0, 5_000).containsAll(taken(0, 300_000)));
  }
}
