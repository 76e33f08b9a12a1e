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
import java.util.regex.Pattern;

/**
 * Calls a JSON-RPC server over persistent HTTP connections. Hosted providers put an API key in the
 * URL, so errors show only its scheme, host and port, even if the server quotes more. Thread-safe.
 */
public final class JsonRpcClient {
  /** Longest answer that is read. */
  private static final int MAX_ANSWER = 16 << 20;

  private static final Pattern QUANTITY = Pattern.compile("0x[0-9a-fA-F]{1,64}");
  private static final ObjectMapper JSON = new ObjectMapper();

  private final URI url;
  private final UrlSecrets secrets;
  private final BoundedHttp http;
  private final AtomicLong calls = new AtomicLong();

  /** Creates a client; {@code patience} is the timeout for connecting and for a response. */
  public JsonRpcClient(URI server, Duration patience) {
    this.url = server;
    this.secrets = new UrlSecrets(server);
    this.http = new BoundedHttp(patience, MAX_ANSWER);
  }

  /** Returns the scheme, host and port of the server's URL, which are safe to print. */
  public URI server() {
    return secrets.origin();
  }

  @Override
  public String toString() {
    return server().toString();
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
    if (!QUANTITY.matcher(text).matches()) {
      throw new IOException(source + " returned something other than a hex number");
    }
    return new BigInteger(text.substring(2), 16);
  }

  /** A server may answer in another order. */
  private static JsonNode answerTo(JsonNode request, JsonNode answers) {
    if (answers.has("error")) {
      return answers; // The server refused the whole batch.
    }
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
      throw new JsonRpcException(
          error.path("code").asInt(), error.path("message").asText(), error.path("data"));
    }
    if (!answer.has("result")) {
      throw new IOException(
          server() + " responded to " + method + " with neither result nor error");
    }
    return answer.get("result");
  }

  /** Sends a raw request and returns the whole response. */
  public JsonNode post(JsonNode request) throws IOException {
    BoundedHttp.Answer answer = send(JSON.writeValueAsBytes(request));
    JsonNode response = read(answer.status(), answer.body());
    for (JsonNode each : response.isArray() ? response : List.of(response)) {
      if (each instanceof ObjectNode object && object.has("error")) {
        object.set("error", secrets.hide(object.path("error")));
      }
    }
    return response;
  }

  private BoundedHttp.Answer send(byte[] body) throws IOException {
    try {
      return http.send(
          HttpRequest.newBuilder(url)
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofByteArray(body)));
    } catch (IOException e) {
      throw secrets.hide(e);
    } catch (IllegalArgumentException e) {
      // The JDK's answer to an unusable URL or response header, which it quotes.
      throw secrets.hide(new IOException("cannot call " + server() + ": " + e.getMessage()));
    }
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
    throw new IOException(server() + " returned status " + status + " without a JSON-RPC body");
  }
}
