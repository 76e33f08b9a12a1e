package io.hotshot4j.examples.ethereum;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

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
      HttpResponse<InputStream> response =
          http.send(request.timeout(patience).build(), HttpResponse.BodyHandlers.ofInputStream());
      try (InputStream body = response.body()) {
        return new Answer(response.statusCode(), read(body, end - System.nanoTime()));
      }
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

  /** Closing the stream at the end of patience wakes up who reads it. */
  private byte[] read(InputStream body, long nanos) throws IOException {
    CompletableFuture<Boolean> late =
        new CompletableFuture<Boolean>().completeOnTimeout(true, nanos, TimeUnit.NANOSECONDS);
    late.thenAccept(isLate -> closeIf(isLate, body));
    try {
      byte[] read = body.readNBytes(most + 1);
      if (late.complete(false)) {
        if (read.length > most) {
          throw new IOException("the response exceeds " + most + " bytes");
        }
        return read;
      }
    } catch (IOException e) {
      if (late.complete(false)) {
        throw e;
      }
    }
    throw new HttpTimeoutException("no complete response within " + patience.toMillis() + " ms");
  }

  private static void closeIf(boolean isLate, InputStream body) {
    try {
      if (isLate) {
        body.close();
      }
    } catch (IOException e) {
      // It is closed for whoever reads it.
    }
  }
}
