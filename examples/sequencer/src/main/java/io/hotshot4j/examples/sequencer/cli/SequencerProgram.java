package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.examples.common.cli.Passwords;
import io.hotshot4j.examples.common.cli.Programs;
import io.hotshot4j.examples.common.cli.ServiceArguments;
import io.hotshot4j.examples.common.cli.Version;
import io.hotshot4j.examples.common.file.Directories;
import io.hotshot4j.examples.sequencer.node.EpochOptions;
import io.hotshot4j.examples.sequencer.node.Sequencer;
import io.hotshot4j.examples.sequencer.node.SequencerSettings;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.internal.db.DatabaseAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs one sequencer until it is told to stop. */
@Command(
    name = "sequencer",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    usageHelpAutoWidth = true,
    versionProvider = Version.class,
    description =
        "Runs a sequencer node, which joins the network and serves the HTTP API. It needs"
            + " --cdn-url, or --genesis with --peers or --nats-url. The timing options, from"
            + " --min-propose-time to --round-start-delay, are for a node without --cdn-url. An"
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
      "  sequencer members propose | approve | submit | status"
    })
public final class SequencerProgram implements Callable<Integer> {
  private static final Logger LOG = LoggerFactory.getLogger(SequencerProgram.class);

  private final Map<String, String> environment;

  @Spec private @Nullable CommandSpec spec;
  @Mixin private SequencerArguments arguments = new SequencerArguments();
  @Mixin private ServiceArguments service = new ServiceArguments();

  private SequencerProgram(Map<String, String> environment) {
    this.environment = environment;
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
  public Integer call() {
    SequencerSettings settings = settings();
    service.begin();
    refuseMisspeltVariables(settings);
    if (settings.queryServer().isEmpty()) {
      SqliteLibrary.place(settings.storage());
    }
    if (settings.host().isEmpty()) {
      LOG.warn(
          "the HTTP API listens on all interfaces, so anyone who can reach port {} can use it: set"
              + " --host 127.0.0.1 for local access only, or --host 0.0.0.0 to suppress this"
              + " warning",
          settings.port());
    }
    try (Sequencer sequencer =
        Programs.expecting(() -> Sequencer.start(settings), QueryException.class)) {
      Programs.closeAtExit(sequencer);
      sequencer.ended().toCompletableFuture().join();
      return 0;
    } catch (CompletionException e) {
      throw new ProgramException(Programs.message(e), e);
    }
  }

  /** Unknown variables are ignored, so one that was meant to name the key would give a new key. */
  private void refuseMisspeltVariables(SequencerSettings settings) {
    if (settings.key().isPresent()
        || settings.storage().filter(Directories::holdsState).isPresent()) {
      return;
    }
    for (String name : environment.keySet()) {
      if (name.matches("ESPRESSO_SEQUENCER_(KEY_?(FILE|PATH)|PRIVATE_KEY(_FILE|_PATH)?)")) {
        throw misspelt(name, "ESPRESSO_SEQUENCER_KEY");
      }
      if (arguments.storage == null
          && name.matches("ESPRESSO_SEQUENCER_(STORAGE|STATE|DATA)_?(DIR|PATH)")) {
        throw misspelt(name, "ESPRESSO_SEQUENCER_STORAGE");
      }
    }
  }

  private ParameterException misspelt(String name, String meant) {
    return new ParameterException(
        Objects.requireNonNull(spec).commandLine(),
        "unknown environment variable %s: the node would generate a new key; set %s instead"
            .formatted(name, meant));
  }

  SequencerSettings settings() {
    return new SequencerSettings(
        arguments.chainId == null ? OptionalLong.empty() : OptionalLong.of(arguments.chainId),
        Optional.ofNullable(arguments.host),
        arguments.port,
        arguments.trustedProxies,
        arguments.pageOrigins,
        arguments.access.get(),
        arguments.network.get(),
        Optional.ofNullable(arguments.key),
        Passwords.find(
            arguments.keyPasswordFile, SequencerArguments.PASSWORD_VARIABLE, environment),
        arguments.storageDirectory(),
        Optional.ofNullable(arguments.genesis),
        arguments.rejoin || arguments.forceRejoin,
        arguments.forceRejoin,
        arguments.retrieval,
        arguments.spinWait,
        arguments.voteBroadcastLimit,
        arguments.retention,
        Version.current(),
        Optional.ofNullable(arguments.queryDb).map(this::queryServer),
        new EpochOptions(
            arguments.protocolVersion,
            arguments.changePatience,
            Optional.ofNullable(arguments.checkpoint)));
  }

  private DatabaseAddress queryServer(String url) {
    try {
      return DatabaseAddress.parse(
          url, Passwords.find(null, SequencerArguments.QUERY_DB_PASSWORD_VARIABLE, environment));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(
          Objects.requireNonNull(spec).commandLine(),
          "Invalid value for option '--query-db': " + e.getMessage());
    }
  }
}
