package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.transport.netty.internal.EventLoops;
import io.hotshot4j.transport.netty.internal.tls.CipherWarmUp;
import io.hotshot4j.transport.netty.internal.tls.TlsSocketFactory;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.internal.PlatformDependent;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * The CDN server's listening socket and threads, whose connections share a {@link
 * SharedServerState}.
 */
public final class RelayServer implements AutoCloseable {

  private static final long ROUND_MILLIS = 100;

  /** How long close waits for the shutdown notice to be sent to the clients. */
  private static final long GOODBYE_MILLIS = 500;

  private static final InetAddress IPV4_LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
  private static final InetAddress IPV6_LOOPBACK = InetAddress.ofLiteral("::1");

  private final EventLoops loops;
  private final Optional<EventLoops> handshakes;
  private final SharedServerState hub;
  private final ChannelGroup connections;
  private final List<Channel> listeners = new CopyOnWriteArrayList<>();

  private RelayServer(
      ServerSettings options, HandshakeAndEpochVerifiers verifiers, long frameBytes) {
    FrameMemory memory =
        FrameMemory.within(
            PlatformDependent.maxDirectMemory(),
            Runtime.getRuntime().maxMemory(),
            frameBytes,
            options.threads());
    loops = new EventLoops(options.threads(), "hotshot-cdn-server");
    handshakes = options.access().tls().map(_ -> new EventLoops(1, "hotshot-cdn-handshakes"));
    hub = new SharedServerState(options, verifiers, memory, loops);
    connections = new DefaultChannelGroup(loops.next());
  }

  /**
   * Starts a server that listens on the configured port.
   *
   * @param frameBytes the memory for the members' frames, as far as the JVM's direct memory allows
   * @throws IOException if the port cannot be bound, with a message for the operator
   */
  public static RelayServer start(
      ServerSettings options, HandshakeAndEpochVerifiers verifiers, long frameBytes)
      throws IOException {
    RelayServer server = new RelayServer(options, verifiers, frameBytes);
    try {
      server.listen(options);
    } catch (IOException e) {
      server.close();
      throw e;
    }
    server.schedule(options);
    return server;
  }

  private void listen(ServerSettings options) throws IOException {
    ServerBootstrap bootstrap =
        new ServerBootstrap()
            .group(loops)
            .channelFactory(TlsSocketFactory::listening)
            .option(ChannelOption.SO_REUSEADDR, true)
            .option(ChannelOption.SO_BACKLOG, 1024)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.ALLOCATOR, hub.memory().pool(false))
            .childHandler(new ClientPipeline(hub, connections, handshakes.orElse(loops)));
    ChannelFuture bound =
        bootstrap
            .bind(options.address().orElse(IPV4_LOOPBACK), options.port())
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw failure(options, bound.cause());
    }
    listeners.add(bound.channel());
    if (options.address().isEmpty()) {
      // The name localhost may resolve to either loopback address. A host may lack IPv6, but if
      // another process has the chosen port there, it would get this server's clients.
      ChannelFuture second = bootstrap.bind(IPV6_LOOPBACK, port()).awaitUninterruptibly();
      if (second.isSuccess()) {
        listeners.add(second.channel());
      } else if (options.port() != 0 && isTaken(second.cause())) {
        throw failure(options, second.cause());
      }
    }
  }

  private void schedule(ServerSettings options) {
    handshakes.ifPresent(CipherWarmUp::start);
    loops.schedule(hub::endDelay, options.startDelay().toNanos(), TimeUnit.NANOSECONDS);
    loops.scheduleWithFixedDelay(
        () -> {
          hub.memory().relieve(hub.sessions(), System.nanoTime());
          hub.evictUnadmitted();
          hub.publish();
        },
        ROUND_MILLIS,
        ROUND_MILLIS,
        TimeUnit.MILLISECONDS);
  }

  private static boolean isTaken(Throwable cause) {
    return cause instanceof BindException && String.valueOf(cause.getMessage()).contains("in use");
  }

  private static IOException failure(ServerSettings options, Throwable cause) {
    String said = String.valueOf(cause.getMessage());
    boolean taken = isTaken(cause);
    return new IOException(
        "cannot listen on port "
            + options.port()
            + options.address().map(address -> " at " + address.getHostAddress()).orElse("")
            + ": "
            + said
            + (taken ? " (by another server, or by an outgoing connection from this machine)" : ""),
        cause);
  }

  /** The port it listens on. */
  public int port() {
    return ((InetSocketAddress) listeners.getFirst().localAddress()).getPort();
  }

  /** Returns the address that it listens on; by default, the IPv4 one of the two for loopback. */
  public InetAddress address() {
    return ((InetSocketAddress) listeners.getFirst().localAddress()).getAddress();
  }

  /** Returns the server's current state and counters. */
  public ServerStatus status() {
    return hub.status();
  }

  /** Returns the latest epoch that the server has verified, once the genesis is known. */
  public Optional<Membership> membership() {
    return Optional.ofNullable(hub.chain()).map(EpochChainSummary::latest);
  }

  public CompletionStage<Genesis> started() {
    return hub.startSignal().minimalCompletionStage();
  }

  SharedServerState hub() {
    return hub;
  }

  @Override
  public void close() {
    listeners.forEach(listener -> listener.close().awaitUninterruptibly());
    for (Channel channel : connections) {
      AcceptedClientConnection connection = channel.pipeline().get(AcceptedClientConnection.class);
      if (connection != null) {
        connection.sayGoodbye();
      }
    }
    if (!loops.isCaller()) {
      connections.newCloseFuture().awaitUninterruptibly(GOODBYE_MILLIS);
    }
    loops.stop();
    handshakes.ifPresent(EventLoops::stop);
    hub.close();
  }
}
