package io.hotshot4j.runtimesim.app;

import java.util.stream.LongStream;

/** The consecutive seeds of a simulation. */
record Seeds(long first, int count) {
  static final Seeds DEFAULT = new Seeds(1, 5);

  Seeds {
    if (count < 1) {
      throw new IllegalArgumentException(
          "the number of seeds is " + count + "; it must be at least 1");
    }
  }

  /** Returns these, or only the seed that the system property names. */
  LongStream toRun() {
    String replayed = System.getProperty(ApplicationSimulation.SEED_PROPERTY);
    try {
      return replayed == null
          ? LongStream.range(0, count).map(offset -> first + offset)
          : LongStream.of(Long.parseLong(replayed));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          ApplicationSimulation.SEED_PROPERTY + " is '" + replayed + "', not a number", e);
    }
  }
}
