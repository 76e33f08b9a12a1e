package io.hotshot4j.examples.ethereum;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * An HTTP client for slow or hostile servers. Limits a response's size and the time until its last
 * byte, whereas the JDK's request timeout ends at the headers. Thread-safe.
 */
public final class BoundedHttp {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Duration patience;
  private final int most;
  private final HttpClient http;

  /** A response's HTTP status and complete body. */
  public record Answer(int status, byte[] body) {}

  /** Thrown when a response exceeds the size limit. */
  public static final class TooLargeException extends IOException {
    private static final long serialVersionUID = 1L;

    private TooLargeException(int limit) {
      super("the response exceeds " + limit + " bytes");
    }
  }

  /**
   * Creates a client.
   *
   * @param patience the timeout for connecting and for a response
   * @param most the response size limit, in bytes
   */
  public BoundedHttp(Duration patience, int most) {
    this.patience = patience;
    this.most = most;
    this.http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(patience)
            // Handing each step to a pool costs more than a call on loopback does.
            .executor(Runnable::run)
            .build();
  }

  /**
   * Sends a request and waits for the response.
   *
   * @throws IOException if no complete response arrives in time
   */
  public Answer send(HttpRequest.Builder request) throws IOException {
    long end = System.nanoTime() + patience.toNanos();
    try {
      HttpResponse<Body> response =
          http.send(request.timeout(patience).build(), head -> new Body());
      return new Answer(response.statusCode(), response.body().await(end - System.nanoTime()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for a response");
    }
  }

  /** Gets JSON from a node's API; throws with the node's message unless the status is 200. */
  public JsonNode getJson(URI node, String path) throws IOException {
    URI place = URI.create(node.toString().replaceFirst("/+$", "") + path);
    Answer answer = send(HttpRequest.newBuilder(place));
    JsonNode body = JSON.readTree(answer.body());
    if (answer.status() != 200) {
      throw new IOException(body.path("message").asText("status " + answer.status()));
    }
    return body;
  }

  /** Collects a body up to the size limit. The client's thread calls it, so it never blocks. */
  private final class Body implements HttpResponse.BodySubscriber<Body> {
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private final CompletableFuture<byte[]> whole = new CompletableFuture<>();
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();

    /** Completes with the headers, so that the caller can limit the wait for the rest. */
    @Override
    public CompletionStage<Body> getBody() {
      return CompletableFuture.completedFuture(this);
    }

    @Override
    public void onSubscribe(Flow.Subscription source) {
      subscription.complete(source);
      source.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
      for (ByteBuffer buffer : buffers) {
        if (buffer.remaining() > most - received.size()) {
          whole.completeExceptionally(new TooLargeException(most));
          return;
        }
        byte[] part = new byte[buffer.remaining()];
        buffer.get(part);
        received.writeBytes(part);
      }
    }

    @Override
    public void onError(Throwable failure) {
      whole.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
      whole.complete(received.toByteArray());
    }

    byte[] await(long nanos) throws IOException, InterruptedException {
      try {
        return whole.get(nanos, TimeUnit.NANOSECONDS);
      } catch (ExecutionException e) {
        throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
      } catch (TimeoutException e) {
        throw new HttpTimeoutException(
            "no complete response within " + patience.toMillis() + " ms");
      } finally {
        if (!whole.isDone() || whole.isCompletedExceptionally()) {
          subscription.thenAccept(Flow.Subscription::cancel);
        }
      }
    }
  }
}
