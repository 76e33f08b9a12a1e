package io.hotshot4j.ethereum.internal.http;

import java.io.ByteArrayOutputStream;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Function;

/**
 * Collects an HTTP response body up to a size limit. Memory grows with the bytes received, not with
 * the declared Content-Length.
 */
public final class BoundedBody implements HttpResponse.BodySubscriber<byte[]> {
  private static final int CHUNK = 16 * 1024;

  private final long claimed;
  private final int most;
  private final Function<String, Exception> fault;
  private final CompletableFuture<byte[]> body = new CompletableFuture<>();
  private final ByteArrayOutputStream read = new ByteArrayOutputStream();
  private Flow.@org.jspecify.annotations.Nullable Subscription subscription;

  private BoundedBody(long claimed, int most, Function<String, Exception> fault) {
    this.fault = fault;
    this.claimed = claimed;
    this.most = most;
  }

  /**
   * Returns a handler for bodies of at most {@code most} bytes. A longer body fails with the
   * exception that {@code fault} creates from an error message.
   */
  public static HttpResponse.BodyHandler<byte[]> atMost(
      int most, Function<String, Exception> fault) {
    return response ->
        new BoundedBody(
            response.headers().firstValueAsLong("Content-Length").orElse(0), most, fault);
  }

  @Override
  public CompletionStage<byte[]> getBody() {
    return body;
  }

  @Override
  public void onSubscribe(Flow.Subscription given) {
    subscription = given;
    if (claimed > most) {
      refuse(given);
    } else {
      given.request(Long.MAX_VALUE);
    }
  }

  @Override
  public void onNext(List<ByteBuffer> items) {
    byte[] chunk = new byte[CHUNK];
    for (ByteBuffer item : items) {
      if (item.remaining() > most - read.size()) {
        if (subscription != null) {
          refuse(subscription);
        }
        return;
      }
      while (item.hasRemaining()) {
        int length = Math.min(chunk.length, item.remaining());
        item.get(chunk, 0, length);
        read.write(chunk, 0, length);
      }
    }
  }

  static String tooLarge(int most) {
    return "the response exceeds the limit of " + most + " bytes";
  }

  private void refuse(Flow.Subscription source) {
    body.completeExceptionally(fault.apply(tooLarge(most)));
    source.cancel();
  }

  @Override
  public void onError(Throwable failure) {
    body.completeExceptionally(failure);
  }

  @Override
  public void onComplete() {
    body.complete(read.toByteArray());
  }
}
