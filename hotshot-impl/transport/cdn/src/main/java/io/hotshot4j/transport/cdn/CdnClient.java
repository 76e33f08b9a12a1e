package io.hotshot4j.transport.cdn;

import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.TransportException;
import io.hotshot4j.transport.cdn.internal.client.RelayClient;
import io.hotshot4j.transport.cdn.internal.protocol.Messages;
import java.net.InetAddress;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A node's side of the CDN: gets the network's configuration, then moves frames. */
public final class CdnClient implements AutoCloseable {
  private final CompletableFuture<NetworkConfig> network = new CompletableFuture<>();
  private final RelayClient relay;

  private CdnClient(CdnClientOptions options, CdnClientListener listener) {
    Events events = new Events(options, listener, network);
    this.relay = RelayClient.start(options.settings(), events, InetAddress::getAllByName);
  }

  /**
   * Begins to connect in the background and goes on trying, after 100 ms at first and 2 s at most,
   * until the server is there. Reconnects in the same way.
   */
  public static CdnClient create(CdnClientOptions options, CdnClientListener listener) {
    return new CdnClient(options, listener);
  }

  /**
   * Completes at the start signal. Fails with a {@link CdnRefusedException} if the server refuses
   * this node for good, and with a {@link TransportException} if the client is closed before.
   */
  public CompletionStage<NetworkConfig> network() {
    return network.minimalCompletionStage();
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

  /** Translates the client's events into the types of this package. */
  private record Events(
      CdnClientOptions options,
      CdnClientListener listener,
      CompletableFuture<NetworkConfig> network)
      implements RelayClient.Listener {
    @Override
    public void onConnected() {
      listener.onConnected(options.address());
    }

    @Override
    public void onDisconnected(String reason) {
      listener.onDisconnected(reason);
    }

    @Override
    public void onProgress(int connected, int expected) {
      listener.onProgress(connected, expected);
    }

    @Override
    public void onNotice(String text) {
      listener.onNotice(text);
    }

    @Override
    public void onStart(Messages.Start start) {
      OptionalInt index = start.genesis().committee().indexOf(options.signer().publicKey());
      network.complete(new NetworkConfig(start.genesis(), start.timing(), start.founding(), index));
    }

    @Override
    public void onRefused(String reason) {
      network.completeExceptionally(new CdnRefusedException(reason));
    }

    @Override
    public void onClosed() {
      network.completeExceptionally(
          new TransportException("the CDN client was closed before the network started"));
    }
  }
}
