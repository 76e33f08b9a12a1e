package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Bytes;
import org.eclipse.jetty.util.Callback;

/** The connection to a client that reads a block stream. No method waits for the client. */
interface StreamConnection {
  /**
   * Sends a message.
   *
   * @param isLast false if another message follows at once, so that this one may be buffered
   * @param done called on any thread once the message is written, or the write has failed
   */
  void send(Bytes message, boolean isBinary, boolean isLast, Callback done);

  /** Returns whether the client needs pings; false if the connection detects a dead peer itself. */
  default boolean takesPings() {
    return true;
  }

  /** Sends a ping, whose reply increases {@link #heard}. */
  void ping();

  /** Returns the total number of bytes received from the client. */
  long heard();

  /**
   * Closes the stream gracefully, or by force if that does not complete soon.
   *
   * @param code a WebSocket close code
   * @param reason the close reason, at most 123 ASCII characters
   */
  void close(int code, String reason);

  /** Drops the connection at once. */
  void cutOff();
}
