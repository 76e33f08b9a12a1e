package io.hotshot4j.program.internal.http;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A request body that fails with 413 once more than the limit has been read, whatever length it
 * declares. It fails with 408 if it arrives too slowly, because a thread waits for it.
 */
public final class BoundedBody extends FilterInputStream {
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** The minimum upload rate after the first 5 seconds. A body of 6 MiB thus has 101 seconds. */
  private static final long BYTES_PER_SECOND = 64 * 1024;

  private final LongSupplier nanoClock;
  private final long begin;
  private final long limit;
  private long taken;

  public BoundedBody(InputStream body, long limit) {
    this(body, limit, System::nanoTime);
  }

  public BoundedBody(InputStream body, long limit, LongSupplier nanoClock) {
    super(body);
    this.limit = limit;
    this.nanoClock = nanoClock;
    this.begin = nanoClock.getAsLong();
  }

  @Override
  public int read() throws IOException {
    int value = super.read();
    if (value >= 0) {
      count(1);
    }
    return value;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    int read = super.read(target, offset, length);
    count(Math.max(0, read));
    return read;
  }

  public static ApiError tooLarge(long limit) {
    return ApiError.tooLarge("the request body is larger than " + limit + " bytes");
  }

  private void count(int more) {
    taken += more;
    check(taken, limit, nanoClock.getAsLong() - begin);
  }

  /** Throws if a body is too large or too slow, given the bytes read and the time elapsed. */
  static void check(long taken, long limit, long nanos) {
    if (taken > limit) {
      throw tooLarge(limit);
    }
    long allowed = GRACE_NANOS + TimeUnit.SECONDS.toNanos(1) * taken / BYTES_PER_SECOND;
    if (nanos > allowed) {
      throw ApiError.of(
          408,
          "too_slow",
          "the request body arrived too slowly; after 5 seconds the minimum is 64 KiB per second");
    }
  }
}
