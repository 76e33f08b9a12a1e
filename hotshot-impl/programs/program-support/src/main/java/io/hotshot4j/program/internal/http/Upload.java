package io.hotshot4j.program.internal.http;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.thread.Invocable;
import org.jspecify.annotations.Nullable;

/**
 * Reads the body of an {@link Exchange} as it arrives, without a waiting thread. It holds at most
 * twice as many bytes as have arrived. The server calls it on one thread at a time.
 */
final class Upload implements Invocable.Task {
  private static final long MAX_DISCARDED = 32L << 20;
  private static final long DISCARD_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final byte[] NOTHING = {};

  private final Request request;
  private final Exchange exchange;
  private @Nullable Consumer<ByteBuffer> then;
  private @Nullable ApiError refusal;
  private byte[] bytes = NOTHING;
  private int limit;
  private boolean ended;

  // The bytes received and the start time, since the body began or since it was refused.
  private int length;
  private long begin;

  Upload(Request request, Exchange exchange) {
    this.request = request;
    this.exchange = exchange;
  }

  void read(int maxBytes, Consumer<ByteBuffer> next) {
    if (request.getLength() > maxBytes) {
      throw BoundedBody.tooLarge(maxBytes);
    }
    limit = maxBytes;
    then = next;
    begin = System.nanoTime();
    run();
  }

  /**
   * Reads and discards the rest of the request body, up to 32 MiB or 5 seconds, and then sends the
   * error. A client that is disconnected while it still sends would not see the error.
   */
  void discard(ApiError error) {
    refuse(error);
    run();
  }

  private void refuse(ApiError error) {
    refusal = error;
    bytes = NOTHING;
    length = 0;
    begin = System.nanoTime();
    exchange.release();
  }

  @Override
  public InvocationType getInvocationType() {
    return exchange.isQuick() ? InvocationType.NON_BLOCKING : InvocationType.BLOCKING;
  }

  @Override
  public void run() {
    while (!ended) {
      Content.Chunk chunk = request.read();
      if (chunk == null) {
        request.demand(this);
        return;
      }
      if (Content.Chunk.isFailure(chunk)) {
        ended = true;
        refuse(Objects.requireNonNullElseGet(refusal, Errors::incomplete));
      } else {
        ended = chunk.isLast();
        take(chunk.getByteBuffer());
        chunk.release();
      }
    }
    if (refusal != null) {
      exchange.send(refusal);
      return;
    }
    ByteBuffer body = ByteBuffer.wrap(bytes, 0, length);
    bytes = NOTHING;
    exchange.attempt(() -> Objects.requireNonNull(then).accept(body));
  }

  private void take(ByteBuffer arrived) {
    int total = length + arrived.remaining();
    long nanos = System.nanoTime() - begin;
    if (refusal != null) {
      length = total;
      ended |= total >= MAX_DISCARDED || nanos >= DISCARD_NANOS;
      return;
    }
    try {
      BoundedBody.check(total, limit, nanos);
      if (total > bytes.length) {
        long most = request.getLength() < 0 ? limit : request.getLength();
        int capacity = (int) Math.min(most, 2L * total);
        exchange.reserve(capacity - bytes.length);
        bytes = Arrays.copyOf(bytes, capacity);
      }
      arrived.get(bytes, length, total - length);
      length = total;
    } catch (ApiError e) {
      refuse(e);
    }
  }
}
