package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Bytes;
import org.eclipse.jetty.util.Callback;

/** The connection to the reader of a stream. No method waits for the reader. */
interface StreamLine {
  /**
   * Sends a message.
   *
   * @param isLast whether none follows at once, for which this one would wait
   * @param done once the reader's side has taken it, or cannot any more; on any thread
   */
  void send(Bytes message, boolean isBinary, boolean isLast, Callback done);

  /** False if the line finds out by itself, without pings, that the reader has gone. */
  default boolean takesPings() {
    return true;
  }

  /** Asks for a sign of life, which adds to what was {@link #heard}. */
  void ping();

  /** How many bytes the reader has sent, ever. */
  long heard();

  /**
   * Ends the stream in order, and soon in any case.
   *
   * @param code a WebSocket status
   * @param reason why, at most 123 ASCII characters
   */
  void close(int code, String reason);

  /** Ends it at once. */
  void cutOff();
}
