package io.hotshot4j.examples.sequencer.node;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/** Opens real files, whose reads and writes stall or fail as a test says. */
final class FaultyDisk implements AcceptedFile.Opener {
  /** Gets a permit when a call starts to wait. */
  final Semaphore stalled = new Semaphore(0);

  /** The names of the threads that have read or written. */
  final Set<String> threads = ConcurrentHashMap.newKeySet();

  final AtomicInteger writes = new AtomicInteger();
  volatile CompletableFuture<?> moving = CompletableFuture.completedFuture(true);

  /** Writes fail at this position and after it. */
  volatile long capacity = Long.MAX_VALUE;

  /** Reads fail if they include this position. */
  volatile long badSector = -1;

  @Override
  public FileChannel open(Path path) throws IOException {
    return new Channel(DISK.open(path));
  }

  private void await() {
    threads.add(Thread.currentThread().getName());
    CompletableFuture<?> now = moving;
    if (!now.isDone()) {
      stalled.release();
      now.join();
    }
  }

  private final class Channel extends FileChannel {
    private final FileChannel real;

    Channel(FileChannel real) {
      this.real = real;
    }

    @Override
    public int read(ByteBuffer target, long at) throws IOException {
      await();
      if (at <= badSector && badSector < at + target.remaining()) {
        throw new IOException("Input/output error");
      }
      return real.read(target, at);
    }

    @Override
    public int read(ByteBuffer target) {
      throw new UnsupportedOperationException();
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) {
      throw new UnsupportedOperationException();
    }

    @Override
    public int write(ByteBuffer source, long at) throws IOException {
      await();
      writes.incrementAndGet();
      if (at >= capacity) {
        throw new IOException("No space left on device");
      }
      int length = (int) Math.min(source.remaining(), capacity - at);
      int written = real.write(source.slice(source.position(), length), at);
      source.position(source.position() + written);
      return written;
    }

    @Override
    public int write(ByteBuffer source) {
      throw new UnsupportedOperationException();
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) {
      throw new UnsupportedOperationException();
    }

    @Override
    public long size() throws IOException {
      return real.size();
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
      real.truncate(size);
      return this;
    }

    @Override
    protected void implCloseChannel() throws IOException {
      real.close();
    }

    @Override
    public long position() {
      throw new UnsupportedOperationException();
    }

    @Override
    public FileChannel position(long position) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void force(boolean metaData) {
      throw new UnsupportedOperationException();
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) {
      throw new UnsupportedOperationException();
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long position, long count) {
      throw new UnsupportedOperationException();
    }

    /** A thread that waits for a mapped page would stop the whole JVM. */
    @Override
    public MappedByteBuffer map(MapMode mode, long position, long size) {
      throw new UnsupportedOperationException();
    }

    @Override
    public FileLock lock(long position, long size, boolean shared) {
      throw new UnsupportedOperationException();
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) {
      throw new UnsupportedOperationException();
    }
  }
}
