package io.hotshot4j.runtime.internal.retrieval;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.BitSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members 0 and 1 of a DA committee of seven are faulty. The others answer in 5 ms. */
class PayloadHolderSelectorTest {
  private static final long TIMEOUT = 500;
  private static final long HONEST = 5;
  private static final int PAYLOADS = 5_000;

  private final PayloadHolderSelector keepers =
      new PayloadHolderSelector(List.of(0, 1, 2, 3, 4, 5, 6), 7);

  /** Returns how long the payloads take, one after another. */
  private long fetch(IntPredicate present, long faultyDelay) {
    long time = 0;
    for (int height = 0; height < PAYLOADS; height++) {
      BitSet asked = new BitSet();
      long delay = Long.MAX_VALUE;
      while (delay > TIMEOUT) {
        int keeper = keepers.choose(present, asked::get, height, TIMEOUT).orElseThrow();
        asked.set(keeper);
        delay = keeper < 2 ? faultyDelay : HONEST;
        time += Math.min(delay, TIMEOUT);
        keepers.onDelivered(keeper, TIMEOUT - delay);
      }
    }
    return time;
  }

  private void assertFaultyTakeOnlyTheirShare(long time) {
    assertTrue(time <= PAYLOADS * HONEST * 7 / 5 + 2 * TIMEOUT, time + " ms");
  }

  @ParameterizedTest
  @ValueSource(longs = {50, 499, Long.MAX_VALUE})
  void slowAndSilentKeepersTakeOnlyTheirShareOfTheTime(long delay) {
    assertFaultyTakeOnlyTheirShare(fetch(_ -> true, delay));
  }

  @Test
  void aKeeperSavesUpNoTimeWhileItIsOffline() {
    fetch(keeper -> keeper >= 2, Long.MAX_VALUE);
    assertFaultyTakeOnlyTheirShare(fetch(_ -> true, Long.MAX_VALUE));
  }

  @Test
  void nobodyIsLeftOnceEveryReachableKeeperWasAsked() {
    assertEquals(
        OptionalInt.empty(), keepers.choose(keeper -> keeper < 3, keeper -> keeper < 3, 0, 1));
  }
}
