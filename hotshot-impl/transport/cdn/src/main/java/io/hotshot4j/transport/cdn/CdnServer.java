package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.transport.cdn.internal.server.RelayServer;
import io.hotshot4j.transport.cdn.internal.server.ServerStatus;
import java.io.IOException;
import java.util.concurrent.CompletionStage;

/**
 * Sends the network configuration and the start signal to the nodes that connect, and relays their
 * frames. {@code doc/spec/cdn-protocol.md} specifies which nodes become members and when the
 * network starts.
 */
public final class CdnServer implements AutoCloseable {
  private static final long FRAME_BYTES = 384L << 20;
  private static final long FRAME_BYTES_PER_MEMBER = 2L << 20;

  private final RelayServer relay;

  private CdnServer(RelayServer relay) {
    this.relay = relay;
  }

  /**
   * Starts a server and returns once clients can connect.
   *
   * @param verifier the verifier for the network's signature scheme
   * @throws IOException if the port cannot be bound; the message names the port and the cause
   */
  public static CdnServer start(CdnServerOptions options, Verifier verifier) throws IOException {
    long frameBytes = FRAME_BYTES + options.nodes() * FRAME_BYTES_PER_MEMBER;
    return new CdnServer(RelayServer.start(options.settings(), verifier, frameBytes));
  }

  /** Returns the port that the server listens on. */
  public int port() {
    return relay.port();
  }

  /** Returns the current status. */
  public CdnServerStatus status() {
    ServerStatus now = relay.status();
    return new CdnServerStatus(
        now.connections(),
        now.connected(),
        now.expected(),
        now.observers(),
        now.started(),
        now.genesis(),
        now.relayedFrames(),
        now.relayedBytes(),
        now.droppedFrames(),
        now.refusedConnections(),
        now.slowClients());
  }

  /** Returns a stage that completes with the network's genesis on the start signal. */
  public CompletionStage<Genesis> started() {
    return relay.started();
  }

  /** Notifies the clients, then waits until the port is released and all threads have stopped. */
  @Override
  public void close() {
    relay.close();
  }
}
