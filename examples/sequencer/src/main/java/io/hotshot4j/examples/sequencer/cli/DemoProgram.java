package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.examples.common.cli.Converters;
import io.hotshot4j.examples.common.cli.Programs;
import io.hotshot4j.examples.common.cli.Version;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Starts, shows and stops the demo. */
@Command(
    name = "demo",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    description =
        "Starts a CDN server and five sequencers as local processes, submits sample transactions"
            + " and runs until you press Ctrl-C.",
    footer = {"", "Other demos, each with its own --help: demo --rollup, demo --evm"})
public final class DemoProgram implements Callable<Integer> {
  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = "--background",
      description = "Leave the network running in the background once transactions are decided.")
  private boolean background;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      converter = Converters.Port.class,
      description =
          "Port of the CDN server; the sequencers use the following ports. [default: 20000, or"
              + " 20100, 20200 ... if a port is in use]")
  private @Nullable Integer port;

  @Option(
      names = "--commit-votes",
      description =
          "Move the demo's network to protocol version 2 for good, and cast commit votes.")
  private boolean commitVotes;

  private DemoProgram() {}

  /** Runs the program. */
  public static void main(String[] arguments) {
    CommandLine program = Programs.commandLine(new DemoProgram(), Map.of(), Map.of());
    System.exit(program.execute(arguments));
  }

  @Override
  public Integer call() {
    return DemoSteps.start(
        spec,
        background,
        (demo, bin, state) -> {
          if (commitVotes) {
            demo.useCommitVotes();
          }
          demo.up(Optional.ofNullable(port));
        });
  }

  /** Says what runs. */
  @Command(name = "status", description = "Lists the demo's processes.")
  int status() {
    return DemoSteps.run(spec, (demo, bin, state) -> demo.status());
  }

  /** Stops the demo. */
  @Command(name = "down", description = "Stops only the processes that the demo started.")
  int down() {
    return DemoSteps.run(spec, (demo, bin, state) -> demo.down());
  }
}
