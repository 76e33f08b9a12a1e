package io.hotshot4j.examples.sequencer.demo;

import io.hotshot4j.ethereum.internal.http.Http;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A client of one sequencer's API. */
public final class NodeClient {
  private static final Http HTTP = new Http("demo-client", 16 << 20);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final String base;

  /** Creates a client for the sequencer on a local port. */
  public NodeClient(int port) {
    this.base = "http://localhost:" + port;
  }

  /** Returns the sequencer's base URL. */
  public String base() {
    return base;
  }

  /** Sends a GET request and returns the response, or empty if there is none. */
  public Optional<Answer> get(String path) {
    return send(HttpRequest.newBuilder(URI.create(base + path)).GET());
  }

  /** Returns the node's block height, or empty if it does not report one. */
  Optional<Long> height() {
    return get("/v0/status/block-height")
        .filter(answer -> answer.status() == 200)
        .map(answer -> answer.body().longValue(0));
  }

  /** Submits a transaction and returns its hash. */
  public String submit(long namespace, String payload) {
    String body =
        "{\"namespace\":"
            + namespace
            + ",\"payload\":\""
            + Base64.getEncoder().encodeToString(payload.getBytes(StandardCharsets.UTF_8))
            + "\"}";
    Answer answer =
        send(HttpRequest.newBuilder(URI.create(base + "/v0/submit/submit"))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body)))
            .orElseThrow(() -> new DemoException(base + " does not respond"));
    if (answer.status() != 200) {
      throw new DemoException(base + " rejected a transaction: " + answer.body());
    }
    return answer.body().asString("");
  }

  private static Optional<Answer> send(HttpRequest.Builder request) {
    try {
      Http.Response response = HTTP.send(request, Duration.ofSeconds(10));
      return Optional.of(new Answer(response.status(), JSON.readTree(response.body())));
    } catch (IOException | JacksonException _) {
      return Optional.empty();
    }
  }

  /** A response, with its HTTP status and JSON body. */
  public record Answer(int status, JsonNode body) {}
}
