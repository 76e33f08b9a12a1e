package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.program.internal.http.ApiError;

/**
 * The close code and reason of a stream's WebSocket. For an API error, the code is 4000 plus the
 * HTTP status, and the reason is the error's code followed by its message.
 *
 * @param code the WebSocket close code
 * @param reason the close reason, truncated to fit
 */
record StreamEnd(int code, String reason) {
  /** The close code and reason that clients get when the node shuts down. */
  static final StreamEnd GOING_AWAY = new StreamEnd(1001, "the node is shutting down");

  private static final int PRIVATE_CODES = 4000;
  private static final int LONGEST = 123;

  static StreamEnd of(ApiError error) {
    ApiError.ErrorBody body = error.body();
    String reason = body.code() + ": " + body.message();
    return new StreamEnd(
        PRIVATE_CODES + body.status(),
        reason.length() <= LONGEST ? reason : reason.substring(0, LONGEST - 3) + "...");
  }

  void close(StreamConnection line) {
    line.close(code, reason);
  }
}
