package io.hotshot4j.transport.netty.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Three members whose frames have ten bytes of room together, and wait for each other up to 5 ns.
 */
class PartialFrameLimiterTest {
  private final List<String> gone = new ArrayList<>();
  private final PartialFrameLimiter frames = new PartialFrameLimiter(10, 5);
  private final PartialFrameLimiter.Holder first = () -> gone.add("first");
  private final PartialFrameLimiter.Holder second = () -> gone.add("second");
  private final PartialFrameLimiter.Holder third = () -> gone.add("third");

  private void fill() {
    assertTrue(frames.hold(first, 4, 0));
    assertTrue(frames.hold(second, 4, 0));
    assertTrue(frames.hold(third, 2, 0));
  }

  @Test
  void onlyTheEldestGrowsBeyondTheBoundAndNobodyIsLost() {
    fill();
    assertFalse(frames.hold(third, 1, 3));
    assertFalse(frames.hold(second, 1, 3));
    assertTrue(frames.hold(first, 3, 4));
    frames.release(first);
    assertTrue(frames.hold(second, 4, 4));
    assertFalse(frames.hold(third, 1, 8), "the second has its own time");
    frames.release(second);
    assertTrue(frames.hold(third, 8, 9));
    assertEquals(10, frames.total());
    assertEquals(List.of(), gone);
  }

  @Test
  void whoKeepsTheOthersWaitingMakesRoom() {
    fill();
    assertFalse(frames.hold(third, 1, 100));
    assertFalse(frames.hold(second, 1, 104));
    assertTrue(frames.hold(second, 1, 105));
    assertEquals(List.of("first"), gone);
    assertEquals(7, frames.total());
  }
}
