package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFileException;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.examples.sequencer.metrics.CdnMeters;
import io.hotshot4j.examples.sequencer.node.MemberAddresses;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Passwords;
import io.hotshot4j.program.internal.cli.Program;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.cli.ServiceArguments;
import io.hotshot4j.program.internal.http.PortFault;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.program.internal.options.ObserverList;
import io.hotshot4j.support.internal.time.ProposeDelayCheck;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs the CDN server, which relays messages between nodes, until the process is stopped. */
@Command(
    name = "cdn-server",
    sortOptions = false,
    usageHelpAutoWidth = true,
    description =
        "Runs the CDN server, which sends the network configuration to every node, gives the start"
            + " signal and relays messages. Write durations as 10s, 5m or 1ms. An option overrides"
            + " its environment variable.")
public final class CdnServerProgram extends Program {
  private static final Logger LOG = LoggerFactory.getLogger(CdnServerProgram.class);

  @Mixin private CdnServerArguments arguments = new CdnServerArguments();
  @Mixin private ServiceArguments service = new ServiceArguments();

  private CdnServerProgram() {}

  /** Runs the program. */
  public static void main(String[] arguments) {
    System.exit(commandLine(System.getenv()).execute(arguments));
  }

  static CommandLine commandLine(Map<String, String> environment) {
    return Programs.commandLine(new CdnServerProgram(), CdnServerArguments.VARIABLES, environment);
  }

  @Override
  public Integer call() throws InterruptedException {
    CdnServerOptions options = Programs.expecting(this::options);
    CdnServer.Builder builder =
        CdnServer.builder(options, Ed25519.verifier()).quorumScheme(Ed25519.quorumScheme());
    arguments.checkpoint().ifPresent(builder::checkpoint);
    arguments.requireProtection();
    Optional.ofNullable(arguments.key).map(this::signer).ifPresent(builder::key);
    service.begin();
    admit(builder);
    try (CdnServer server = builder.start()) {
      Programs.closeAtExit(server);
      serveMeters(server);
      LOG.info("listening on port {} for {} nodes", server.port(), options.nodes());
      LOG.info("nodes connect with --cdn-url {}", server.address());
      server.started().thenAccept(genesis -> LOG.info("start signal: genesis {}", genesis.hash()));
      new CountDownLatch(1).await();
      return 0;
    } catch (IOException e) {
      throw new ProgramException(
          PortFault.describe(options.port(), e) + ": choose another with --port", e);
    }
  }

  private Signer signer(Path key) {
    Optional<char[]> password = Passwords.find(arguments.keyPasswordFile, "", Map.of());
    try {
      return Ed25519.signer(KeyFiles.read(key, password));
    } catch (KeyFileException e) {
      throw new ProgramException(e.getMessage() + "; check --key and --key-password-file", e);
    }
  }

  private void admit(CdnServer.Builder builder) {
    if (arguments.observers != null) {
      Optional<ObserverList> list = arguments.observers.file().map(ObserverList::new);
      list.ifPresent(Programs::closeAtExit);
      list.ifPresentOrElse(builder::observers, builder::admitAnyKey);
    }
    if (arguments.allowsPlainText) {
      builder.allowPlainText();
      LOG.warn(
          "accepting unencrypted connections; remove --allow-plaintext once all nodes use TLS");
    }
  }

  private void serveMeters(CdnServer server) {
    Integer port = arguments.metricsPort;
    if (port != null) {
      try {
        Programs.closeAtExit(
            new CdnMeters(
                server,
                new InetSocketAddress(
                    Objects.requireNonNullElseGet(arguments.host, InetAddress::getLoopbackAddress),
                    port)));
      } catch (IOException e) {
        throw new ProgramException(
            PortFault.describe(port, e) + ": choose another with --metrics-port", e);
      }
    }
  }

  CdnServerOptions options() {
    CdnServerOptions options =
        CdnServerOptions.of(arguments.port, arguments.nodes)
            .withStartDelay(arguments.startDelay)
            .withTiming(arguments.timing.get())
            .withMaxTransactions(arguments.maxTransactions)
            .withAvailability(arguments.availability().orElse(Availability.ALL))
            .withApplicationGenesis(new MemberAddresses());
    ProposeDelayCheck.warning(options.timing()).ifPresent(LOG::warn);
    if (arguments.host != null) {
      options = options.withAddress(arguments.host);
    }
    Path file = arguments.genesis;
    if (file == null) {
      return options;
    }
    Genesis genesis = GenesisFile.read(file);
    if (genesis.committee().size() != arguments.nodes) {
      throw new ProgramException(
          "--num-nodes is %s, but the genesis file %s has %s members: give that number, also if the members have changed since"
              .formatted(arguments.nodes, file, genesis.committee().size()));
    }
    Availability actual = genesis.availability();
    if (!arguments.availability().orElse(actual).equals(actual)) {
      throw new ProgramException(
          ("--da-committee is %s, but the genesis file %s has %s: omit the option,"
                  + " because the genesis file sets this value")
              .formatted(
                  arguments.daCommittee,
                  file,
                  actual.isDispersed()
                      ? "\"daCommittee\": " + actual.committeeSize()
                      : "no \"daCommittee\""));
    }
    return options.withGenesis(genesis);
  }
}
