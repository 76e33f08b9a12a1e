package io.hotshot4j.sim.kit;

import java.security.SecureRandom;

/**
 * Seeds that nobody has tried before. A run of {@code .ci/run} draws them from the commit that it
 * tests, so that it finds the same when it is repeated.
 */
public final class FreshSeeds {
  /** Any text; the same text gives the same seeds. */
  static final String VARIABLE = "HOTSHOT4J_SEED";

  private FreshSeeds() {}

  /** The first of a thousand seeds that no other call gives, but for one of the same name. */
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
