package io.hotshot4j.transport.netty.internal.tls;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledHeapByteBuf;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;

/** Creates TLS sockets, and holds the buffers that those of one event loop share. */
public final class TlsSocketFactory {
  /**
   * The most bytes that a socket reads at once, or writes before the event loop serves other
   * sockets.
   */
  private static final int TURN_BYTES = 160 << 10;

  // Buffers that all sockets share; each read or write overwrites them. They are backed by arrays,
  // because the JDK's ciphers are fastest on those.
  final ByteBuffer scratch = ByteBuffer.allocate(TURN_BYTES);
  private final byte[] received = new byte[TURN_BYTES];
  final byte[] decrypted = new byte[TlsReader.RECORD_BYTES + TURN_BYTES];

  /**
   * Returns the shared array for socket reads, and unpooled buffers otherwise: those are small, and
   * cheaper to allocate than to pool.
   */
  private final ByteBufAllocator allocator =
      new AbstractByteBufAllocator(false) {
        @Override
        public ByteBuf ioBuffer(int capacity) {
          return Unpooled.wrappedBuffer(received, 0, Math.min(capacity, TURN_BYTES)).clear();
        }

        @Override
        protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
          return new UnpooledHeapByteBuf(this, initialCapacity, maxCapacity);
        }

        @Override
        protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
          return Unpooled.directBuffer(initialCapacity, maxCapacity);
        }

        @Override
        public boolean isDirectBufferPooled() {
          return false;
        }
      };

  /** Returns a socket that is about to connect. */
  public static TlsSocket outgoing() {
    return new TlsSocket();
  }

  /** Returns a socket that accepts {@link TlsSocket}s. */
  public static ServerChannel listening() {
    return new NioServerSocketChannel() {
      @Override
      protected int doReadMessages(List<Object> accepted) throws IOException {
        SocketChannel socket = javaChannel().accept();
        if (socket == null) {
          return 0;
        }
        accepted.add(new TlsSocket(this, socket));
        return 1;
      }
    };
  }

  /** Returns the allocator that the sockets must use for their reads. */
  public ByteBufAllocator allocator() {
    return allocator;
  }
}
