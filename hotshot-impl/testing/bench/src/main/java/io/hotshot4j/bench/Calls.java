package io.hotshot4j.bench;

import io.hotshot4j.bench.load.Workspace;
import io.hotshot4j.bench.rollup.AnvilTransfers;
import io.hotshot4j.bench.rollup.RollupSettings;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hotshot-impl/testing/bench/calls}: a rollup as its operators run it. */
@Command(
    name = "calls",
    description = {
      "Measures four members of a RollupProgram with anvil. Wallets sign typed transfers as MetaMask"
          + " does and send them over HTTP, while others read balances. Costs are per call and member. The first minute"
          + " of the warm-up has its own figures. A transfer on anvil alone is the reference.",
      "Each start runs on a copy of homes whose history is full. Filling them takes minutes."
    })
final class Calls extends Series {
  @Mixin private final RollupSettings settings = new RollupSettings();
  @Mixin private final Comparison comparison = new Comparison();

  @Option(
      names = "--reads",
      paramLabel = "N",
      description = "Reads of a random balance per second.")
  private int reads = CallRun.READS_PER_SECOND;

  @Option(
      names = "--homes",
      paramLabel = "DIR",
      description = "Keep the filled homes here, or use those that are here.")
  private @Nullable Path kept;

  Calls() {
    repeat = 3;
    warmup = 120;
    seconds = 60;
  }

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    new Calls().run(arguments);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    checkTiming();
    require(windows == 1, "--windows must be 1; use --seconds for a longer measurement");
    requireAtLeast("--warmup", warmup, CallRun.COLD_SECONDS);
    comparison.check(this);
    requireRange("--accounts", settings.accounts, 1, 10_000_000);
    requireRange("--returning", settings.returning, 0, 100);
    requireRange("--reads", reads, 1, 10_000);
    try (Workspace workspace = new Workspace()) {
      Path homes = kept == null ? workspace.directory(0) : kept;
      // The base comes first, and the newer version can open what it has written.
      CallRun.prepare(homes, settings, comparison.sides(1).getFirst().jars());
      for (int round = 1; round <= repeat; round++) {
        for (Comparison.Side side : comparison.sides(round)) {
          attempt(side.name(), round, () -> measure(homes, side))
              .ifPresent(load -> side.figures().record(HeadlineReport.OTHER_LOAD, load));
        }
      }
    }
    System.out.print(comparison.table());
    return report();
  }

  private void measure(Path homes, Comparison.Side side) throws IOException, InterruptedException {
    try (Workspace workspace = new Workspace();
        CallRun run = CallRun.onCopy(homes, workspace.directory(0), settings, side.jars())) {
      run.measure(warmup, seconds, reads, side.figures());
    }
    side.figures().record(CallRun.ANVIL, AnvilTransfers.cpuMicros(settings));
  }
}
