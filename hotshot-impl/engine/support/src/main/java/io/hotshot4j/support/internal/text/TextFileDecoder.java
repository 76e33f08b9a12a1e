package io.hotshot4j.support.internal.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Decodes files written in a text editor: UTF-8, or the encoding that a byte order mark indicates.
 * Other encodings are never guessed; they cause an error with a line number.
 */
public final class TextFileDecoder {
  /** The decoded byte order mark. */
  public static final char MARK = '\uFEFF';

  private static final int MAX_LISTED = 10;

  private TextFileDecoder() {}

  /**
   * Returns the text without its byte order mark.
   *
   * @throws CharacterCodingException if the bytes are not valid text
   */
  public static String decode(byte[] bytes) throws IOException {
    Charset charset =
        switch (bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar()) {
          case 0xfeff -> StandardCharsets.UTF_16BE;
          case 0xfffe -> StandardCharsets.UTF_16LE;
          default -> StandardCharsets.UTF_8;
        };
    CharBuffer decoded = CharBuffer.allocate(bytes.length);
    CoderResult result = charset.newDecoder().decode(ByteBuffer.wrap(bytes), decoded, true);
    String text = decoded.flip().toString();
    // Real text has no NUL, but UTF-16 without a byte order mark would decode that way.
    int nul = charset.equals(StandardCharsets.UTF_8) ? text.indexOf(0) : -1;
    if (nul >= 0 || result.isError()) {
      throw new Undecodable(charset, nul >= 0 ? text.substring(0, nul) : text);
    }
    return text.indexOf(MARK) == 0 ? text.substring(1) : text;
  }

  /** Reads and decodes a file, which may be a pipe, unless it is longer than a limit. */
  public static String read(Path file, int maxBytes) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(maxBytes + 1);
      if (bytes.length > maxBytes) {
        throw new IOException("it is longer than " + maxBytes + " bytes");
      }
      return decode(bytes);
    }
  }

  /** Lists the first few of some items, for a message. */
  public static String some(List<?> items) {
    String first =
        String.join(", ", items.stream().limit(MAX_LISTED).map(Object::toString).toList());
    return items.size() > MAX_LISTED
        ? first + " and " + (items.size() - MAX_LISTED) + " more"
        : first;
  }

  private static final class Undecodable extends CharacterCodingException {
    private static final long serialVersionUID = 1L;

    private final String message;

    Undecodable(Charset charset, String before) {
      long line = (before + ".").lines().count();
      message = "line " + line + " is not " + charset + ": save the file as UTF-8";
    }

    @Override
    public String getMessage() {
      return message;
    }

    @Override
    public String toString() {
      return message;
    }
  }
}
