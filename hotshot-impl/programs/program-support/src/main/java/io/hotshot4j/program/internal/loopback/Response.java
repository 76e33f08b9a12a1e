package io.hotshot4j.program.internal.loopback;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Optional;

/**
 * A minimally parsed HTTP response, for generating load. A general client would take a large part
 * of the CPU that it shares with the servers.
 *
 * @param body one character for each byte
 */
public record Response(int status, String body) {
  private static final String LENGTH = "\r\ncontent-length:";
  private static final int STATUS_AT = "HTTP/1.1 ".length();

  /**
   * Parses the HTTP response in the bytes before a buffer's position, or returns empty if it is
   * still incomplete.
   */
  public static Optional<Response> parse(ByteBuffer received) {
    String text = new String(received.array(), 0, received.position(), ISO_8859_1);
    int headEnd = text.indexOf("\r\n\r\n");
    if (headEnd < 0) {
      return Optional.empty();
    }
    String head = text.substring(0, headEnd + 2).toLowerCase(Locale.ROOT);
    int status = Integer.parseInt(head, STATUS_AT, STATUS_AT + 3, 10);
    String rest = text.substring(headEnd + 4);
    int at = head.indexOf(LENGTH);
    if (at < 0) {
      return unchunked(rest).map(body -> new Response(status, body));
    }
    int length =
        Integer.parseInt(head.substring(at + LENGTH.length(), head.indexOf('\r', at + 2)).trim());
    return rest.length() < length ? Optional.empty() : Optional.of(new Response(status, rest));
  }

  private static Optional<String> unchunked(String chunks) {
    StringBuilder body = new StringBuilder();
    for (int at = 0, end; (end = chunks.indexOf("\r\n", at)) >= 0; ) {
      int length = Integer.parseInt(chunks, at, end, 16);
      at = end + 2 + length + 2;
      if (at > chunks.length()) {
        break;
      }
      if (length == 0) {
        return Optional.of(body.toString());
      }
      body.append(chunks, end + 2, end + 2 + length);
    }
    return Optional.empty();
  }
}
