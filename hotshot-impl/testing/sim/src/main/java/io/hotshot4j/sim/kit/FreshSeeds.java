package io.hotshot4j.sim.kit;

import java.security.SecureRandom;

/**
 * Supplies new seeds for each test run. They are random unless {@code HOTSHOT4J_SEED} is set;
 * {@code .ci/run} sets it to the commit under test, so that a run can be repeated.
 */
public final class FreshSeeds {
  /** Any text; the same text gives the same seeds. */
  static final String VARIABLE = "HOTSHOT4J_SEED";

  private FreshSeeds() {}

  /** Returns the first of 1,000 consecutive seeds. Each name gets its own range. */
  public static long first(String name) {
    return first(name, System.getenv(VARIABLE));
  }

  static long first(String name, String drawnFrom) {
    int number =
        drawnFrom == null || drawnFrom.isEmpty()
            ? new SecureRandom().nextInt(Integer.MAX_VALUE)
            : Dice.of((drawnFrom + ' ' + name).hashCode()).below(Integer.MAX_VALUE);
    return number * 1_000L;
  }
}
