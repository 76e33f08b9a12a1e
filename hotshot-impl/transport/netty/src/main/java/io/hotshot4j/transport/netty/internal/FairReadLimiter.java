package io.hotshot4j.transport.netty.internal;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Limits how much is read from one connection before the event loop serves the others: many bytes,
 * but few frames. Otherwise votes would wait behind thousands of tiny frames from one client.
 */
public final class FairReadLimiter extends AdaptiveRecvByteBufAllocator {
  /**
   * The maximum bytes per socket read while a connection carries short frames. Long frames allow
   * larger reads.
   */
  static final int SMALL = 16 << 10;

  static final int LARGE = 256 << 10;

  /**
   * The number of frames after which the event loop stops reading one connection and serves the
   * others.
   */
  static final int FRAMES = 32;

  private static final int READS = 16;

  /** The progress of receiving, which is queried on the connection's event loop. */
  interface Progress {
    /** Bytes of the frame under way that have not arrived. */
    int missing();

    /** Returns the number of frames completed in the current read loop. */
    int frames();
  }

  private final Progress progress;
  private @Nullable ByteBufAllocator readBuffers;

  public FairReadLimiter(Progress progress) {
    super(1 << 10, SMALL, LARGE);
    this.progress = progress;
    maxMessagesPerRead(READS);
  }

  /** Reads into this allocator's buffers from now on, or into the channel's own if it is null. */
  public void readInto(@Nullable ByteBufAllocator allocator) {
    readBuffers = allocator;
  }

  @Override
  @SuppressWarnings("deprecation") // Netty has nothing else to override.
  public Handle newHandle() {
    return new Turn((ExtendedHandle) super.newHandle());
  }

  @SuppressWarnings("deprecation")
  private final class Turn extends DelegatingHandle implements ExtendedHandle {
    private final ExtendedHandle all;
    private int read;
    private int maxAtOnce = SMALL;

    private Turn(ExtendedHandle all) {
      super(all);
      this.all = all;
    }

    @Override
    public ByteBuf allocate(ByteBufAllocator allocator) {
      return Objects.requireNonNullElse(readBuffers, allocator)
          .ioBuffer(Math.min(guess(), Math.max(maxAtOnce, progress.missing())));
    }

    @Override
    public void lastBytesRead(int bytes) {
      read += Math.max(0, bytes);
      all.lastBytesRead(bytes);
    }

    @Override
    public void readComplete() {
      maxAtOnce = Math.max(SMALL, read / Math.max(1, progress.frames()) * FRAMES);
      read = 0;
      all.readComplete();
    }

    @Override
    public boolean continueReading() {
      return progress.frames() < FRAMES && all.continueReading();
    }

    @Override
    public boolean continueReading(UncheckedBooleanSupplier mayHaveMore) {
      return progress.frames() < FRAMES && all.continueReading(mayHaveMore);
    }
  }
}
