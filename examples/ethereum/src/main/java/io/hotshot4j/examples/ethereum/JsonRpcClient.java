package io.hotshot4j.examples.ethereum;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Calls a JSON-RPC server over HTTP. Thread-safe. */
public final class JsonRpcClient {
  /** Longest answer that is read. */
  private static final int MAX_ANSWER = 16 << 20;

  private static final ObjectMapper JSON = new ObjectMapper();

  private final URI server;
  private final BoundedHttp http;
  private final AtomicLong calls = new AtomicLong();

  /** Creates a client; {@code patience} is the timeout for connecting and for a response. */
  public JsonRpcClient(URI server, Duration patience) {
    this.server = server;
    this.http = new BoundedHttp(patience, MAX_ANSWER);
  }

  /** Returns the server's URL. */
  public URI server() {
    return server;
  }

  /**
   * Calls a method.
   *
   * @param parameters any values that Jackson can serialize
   * @return the result; a null node if the server returns null
   * @throws JsonRpcException if the server returns an error
   * @throws IOException if there is no valid response
   */
  public JsonNode call(String method, Object... parameters) throws IOException {
    return result(method, post(request(new Call(method, parameters))));
  }

  /** One call in a batch: a method name and any values that Jackson can serialize. */
  public record Call(String method, Object... parameters) {}

  /**
   * Sends several calls in one batch request.
   *
   * @return the results, in the order of the calls
   * @throws JsonRpcException if any call returns an error; the others may have been executed
   * @throws IOException if there is no valid response
   */
  public List<JsonNode> call(List<Call> all) throws IOException {
    ArrayNode requests = JSON.createArrayNode();
    all.forEach(call -> requests.add(request(call)));
    JsonNode answers = post(requests);
    List<JsonNode> results = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      results.add(result(all.get(i).method(), answerTo(requests.get(i), answers)));
    }
    return results;
  }

  /** Parses a hex quantity; {@code source} names the server in the exception's message. */
  public static BigInteger quantity(JsonNode quantity, String source) throws IOException {
    String text = quantity.asText();
    if (!text.matches("0x[0-9a-fA-F]{1,64}")) {
      throw new IOException(source + " returned '" + text + "' instead of a number");
    }
    return new BigInteger(text.substring(2), 16);
  }

  /** A server may answer in another order. */
  private static JsonNode answerTo(JsonNode request, JsonNode answers) {
    for (JsonNode answer : answers) {
      if (answer.path("id").equals(request.path("id"))) {
        return answer;
      }
    }
    return MissingNode.getInstance();
  }

  private ObjectNode request(Call call) {
    ObjectNode request = JSON.createObjectNode();
    request.put("jsonrpc", "2.0").put("id", (int) calls.incrementAndGet());
    request.put("method", call.method()).set("params", JSON.valueToTree(call.parameters()));
    return request;
  }

  private JsonNode result(String method, JsonNode answer) throws IOException {
    JsonNode error = answer.path("error");
    if (error.isObject()) {
      throw new JsonRpcException(error.path("code").asInt(), error.path("message").asText());
    }
    if (!answer.has("result")) {
      throw new IOException(server + " responded to " + method + " with neither result nor error");
    }
    return answer.get("result");
  }

  /** Sends a raw request and returns the whole response. */
  public JsonNode post(JsonNode request) throws IOException {
    HttpRequest.Builder call =
        HttpRequest.newBuilder(server)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(request)));
    BoundedHttp.Answer answer = http.send(call);
    return read(answer.status(), answer.body());
  }

  private JsonNode read(int status, byte[] body) throws IOException {
    try {
      JsonNode answer = JSON.readTree(body);
      if (answer.isObject() || answer.isArray()) {
        return answer;
      }
    } catch (JacksonException e) {
      // Said below, with the status, which tells more.
    }
    throw new IOException(server + " returned status " + status + " without a JSON-RPC body");
  }
}
