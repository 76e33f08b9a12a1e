package io.hotshot4j.examples.common.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;

/**
 * Text that somebody wrote with an editor: UTF-8, or what a byte order mark says, which Windows
 * puts in front. Nothing is guessed: what is neither is refused, with its line.
 */
public final class UserText {
  /** What a byte order mark is once it is decoded. */
  public static final char MARK = '\uFEFF';

  private UserText() {}

  /**
   * The text without its byte order mark.
   *
   * @throws java.nio.charset.CharacterCodingException with a message that says what to do
   */
  public static String decode(byte[] bytes) throws IOException {
    StringWriter text = new StringWriter(bytes.length);
    try (Reader reader = reader(new ByteArrayInputStream(bytes))) {
      reader.transferTo(text);
    }
    return text.toString();
  }

  /** The same as it streams in: whoever reads it gets the exception where the fault is. */
  public static Reader reader(InputStream bytes) {
    return new UserReader(bytes);
  }
}
