package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.LocalNode;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.TransportException;
import io.hotshot4j.transport.cdn.internal.client.RelayClient;
import io.hotshot4j.transport.cdn.internal.client.RelayClient.Notice;
import io.hotshot4j.transport.cdn.internal.protocol.ControlMessages;
import java.net.InetAddress;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;

/** A node's connection to a CDN server. It gets the network configuration, then carries frames. */
public final class CdnClient implements AutoCloseable {
  private final CompletableFuture<NetworkConfig> network = new CompletableFuture<>();
  private final RelayClient relay;

  private CdnClient(CdnClientOptions options, CdnClientListener listener) {
    Events events = new Events(options, listener, network);
    this.relay = RelayClient.start(options.settings(), events, InetAddress::getAllByName);
  }

  /**
   * Creates a client that connects in the background and retries until the server answers, with a
   * backoff of 100 ms to 2 s. It reconnects in the same way.
   */
  public static CdnClient create(CdnClientOptions options, CdnClientListener listener) {
    return new CdnClient(options, listener);
  }

  /**
   * Connects a node, blocks until the start signal, and suggests the server's timing to the node. A
   * new network starts once all members are connected; a member that restarts with stored state
   * does not wait for the others.
   *
   * <p>While the server does not admit this node's key, or has another key than the URL's, the node
   * logs that and keeps trying. If the server belongs to another network, the node's start fails
   * with a {@link CdnRefusedException}. That is the cause of a {@code HotShotException} if the
   * server appears only later during the start.
   *
   * @param url the server's address, as for {@link CdnAddress#parse}
   * @return a transport that closes the client when it is closed
   * @throws TransportException if the server rejects the node, or the thread is interrupted
   */
  public static Transport connect(LocalNode node, String url) {
    return connect(node, options(node, url), new Plain(relay -> relay, false));
  }

  /**
   * Like {@link #connect(LocalNode, String)}, for a node that also has a mesh (direct connections
   * to its peers). A node that has state from an earlier run starts without the server after 2 to
   * 10 s, with its stored timing. It leaves the network for as long as the server reports that
   * another process is using its key.
   *
   * @param withMesh opens the mesh, and combines it with the server's transport
   */
  public static Transport connect(LocalNode node, String url, UnaryOperator<Transport> withMesh) {
    return connect(node, options(node, url), new Plain(withMesh, true));
  }

  /**
   * Connects a node with explicit options, blocks until it may start, and returns the transport
   * that {@code startup} opens. Unlike the other overloads, it also supports a node that has no
   * genesis yet.
   */
  public static Transport connect(LocalNode node, CdnClientOptions options, CdnStartup startup) {
    CdnAddress server = options.address();
    CdnStartupGate connection = new CdnStartupGate(node, options, startup, System::nanoTime);
    CdnClient client = create(options, connection);
    try {
      return connection.open(client.network, client.transport());
    } catch (RuntimeException e) {
      // Failure policy: the caller gets the failure, and nothing stays open.
      client.close();
      throw e;
    } catch (ExecutionException e) {
      client.close();
      throw e.getCause() instanceof TransportException refusal
          ? refusal
          : new TransportException(
              "cannot join through " + server + ": " + FailureText.message(e), e);
    } catch (InterruptedException e) {
      client.close();
      Thread.currentThread().interrupt();
      throw new TransportException("interrupted while waiting for the CDN server " + server, e);
    }
  }

  private static CdnClientOptions options(LocalNode node, String url) {
    Genesis genesis = node.genesis();
    CdnClientOptions options =
        CdnClientOptions.of(CdnAddress.parse(url), node.crypto().signer(), genesis.chainId());
    return node.hasRun()
        ? options.withStoredGenesis(genesis)
        : options.withConfiguredGenesis(genesis);
  }

  /**
   * Returns a stage that completes on the start signal. It fails with a {@link CdnRefusedException}
   * if the server permanently rejects this node, or a {@link TransportException} if the client is
   * closed first.
   */
  public CompletionStage<NetworkConfig> network() {
    return network.minimalCompletionStage();
  }

  /**
   * Returns the transport; start it once {@link #network} has completed. It survives reconnects:
   * while disconnected, it reports all peers as absent and all sends as unreachable. Closing it
   * closes this client. A node with state from an earlier run and a second transport may start it
   * without waiting for the server; from then on, the client keeps reconnecting even if the server
   * rejects the node.
   */
  public Transport transport() {
    return relay.transport();
  }

  /** Disconnects, and waits for the last callback to return and the client thread to stop. */
  @Override
  public void close() {
    relay.close();
  }

  private record Plain(UnaryOperator<Transport> wrapper, boolean hasMesh) implements CdnStartup {
    @Override
    public Transport open(Genesis genesis, Transport relay) {
      return wrapper.apply(relay);
    }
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
    public void onNotice(Notice cause, String text) {
      if (listener instanceof CdnStartupGate connection) {
        connection.onNotice(cause, text);
      } else {
        listener.onNotice(CdnStartupGate.describe(cause, text));
      }
    }

    @Override
    public void onStart(ControlMessages.Start start) {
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
