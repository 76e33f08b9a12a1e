package io.hotshot4j.transport.netty.internal;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PoolArenaMetric;
import io.netty.buffer.PooledByteBufAllocator;
import org.jspecify.annotations.Nullable;

/**
 * A pool of direct memory that limits what it allocates from the JVM, counted in whole chunks
 * however little of them is in use. Frames consist of parts that are much smaller than a chunk, so
 * the space that one frame frees can be reused by the next.
 *
 * <p>Threads: any.
 */
public final class BoundedBufferPool extends AbstractByteBufAllocator {
  /** The unit in which memory is allocated from the JVM. */
  static final int CHUNK_BYTES = 4 << 20;

  private static final int PAGE_BYTES = 8 << 10;
  private static final int PAGES_IN_A_CHUNK_LOG2 = 9;

  /** An extra chunk for Netty's socket buffers, which are small and short-lived. */
  private static final int FOR_SOCKETS = CHUNK_BYTES;

  private final PooledByteBufAllocator pool;
  private volatile long limit;

  /** Creates a pool for this many threads, with a limit for frames in bytes. */
  public BoundedBufferPool(long limit, int threads) {
    super(true);
    // Use fewer Netty arenas than threads if the limit is low: each arena may hold a nearly empty
    // chunk, and concurrent allocations may exceed the limit by one chunk per arena.
    int arenas = (int) Math.max(1, Math.min(threads, limit / CHUNK_BYTES / 8));
    // Disable the thread caches: cached memory would be neither in use nor free.
    this.pool =
        new PooledByteBufAllocator(true, 0, arenas, PAGE_BYTES, PAGES_IN_A_CHUNK_LOG2, 0, 0, false);
    this.limit = limit;
  }

  /** Allocates a buffer for a part of a frame, or returns null if the pool is full. */
  public @Nullable ByteBuf part(int bytes) {
    return hasRoom(bytes, limit) ? pool.directBuffer(bytes, bytes) : null;
  }

  /**
   * Returns whether {@code bytes} can be allocated without taking more than {@code max} bytes from
   * the JVM.
   */
  private boolean hasRoom(int bytes, long max) {
    // Either another chunk fits, or an eighth of the memory is free, so that an existing chunk has
    // space.
    return reserved() + CHUNK_BYTES <= max || pool.pinnedDirectMemory() + bytes <= max / 8 * 7;
  }

  /** Returns the bytes that are allocated from the JVM. */
  public long reserved() {
    long chunks = 0;
    for (PoolArenaMetric arena : pool.metric().directArenas()) {
      chunks += arena.numActiveChunks();
    }
    return chunks * CHUNK_BYTES;
  }

  /** Returns the bytes in use beyond three quarters of the limit, which should be freed soon. */
  public long excess() {
    return Math.max(0, pool.pinnedDirectMemory() - limit / 4 * 3);
  }

  public long limit() {
    return limit;
  }

  /** Changes the limit for frames, in bytes. */
  public void limit(long bytes) {
    limit = bytes;
  }

  @Override
  protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
    if (!hasRoom(initialCapacity, limit + FOR_SOCKETS)) {
      throw new NoFrameMemoryException();
    }
    return pool.directBuffer(initialCapacity, maxCapacity);
  }

  @Override
  protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
    return pool.heapBuffer(initialCapacity, maxCapacity);
  }

  @Override
  public boolean isDirectBufferPooled() {
    return true;
  }
}
