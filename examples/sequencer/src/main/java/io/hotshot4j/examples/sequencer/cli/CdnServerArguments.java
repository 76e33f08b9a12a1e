package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.Observers;
import io.hotshot4j.program.internal.cli.Removed;
import io.hotshot4j.program.internal.cli.ServiceArguments;
import io.hotshot4j.program.internal.options.ObserverList;
import io.hotshot4j.program.internal.options.TimingArguments;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command-line options of {@code cdn-server}, the message relay between nodes. */
@Removed(
    option = "--protocol-version",
    advice = "remove it. A new network has the newest version, and an existing one keeps its own")
final class CdnServerArguments {
  /** Maps each command-line option to the environment variable that can also set it. */
  static final Map<String, String> VARIABLES =
      ServiceArguments.variables("ESPRESSO_CDN_SERVER_", new CdnServerArguments(), Map.of());

  @Option(
      names = {"-p", "--port"},
      required = true,
      paramLabel = "PORT",
      converter = Converters.Port.class,
      description = "Port to listen on. Required.")
  int port;

  @Option(
      names = "--host",
      paramLabel = "ADDRESS",
      converter = Converters.Address.class,
      description =
          "Local address to listen on, or 0.0.0.0 for all; also applies to --metrics-port. Beyond"
              + " loopback, the server needs --key and --genesis. [default: loopback]")
  @Nullable InetAddress host;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description =
          "The server's own private key, from keygen. It turns on TLS, and nodes name its public"
              + " key in the URL that the server prints. [default: none]")
  @Nullable Path key;

  @Option(
      names = "--key-password-file",
      paramLabel = "FILE",
      description = "File with the password of an encrypted --key. [default: none]")
  @Nullable Path keyPasswordFile;

  @Option(
      names = "--observers",
      paramLabel = "FILE",
      description = ObserverList.HELP + " [default: none with --genesis, otherwise any]")
  @Nullable Observers observers;

  @Option(
      names = "--allow-plaintext",
      fallbackValue = "true",
      description =
          "Accept connections without TLS from other machines too. Anyone on their path can read and"
              + " alter them. [default: only from loopback]")
  boolean allowsPlainText;

  @Option(
      names = {"-n", "--num-nodes"},
      required = true,
      paramLabel = "COUNT",
      converter = Converters.Nodes.class,
      description =
          "Number of members that bootstrap the network, 1 or more. Keep it when the members change: the server follows the changes. Required.")
  int nodes;

  @Option(
      names = "--start-delay",
      defaultValue = "10s",
      paramLabel = "DURATION",
      converter = Converters.Wait.class,
      description =
          "Minimum time between the start of this server and the start of the network. [default:"
              + " 10s]")
  Duration startDelay = Duration.ZERO;

  @Mixin TimingArguments timing = new TimingArguments();

  @Option(
      names = "--max-transactions",
      defaultValue = "10000",
      paramLabel = "COUNT",
      converter = Converters.Count.class,
      description = "Maximum number of transactions in a block, 1 or more. [default: 10000]")
  int maxTransactions;

  @Option(
      names = "--da-committee",
      paramLabel = "COUNT",
      converter = Converters.Nodes.class,
      description =
          "Size of the data availability (DA) committee, whose members store full payloads: 1 to"
              + " --num-nodes. Other members store shares; the shares of more than a third of the"
              + " members can reconstruct a payload. The choice is permanent. Such a network cannot"
              + " run state machines or EVM chains, which execute every payload."
              + " [default: all members store all payloads]")
  @Nullable Integer daCommittee;

  @Option(
      names = "--genesis",
      paramLabel = "FILE",
      description =
          "Genesis file that defines the members, chain ID, block limits and DA committee. The"
              + " server then admits only the network's keys and --observers.")
  @Nullable Path genesis;

  @Option(
      names = "--checkpoint",
      paramLabel = "HASH",
      description =
          "Hash of the block that ended the previous epoch, as this server logs it. Former members"
              + " then cannot give the server another list of members. Needs --genesis. [default: none]")
  @Nullable String checkpoint;

  @Option(
      names = "--metrics-port",
      paramLabel = "PORT",
      converter = Converters.Port.class,
      description = "Serve Prometheus metrics at /metrics on this port. [default: none]")
  @Nullable Integer metricsPort;

  /**
   * Checks that the options leave nothing open by accident.
   *
   * @throws ProgramException that names the missing option
   */
  void requireProtection() {
    String fromNode = "use the genesis.json in any node's directory";
    if (genesis == null && observers != null && observers.file().isPresent()) {
      throw new ProgramException("a list of --observers needs --genesis: " + fromNode);
    }
    if (key == null && keyPasswordFile != null) {
      throw new ProgramException("--key-password-file needs --key");
    }
    if (host == null || host.isLoopbackAddress()) {
      return;
    }
    if (genesis == null && observers == null) {
      throw new ProgramException(
          "beyond loopback, the server needs --genesis: %s, or serve anyone with --observers any"
              .formatted(fromNode));
    }
    if (key == null && !allowsPlainText) {
      throw new ProgramException(
          "beyond loopback, the server needs --key for TLS: create one with 'keygen FILE', or"
              + " encrypt nothing with --allow-plaintext");
    }
  }

  /**
   * Returns the value of {@code --checkpoint}, if set: the trusted hash of a block that ended an
   * epoch.
   *
   * @throws ProgramException if it is not a hash, or {@code --genesis} is missing
   */
  Optional<Hash> checkpoint() {
    if (checkpoint == null) {
      return Optional.empty();
    }
    if (genesis == null) {
      throw new ProgramException(
          "--checkpoint needs --genesis: use the genesis.json in any node's directory");
    }
    try {
      return Optional.of(Hash.parse(checkpoint));
    } catch (IllegalArgumentException e) {
      throw new ProgramException(
          "--checkpoint is '%s', but must be 0x followed by 64 hex digits: the hash of a block that ended an epoch, without a height"
              .formatted(checkpoint),
          e);
    }
  }

  /**
   * Returns the data availability (DA) mode that {@code --da-committee} selects, or empty without
   * that option.
   *
   * @throws ProgramException if the committee is larger than the network
   */
  Optional<Availability> availability() {
    if (daCommittee == null) {
      return Optional.empty();
    }
    if (daCommittee > nodes) {
      throw new ProgramException(
          "--da-committee is " + daCommittee + ", but --num-nodes is only " + nodes);
    }
    return Optional.of(Availability.committee(daCommittee));
  }
}
