package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.program.internal.cli.Program;
import io.hotshot4j.program.internal.cli.Programs;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code demo} command, which starts, shows and stops a network of local processes. */
@Command(
    name = "demo",
    description =
        "Starts a CDN server and five sequencers as local processes, submits sample transactions"
            + " and runs until you press Ctrl-C.",
    footer = {
      "",
      "Other demos, each with its own --help: demo --exchange, --rollup, --evm, --full"
    })
public final class DemoProgram extends Program {
  @Option(
      names = "--background",
      description = "Leave the network running in the background once transactions are decided.")
  private boolean background;

  @Mixin private DemoOptions options = new DemoOptions();

  private DemoProgram() {}

  /** Runs the program. */
  public static void main(String[] arguments) {
    CommandLine program = Programs.commandLine(new DemoProgram(), Map.of(), System.getenv());
    System.exit(program.execute(arguments));
  }

  @Override
  public Integer call() {
    return DemoSteps.start(program(), background, (demo, _, _) -> demo.up(options.port()));
  }
}
