package io.hotshot4j.runtimesim.load;

import java.util.Locale;
import java.util.Optional;

/** The result of one seed, which is one line of the sweep's file. Times are in milliseconds. */
record SweepResult(
    long seed,
    boolean passed,
    long p50,
    long p99,
    long stall,
    boolean readyInStall,
    boolean endsReady,
    String scenario) {
  private static final long SLACK_MILLIS = 1_000;

  static SweepResult parse(String line) {
    String[] words = line.split(" (\\w+=|\\| )?", 8);
    return new SweepResult(
        Long.parseLong(words[0]),
        words[1].equals("PASS"),
        Long.parseLong(words[2]),
        Long.parseLong(words[3]),
        Long.parseLong(words[4]),
        Boolean.parseBoolean(words[5]),
        Boolean.parseBoolean(words[6]),
        words[7]);
  }

  /** Returns how this result is clearly worse than the recorded one, or cannot be compared. */
  Optional<String> regressionFrom(SweepResult recorded) {
    if (seed != recorded.seed || !scenario.equals(recorded.scenario)) {
      return Optional.of("another scenario");
    } else if (recorded.passed && !passed) {
      return Optional.of("no longer passes");
    }
    long excess =
        Math.max(
            p50 - 2 * recorded.p50, Math.max(p99 - 2 * recorded.p99, stall - 2 * recorded.stall));
    return excess > SLACK_MILLIS ? Optional.of("over twice as slow") : Optional.empty();
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%d %s p50=%d p99=%d stall=%d readyInStall=%b endsReady=%b | %s",
        seed,
        passed ? "PASS" : "FAIL",
        p50,
        p99,
        stall,
        readyInStall,
        endsReady,
        scenario);
  }
}
