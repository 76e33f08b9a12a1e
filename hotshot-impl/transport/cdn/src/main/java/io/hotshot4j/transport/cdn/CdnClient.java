package io.hotshot4j.transport.cdn;

import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.TransportException;
import java.net.InetAddress;
import java.util.concurrent.CompletionStage;

/** A node's side of the CDN: gets the network's configuration, then moves frames. */
public final class CdnClient implements AutoCloseable {
  private final RelayClient relay;

  private CdnClient(RelayClient relay) {
    this.relay = relay;
  }

  /**
   * Begins to connect in the background and goes on trying, after 100 ms at first and 2 s at most,
   * until the server is there. Reconnects in the same way.
   */
  public static CdnClient create(CdnClientOptions options, CdnClientListener listener) {
    return new CdnClient(RelayClient.start(options, listener, InetAddress::getAllByName));
  }

  /**
   * Completes at the start signal. Fails with a {@link CdnRefusedException} if the server refuses
   * this node for good, and with a {@link TransportException} if the client is closed before.
   */
  public CompletionStage<NetworkConfig> network() {
    return relay.network();
  }

  /**
   * The transport, to be started once {@link #network} has completed. It survives reconnects: in
   * between every peer is absent and every frame unreachable. Closing it closes the client.
   */
  public Transport transport() {
    return relay.transport();
  }

  /** Disconnects; returns after the last callback and when the client's thread has ended. */
  @Override
  public void close() {
    relay.close();
  }
}
