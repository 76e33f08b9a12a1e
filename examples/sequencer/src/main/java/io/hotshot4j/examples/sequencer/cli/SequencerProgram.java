package io.hotshot4j.examples.sequencer.cli;

import com.google.common.base.Throwables;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.sequencer.node.Sequencer;
import io.hotshot4j.examples.sequencer.node.SequencerSettings;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.cli.Sources;
import io.hotshot4j.program.internal.options.OptionGroups;
import io.hotshot4j.transport.cdn.CdnRefusedException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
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
    description = {
      "Runs a sequencer node, which joins the network and serves the HTTP API. It needs"
          + " --cdn-url, or --genesis with --peers or --nats-url. An option overrides its"
          + " environment variable.",
      "",
      "Example: four nodes on this machine, each of which prints its URL",
      "  cdn-server -p 20000 -n 4 &",
      "  for i in 1 2 3 4; do sequencer --cdn-url tcp://localhost:20000 & done"
    },
    footer = {
      "",
      "A path may have straight quotes around it, a leading ~ and variables.",
      "Missing parent directories are created, except by backup and export.",
      "Text files must be UTF-8, or UTF-16 with a byte order mark. A password is",
      "the first line of its file, including trailing white space.",
      "",
      "To define a new network: sequencer genesis ENTRY.json...",
      "",
      "Commands for a data directory, each with its own --help:",
      "  sequencer mark-new-key DIR   declare a founder's key as new, before its first start",
      "  sequencer inspect DIR        summarize its contents",
      "  sequencer check DIR          verify its chain",
      "  sequencer backup DIR FILE    back it up, even while the sequencer runs",
      "  sequencer restore FILE DIR   create it from a backup",
      "  sequencer recover DIR URL... print the next step of its recovery",
      "  sequencer rejoin DIR         discard the safety record of a copy",
      "  sequencer recover-from DIR   take part in a joint recovery",
      "  sequencer export DIR FILE    export its chain for another node",
      "  sequencer import FILE DIR    create it from an exported chain",
      "  sequencer resubmit DIR       submit its pending transactions to another node",
      "",
      "Commands that change the members, each with its own --help:",
      "  sequencer members propose | show | approve | submit | status"
    })
public final class SequencerProgram extends NodeProgram {
  @Option(
      names = "--l1-provider",
      paramLabel = "URL",
      converter = Converters.Provider.class,
      description =
          "Comma-separated JSON-RPC URLs of L1, for --l1-inbox and --light-client. The node fails over among them."
              + " Members must not share a provider. If a URL holds a key, use the variable or"
              + " --config: other users of this machine can read options. [default: none]")
  private @Nullable URI provider;

  @Option(
      names = "--light-client",
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description =
          "Address of the light client on L1 to which an adaptor posts. After a forced rejoin or a"
              + " recovery from backups, the node signs only once that contract's latest state is in its chain. [default: none]")
  private @Nullable EthereumAddress lightClient;

  private SequencerProgram() {}

  /** Runs the program. */
  public static void main(String[] arguments) {
    Map<String, String> environment = System.getenv();
    System.exit(
        StatePrograms.run(ProgramNames.SEQUENCER, List.of(arguments), environment, it -> it)
            .orElseGet(() -> commandLine(environment).execute(arguments)));
  }

  static CommandLine commandLine(Map<String, String> environment) {
    return OptionGroups.apply(
        Programs.commandLine(new SequencerProgram(), SequencerArguments.VARIABLES, environment));
  }

  @Override
  protected List<URI> l1Providers() {
    return Optional.ofNullable(provider).stream().toList();
  }

  @Override
  public Integer call() throws IOException {
    SequencerSettings settings = settings();
    if (lightClient != null) {
      settings
          .l1()
          .orElseThrow(() ->
              new ParameterException(
                  program(), "--light-client requires --l1-provider, the JSON-RPC URL of L1"))
          .lightClient(lightClient.toString());
    } else if (provider != null && l1Inbox().isEmpty()) {
      throw new ParameterException(
          program(),
          "--l1-provider requires --l1-inbox, the address of the inbox contract, or --light-client");
    }
    if (settings.port() != 0) {
      prepare(settings);
      return runUntilEnd(() -> Sequencer.start(settings, Optional.empty(), warmsUp()));
    }
    if (settings.storage().isEmpty() && settings.key().isPresent()) {
      throw new ParameterException(
          program(),
          "missing --port (or ESPRESSO_SEQUENCER_API_PORT): with --key and --storage memory, only"
              + " a fixed port keeps the same command from starting a second node with that key");
    }
    if (Sources.whereSet(program().getCommandSpec(), "--storage").isPresent()) {
      return runOnFreePort(settings);
    }
    Path network = networkDirectory(settings);
    try (NodeSlot slot = NodeSlot.claim(network)) {
      return runOnFreePort(settings.withPlace(0, Optional.of(slot.directory())));
    } catch (ProgramException e) {
      if (Throwables.getRootCause(e) instanceof CdnRefusedException) {
        throw new ProgramException(
            e.getMessage()
                + "; to start a new network, use another port for the CDN server. This one's"
                + " nodes keep their state in "
                + network,
            e);
      }
      throw e;
    }
  }

  /**
   * Returns the directory in which a node without {@code --port} and {@code --storage} picks a
   * {@link NodeSlot}. Throws if the node needs a fixed data directory, as one with its own key
   * does, because it would get whichever is free.
   */
  private Path networkDirectory(SequencerSettings settings) {
    if (settings.network().cdn().isEmpty() || settings.key().isPresent()) {
      throw new ParameterException(
          program(),
          "missing --port (or ESPRESSO_SEQUENCER_API_PORT) or --storage: a node needs a fixed data"
              + " directory if it has --key or no --cdn-url");
    }
    return NodeSlot.network(settings.network().cdn().get());
  }

  private int runOnFreePort(SequencerSettings given) {
    prepare(given);
    Optional<Path> storage = given.storage();
    return runUntilEnd(() -> {
      Sequencer node =
          Sequencer.start(
              given.withPlace(
                  storage.map(it -> ApiPort.previous(it, given.host())).orElse(0), storage),
              Optional.empty(),
              warmsUp());
      storage.ifPresent(directory -> ApiPort.store(directory, node.port()));
      say(
          "HTTP API at %s with state in %s"
              .formatted(
                  ApiPort.url(given, node.port()), storage.map(Path::toString).orElse("memory")));
      return node;
    });
  }
}
