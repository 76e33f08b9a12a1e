package io.hotshot4j.transport.tcp.internal.fallback;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class PrimaryPathFailureDetectorTest {
  private static final long MS = 1_000_000L;

  private final PrimaryPathFailureDetector trips = new PrimaryPathFailureDetector(0);

  private boolean isInDoubtAt(long millis) {
    trips.isProbeDue(millis * MS);
    return trips.isInDoubt();
  }

  @Test
  void onlyATimelyAnswerEndsADoubt() {
    assertFalse(isInDoubtAt(0));
    assertFalse(isInDoubtAt(500));
    assertTrue(isInDoubtAt(3_000));
    trips.onAnswer(0, 3_001 * MS);
    assertTrue(trips.isInDoubt());
    trips.onAnswer(3_001 * MS, 3_002 * MS);
    assertTrue(trips.isInDoubt(), "no such probe was sent");
    trips.onAnswer(3_000 * MS, 3_002 * MS);
    assertFalse(trips.isInDoubt());
  }

  @Test
  void theTimeoutFollowsTheRoundTrips() {
    for (long millis : new long[] {1, 400}) {
      PrimaryPathFailureDetector path = new PrimaryPathFailureDetector(0);
      for (long now = 0; now < 20_000 * MS; now += 1_000 * MS) {
        assertTrue(path.isProbeDue(now));
        path.onAnswer(now, now + millis * MS);
      }
      assertFalse(path.isProbeDue(19_900 * MS), "an idle path is probed once a second");
      path.isProbeDue(20_000 * MS);
      path.isProbeDue((20_150 + millis) * MS);
      assertFalse(path.isInDoubt());
      path.isProbeDue((20_151 + millis) * MS);
      assertTrue(path.isInDoubt());
    }
  }
}
