package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.support.internal.time.LongWaitLogger;
import io.hotshot4j.support.internal.transport.LocalAddresses;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.TransportException;
import io.hotshot4j.transport.netty.internal.ConnectionLimiter;
import io.hotshot4j.transport.netty.internal.tls.TlsSocket;
import io.hotshot4j.transport.netty.internal.tls.TlsSocketFactory;
import io.hotshot4j.transport.tcp.internal.address.AddressRecord;
import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import io.hotshot4j.transport.tcp.internal.address.MeshAdviceNames;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.ServerChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The listening socket. It accepts nothing until the mesh has started. */
final class SocketListener {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(SocketListener.class);

  private static final int BACKLOG = 1024;
  private static final long SETTLED_SECONDS = 10;

  /**
   * How long the start waits for name lookups. If a name resolves later, the listener may have to
   * rebind.
   */
  private static final long LOOKUP_NANOS = 250_000_000L;

  private static final int MAX_HANDSHAKES = 512;

  /**
   * Limits only handshakes: identified peers are already limited by the committee and the number of
   * observers.
   */
  final ConnectionLimiter admissions;

  private final MeshTransportSettings settings;
  private final EventLoop loop;
  private final boolean isFixed;
  private final LongWaitLogger waiting =
      new LongWaitLogger(System::nanoTime, LOG.get()::info, LOG.get()::warn);
  private volatile InetSocketAddress bound;
  private volatile List<Endpoint> advertised;

  // On the event loop, once the constructor has returned.
  private Channel channel;
  private List<InetAddress> interfaces;
  private boolean isSettled;
  private @Nullable InetAddress unavailable;
  private MeshLink.@Nullable Shared shared;

  /**
   * Binds the port.
   *
   * @param before where the node listened in its last run
   * @throws TransportException if that is impossible
   */
  SocketListener(MeshTransportSettings settings, Optional<Endpoint> before, EventLoop loop) {
    int most = Math.min(MAX_HANDSHAKES, settings.handshakes());
    this.admissions =
        new ConnectionLimiter(
            new ConnectionLimiter.Limits(Integer.MAX_VALUE, Integer.MAX_VALUE, most, most / 4));
    this.settings = settings;
    this.loop = loop;
    Optional<InetAddress> given = settings.host().flatMap(DetectedLocalAddresses::literal);
    this.isFixed = given.isPresent();
    DetectedLocalAddresses localSourceAddresses =
        dependsOnRoutes(settings)
            ? DetectedLocalAddresses.find(settings, LOOKUP_NANOS)
            : DetectedLocalAddresses.NONE;
    List<InetAddress> own = LocalAddresses.all();
    InetAddress host =
        given.orElseGet(
            () -> localSourceAddresses.initial(before.flatMap(last -> find(last.host(), own))));
    int wanted = settings.port() != 0 ? settings.port() : before.map(Endpoint::port).orElse(0);
    ChannelFuture binding = bind(host, wanted).awaitUninterruptibly();
    if (!binding.isSuccess() && settings.port() == 0) {
      binding = bind(host, 0).awaitUninterruptibly();
    }
    if (!binding.isSuccess()) {
      throw new TransportException(
          "cannot listen for peers on port %s at %s: %s. Choose another port or interface"
              .formatted(wanted, LocalAddresses.text(host), binding.cause().getMessage()),
          binding.cause());
    }
    this.channel = binding.channel();
    this.interfaces = own;
    this.bound =
        new InetSocketAddress(host, ((InetSocketAddress) channel.localAddress()).getPort());
    this.advertised = toAdvertise(localSourceAddresses, own);
    settle(localSourceAddresses);
  }

  private void settle(DetectedLocalAddresses localSourceAddresses) {
    isSettled = localSourceAddresses.unreached().isEmpty();
    if (!isSettled && !isFixed && bound.getAddress().isLoopbackAddress()) {
      waiting.warn(
          "the mesh uses only loopback until it has a route to "
              + localSourceAddresses.unreached().getFirst()
              + "; check the name, or set the host to listen on (%s)"
                  .formatted(MeshAdviceNames.PEER_HOST));
    } else {
      waiting.end();
    }
  }

  private static Optional<InetAddress> find(String host, List<InetAddress> own) {
    return own.stream().filter(address -> LocalAddresses.text(address).equals(host)).findFirst();
  }

  private ChannelFuture bind(InetAddress host, int port) {
    ChannelFactory<ServerChannel> factory = TlsSocketFactory::listening;
    return new ServerBootstrap()
        .group(loop)
        .channelFactory(factory)
        .option(ChannelOption.SO_REUSEADDR, true)
        .option(ChannelOption.SO_BACKLOG, BACKLOG)
        .option(ChannelOption.AUTO_READ, false)
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childHandler(
            new ChannelInitializer<TlsSocket>() {
              @Override
              protected void initChannel(TlsSocket socket) {
                MeshLink link =
                    new MeshLink(Objects.requireNonNull(shared), socket, Optional.empty());
                link.handlers().forEach(socket.pipeline()::addLast);
                admissions.arrive(link, socket.remoteAddress().getAddress());
                socket.closeFuture().addListener(_ -> admissions.leave(link));
              }
            })
        .bind(new InetSocketAddress(host, port));
  }

