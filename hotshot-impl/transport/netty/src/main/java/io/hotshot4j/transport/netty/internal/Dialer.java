package io.hotshot4j.transport.netty.internal;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Connects to a host by trying all of its addresses in turn. */
public final class Dialer {
  private static final int CONNECT_TIMEOUT_MILLIS = 2_000;

  /** Gives the addresses of a host; may take seconds. */
  public interface Resolver {
    InetAddress[] resolve(String host) throws UnknownHostException;
  }

  private final EventLoop loop;
  private final Resolver resolver;
  private final String host;
  private final int port;
  private final ChannelFactory<Channel> sockets;

  /**
   * Creates a dialer. {@code shortcutBytes} is the longest frame that a sender writes directly,
   * bypassing the event loop.
   */
  public Dialer(EventLoop loop, Resolver resolver, String host, int port, int shortcutBytes) {
    this(loop, resolver, host, port, () -> new DirectWriteSocket(shortcutBytes));
  }

  /** Creates a dialer that gets its sockets from the given factory. */
  public Dialer(
      EventLoop loop, Resolver resolver, String host, int port, ChannelFactory<Channel> sockets) {
    this.loop = loop;
    this.resolver = resolver;
    this.host = host;
    this.port = port;
    this.sockets = sockets;
  }

  /**
   * Resolves the host and connects, with the handlers that the function creates for the channel. If
   * every address fails, passes the reasons to {@code failed}. Resolving blocks the event loop, so
   * use this only while the client has no connection.
   */
  public void dial(Function<Channel, List<ChannelHandler>> handlers, Consumer<String> failed) {
    List<InetAddress> addresses;
    try {
      addresses = List.of(resolver.resolve(host));
    } catch (UnknownHostException _) {
      failed.accept("cannot resolve the host name " + host);
      return;
    }
    dial(addresses, 0, "", handlers, failed);
  }

  /** Connects to one address, known from another connection, without resolving the host. */
  public void dial(
      InetAddress address,
      Function<Channel, List<ChannelHandler>> handlers,
      Consumer<String> failed) {
    dial(List.of(address), 0, "", handlers, failed);
  }

  private void dial(
      List<InetAddress> addresses,
      int index,
      String failures,
      Function<Channel, List<ChannelHandler>> handlers,
      Consumer<String> failed) {
    if (index == addresses.size()) {
      failed.accept("no connection" + failures);
      return;
    }
    InetSocketAddress address = new InetSocketAddress(addresses.get(index), port);
    ChannelFuture connecting =
        new Bootstrap()
            .group(loop)
            .channelFactory(sockets)
            // The address is already resolved. Netty's resolver would wait for the loop's
            // termination on a JVM-wide thread.
            .disableResolver()
            // Use the pooled allocator: the adaptive one allocates each large buffer from the
            // system.
            .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
            .option(
                ChannelOption.RECVBUF_ALLOCATOR,
                new AdaptiveRecvByteBufAllocator(1 << 10, 16 << 10, 256 << 10))
            .handler(initializer(handlers))
            .connect(address);
    connecting.addListener(done -> {
      if (!done.isSuccess()) {
        String why = failures + "; " + describe(address) + ": " + reason(done.cause());
        dial(addresses, index + 1, why, handlers, failed);
      }
    });
  }

  private static ChannelInitializer<Channel> initializer(
      Function<Channel, List<ChannelHandler>> handlers) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        handlers.apply(channel).forEach(channel.pipeline()::addLast);
      }
    };
  }

  private static String describe(InetSocketAddress address) {
    String literal = address.getAddress().getHostAddress();
    return (literal.contains(":") ? "[" + literal + "]" : literal) + ":" + address.getPort();
  }

  private static String reason(Throwable cause) {
    String message = String.valueOf(cause.getMessage());
    int detail = message.indexOf(": ");
    return detail < 0 ? message : message.substring(0, detail);
  }
}
