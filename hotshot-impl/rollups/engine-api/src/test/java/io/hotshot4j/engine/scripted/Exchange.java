package io.hotshot4j.engine.scripted;

import tools.jackson.databind.JsonNode;

/** An entry in a client's log: a call and its answer. */
public record Exchange(Call call, Answer answer) {
  /** The status of a new payload or a fork choice, or an empty string. */
  public String status() {
    JsonNode result = answer.result();
    return (result.has("payloadStatus") ? result.path("payloadStatus") : result)
        .path("status")
        .asString("");
  }

  @Override
  public String toString() {
    return call.method() + " " + status() + answer.json().path("error");
  }
}
