package io.hotshot4j.transport.netty.internal;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The outgoing queue of one connection, for any thread. Waiting frames stay on the heap, shared
 * with the engine. Only the bytes that the socket takes soon are copied, in pieces of a pooled
 * size, unless the channel is {@link Copying}. Many small frames share a piece, and cost one
 * wake-up of the event loop and one flush. A single small frame is written by its sender, because
 * waking the loop for a vote costs as much as sending it.
 */
public final class SendQueue {
  /**
   * The channel accepts frames until this many bytes wait for the socket, which one frame may
   * exceed.
   */
  public static final int AHEAD_BYTES = 512 << 10;

  private static final int PIECE_BYTES = 64 << 10;

  /**
   * Payloads up to this size are always copied, which is cheaper than another buffer in the
   * channel's queue.
   */
  static final int COPIED_BYTES = 4 << 10;

  /**
   * A frame offered within this time of the previous one is part of a burst, and is queued so that
   * the event loop writes the burst together.
   */
  static final long BURST_NANOS = 20_000;

  /** A channel that can be written to without its event loop. */
  public interface DirectWriter {

    /**
     * Lets the consumer write a whole frame into a buffer and sends it, or does neither and returns
     * false. Never blocks.
     */
    boolean tryWrite(Consumer<ByteBuf> frame);
  }

  /** A channel that copies what it sends anyway, and so is given large payloads as they are. */
  public interface Copying {}

  /** A frame to send: a short header in the transport's own format, followed by a payload. */
  public interface Frame {
    int headerBytes();

    void writeHeader(ByteBuf out);

    /** Returns the same buffer each time; the queue consumes it when it writes or drops it. */
    ByteBuffer payload();
  }

  private final Channel channel;
  private volatile int limit;
  private final int shortcutPayload;
  private final LongSupplier nanoClock;
  private final Queue<Frame> queue = new ConcurrentLinkedQueue<>();
  private final AtomicLong queuedBytes = new AtomicLong();
  private final AtomicBoolean scheduled = new AtomicBoolean();

  /**
   * The number of frames queued but not yet flushed. While it is positive, a direct write would
   * overtake them.
   */
  private final AtomicInteger unflushed = new AtomicInteger();

  private volatile long lastOfferNanos;
  private @Nullable ByteBuf piece; // Touched by the event loop only.

  /**
   * Queues up to {@code limit} bytes; payloads up to {@code shortcutPayload} may skip the queue.
   */
  public SendQueue(Channel channel, int limit, int shortcutPayload, LongSupplier nanoClock) {
    this.channel = channel;
    this.limit = limit;
    this.shortcutPayload = shortcutPayload;
    this.nanoClock = nanoClock;
    this.lastOfferNanos = nanoClock.getAsLong() - BURST_NANOS;
  }

  /** Raises the limit to this many bytes, if it is lower. Event loop only. */
  public void growTo(int bytes) {
    limit = Math.max(limit, bytes);
  }

  /** Writes or queues a frame. Returns false if the queue is full or the event loop has stopped. */
  public boolean offer(Frame frame) {
    boolean taken = writeAlone(frame) || enqueue(frame);
    lastOfferNanos = nanoClock.getAsLong();
    return taken;
  }

  /**
   * Takes a frame, and drops the oldest waiting ones to make room.
   *
   * @return how many frames were dropped; one that exceeds the limit by itself drops only itself
   */
  public int offerNewest(Frame frame) {
    int size = size(frame);
    int dropped = 0;
    while (size <= limit && queuedBytes.get() + size > limit) {
      Frame oldest = queue.poll();
      if (oldest == null) {
        break;
      }
      queuedBytes.addAndGet(-size(oldest));
      oldest.payload().position(oldest.payload().limit());
      unflushed.decrementAndGet();
      dropped++;
    }
    return offer(frame) ? dropped : dropped + 1;
  }

  private static int size(Frame frame) {
    return frame.headerBytes() + frame.payload().remaining();
  }

  private boolean writeAlone(Frame frame) {
    ByteBuffer payload = frame.payload();
    if (!(channel instanceof DirectWriter directWriter)
        || payload.remaining() > shortcutPayload
        || unflushed.get() > 0
        || nanoClock.getAsLong() - lastOfferNanos < BURST_NANOS) {
      return false;
    }
    return directWriter.tryWrite(out -> {
      frame.writeHeader(out);
      out.writeBytes(payload);
    });
  }

  private boolean enqueue(Frame frame) {
    int size = size(frame);
    if (queuedBytes.addAndGet(size) > limit) {
      queuedBytes.addAndGet(-size);
      return false;
    }
    unflushed.incrementAndGet();
    queue.add(frame);
    if (!scheduled.getAndSet(true)) {
      try {
        channel.eventLoop().execute(this::drain);
      } catch (RejectedExecutionException _) {
        return false;
      }
    }
    return true;
  }

  /** Returns the bytes in this queue and in the channel's outbound buffer. */
  public long unsentBytes() {
    long ahead = channel.config().getWriteBufferHighWaterMark() - channel.bytesBeforeUnwritable();
    return queuedBytes.get() + Math.max(0, ahead);
  }

  /**
   * Writes queued frames while the channel is writable. Call this again when it becomes writable
   * again. Event loop only.
   */
  public void drain() {
    scheduled.set(false);
    if (!channel.isWritable()) {
      // Return without flushing. Netty reports a full channel from within a write, and a flush here
      // would let another frame into the middle of the one being written.
      return;
    }
    int written = 0;
    while (channel.isWritable()) {
      Frame next = queue.poll();
      if (next == null) {
        break;
      }
      write(next);
      written++;
    }
    endPiece();
    channel.flush();
    unflushed.addAndGet(-written);
  }

  /** Writes one whole frame to the channel, so that nothing else is interleaved with it. */
  private void write(Frame frame) {
    ByteBuffer payload = frame.payload();
    boolean isShared = channel instanceof Copying && payload.remaining() > COPIED_BYTES;
    frame.writeHeader(pieceWith(frame.headerBytes(), isShared ? 0 : PIECE_BYTES));
    queuedBytes.addAndGet(-frame.headerBytes());
    if (isShared) {
      endPiece();
      ByteBuf whole = Unpooled.wrappedBuffer(payload.slice());
      queuedBytes.addAndGet(-payload.remaining());
      payload.position(payload.limit());
      channel.write(whole, channel.voidPromise());
    }
    while (payload.hasRemaining()) {
      ByteBuf next = pieceWith(1, PIECE_BYTES);
      int length = Math.min(next.writableBytes(), payload.remaining());
      next.writeBytes(payload.slice(payload.position(), length));
      payload.position(payload.position() + length);
      queuedBytes.addAndGet(-length);
    }
  }

  /**
   * Returns the current output buffer if {@code bytes} fit in it, or else writes it out and
   * allocates a new one, sized to the queued data.
   */
  private ByteBuf pieceWith(int bytes, int max) {
    ByteBuf current = piece;
    if (current == null || current.writableBytes() < bytes) {
      endPiece();
      int size = (int) Math.max(bytes, Math.min(max, queuedBytes.get()));
      current = channel.alloc().buffer(size, size);
      piece = current;
    }
    return current;
  }

  private void endPiece() {
    ByteBuf full = piece;
    piece = null;
    if (full != null) {
      channel.write(full, channel.voidPromise());
    }
  }
}
