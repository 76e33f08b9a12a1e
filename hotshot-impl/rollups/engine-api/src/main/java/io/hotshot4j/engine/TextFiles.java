package io.hotshot4j.engine;

import io.hotshot4j.support.internal.text.TextFileDecoder;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads the files that an operator shares with the execution client. */
final class TextFiles {
  private TextFiles() {}

  /** Returns the text of a file in UTF-8, or in UTF-16 with a byte order mark. */
  static String read(Path file, String what, int maxBytes) {
    try {
      return TextFileDecoder.read(file, maxBytes);
    } catch (IOException e) {
      String reason =
          e instanceof NoSuchFileException
              ? "no such file"
              : e instanceof AccessDeniedException ? "permission denied" : e.getMessage();
      throw new EngineException("cannot read the %s %s: %s".formatted(what, file, reason), e);
    }
  }
}
