package io.hotshot4j.chaos.cli;

import io.hotshot4j.chaos.bridge.BridgeDrill;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.harness.ScenarioException;
import io.hotshot4j.program.internal.cli.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@link BridgeDrill}. */
@Command(
    name = "bridge-drill",
    description = {
      "Runs a bridged state machine on four processes and anvil, under a load of transfers,"
          + " deposits, withdrawals and claims. It reorganizes L1, replaces a member, cuts off all"
          + " providers, and kills members.",
      "",
      "It exits with 1 unless every deposit is credited or refunded once, every withdrawal is paid"
          + " once, and the bridge's balance covers its debts at every L1 block. It needs npm, or"
          + " anvil on the PATH.",
      ""
    })
public final class BridgeDrillProgram extends ChaosProgram {
  private static final int MAX_MINUTES = 60;

  @Option(
      names = "--minutes",
      paramLabel = "N",
      description =
          "Begin further faults for this long, 0 to 60. The first five always run."
              + " Default: 4.")
  private int minutes = 4;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description =
          "Fixes the amounts, victims and order of faults, but no timing. Default: random.")
  private long seed = ThreadLocalRandom.current().nextLong(1_000_000);

  private BridgeDrillProgram() {}

  /** Runs the drill, and exits. */
  public static void main(String[] arguments) {
    disableLogging();
    System.exit(commandLine().execute(arguments));
  }

  static CommandLine commandLine() {
    return new BridgeDrillProgram().withFooter(Stream.of());
  }

  @Override
  public Integer call() throws Exception {
    requireWithin("--minutes", minutes, 0, MAX_MINUTES);
    // Ctrl-C and SIGTERM skip the drill's own cleanup.
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly)));
    Path state = Installation.demoState();
    try {
      Files.createDirectories(state);
      Path directory = Files.createTempDirectory(state, "bridge-drill-");
      say("seed " + seed + "; the logs and homes are in " + directory);
      Path anvil = Tools.anvil(state.resolve("tools"));
      new BridgeDrill(directory, seed, this::say).run(anvil, Duration.ofMinutes(minutes));
      return 0;
    } catch (ScenarioException | IOException e) {
      System.err.println("FAILED with --seed " + seed + ": " + e.getMessage());
      return 1;
    }
  }
}
