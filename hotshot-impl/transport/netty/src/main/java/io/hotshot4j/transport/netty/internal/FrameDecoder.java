package io.hotshot4j.transport.netty.internal;

import static io.hotshot4j.transport.netty.internal.CloseConnectionException.Kind.BUSY;
import static io.hotshot4j.transport.netty.internal.CloseConnectionException.Kind.MALFORMED;
import static io.hotshot4j.transport.netty.internal.CloseConnectionException.Kind.TIMEOUT;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Splits the stream into whole frames, length field included, each in its own memory: a small frame
 * that waits for a slow receiver must not keep a large read buffer alive. A length beyond the limit
 * is refused before anything is allocated for it. A frame's parts are allocated as its bytes
 * arrive, so it takes at most twice the bytes received. A frame that arrives too slowly closes the
 * connection, which limits how long its memory is held.
 */
public final class FrameDecoder extends ChannelInboundHandlerAdapter
    implements PartialFrameLimiter.Holder, FairReadLimiter.Progress {
  /** Size of the big-endian length field that starts a frame and counts the bytes after it. */
  public static final int LENGTH_BYTES = 4;

  private static final long FRAME_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final long WAIT_MILLIS = 10;

  private final LongSupplier nanoClock;
  private volatile InboundFrameAllocatorAndLimits nextRoom;
  private IntSupplier limit;
  private int skipLimit;
  private boolean discarding;
  private @Nullable ChannelHandlerContext context;

  // The following fields describe the partially received frame.
  private int headerBytes;
  private int length;
  private final List<ByteBuf> parts = new ArrayList<>();
  private InboundFrameAllocatorAndLimits room;
  private int held;
  private int missing;
  private long begun;
  private boolean isSkipped;

  /** The number of frames completed in the current read loop. */
  private int frames;

  /** The input that has arrived while decoding waits for memory or for its share of time. */
  private final Deque<ByteBuf> waiting = new ArrayDeque<>();

  /** Accepts length fields of up to {@code untrustedLimit} until {@link #trust} is called. */
  public FrameDecoder(
      InboundFrameAllocatorAndLimits room, int untrustedLimit, LongSupplier nanoClock) {
    this.limit = () -> untrustedLimit;
    this.nextRoom = room;
    this.room = room;
    this.nanoClock = nanoClock;
  }

  /** Sets the maximum frame length, once the peer is authenticated. */
  public void trust(IntSupplier longest) {
    limit = longest;
  }

  /**
   * Skips a frame above the maximum length instead of refusing it, if it is at most this long. Such
   * a frame takes no memory. For a peer that may know of a higher limit than this end.
   */
  public void skipUpTo(int longest) {
    skipLimit = longest;
  }

  /** Switches the memory source for frames that begin from now on. Thread-safe. */
  public void moveTo(InboundFrameAllocatorAndLimits other) {
    nextRoom = other;
  }

  @Override
  public int missing() {
    return missing;
  }

  @Override
  public int frames() {
    return frames;
  }

  /** Drops the partial frame and ignores all further input. */
  public void discard() {
    discarding = true;
    drop();
  }

  @Override
  public void handlerAdded(ChannelHandlerContext added) {
    context = added;
  }

  @Override
  public void letGo() {
    ChannelHandlerContext mine = context;
    if (mine != null) {
      mine.executor().execute(() -> refuse(mine, BUSY, "incomplete frames use too much memory"));
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf input = (ByteBuf) message;
    if (!waiting.isEmpty()) {
      keep(context, input);
      return;
    }
    boolean done = true;
    try {
      done = read(context, input);
    } finally {
      if (done) {
        input.release();
      }
    }
    if (!done) {
      keep(context, input);
      context.channel().config().setAutoRead(false);
      context.executor().schedule(() -> resume(context), WAIT_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /**
   * Queues input that must wait. An array may be one that the next read of any connection
   * overwrites, so its bytes move into this connection's memory.
   */
  private void keep(ChannelHandlerContext context, ByteBuf input) {
    if (!input.hasArray()) {
      waiting.add(input);
      return;
    }
    try {
      int bytes = input.readableBytes();
      waiting.add(context.alloc().buffer(bytes, bytes).writeBytes(input));
    } catch (NoFrameMemoryException e) {
      refuse(context, BUSY, String.valueOf(e.getMessage()));
    } finally {
      input.release();
    }
  }

  /**
   * Decodes the input. Returns false if the rest must wait for memory or for the connection's time
   * share.
   */
  private boolean read(ChannelHandlerContext context, ByteBuf input) {
    while (input.isReadable() && !discarding) {
      if (missing == 0 && !nextRoom.time().isLeft(nanoClock.getAsLong())
          || (missing > 0 || begin(context, input)) && !fill(context, input)) {
        return false;
      }
    }
    refuseIfOverdue(context);
    return true;
  }

  private void refuseIfOverdue(ChannelHandlerContext context) {
    if (missing > 0 && nanoClock.getAsLong() - begun > FRAME_NANOS) {
      refuse(context, TIMEOUT, "a frame took longer than 60 s to arrive");
    }
  }

  /**
   * Returns the allocated but unfilled space of the partially received frame, excluding the frame's
   * last byte. The preceding pipeline handler may write there instead of passing a buffer on, which
   * saves a copy, and then calls {@link #filled}.
   */
  public ByteBuffer rest() {
    if (parts.isEmpty() || !waiting.isEmpty()) {
      return ByteBuffer.allocate(0);
    }
    ByteBuf part = parts.getLast();
    return part.nioBuffer(part.writerIndex(), Math.min(part.writableBytes(), missing - 1)).slice();
  }

  /**
   * Adds to the current frame the bytes that the caller has written into the buffer that {@link
   * #rest} has just returned.
   */
  public void filled(ByteBuffer rest) {
    if (rest.position() > 0 && !parts.isEmpty()) {
      ByteBuf part = parts.getLast();
      part.writerIndex(part.writerIndex() + rest.position());
      missing -= rest.position();
      refuseIfOverdue(Objects.requireNonNull(context));
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    long begin = nanoClock.getAsLong();
    context.fireChannelReadComplete();
    room.time().take(nanoClock.getAsLong() - begin);
    frames = 0;
  }

  private void resume(ChannelHandlerContext context) {
    Deque<ByteBuf> again = new ArrayDeque<>(waiting);
    waiting.clear();
    again.forEach(input -> channelRead(context, input));
    if (waiting.isEmpty()) {
      context.channel().config().setAutoRead(true);
    }
    channelReadComplete(context);
  }

  /**
   * Reads the length field and starts a frame. Returns false if the field is incomplete or invalid.
   */
  private boolean begin(ChannelHandlerContext context, ByteBuf input) {
    while (headerBytes < LENGTH_BYTES && input.isReadable()) {
      length = length << 8 | input.readUnsignedByte();
      headerBytes++;
    }
    if (headerBytes < LENGTH_BYTES) {
      return false;
    }
    int kept = limit.getAsInt();
    int longest = Math.max(kept, skipLimit);
    if (length < 1 || length > longest) {
      String why = "invalid frame length of %s bytes; the allowed range is 1 to %s";
      refuse(context, MALFORMED, why.formatted(Integer.toUnsignedString(length), longest));
      return false;
    }
    room = nextRoom;
    isSkipped = length > kept;
    missing = isSkipped ? length : LENGTH_BYTES + length;
    begun = nanoClock.getAsLong();
    return true;
  }

  private void refuse(
      ChannelHandlerContext context, CloseConnectionException.Kind kind, String why) {
    discard();
    context.fireExceptionCaught(new CloseConnectionException(kind, why));
  }

  /**
   * Copies input into the current frame, and passes the frame on once it is complete. Returns false
   * if it must wait for memory.
   */
  private boolean fill(ChannelHandlerContext context, ByteBuf input) {
    if (isSkipped) {
      skip(input);
      return true;
    }
    while (missing > 0 && input.isReadable()) {
      ByteBuf part = parts.isEmpty() ? null : parts.getLast();
      if (part == null || !part.isWritable()) {
        part = nextPart(input.readableBytes());
        if (part == null) {
          return noRoom(context);
        }
      }
      int arrived = Math.min(part.writableBytes(), input.readableBytes());
      part.writeBytes(input, arrived);
      missing -= arrived;
    }
    if (missing == 0) {
      ByteBuf frame = finish();
      frames++;
      long begin = nanoClock.getAsLong();
      context.fireChannelRead(frame);
      room.time().take(nanoClock.getAsLong() - begin);
    }
    return true;
  }

  private void skip(ByteBuf input) {
    int arrived = Math.min(missing, input.readableBytes());
    input.skipBytes(arrived);
    missing -= arrived;
    if (missing == 0) {
      forget();
    }
  }

  /** Memory for more of the frame, or null if there is none now. */
  private @Nullable ByteBuf nextPart(int readable) {
    int bytes = partBytes(readable);
    ByteBuf part = room.parts().take(bytes);
    if (part == null) {
      return null;
    }
    boolean isWholeFrame = parts.isEmpty() && bytes == missing;
    if (!isWholeFrame && !room.unfinished().hold(this, bytes, nanoClock.getAsLong())) {
      part.release();
      return null;
    }
    if (parts.isEmpty()) {
      part.writeInt(length);
      missing -= LENGTH_BYTES;
    }
    held += bytes;
    parts.add(part);
    return part;
  }

  /**
   * Returns the size of the frame's next part: about as much as has arrived or is already held, so
   * that a large length field alone reserves almost no memory.
   */
  private int partBytes(int readable) {
    int arrived = parts.isEmpty() ? LENGTH_BYTES + readable : readable;
    int wanted = Math.max(arrived, Math.max(held, room.largestPart() / 64));
    return Math.min(missing, Math.min(wanted, room.largestPart()));
  }

  private boolean noRoom(ChannelHandlerContext context) {
    if (room.isWaitedFor()) {
      return false;
    }
    refuse(context, BUSY, "no memory is available for more frames");
    return true;
  }

  private ByteBuf finish() {
    ByteBuf frame =
        parts.size() == 1
            ? parts.getFirst()
            : Unpooled.wrappedBuffer(parts.size(), parts.toArray(ByteBuf[]::new));
    parts.clear();
    forget();
    return frame;
  }

  private void forget() {
    room.unfinished().release(this);
    headerBytes = 0;
    length = 0;
    held = 0;
    missing = 0;
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    drop();
  }

  private void drop() {
    parts.forEach(ByteBuf::release);
    parts.clear();
    waiting.forEach(ByteBuf::release);
    waiting.clear();
    forget();
  }
}
