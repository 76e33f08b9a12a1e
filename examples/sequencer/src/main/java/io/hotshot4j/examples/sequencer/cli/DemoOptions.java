package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.Removed;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options and the subcommands that every demo has. */
@Command(subcommands = {DemoOptions.Status.class, DemoOptions.Down.class})
@Removed(
    option = "--fast-finality",
    advice = "remove it, because a new network has the newest protocol version")
public final class DemoOptions {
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
          Objects.requireNonNull(spec).commandLine(), (demo, _, _) -> demo.status());
    }
  }

  @Command(name = "down", description = "Stops only the processes that the demo started.")
  static final class Down implements Callable<Integer> {
    @Spec private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
      return DemoSteps.run(Objects.requireNonNull(spec).commandLine(), (demo, _, _) -> demo.down());
    }
  }
}
