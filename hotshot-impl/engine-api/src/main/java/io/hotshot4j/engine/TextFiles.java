package io.hotshot4j.engine;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads the files that an operator shares with the execution client. */
final class TextFiles {
  private TextFiles() {}

  /** Returns the text of a file in UTF-8, or in UTF-16 with a byte order mark. */
  static String read(Path file, String what, int maxBytes) {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(maxBytes + 1);
    } catch (IOException e) {
      String reason =
          e instanceof NoSuchFileException
              ? "no such file"
              : e instanceof AccessDeniedException ? "permission denied" : e.getMessage();
      throw new EngineException("cannot read the %s %s: %s".formatted(what, file, reason), e);
    }
    if (bytes.length > maxBytes) {
      throw new EngineException(
          "the %s %s is larger than %d bytes".formatted(what, file, maxBytes));
    }
    boolean wide = bytes.length > 1 && (bytes[0] & 0xfe) == 0xfe;
    String text = new String(bytes, wide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
    return text.startsWith("\ufeff") ? text.substring(1) : text;
  }
}
