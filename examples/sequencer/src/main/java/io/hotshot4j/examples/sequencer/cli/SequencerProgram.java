package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.examples.common.cli.Programs;
import io.hotshot4j.examples.sequencer.node.Sequencer;
import io.hotshot4j.examples.sequencer.node.SequencerSettings;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Runs one sequencer until it is told to stop. */
@Command(
    name = "sequencer",
    sortOptions = false,
    usageHelpAutoWidth = true,
    description =
        "Runs a sequencer node, which joins the network and serves the HTTP API. It needs"
            + " --cdn-url, or --genesis with --peers or --nats-url. The timing options, from"
            + " --block-spacing to --round-start-delay, are for a node without --cdn-url. An"
            + " option overrides its environment variable.",
    footer = {
      "",
      "Commands for a state directory, each with its own --help:",
      "  sequencer inspect DIR        summarize its contents",
      "  sequencer check DIR          verify its chain",
      "  sequencer backup DIR FILE    back it up, even while the sequencer runs",
      "  sequencer restore FILE DIR   create it from a backup",
      "  sequencer export DIR FILE    export its chain for another node",
      "  sequencer import FILE DIR    create it from an exported chain",
      "",
      "Commands that change the members, each with its own --help:",
      "  sequencer members propose | show | approve | submit | status"
    })
public final class SequencerProgram extends NodeProgram {
  @Option(
      names = "--l1-provider",
      paramLabel = "URL",
      converter = NodeConverters.Provider.class,
      description =
          "JSON-RPC URL of L1, for --l1-inbox. Members must not share a provider. If the URL holds"
              + " a key, use the variable or --config: other users of this machine can read"
              + " options. [default: none]")
  private @Nullable URI provider;

  private SequencerProgram(Map<String, String> environment) {
    super(environment);
  }

  /** Runs the program. */
  public static void main(String[] arguments) {
    Map<String, String> environment = System.getenv();
    System.exit(
        StatePrograms.run(List.of(arguments), environment)
            .orElseGet(() -> commandLine(environment).execute(arguments)));
  }

  static CommandLine commandLine(Map<String, String> environment) {
    return Programs.commandLine(
        new SequencerProgram(environment), SequencerArguments.VARIABLES, environment);
  }

  @Override
  protected Optional<URI> l1Provider() {
    return Optional.ofNullable(provider);
  }

  @Override
  public Integer call() {
    SequencerSettings settings = settings();
    if (provider != null && settings.l1().isEmpty()) {
      throw new ParameterException(
          program(), "--l1-provider requires --l1-inbox, the address of the inbox contract");
    }
    prepare(settings);
    return runUntilEnd(() -> Sequencer.start(settings));
  }
}
