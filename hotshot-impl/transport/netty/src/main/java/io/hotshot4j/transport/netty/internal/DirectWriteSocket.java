package io.hotshot4j.transport.netty.internal;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * A connection that any thread may write a frame to while the event loop has none under way. Frames
 * stay whole: what the socket does not take of one, the loop writes before anything else.
 */
final class DirectWriteSocket extends NioSocketChannel implements SendQueue.DirectWriter {
  private final int longestFrame;
  private final ReentrantLock writing = new ReentrantLock();

  /**
   * The unsent remainder of a frame that a sending thread wrote directly, bypassing the event loop.
   * Allocated once, because such a thread must not wait for memory.
   */
  private ByteBuf rest = Unpooled.EMPTY_BUFFER; // Guarded by the lock.

  private boolean loopIsWriting; // Guarded by the lock.

  /**
   * Creates a socket whose {@link #tryWrite} accepts frames of up to {@code longestFrame} bytes.
   */
  DirectWriteSocket(int longestFrame) {
    this.longestFrame = longestFrame;
  }

  @Override
  public boolean tryWrite(Consumer<ByteBuf> frame) {
    if (!writing.tryLock()) {
      return false;
    }
    try {
      if (loopIsWriting || rest.isReadable() || !isActive()) {
        return false;
      }
      frame.accept(rest.clear());
      if (writeRest()) {
        return true;
      }
    } catch (IOException _) {
      // Ignore it: the event loop's write fails in the same way, and closes the connection.
    } finally {
      writing.unlock();
    }
    // Flush an empty buffer so that the event loop writes the rest: Netty retries while anything is
    // queued, even if empty.
    writeAndFlush(Unpooled.EMPTY_BUFFER);
    return true;
  }

  /**
   * Writes the rest of a sender's frame, and returns whether all of it was sent. This never blocks,
   * so an interrupt does not close the socket.
   */
  private boolean writeRest() throws IOException {
    if (rest.isReadable()) {
      rest.readBytes(javaChannel(), rest.readableBytes());
    }
    return !rest.isReadable();
  }

  @Override
  protected void doWrite(ChannelOutboundBuffer flushed) throws Exception {
    writing.lock();
    try {
      loopIsWriting = true;
      if (writeRest()) {
        super.doWrite(flushed);
        loopIsWriting = !flushed.isEmpty();
      } else {
        setOpWrite();
      }
    } finally {
      writing.unlock();
    }
  }

  @Override
  protected boolean doConnect(SocketAddress remote, SocketAddress local) throws Exception {
    replaceRest(alloc().directBuffer(longestFrame, longestFrame));
    return super.doConnect(remote, local);
  }

  @Override
  protected void doClose() throws Exception {
    try {
      super.doClose();
    } finally {
      replaceRest(Unpooled.EMPTY_BUFFER);
    }
  }

  private void replaceRest(ByteBuf other) {
    writing.lock();
    try {
      rest.release();
      rest = other;
    } finally {
      writing.unlock();
    }
  }
}
