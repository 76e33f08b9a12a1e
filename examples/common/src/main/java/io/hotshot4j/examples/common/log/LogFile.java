package io.hotshot4j.examples.common.log;

import java.nio.file.Path;

/**
 * A file for the log. When it is full it becomes {@code FILE.1}, the one before {@code FILE.2}, and
 * so on.
 *
 * @param path of the file that is written
 * @param bytes after which the next one begins
 * @param kept how many full ones stay
 */
public record LogFile(Path path, long bytes, int kept) {
  /** Logback would take a % for the beginning of a pattern. */
  public LogFile {
    if (path.toAbsolutePath().toString().contains("%")) {
      throw new IllegalArgumentException("the name has a %");
    }
  }
}
