package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.Removed;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The options and the subcommands that every demo has. */
@Command(
    subcommands = {
      DemoOptions.Status.class,
      DemoOptions.Stop.class,
      DemoOptions.Start.class,
      DemoOptions.Down.class
    })
@Removed(
    option = "--fast-finality",
    advice = "remove it, because a new network has the newest protocol version")
public final class DemoOptions {
  private static final String NAME_HELP = "A process that status lists, such as sequencer-4.";

  @Option(
      names = "--port",
      paramLabel = "PORT",
      converter = Converters.Port.class,
      description =
          "First of up to 20 consecutive ports; the CDN server, if any, uses it. [default: 20000,"
              + " or 20100, 20200 ... if a port is in use]")
  private @Nullable Integer port;

  /** Returns the first of the demo's consecutive TCP ports, if {@code --port} is set. */
  public Optional<Integer> port() {
    return Optional.ofNullable(port);
  }

  @Command(name = "status", description = "Lists the demo's processes.")
  static final class Status implements Callable<Integer> {
    @Spec private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
      return DemoSteps.run(
          Objects.requireNonNull(spec).commandLine(), (demo, _, _) -> demo.processes().status());
    }
  }

  @Command(name = "stop", description = "Stops the named processes. The others go on.")
  static final class Stop implements Callable<Integer> {
    @Spec private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "NAME", description = NAME_HELP)
    private List<String> names = new ArrayList<>();

    @Override
    public Integer call() {
      return DemoSteps.run(
          Objects.requireNonNull(spec).commandLine(), (demo, _, _) -> demo.processes().stop(names));
    }
  }

  @Command(name = "start", description = "Starts stopped processes again, with their state.")
  static final class Start implements Callable<Integer> {
    @Spec private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "NAME", description = NAME_HELP)
    private List<String> names = new ArrayList<>();

    @Override
    public Integer call() {
      return DemoSteps.run(
          Objects.requireNonNull(spec).commandLine(),
          (demo, _, _) -> demo.processes().start(names));
    }
  }

  @Command(name = "down", description = "Stops all processes that the demo started, and no others.")
  static final class Down implements Callable<Integer> {
    @Spec private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
      return DemoSteps.run(Objects.requireNonNull(spec).commandLine(), (demo, _, _) -> demo.down());
    }
  }
}
