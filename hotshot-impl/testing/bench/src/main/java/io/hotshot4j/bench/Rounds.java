package io.hotshot4j.bench;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** How often and how long each configuration of a series is measured. */
final class Rounds {
  @Option(
      names = "--repeat",
      paramLabel = "K",
      defaultValue = "5",
      description = "Rounds; each measures everything, started anew (${DEFAULT-VALUE}).")
  int repeat;

  @Option(
      names = "--windows",
      paramLabel = "K",
      defaultValue = "1",
      description = "Measured windows after each warm-up (${DEFAULT-VALUE}).")
  int windows;

  @Option(
      names = "--seconds",
      paramLabel = "S",
      defaultValue = "15",
      description = "Length of a measured window (${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--warmup",
      paramLabel = "S",
      defaultValue = "60",
      description = "Load before the first window, not counted (${DEFAULT-VALUE}).")
  private int warmup;

  /** Fails if there is nothing to measure; {@code run} checks the rest. */
  void check(CommandLine commandLine) {
    atLeastOne(commandLine, "--repeat", repeat);
    atLeastOne(commandLine, "--windows", windows);
  }

  private static void atLeastOne(CommandLine commandLine, String option, int value) {
    if (value < 1) {
      throw new CommandLine.ParameterException(
          commandLine, option + " is " + value + ", not 1 or more");
    }
  }

  /** For {@code run}. */
  List<String> options() {
    return List.of("--seconds", Integer.toString(seconds), "--warmup", Integer.toString(warmup));
  }

  @Override
  public String toString() {
    return "Rounds: %d; in each everything started anew, and after %d s of load windows of %d s: %d."
        .formatted(repeat, warmup, seconds, windows);
  }
}
