package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.transport.cdn.internal.client.ClientSettings;
import io.hotshot4j.transport.cdn.internal.server.HandshakeAndEpochVerifiers;
import io.hotshot4j.transport.cdn.internal.server.RelayServer;
import io.hotshot4j.transport.cdn.internal.server.ServerAccess;
import io.hotshot4j.transport.cdn.internal.server.ServerSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Servers on a free port of this machine. */
public final class TestServer {
  public static final CdnConnectionLimits ROOMY = new CdnConnectionLimits(200, 100, 64);

  private static final ServerAccess OPEN = new ServerAccess(Optional.empty(), false, _ -> true);
  private static final long FRAME_BYTES = 1L << 30;
  private static final Duration MINUTE = Duration.ofMinutes(1);

  /** The key of servers with TLS. */
  public static final Signer KEY = Ed25519.signer(Ed25519.insecureKeyPair(1_000_000));

  private TestServer() {}

  /** For eight nodes, with these deadlines. */
  public static RelayServer start(Duration handshake, Duration idle) {
    return start(8, Optional.empty(), handshake, idle, ROOMY, FRAME_BYTES);
  }

  /** For a number of nodes, with these bounds on connections. */
  public static RelayServer start(
      int nodes, Optional<Genesis> genesis, CdnConnectionLimits admission) {
    return start(nodes, genesis, MINUTE, MINUTE, admission, FRAME_BYTES);
  }

  /** For the members of a genesis, with a bound on what all frames hold. */
  public static RelayServer start(Genesis genesis, long frameBytes) {
    int nodes = genesis.committee().size();
    return start(nodes, Optional.of(genesis), MINUTE, MINUTE, ROOMY, frameBytes);
  }

  private static RelayServer start(
      int nodes,
      Optional<Genesis> genesis,
      Duration handshake,
      Duration idle,
      CdnConnectionLimits admission,
      long frameBytes) {
    try {
      return RelayServer.start(
          options(nodes, genesis, handshake, idle, admission).settings(OPEN),
          HandshakeAndEpochVerifiers.of(Ed25519.verifier()),
          frameBytes);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Those of the server for eight nodes. */
  public static ServerSettings settings() {
    return options().settings(OPEN);
  }

  private static CdnServerOptions options() {
    return options(8, Optional.empty(), MINUTE, MINUTE, ROOMY);
  }

  private static CdnServerOptions options(
      int nodes,
      Optional<Genesis> genesis,
      Duration handshake,
      Duration idle,
      CdnConnectionLimits admission) {
    CdnServerOptions options =
        CdnServerOptions.of(0, nodes)
            .withStartDelay(Duration.ZERO)
            .withMaxTransactions(100)
            .withTimeouts(new CdnTimeouts(handshake, Duration.ofMillis(100), idle))
            .withQueues(new CdnQueues(1 << 20, 8 << 20))
            .withConnections(admission);
    return genesis.map(options::withGenesis).orElse(options);
  }

  /** Those of a client that is as patient as the server. */
  public static CdnClientOptions client(String host, int port) {
    return CdnClientOptions.of(
            new CdnAddress(host, port, Optional.empty()),
            Ed25519.signer(Ed25519.insecureKeyPair(1)),
            0)
        .withTimeouts(options().timeouts());
  }

  /** The same for a client that is started without the public class. */
  public static ClientSettings clientSettings(String host, int port) {
    return client(host, port).settings();
  }
}
