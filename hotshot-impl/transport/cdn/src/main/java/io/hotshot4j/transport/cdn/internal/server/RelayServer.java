package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.netty.internal.EventLoops;
import io.hotshot4j.transport.netty.internal.FairReadLimiter;
import io.hotshot4j.transport.netty.internal.FrameDecoder;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.internal.PlatformDependent;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * The CDN server's listening socket and threads, whose connections share a {@link
 * SharedServerState}.
 */
public final class RelayServer implements AutoCloseable {

  private static final long ROUND_MILLIS = 100;

  /** How long close waits for the shutdown notice to be sent to the clients. */
  private static final long GOODBYE_MILLIS = 500;

  private final EventLoops loops;
  private final SharedServerState hub;
  private final Channel listener;
  private final ChannelGroup connections;

  private RelayServer(
      EventLoops loops, SharedServerState hub, Channel listener, ChannelGroup connections) {
    this.loops = loops;
    this.hub = hub;
    this.listener = listener;
    this.connections = connections;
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
    EventLoops loops = new EventLoops(options.threads(), "hotshot-cdn-server");
    FrameMemory memory =
        FrameMemory.within(
            PlatformDependent.maxDirectMemory(),
            Runtime.getRuntime().maxMemory(),
            frameBytes,
            options.threads());
    SharedServerState hub = new SharedServerState(options, verifiers, memory, loops);
    ChannelGroup connections = new DefaultChannelGroup(loops.next());
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loops)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_REUSEADDR, true)
            .option(ChannelOption.SO_BACKLOG, 1024)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.ALLOCATOR, memory.pool(false))
            .childHandler(initializer(hub, connections))
            .bind(new InetSocketAddress(options.address().orElse(null), options.port()))
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      loops.stop();
      throw failure(options, bound.cause());
    }
    loops.schedule(hub::endDelay, options.startDelay().toNanos(), TimeUnit.NANOSECONDS);
    loops.scheduleWithFixedDelay(
        () -> {
          memory.relieve(hub.sessions(), System.nanoTime());
          hub.publish();
        },
        ROUND_MILLIS,
        ROUND_MILLIS,
        TimeUnit.MILLISECONDS);
    return new RelayServer(loops, hub, bound.channel(), connections);
  }

  private static ChannelInitializer<Channel> initializer(
      SharedServerState hub, ChannelGroup connections) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        FrameDecoder decoder =
            new FrameDecoder(FrameMemory.HANDSHAKES, CdnWireFormat.LIMIT_BEFORE, System::nanoTime);
        channel.config().setRecvByteBufAllocator(new FairReadLimiter(decoder));
        channel
            .pipeline()
            .addLast(
                hub.options().link().newHeartbeat(),
                decoder,
                new AcceptedClientConnection(hub, decoder, channel));
        connections.add(channel);
      }
    };
  }

  private static IOException failure(ServerSettings options, Throwable cause) {
    String said = String.valueOf(cause.getMessage());
    boolean taken = cause instanceof BindException && said.contains("in use");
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
    return ((InetSocketAddress) listener.localAddress()).getPort();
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
    listener.close().awaitUninterruptibly();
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
    hub.close();
  }
}
