package io.hotshot4j.examples.spi;

import io.hotshot4j.transport.SendResult;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;

/** Length-prefixed frames on a socket. One thread reads, one writes, and any may offer. */
final class Link {
  /** Enough for the default block size of 4 MiB. */
  static final int MAX_FRAME_BYTES = 8 << 20;

  private static final int MAX_QUEUED_BYTES = 2 * MAX_FRAME_BYTES;

  /** Roughly the heap that a queued frame takes in addition to its content. */
  private static final int OVERHEAD = 100;

  private final SocketChannel channel;
  private final BlockingQueue<ByteBuffer> queue = new LinkedBlockingQueue<>();
  private final Semaphore freeBytes = new Semaphore(MAX_QUEUED_BYTES);

  Link(SocketChannel channel) {
    this.channel = channel;
  }

  SendResult offer(ByteBuffer frame) {
    if (!freeBytes.tryAcquire(frame.remaining() + OVERHEAD)) {
      return SendResult.BACK_PRESSURED;
    }
    queue.add(frame.slice()); // shares the bytes, but has its own position
    return SendResult.SENT;
  }

  /** Writes the offered frames until the thread is interrupted or the connection breaks. */
  Void writeForever() throws IOException, InterruptedException {
    while (true) {
      ByteBuffer frame = queue.take();
      int length = frame.remaining();
      ByteBuffer prefix = ByteBuffer.allocate(Integer.BYTES).putInt(0, length);
      while (prefix.hasRemaining() || frame.hasRemaining()) {
        channel.write(new ByteBuffer[] {prefix, frame});
      }
      freeBytes.release(length + OVERHEAD);
    }
  }

  /** Returns the next frame in a new buffer, which the receiver may keep. */
  ByteBuffer read() throws IOException {
    int length = readFully(Integer.BYTES).getInt();
    if (length < 0 || length > MAX_FRAME_BYTES) {
      throw new IOException("invalid frame length " + length);
    }
    return readFully(length);
  }

  private ByteBuffer readFully(int length) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(length);
    while (buffer.hasRemaining()) {
      if (channel.read(buffer) < 0) {
        throw new EOFException("the peer has closed the connection");
      }
    }
    return buffer.flip();
  }
}
