package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.sequencer.node.Sequencer;
import io.hotshot4j.examples.sequencer.node.SequencerSettings;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.program.internal.cli.Passwords;
import io.hotshot4j.program.internal.cli.Program;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.cli.ServiceArguments;
import io.hotshot4j.program.internal.cli.SqliteLibrary;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.store.QueryServer;
import io.hotshot4j.settlement.Ethereum;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

/** The options and the life cycle of a program that runs a node. */
public abstract class NodeProgram extends Program {
  @Mixin private SequencerArguments arguments = new SequencerArguments();
  @Mixin private ServiceArguments service = new ServiceArguments();

  /** Opens the log and prepares the process for a node with these settings. */
  protected final void prepare(SequencerSettings settings) {
    service.begin();
    if (settings.queryServer().isEmpty()) {
      SqliteLibrary.place(settings.storage());
    }
  }

  /** Starts a node, waits until it has ended and returns the exit code. */
  protected static int runUntilEnd(Supplier<Sequencer> start) {
    Sequencer sequencer = Programs.expecting(start, QueryException.class, NodeException.class);
    return Programs.runUntil(sequencer.ended(), sequencer);
  }

  /** Returns the settings that the options describe. */
  protected final SequencerSettings settings() {
    ApiSettings api = arguments.api.at(arguments.host, arguments.port);
    return new SequencerSettings(
        arguments.chainId == null ? OptionalLong.empty() : OptionalLong.of(arguments.chainId),
        api.host(),
        api.port(),
        api.trustedProxies(),
        api.pageOrigins(),
        api.access(),
        arguments.network.get(),
        Optional.ofNullable(arguments.key),
        Passwords.find(
            arguments.keyPasswordFile, SequencerArguments.PASSWORD_VARIABLE, environment()),
        arguments.storageDirectory(),
        Optional.ofNullable(arguments.genesis),
        arguments.retrieval,
        arguments.spinWait,
        arguments.voteBroadcastLimit,
        arguments.retention,
        api.version(),
        Optional.ofNullable(arguments.queryDb).map(this::queryServer),
        arguments.epochs.get(),
        l1(),
        arguments.memberNames);
  }

  /** Returns whether the node warms up the JVM with a sample workload ({@code --warm-up}). */
  protected final boolean warmsUp() {
    return arguments.warmUp.isOn();
  }

  /** Returns the L1 JSON-RPC URLs from {@code --l1-provider}, which each subclass declares. */
  protected abstract List<URI> l1Providers();

  /**
   * Returns the address of the L1 contract whose messages the chain includes ({@code --l1-inbox}).
   */
  protected Optional<String> l1Inbox() {
    return Optional.ofNullable(arguments.l1Inbox).map(String::strip);
  }

  /** Returns the address of the L1 contract that lists the validators ({@code --stake-table}). */
  protected final Optional<EthereumAddress> stakeTable() {
    return Optional.ofNullable(arguments.stakeTable);
  }

  /** Returns a fixed interval between polls of L1, or empty to adapt it to L1's pace. */
  protected Optional<Duration> l1Poll() {
    // The property is for tests, whose L1 finalizes at once.
    return Optional.ofNullable(Long.getLong("hotshot4j.test.l1PollMillis")).map(Duration::ofMillis);
  }

  private Optional<Ethereum.Builder> l1() {
    if (arguments.stakeTable != null && arguments.l1Inbox == null) {
      throw new ParameterException(
          program(),
          "--stake-table requires --l1-inbox and --l1-provider: members act on a seal once the"
              + " chain has followed L1 up to it");
    }
    if (l1Providers().isEmpty()) {
      if (l1Inbox().isPresent()) {
        throw new ParameterException(
            program(),
            "--l1-inbox requires --l1-provider, the JSON-RPC URL of L1. A node that"
                + " only follows the chain needs neither");
      }
      return Optional.empty();
    }
    Ethereum.Builder ethereum = Ethereum.builder(l1Providers());
    l1Poll().ifPresent(ethereum::pollInterval);
    stakeTable().map(EthereumAddress::toString).ifPresent(ethereum::stakeTable);
    try {
      l1Inbox().ifPresent(ethereum::inbox);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(
          program(), "Invalid value for option '--l1-inbox': " + e.getMessage());
    }
    return Optional.of(ethereum);
  }

  private QueryServer queryServer(String url) {
    try {
      return QueryServer.parse(
          url, Passwords.find(null, SequencerArguments.QUERY_DB_PASSWORD_VARIABLE, environment()));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(
          program(), "Invalid value for option '--query-db': " + e.getMessage());
    }
  }
}
