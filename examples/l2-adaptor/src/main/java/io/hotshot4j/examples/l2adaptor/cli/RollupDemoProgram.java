package io.hotshot4j.examples.l2adaptor.cli;

import io.hotshot4j.examples.l2adaptor.demo.RollupDemo;
import io.hotshot4j.examples.sequencer.cli.DemoOptions;
import io.hotshot4j.examples.sequencer.cli.DemoSteps;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Program;
import io.hotshot4j.program.internal.cli.Programs;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Starts, shows and stops the demo of a rollup. */
@Command(
    name = "demo --rollup",
    sortOptions = false,
    description =
        "Starts an L1, a HotShot network, a rollup node and an adaptor as local processes, "
            + "and traces a wallet's transfer to L1. Requires Node.js 26 or later.")
public final class RollupDemoProgram extends Program {
  @Option(names = "--rollup", required = true, description = "Run the rollup demo.")
  private boolean rollup;

  @Option(
      names = "--phase",
      defaultValue = "2",
      paramLabel = "1|2",
      description =
          "1: an operator posts the transactions to L1; 2: L1 gets a commitment signed by the"
              + " members. [default: 2]")
  private int phase;

  @Option(names = "--background", description = "Return once the transfer is recorded on L1.")
  private boolean background;

  @Mixin private DemoOptions options = new DemoOptions();

  private RollupDemoProgram() {}

  /** The program. */
  public static void main(String[] arguments) {
    System.exit(
        Programs.commandLine(new RollupDemoProgram(), Map.of(), System.getenv())
            .execute(arguments));
  }

  @Override
  public Integer call() {
    if (phase != 1 && phase != 2) {
      throw new ProgramException("--phase is " + phase + "; must be 1 or 2");
    }
    return DemoSteps.start(
        program(),
        background,
        (demo, bin, state) ->
            new RollupDemo(demo, bin, state.resolve("tools"), phase).up(options.port()));
  }
}
