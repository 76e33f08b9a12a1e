package io.hotshot4j.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class KillingSeedsTest {
  private static final String KEY = "KillingSeedsTest";

  private final List<Integer> tried = new ArrayList<>();

  @Test
  void aStoredSeedThatKillsIsTheOnlyOneTried() {
    KillingSeeds.assertKilled(KEY, 4, tried::add);
    assertEquals(List.of(3), tried);
  }

  @Test
  void aSurvivorFailsAfterEverySeedWasTriedOnce() {
    assertThrows(
        AssertionError.class, () -> KillingSeeds.assertKilled(KEY, 4, seed -> !tried.add(seed)));
    assertEquals(List.of(3, 1, 2, 4), tried);
  }
}
