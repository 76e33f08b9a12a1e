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
        "Starts a CDN server and five sequencers as processes of this machine, submits a few"
            + " transactions and runs until Ctrl-C.")
public final class DemoProgram implements Callable<Integer> {
  @Spec private @Nullable CommandSpec spec;

  @Option(names = "--background", description = "Return once transactions are decided.")
  private boolean background;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      converter = Converters.Port.class,
      description =
          "Port of the CDN server; those of the sequencers follow. [default: 20000, or 20100, 20200"
              + " ... if one of them is taken]")
  private @Nullable Integer port;

  private DemoProgram() {}

  /** The program. */
  public static void main(String[] arguments) {
    CommandLine program = Programs.commandLine(new DemoProgram(), Map.of(), Map.of());
    System.exit(program.execute(arguments));
  }

  @Override
  public Integer call() {
    return DemoSteps.start(
        spec, background, (demo, bin, state) -> demo.up(Optional.ofNullable(port)));
  }

  /** Says what runs. */
  @Command(name = "status", description = "Says what runs.")
  int status() {
    return DemoSteps.run(spec, (demo, bin, state) -> demo.status());
  }

  /** Stops the demo. */
  @Command(name = "down", description = "Stops what the demo started, and nothing else.")
  int down() {
    return DemoSteps.run(spec, (demo, bin, state) -> demo.down());
  }
}
