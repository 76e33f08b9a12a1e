package io.hotshot4j.harness;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A JSON-RPC provider on loopback that passes each call through a fault to a back end. Its URL
 * contains an API key, like a hosted provider's.
 */
public final class ProxyProvider implements AutoCloseable {
  /** The part of the URL that no message may show. */
  public static final String API_KEY = "key-0f-the-pr0vider";

  static final ObjectMapper JSON = new ObjectMapper();

  static {
    System.setProperty("sun.net.httpserver.nodelay", "true");
  }

  /** Answers calls. */
  public interface Backend {
    /** Returns a response. An exception other than a {@link Refusal} closes the connection. */
    JsonNode answer(JsonNode request) throws IOException;
  }

  /** Changes or fails calls. */
  public interface Fault {
    Fault NONE = (request, next) -> next.answer(request);
    Fault LIMITED =
        (_, _) -> {
          throw new Refusal(429, 0);
        };
    Fault UNAVAILABLE =
        (_, _) -> {
          throw new Refusal(503, 0);
        };
    Fault DISCONNECTS =
        (_, _) -> {
          throw new IOException("offline");
        };

    /** Like {@link Backend#answer}. */
    JsonNode answer(JsonNode request, Backend next) throws IOException;
  }

  /** Answers with an HTTP status and no body. */
  public static final class Refusal extends IOException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final int retryAfterSeconds;

    /** With 0 seconds, the response has no Retry-After header. */
    public Refusal(int status, int retryAfterSeconds) {
      super("HTTP status " + status);
      this.status = status;
      this.retryAfterSeconds = retryAfterSeconds;
    }
  }

  private final Backend backend;
  private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Map<String, Integer> calls = new HashMap<>();
  private volatile Fault fault = Fault.NONE;

  /** Starts a provider without a fault. */
  public ProxyProvider(Backend backend) throws IOException {
    this.backend = backend;
    server.createContext("/", this::serve);
    server.setExecutor(threads);
    server.start();
  }

  /** Returns a response with a result. */
  public static JsonNode result(@Nullable Object value) {
    return JSON.createObjectNode().set("result", JSON.valueToTree(value));
  }

  /** Returns a response with an error. */
  public static JsonNode error(int code, String message) {
    return JSON.valueToTree(Map.of("error", Map.of("code", code, "message", message)));
  }

  /** Returns the method of a request. */
  public static String method(JsonNode request) {
    return request.path("method").asString("");
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/" + API_KEY);
  }

  /** Replaces the fault, and counts calls from zero. */
  public synchronized void set(Fault next) {
    calls.clear();
    fault = next;
  }

  /** Returns a fault that leaves calls unanswered, and disconnects when it is replaced. */
  public Fault silence() {
    return new Fault() {
      @Override
      public JsonNode answer(JsonNode request, Backend next) throws IOException {
        Eventually.until("the outage ends", () -> !equals(fault));
        throw new IOException("no answer");
      }
    };
  }

  /** Returns the number of calls that have met the current fault. */
  public synchronized int calls() {
    return calls.values().stream().mapToInt(count -> count).sum();
  }

  /** The same for one method. */
  public synchronized int calls(String method) {
    return calls.getOrDefault(method, 0);
  }

  private synchronized Fault count(JsonNode request) {
    calls.merge(method(request), 1, Integer::sum);
    return fault;
  }

  private void serve(HttpExchange http) throws IOException {
    try {
      byte[] body = JSON.writeValueAsBytes(answer(JSON.readTree(http.getRequestBody())));
      http.getResponseHeaders().add("Content-Type", "application/json");
      http.sendResponseHeaders(200, body.length);
      http.getResponseBody().write(body);
    } catch (Refusal refusal) {
      if (refusal.retryAfterSeconds > 0) {
        http.getResponseHeaders().add("Retry-After", "" + refusal.retryAfterSeconds);
      }
      http.sendResponseHeaders(refusal.status, -1);
    } finally {
      http.close();
    }
  }

  private JsonNode answer(JsonNode request) throws IOException {
    if (request.isArray()) {
      ArrayNode responses = JSON.createArrayNode();
      for (JsonNode call : request) {
        responses.add(answer(call));
      }
      return responses;
    }
    ObjectNode response = (ObjectNode) count(request).answer(request, backend);
    return response.put("jsonrpc", "2.0").set("id", request.get("id"));
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