  /** Starts accepting. Event loop only. */
  void accept(MeshLink.Shared links) {
    shared = links;
    channel.config().setAutoRead(true);
  }

  Endpoint endpoint() {
    return endpoint(bound.getAddress());
  }

  private Endpoint endpoint(InetAddress address) {
    return new Endpoint(LocalAddresses.text(address), bound.getPort());
  }

  /**
   * Returns whether an address that a member has announced is worth dialing: it is not this node's
   * own socket, and could reach that member from this machine. Event loop only.
   */
  boolean mayDial(InetAddress announced, int port) {
    InetAddress host = bound.getAddress();
    boolean isOwn =
        host.isAnyLocalAddress()
            ? announced.isLoopbackAddress() || interfaces.contains(announced)
            : announced.equals(host);
    return !(isOwn && port == bound.getPort())
        && LocalAddresses.mayDial(announced, host.isLoopbackAddress() || host.isAnyLocalAddress());
  }

  /** Returns the addresses that other members should try. */
  List<Endpoint> advertised() {
    return advertised;
  }

  private List<Endpoint> toAdvertise(
      DetectedLocalAddresses localSourceAddresses, List<InetAddress> own) {
    if (!settings.advertised().isEmpty()) {
      return settings.advertised();
    }
    if (!bound.getAddress().isAnyLocalAddress()) {
      return List.of(endpoint());
    }
    boolean hasOnlyLoopback = own.stream().allMatch(InetAddress::isLoopbackAddress);
    return Stream.concat(localSourceAddresses.best().stream(), own.stream())
        .filter(address -> hasOnlyLoopback || !address.isLoopbackAddress())
        .map(this::endpoint)
        .distinct()
        .limit(AddressRecord.MAX_ENDPOINTS)
        .toList();
  }

  /**
   * Keeps the interface and the advertised addresses up to date, because names may resolve and
   * interfaces may appear after the start. Event loop only.
   */
  void follow(Runnable onNewAddresses) {
    if (dependsOnRoutes(settings)) {
      Runnable look =
          () -> DaemonThreads.start("hotshot-mesh-resolver", () -> look(onNewAddresses));
      var _ = loop.schedule(look, isSettled ? SETTLED_SECONDS : 1, TimeUnit.SECONDS);
    }
  }

  private static boolean dependsOnRoutes(MeshTransportSettings settings) {
    if (settings.host().isEmpty()) {
      return settings.routeTo().isPresent() || !settings.peers().isEmpty();
    }
    return DetectedLocalAddresses.literal(settings.host().get())
        .map(host -> host.isAnyLocalAddress() && settings.advertised().isEmpty())
        .orElse(true);
  }

  /**
   * Looks up the routes and interfaces, and applies them on the event loop. Runs on its own thread
   * because it blocks.
   */
  private void look(Runnable onNewAddresses) {
    DetectedLocalAddresses localSourceAddresses = DetectedLocalAddresses.find(settings);
    List<InetAddress> own = LocalAddresses.all();
    try {
      loop.execute(() -> apply(localSourceAddresses, own, onNewAddresses));
    } catch (RejectedExecutionException _) {
      // Drop the result of the lookup: the transport has been closed meanwhile.
    }
  }

  private void apply(
      DetectedLocalAddresses localSourceAddresses, List<InetAddress> own, Runnable onNewAddresses) {
    interfaces = own;
    Runnable finish =
        () -> {
          List<Endpoint> now = toAdvertise(localSourceAddresses, own);
          if (!Set.copyOf(now).equals(Set.copyOf(advertised))) {
            advertised = now;
            onNewAddresses.run();
          }
          settle(localSourceAddresses);
          follow(onNewAddresses);
        };
    localSourceAddresses
        .insteadOf(bound.getAddress(), own)
        .filter(_ -> !isFixed)
        .ifPresentOrElse(host -> moveTo(host, finish), finish);
  }

  /**
   * Rebinds the listening port to another interface, and then runs {@code then}. Open connections
   * stay open.
   */
  private void moveTo(InetAddress host, Runnable then) {
    ChannelFuture binding = bind(host, bound.getPort());
    binding.addListener(done -> {
      if (done.isSuccess()) {
        channel.close();
        channel = binding.channel();
        channel.config().setAutoRead(true);
        bound = new InetSocketAddress(host, bound.getPort());
        LOG.get().info("the mesh listens on {} now, which reaches the other nodes", endpoint());
      } else if (!host.equals(unavailable) && !loop.isShuttingDown()) {
        unavailable = host;
        LOG.get()
            .warn(
                "the mesh cannot move to the interface that reaches the other nodes:"
                    + " {}: {}. The node tries again; free the port, or set {} and {}",
                endpoint(host),
                done.cause().getMessage(),
                MeshAdviceNames.PEER_HOST,
                MeshAdviceNames.PEER_PORT);
      }
      then.run();
    });
  }
}
