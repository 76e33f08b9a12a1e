package io.hotshot4j.transport.netty.internal;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import org.jspecify.annotations.Nullable;

/**
 * Where the frames of some connections find room.
 *
 * @param parts gives memory, or nothing if there is none now
 * @param largestPart most bytes of one part
 * @param unfinished the frames that have not arrived whole
 * @param isWaitedFor whether a connection without memory waits for it, or is closed
 * @param time in which their frames are dealt with
 */
public record FrameRoom(
    Parts parts,
    int largestPart,
    UnfinishedFrames unfinished,
    boolean isWaitedFor,
    TimeShare time) {
  /** Memory of an exact size. */
  interface Parts {
    @Nullable ByteBuf take(int bytes);
  }

  /** For the end of a single connection. */
  public static FrameRoom of(ByteBufAllocator allocator, int largestPart) {
    return of(allocator, largestPart, TimeShare.unlimited());
  }

  /** For a bounded number of connections that share some of the threads' time. */
  public static FrameRoom of(ByteBufAllocator allocator, int largestPart, TimeShare time) {
    return new FrameRoom(
        bytes -> allocator.buffer(bytes, bytes),
        largestPart,
        new UnfinishedFrames(Long.MAX_VALUE, 0),
        false,
        time);
  }

  /**
   * For connections that share a pool; partial frames may use at most half of it. If the wait is 0,
   * a connection that gets no memory is closed.
   */
  public static FrameRoom of(BoundedPool pool, int largestPart, long waitNanos, TimeShare time) {
    UnfinishedFrames unfinished = new UnfinishedFrames(pool.limit() / 2, waitNanos);
    return new FrameRoom(pool::part, largestPart, unfinished, waitNanos > 0, time);
  }
}
