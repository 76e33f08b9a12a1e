package io.hotshot4j.harness;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The HTTP API of a sequencer or another server of JSON, which need not be up. Thread-safe. */
public final class NodeApi {
  /** The default time limit of a request. */
  public static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Handing each response to a pool of threads would cost more than the request itself. */
  private static final HttpClient HTTP =
      HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(2)).executor(Runnable::run).build();

  private final int node;
  private final URI url;
  private final Duration timeout;
  private volatile long answeredNanos = System.nanoTime();

  /** Creates a client of a node on the loopback interface. */
  public NodeApi(int node, int port) {
    this(node, "127.0.0.1", port, TIMEOUT);
  }

  /** Creates a client that treats a request as unanswered after {@code timeout}. */
  public NodeApi(int node, String host, int port, Duration timeout) {
    this.node = node;
    this.url = URI.create("http://" + host + ":" + port);
    this.timeout = timeout;
  }

  /** A response, with its HTTP status and JSON body. */
  public record Answer(int status, JsonNode body) {
    public boolean isOk() {
      return status == 200;
    }
  }

  /** Returns the node's number in its network. */
  public int node() {
    return node;
  }

  public URI url() {
    return url;
  }

  public int port() {
    return url.getPort();
  }

  /** Returns whether any request was answered after this {@link System#nanoTime}. */
  public boolean hasAnsweredSince(long nanos) {
    return answeredNanos - nanos > 0;
  }

  /** Returns the response to a GET request, if there is one. */
  public Optional<Answer> get(String path) {
    return exchange(request(path)).flatMap(NodeApi::parse);
  }

  /** Returns the body of a successful response, if there is one. */
  public Optional<JsonNode> body(String path) {
    return get(path).filter(Answer::isOk).map(Answer::body);
  }

  /** Waits for a response of any status. */
  public Answer awaitAnswer(String path) {
    return Eventually.value("node " + node + " responds", () -> get(path));
  }

  /** Waits for a successful response and returns its body. */
  public JsonNode required(String path) {
    return Eventually.value("node " + node + " serves " + path, () -> body(path));
  }

  /** Waits for a successful response and returns its text. */
  public String requiredText(String path) {
    return Eventually.value(
        "node " + node + " serves " + path,
        () -> exchange(request(path)).filter(r -> r.statusCode() == 200).map(HttpResponse::body));
  }

  public boolean isReady() {
    return body("/readyz").isPresent();
  }

  /** Returns the node's block height, if it responds. */
  public OptionalLong height() {
    return body("/v0/status/block-height").stream().mapToLong(JsonNode::longValue).findFirst();
  }

  /** Submits a transaction, and returns the response with its hash or an error. */
  public Optional<Answer> submit(long namespace, byte[] payload) {
    String body =
        "{\"namespace\":%s,\"payload\":\"%s\"}"
            .formatted(namespace, Base64.getEncoder().encodeToString(payload));
    return exchange(
            request("/v0/submit/submit")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body)))
        .flatMap(NodeApi::parse);
  }

  /** Submits a transaction that the node must accept, and returns its hash. */
  public String submit(long namespace, String payload) {
    Optional<Answer> answer = submit(namespace, payload.getBytes(StandardCharsets.UTF_8));
    if (answer.filter(Answer::isOk).isEmpty()) {
      throw new ScenarioException("node " + node + " did not accept a transaction: " + answer);
    }
    return answer.get().body().asString("");
  }

  /** Looks up a transaction. The response is 200 with its position, or 404. */
  public Optional<Answer> transaction(String hash) {
    return get("/v0/availability/transaction/hash/" + hash);
  }

  /** Waits until the node serves a transaction, and returns it. */
  public JsonNode awaitTransaction(String hash) {
    return required("/v0/availability/transaction/hash/" + hash);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(url + path)).timeout(timeout);
  }

  private static Optional<Answer> parse(HttpResponse<String> response) {
    try {
      return Optional.of(new Answer(response.statusCode(), JSON.readTree(response.body())));
    } catch (JacksonException _) {
      return Optional.empty();
    }
  }

  private Optional<HttpResponse<String>> exchange(HttpRequest.Builder request) {
    try {
      HttpResponse<String> response = HTTP.send(request.build(), BodyHandlers.ofString());
      answeredNanos = System.nanoTime();
      return Optional.of(response);
    } catch (IOException _) {
      return Optional.empty();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
