package io.hotshot4j.transport.cdn.internal.client;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.transport.LocalAddresses;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.RelayHeader;
import io.hotshot4j.transport.netty.internal.Dialer;
import io.hotshot4j.transport.netty.internal.FrameDecoder;
import io.hotshot4j.transport.netty.internal.tls.CipherWarmUp;
import io.hotshot4j.transport.netty.internal.tls.TlsContext;
import io.hotshot4j.transport.netty.internal.tls.TlsReader;
import io.hotshot4j.transport.netty.internal.tls.TlsSocket;
import io.hotshot4j.transport.netty.internal.tls.TlsSocketFactory;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;

/** Opens a client's sockets: with TLS if its URL names the server's key, and otherwise plain. */
final class ClientSockets {
  /** The longest payload that its sender encrypts and writes itself. It fits into one record. */
  static final int TLS_SHORTCUT_PAYLOAD = 8 << 10;

  private record Tls(TlsContext context, TlsSocketFactory buffers) {}

  private final ClientSettings options;
  private final Optional<Tls> tls;

  ClientSockets(ClientSettings options) {
    this.options = options;
    this.tls = options.serverKey().map(_ -> new Tls(generate(), new TlsSocketFactory()));
  }

  private static TlsContext generate() {
    try {
      return TlsContext.generate();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM has no TLS 1.3 with P-256 keys", e);
    }
  }

  /** Returns the hash of this client's TLS key, if it uses TLS. */
  Optional<Hash> tlsKey() {
    return tls.map(own -> own.context().fingerprint());
  }

  Dialer dialer(EventLoop loop, Dialer.Resolver resolver) {
    if (tls.isPresent()) {
      CipherWarmUp.start(loop);
      return new Dialer(loop, resolver, options.host(), options.port(), TlsSocketFactory::outgoing);
    }
    return new Dialer(
        loop,
        LocalAddresses.isLoopback(options.host()) ? host -> loopback(resolver, host) : resolver,
        options.host(),
        options.port(),
        RelayHeader.MAX_BYTES + CdnWireFormat.MAX_CONTROL_PAYLOAD);
  }

  /** Resolves a name for loopback, which a name server must not lead off this machine. */
  private static InetAddress[] loopback(Dialer.Resolver resolver, String host)
      throws UnknownHostException {
    InetAddress[] local =
        Arrays.stream(resolver.resolve(host))
            .filter(InetAddress::isLoopbackAddress)
            .toArray(InetAddress[]::new);
    if (local.length == 0) {
      throw new UnknownHostException(host);
    }
    return local;
  }

  /** Returns the handler in front of a new socket's decoder. */
  ChannelHandler firstHandler(Channel channel, FrameDecoder decoder) {
    if (tls.isEmpty()) {
      return options.link().newHeartbeat();
    }
    TlsSocketFactory buffers = tls.get().buffers();
    channel.config().setAllocator(buffers.allocator());
    return new TlsReader(
        buffers, (TlsSocket) channel, decoder, tls.get().context(), true, channel.eventLoop());
  }
}
