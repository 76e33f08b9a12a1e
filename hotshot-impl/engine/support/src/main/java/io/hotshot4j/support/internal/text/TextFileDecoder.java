package io.hotshot4j.support.internal.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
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
   * @throws java.nio.charset.CharacterCodingException if the bytes are not valid text
   */
  public static String decode(byte[] bytes) throws IOException {
    StringWriter text = new StringWriter(bytes.length);
    try (Reader reader = reader(new ByteArrayInputStream(bytes))) {
      reader.transferTo(text);
    }
    return text.toString();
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

  /** Returns a reader that decodes like {@link #decode}, and throws on reaching invalid bytes. */
  public static Reader reader(InputStream bytes) {
    return new StrictTextReader(bytes);
  }

  /** Lists the first few of some items, for a message. */
  public static String some(List<?> items) {
    String first =
        String.join(", ", items.stream().limit(MAX_LISTED).map(Object::toString).toList());
    return items.size() > MAX_LISTED
        ? first + " and " + (items.size() - MAX_LISTED) + " more"
        : first;
  }
}
