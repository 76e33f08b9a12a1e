package io.hotshot4j.engine.scripted;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An HTTP answer. A hook may change its JSON in place.
 *
 * @param httpStatus 0 closes the connection without an answer
 * @param text sent in place of the JSON
 * @param missingBytes how many more bytes the header promises than the body has
 */
public record Answer(int httpStatus, JsonNode json, @Nullable String text, int missingBytes) {
  public static Answer result(Call call, JsonNode result) {
    return new Answer(200, envelope(call).set("result", result), null, 0);
  }

  public static Answer error(Call call, int code, String message) {
    ObjectNode json = envelope(call);
    json.putObject("error").put("code", code).put("message", message);
    return new Answer(200, json, null, 0);
  }

  /** A status for a new payload or a fork choice, whichever the call is. */
  public static Answer status(Call call, String status) {
    return result(
        call,
        call.is("forkchoiceUpdated")
            ? EngineMethods.chosen(status, null, null)
            : EngineMethods.status(status, null, status.startsWith("INVALID") ? "scripted" : null));
  }

  public static Answer http(int status, String body) {
    return new Answer(status, MissingNode.getInstance(), body, 0);
  }

  public static Answer none() {
    return http(0, "");
  }

  /** The same answer, with the connection closed halfway through the body. */
  public Answer cutShort() {
    String body = body();
    int half = body.length() / 2;
    return new Answer(httpStatus, MissingNode.getInstance(), body.substring(0, half), half);
  }

  public JsonNode result() {
    return json.path("result");
  }

  public String body() {
    return text != null ? text : json.toString();
  }

  private static ObjectNode envelope(Call call) {
    return Json.object().put("jsonrpc", "2.0").set("id", call.id());
  }
}
