package io.hotshot4j.bench;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.bench.Settings.TransportKind;
import io.hotshot4j.bench.load.Child;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.testkit.FreePorts;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;

/**
 * The server between the replicas, if their transport has one.
 *
 * @param port see {@link Connection#open}
 * @param cpuSeconds what it has used in a process of its own
 */
record Relay(int port, DoubleSupplier cpuSeconds, Runnable stop) {
  static Relay start(Settings settings) throws IOException {
    if (settings.transport().usesCdn()) {
      return settings.processes ? cdnProcess(settings) : cdnInThisJvm(settings);
    }
    int port = FreePorts.next();
    if (settings.transport() != TransportKind.nats) {
      return new Relay(port, () -> 0, () -> {});
    }
    List<String> command =
        List.of("nats-server", "--addr", "127.0.0.1", "--port", "" + port, "--log", "/dev/null");
    try {
      return of(port, Child.start("the NATS server", command));
    } catch (IOException e) {
      throw new IOException("--transport nats needs nats-server on the PATH", e);
    }
  }

  private static Relay cdnProcess(Settings settings) throws IOException {
    List<String> arguments =
        List.of(settings.genesis().encoded().toHex(), settings.transport().name());
    Child cdn = ProcessCluster.start("the CDN", Relay.class, arguments);
    return of(cdn.readPort(), cdn);
  }

  private static Relay of(int port, Child child) {
    return new Relay(port, child::cpuSeconds, child::end);
  }

  private static Relay cdnInThisJvm(Settings settings) throws IOException {
    CdnServer server = serveCdn(settings.genesis(), settings.transport());
    return new Relay(server.port(), () -> 0, server::close);
  }

  /** Returns the key of the CDN server, if the transport has one with TLS. */
  static Optional<Signer> key(TransportKind kind) {
    return kind == TransportKind.cdntls
        ? Optional.of(Ed25519.signer(Ed25519.insecureKeyPair(Committee.MAX_MEMBERS)))
        : Optional.empty();
  }

  /** Starts a CDN server that starts the network without a delay. */
  private static CdnServer serveCdn(Genesis genesis, TransportKind kind) throws IOException {
    CdnServer.Builder builder =
        CdnServer.builder(
            CdnServerOptions.of(0, genesis.committee().size())
                .withStartDelay(Duration.ZERO)
                .withGenesis(genesis),
            Ed25519.verifier());
    Optional<Signer> key = key(kind);
    // Not a method reference, which would fail to link on the jars of release 8.
    if (key.isPresent()) {
      builder.key(key.get());
    }
    return builder.start();
  }

  /**
   * The CDN in a process of its own. Prints its port and ends when its standard input does. The
   * arguments are the genesis in hexadecimal and the kind of transport.
   */
  public static void main(String[] arguments) throws Exception {
    try (CdnServer server =
        serveCdn(Genesis.decode(Bytes.ofHex(arguments[0])), TransportKind.valueOf(arguments[1]))) {
      System.out.println(server.port());
      System.in.transferTo(OutputStream.nullOutputStream());
    }
  }
}
