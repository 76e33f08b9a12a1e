package io.hotshot4j.transport.cdn;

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
record FrameRoom(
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
  static FrameRoom of(ByteBufAllocator allocator, int largestPart) {
    return new FrameRoom(
        bytes -> allocator.buffer(bytes, bytes),
        largestPart,
        new UnfinishedFrames(Long.MAX_VALUE, 0),
        false,
        TimeShare.unlimited());
  }

  /** For connections that share a pool: at most half of it is for frames under way. */
  static FrameRoom of(BoundedPool pool, int largestPart, boolean isWaitedFor, TimeShare time) {
    long patience = isWaitedFor ? FrameMemory.PATIENCE_NANOS : 0;
    return new FrameRoom(
        pool::part,
        largestPart,
        new UnfinishedFrames(pool.limit() / 2, patience),
        isWaitedFor,
        time);
  }
}
