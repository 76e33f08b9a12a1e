package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.netty.internal.ConnectionLimiter;
import io.hotshot4j.transport.netty.internal.FairReadLimiter;
import io.hotshot4j.transport.netty.internal.FrameDecoder;
import io.hotshot4j.transport.netty.internal.tls.TlsReader;
import io.hotshot4j.transport.netty.internal.tls.TlsSocket;
import io.hotshot4j.transport.netty.internal.tls.TlsSocketFactory;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.group.ChannelGroup;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Gives each accepted socket its handlers. */
final class ClientPipeline extends ChannelInitializer<TlsSocket> {
  private final SharedServerState hub;
  private final ChannelGroup connections;
  private final HandshakeQueue handshakes;
  private final Map<EventLoop, TlsSocketFactory> buffers = new ConcurrentHashMap<>();

  ClientPipeline(SharedServerState hub, ChannelGroup connections, Executor handshakes) {
    this.hub = hub;
    this.connections = connections;
    this.handshakes = new HandshakeQueue(handshakes);
  }

  @Override
  protected void initChannel(TlsSocket socket) {
    FrameDecoder decoder =
        new FrameDecoder(FrameMemory.HANDSHAKES, CdnWireFormat.LIMIT_BEFORE, System::nanoTime);
    FairReadLimiter reads = new FairReadLimiter(decoder);
    socket.config().setRecvByteBufAllocator(reads);
    ChannelHandler first =
        hub.options()
            .access()
            .tls()
            .<ChannelHandler>map(tls -> detector(tls, socket, decoder, reads))
            .orElseGet(hub.options().link()::newHeartbeat);
    socket.pipeline().addLast(first, decoder, new AcceptedClientConnection(hub, decoder, socket));
    connections.add(socket);
  }

  /** A handshake uses only the heap, so that other clients cannot use up its memory. */
  private TlsDetector detector(
      ServerTls tls, TlsSocket socket, FrameDecoder decoder, FairReadLimiter reads) {
    TlsSocketFactory shared =
        buffers.computeIfAbsent(socket.eventLoop(), _ -> new TlsSocketFactory());
    reads.readInto(shared.allocator());
    socket.config().setAllocator(FrameMemory.HEAP);
    return new TlsDetector(
        () -> new TlsReader(shared, socket, decoder, tls.context(), false, handshakeSteps(socket)),
        () -> {
          reads.readInto(null);
          socket.config().setAllocator(hub.memory().pool(false));
        });
  }

  private Executor handshakeSteps(TlsSocket socket) {
    ByteBuffer address = ConnectionLimiter.network(socket.remoteAddress().getAddress());
    socket.closeFuture().addListener(_ -> handshakes.remove(address, socket));
    return step -> handshakes.add(address, socket, step);
  }
}
