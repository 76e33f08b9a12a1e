package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.transport.TransportException;
import io.hotshot4j.transport.netty.internal.Admissions;
import io.hotshot4j.transport.tcp.internal.address.AddressRecord;
import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import io.hotshot4j.transport.tcp.internal.address.Interfaces;
import io.hotshot4j.transport.tcp.internal.tls.Sockets;
import io.hotshot4j.transport.tcp.internal.tls.TlsSocket;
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
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The listening socket. It accepts nothing until the mesh has started. */
final class Listener {
  private static final int BACKLOG = 1024;

  /** Identified peers are bounded by the committee and the number of observers. */
  private static final Admissions.Limits LIMITS =
      new Admissions.Limits(Integer.MAX_VALUE, Integer.MAX_VALUE, 512, 128);

  final Admissions admissions = new Admissions(LIMITS);
  private final Settings settings;
  private final EventLoop loop;
  private final Sockets sockets;
  private final Channel channel;
  private final InetSocketAddress bound;
  private Link.@Nullable Shared shared;

  /**
   * Binds the port.
   *
   * @param before where the node listened in its last run
   * @throws TransportException if that is impossible
   */
  Listener(Settings settings, Optional<Endpoint> before, EventLoop loop, Sockets sockets) {
    this.settings = settings;
    this.loop = loop;
    this.sockets = sockets;
    InetAddress host = host(before);
    int wanted = settings.port() != 0 ? settings.port() : before.map(Endpoint::port).orElse(0);
    ChannelFuture binding = bind(host, wanted);
    if (!binding.isSuccess() && settings.port() == 0) {
      binding = bind(host, 0);
    }
    if (!binding.isSuccess()) {
      throw new TransportException(
          "cannot listen for peers on port %s at %s: %s. Choose another port or interface"
              .formatted(wanted, Interfaces.text(host), binding.cause().getMessage()),
          binding.cause());
    }
    this.channel = binding.channel();
    this.bound =
        new InetSocketAddress(host, ((InetSocketAddress) channel.localAddress()).getPort());
  }

  private InetAddress host(Optional<Endpoint> before) {
    if (settings.host().isPresent()) {
      try {
        return InetAddress.getByName(settings.host().get());
      } catch (UnknownHostException e) {
        throw new TransportException(
            "cannot listen for peers: the host name " + settings.host().get() + " is unknown", e);
      }
    }
    return route()
        .or(
            () ->
                before.flatMap(
                    last ->
                        Interfaces.all().stream()
                            .filter(own -> Interfaces.text(own).equals(last.host()))
                            .findFirst()))
        .orElseGet(InetAddress::getLoopbackAddress);
  }

  /** The list of peers may name this node as localhost, so other interfaces come first. */
  private Optional<InetAddress> route() {
    return settings
        .routeTo()
        .flatMap(Interfaces::towards)
        .or(
            () ->
                settings.peers().stream()
                    .flatMap(peer -> Interfaces.towards(peer.host()).stream())
                    .min(Comparator.comparing(InetAddress::isLoopbackAddress)));
  }

  private ChannelFuture bind(InetAddress host, int port) {
    ChannelFactory<ServerChannel> factory = sockets::listening;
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
                Link link = new Link(Objects.requireNonNull(shared), socket, Optional.empty());
                link.handlers().forEach(socket.pipeline()::addLast);
                admissions.arrive(link, socket.remoteAddress().getAddress());
                socket.closeFuture().addListener(closed -> admissions.leave(link));
              }
            })
        .bind(new InetSocketAddress(host, port))
        .awaitUninterruptibly();
  }

  /** Starts accepting. Event loop only. */
  void accept(Link.Shared links) {
    shared = links;
    channel.config().setAutoRead(true);
  }

  Endpoint endpoint() {
    return endpoint(bound.getAddress());
  }

  private Endpoint endpoint(InetAddress address) {
    return new Endpoint(Interfaces.text(address), bound.getPort());
  }

  boolean includesLoopback() {
    return bound.getAddress().isLoopbackAddress() || bound.getAddress().isAnyLocalAddress();
  }

  /** Returns the addresses that other members should try. May resolve host names. */
  List<Endpoint> advertised() {
    if (!settings.advertised().isEmpty()) {
      return settings.advertised();
    }
    if (!bound.getAddress().isAnyLocalAddress()) {
      return List.of(endpoint());
    }
    return Stream.concat(route().stream(), Interfaces.all().stream())
        .map(this::endpoint)
        .distinct()
        .limit(AddressRecord.MAX_ENDPOINTS)
        .toList();
  }
}
