package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.transport.cdn.internal.server.RelayServer;
import io.hotshot4j.transport.cdn.internal.server.ServerStatus;
import java.io.IOException;
import java.util.concurrent.CompletionStage;

/**
 * Hands its configuration to every node that connects, gives the start signal and relays their
 * frames. Who becomes a member and when the network starts is told in {@code
 * doc/spec/cdn-protocol.md}.
 */
public final class CdnServer implements AutoCloseable {
  private static final long FRAME_BYTES = 384L << 20;
  private static final long FRAME_BYTES_PER_MEMBER = 2L << 20;

  private final RelayServer relay;

  private CdnServer(RelayServer relay) {
    this.relay = relay;
  }

  /**
   * Listens; returns when clients can connect.
   *
   * @param verifier of the network's signature scheme
   * @throws IOException if the port cannot be had; the message says which and why
   */
  public static CdnServer start(CdnServerOptions options, Verifier verifier) throws IOException {
    long frameBytes = FRAME_BYTES + options.nodes() * FRAME_BYTES_PER_MEMBER;
    return new CdnServer(RelayServer.start(options.settings(), verifier, frameBytes));
  }

  /** The port it listens on. */
  public int port() {
    return relay.port();
  }

  /** How it is doing now. */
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

  /** Completes at the start signal, with the genesis of the network. */
  public CompletionStage<Genesis> started() {
    return relay.started();
  }

  /** Says goodbye to the clients; returns when the port is free and every thread has ended. */
  @Override
  public void close() {
    relay.close();
  }
}
