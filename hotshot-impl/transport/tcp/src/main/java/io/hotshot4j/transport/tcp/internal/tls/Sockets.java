package io.hotshot4j.transport.tcp.internal.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;

/** Creates the sockets of one event loop, which share its buffers. */
public final class Sockets {
  /** One socket encrypts and writes at most this much before the others have their turn. */
  private static final int TURN_BYTES = 160 << 10;

  private final ByteBuffer scratch = ByteBuffer.allocate(TURN_BYTES);

  /** Heap memory in chunks of 1 MiB, because the JDK's ciphers are fastest on arrays. */
  private final ByteBufAllocator allocator =
      new PooledByteBufAllocator(false, 1, 0, 8192, 7, 0, 0, false) {
        @Override
        public ByteBuf ioBuffer(int initialCapacity) {
          return heapBuffer(initialCapacity);
        }
      };

  /** Returns a socket that is about to connect. */
  public TlsSocket outgoing() {
    return new TlsSocket(scratch);
  }

  /** Returns a socket that accepts {@link TlsSocket}s. */
  public ServerChannel listening() {
    return new NioServerSocketChannel() {
      @Override
      protected int doReadMessages(List<Object> accepted) throws IOException {
        SocketChannel socket = javaChannel().accept();
        if (socket == null) {
          return 0;
        }
        accepted.add(new TlsSocket(this, socket, scratch));
        return 1;
      }
    };
  }

  /** Returns the allocator that the sockets must use. */
  public ByteBufAllocator allocator() {
    return allocator;
  }
}
