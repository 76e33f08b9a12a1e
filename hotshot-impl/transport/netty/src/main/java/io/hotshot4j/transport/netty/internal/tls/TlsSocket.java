package io.hotshot4j.transport.netty.internal.tls;

import io.hotshot4j.transport.netty.internal.NoFrameMemoryException;
import io.hotshot4j.transport.netty.internal.SendQueue;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * A socket that encrypts what is written to it. Encryption happens at the moment of the socket
 * write and under one lock, so records stay in order although a sender's own thread may write a
 * small frame, and nothing is encrypted for a peer that does not read. {@link TlsReader} decrypts
 * incoming data. A socket that has no reader is a plain one.
 */
public final class TlsSocket extends NioSocketChannel
    implements SendQueue.DirectWriter, SendQueue.Copying {
  /** Buffer space for a TLS KeyUpdate message, which the engine may put in front of a record. */
  private static final int KEY_UPDATE_BYTES = 512;

  /**
   * The limit on encrypted bytes that wait to be written. Without it, a peer that requests key
   * updates and does not read would exhaust the memory.
   */
  private static final int MAX_UNWRITTEN_BYTES = 512 << 10;

  private static final int MAX_BUFFERS = 64;

  private final ReentrantLock writing = new ReentrantLock();

  // Guarded by the lock.
  private @Nullable ByteBuffer scratch;
  private @Nullable SSLEngine engine;
  private int packetBytes;

  /** The ciphertext that the socket has not taken yet, in memory of the channel's allocator. */
  private ByteBuf unwritten = Unpooled.EMPTY_BUFFER;

  /**
   * The number of plain-text bytes of Netty's outbound queue whose ciphertext is in {@link
   * #unwritten}. They stay in the queue until the ciphertext is written.
   */
  private long encryptedBytes;

  /**
   * The failure of a write that a sending thread made directly. The event loop throws it, which
   * closes the socket.
   */
  private @Nullable IOException failure;

  private boolean loopIsWriting;
  private @Nullable DirectWriteBuffers directWriteBuffers;

  private record DirectWriteBuffers(ByteBuf plain, ByteBuffer encrypted) {}

  TlsSocket() {}

  TlsSocket(Channel parent, SocketChannel socket) {
    super(parent, socket);
  }

  /** Encrypts all further writes, in a buffer that the sockets of one event loop share. */
  void encryptWith(ByteBuffer shared) {
    writing.lock();
    try {
      scratch = shared;
    } finally {
      writing.unlock();
    }
  }

  void use(SSLEngine created) {
    writing.lock();
    try {
      engine = created;
      packetBytes = created.getSession().getPacketBufferSize();
    } finally {
      writing.unlock();
    }
  }

  /**
   * Lets senders write frames of up to {@code longestFrame} bytes on their own threads, bypassing
   * the event loop. Such a frame must fit into one TLS record.
   */
  public void openShortcut(int longestFrame) {
    writing.lock();
    try {
      directWriteBuffers =
          new DirectWriteBuffers(
              Unpooled.wrappedBuffer(new byte[longestFrame]),
              ByteBuffer.allocate(packetBytes + KEY_UPDATE_BYTES));
    } finally {
      writing.unlock();
    }
  }

  @Override
  public boolean tryWrite(Consumer<ByteBuf> frame) {
    if (!writing.tryLock()) {
      return false;
    }
    try {
      DirectWriteBuffers buffers = directWriteBuffers;
      if (buffers == null || loopIsWriting || unwritten.isReadable() || !isActive()) {
        return false;
      }
      frame.accept(buffers.plain().clear());
      ByteBuffer[] plain = {buffers.plain().nioBuffer()};
      ByteBuffer encrypted = buffers.encrypted().clear();
      while (plain[0].hasRemaining()) {
        wrap(plain, 1, encrypted);
      }
      if (send(encrypted.flip())) {
        return true;
      }
    } catch (IOException e) {
      failure = e;
      directWriteBuffers = null;
    } finally {
      writing.unlock();
    }
    // Queue an empty buffer, so that the event loop calls doWrite, which writes the rest or throws
    // the failure.
    writeAndFlush(Unpooled.EMPTY_BUFFER);
    return true;
  }

  /**
   * Sends the engine's pending TLS protocol messages (handshake or key update), if any. Runs on the
   * event loop.
   */
  void writeProtocolMessages() throws IOException {
    boolean isWritten;
    writing.lock();
    try {
      ByteBuffer messages = Objects.requireNonNull(scratch).clear();
      while (engine().getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NEED_WRAP) {
        wrap(new ByteBuffer[0], 0, messages);
      }
      isWritten = send(messages.flip());
    } finally {
      writing.unlock();
    }
    if (!isWritten) {
      writeAndFlush(Unpooled.EMPTY_BUFFER);
    }
  }

  @Override
  protected void doWrite(ChannelOutboundBuffer flushed) throws Exception {
    writing.lock();
    try {
      ByteBuffer encrypted = scratch;
      if (encrypted == null) {
        super.doWrite(flushed);
        return;
      }
      if (failure != null) {
        throw failure;
      }
      loopIsWriting = true;
      if (unwritten.isReadable()) {
        unwritten.readBytes(javaChannel(), unwritten.readableBytes());
      } else {
        encryptedBytes = encrypt(flushed, encrypted.clear());
        send(encrypted.flip());
      }
      if (!unwritten.isReadable()) {
        replaceUnwritten(Unpooled.EMPTY_BUFFER);
        long written = encryptedBytes;
        encryptedBytes = 0;
        flushed.removeBytes(written);
        loopIsWriting = !flushed.isEmpty();
      }
      if (loopIsWriting) {
        // Yields even if the socket accepts more, so that other connections are read first.
        setOpWrite();
      } else {
        clearOpWrite();
      }
    } finally {
      writing.unlock();
    }
  }

  /** Encrypts queued data, and returns the number of plain-text bytes consumed. */
  private long encrypt(ChannelOutboundBuffer flushed, ByteBuffer encrypted) throws SSLException {
    ByteBuffer[] plain = flushed.nioBuffers(MAX_BUFFERS, Integer.MAX_VALUE);
    long consumed = 0;
    while (consumed < flushed.nioBufferSize() && encrypted.remaining() >= packetBytes) {
      consumed += wrap(plain, flushed.nioBufferCount(), encrypted);
    }
    return consumed;
  }

  private int wrap(ByteBuffer[] plain, int count, ByteBuffer encrypted) throws SSLException {
    SSLEngineResult result = engine().wrap(plain, 0, count, encrypted);
    // Conscrypt ends its handshake with a step that has nothing to send.
    boolean isLastStep = result.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.FINISHED;
    if (result.getStatus() != SSLEngineResult.Status.OK
        || result.bytesProduced() == 0 && !isLastStep) {
      throw new SSLException("cannot encrypt: " + result.getStatus());
    }
    return result.bytesConsumed();
  }

  /**
   * Writes as much as the socket accepts, and appends the rest to {@code unwritten}. Returns
   * whether nothing is left to write.
   */
  private boolean send(ByteBuffer encrypted) throws IOException {
    if (!unwritten.isReadable() && encrypted.hasRemaining()) {
      javaChannel().write(encrypted);
    }
    if (encrypted.hasRemaining()) {
      int length = unwritten.readableBytes() + encrypted.remaining();
      if (length > MAX_UNWRITTEN_BYTES) {
        throw new IOException("the peer does not read");
      }
      try {
        replaceUnwritten(
            alloc().buffer(length, length).writeBytes(unwritten).writeBytes(encrypted));
      } catch (NoFrameMemoryException e) {
        throw new IOException(e.getMessage(), e); // Netty closes a socket only for this type.
      }
    }
    return !unwritten.isReadable();
  }

  private void replaceUnwritten(ByteBuf other) {
    unwritten.release();
    unwritten = other;
  }

  @Override
  protected void doClose() throws Exception {
    writing.lock();
    try {
      super.doClose();
    } finally {
      replaceUnwritten(Unpooled.EMPTY_BUFFER);
      writing.unlock();
    }
  }

  private SSLEngine engine() {
    return Objects.requireNonNull(engine);
  }
}
