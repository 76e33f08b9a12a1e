package io.hotshot4j.transport.netty.internal;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import org.jspecify.annotations.Nullable;

/**
 * The memory source and the limits for the incoming frames of a group of connections.
 *
 * @param parts allocates the parts of frames, or returns null if no memory is available now
 * @param largestPart the maximum size of one part, in bytes
 * @param unfinished limits the memory of partially received frames
 * @param isWaitedFor true if a connection without memory waits for it, false if it is closed
 * @param time the share of thread time for processing their frames
 */
public record InboundFrameAllocatorAndLimits(
    Allocator parts,
    int largestPart,
    PartialFrameLimiter unfinished,
    boolean isWaitedFor,
    ConnectionGroupCpuLimiter time) {
  /** Allocates buffers of an exact size. */
  interface Allocator {
    @Nullable ByteBuf take(int bytes);
  }

  /** Returns an instance without a memory or time limit, for a single connection. */
  public static InboundFrameAllocatorAndLimits of(ByteBufAllocator allocator, int largestPart) {
    return of(allocator, largestPart, ConnectionGroupCpuLimiter.unlimited());
  }

  /**
   * Returns an instance without a memory limit, for a bounded number of connections with a common
   * time share.
   */
  public static InboundFrameAllocatorAndLimits of(
      ByteBufAllocator allocator, int largestPart, ConnectionGroupCpuLimiter time) {
    return new InboundFrameAllocatorAndLimits(
        bytes -> allocator.buffer(bytes, bytes),
        largestPart,
        new PartialFrameLimiter(Long.MAX_VALUE, 0),
        false,
        time);
  }

  /**
   * Returns an instance for connections that share a pool; partial frames may use at most half of
   * it. If the wait is 0, a connection that gets no memory is closed.
   */
  public static InboundFrameAllocatorAndLimits of(
      BoundedBufferPool pool, int largestPart, long waitNanos, ConnectionGroupCpuLimiter time) {
    PartialFrameLimiter unfinished = new PartialFrameLimiter(pool.limit() / 2, waitNanos);
    return new InboundFrameAllocatorAndLimits(
        pool::part, largestPart, unfinished, waitNanos > 0, time);
  }
}
