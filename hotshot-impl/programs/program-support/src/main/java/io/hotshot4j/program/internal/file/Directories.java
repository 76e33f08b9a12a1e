package io.hotshot4j.program.internal.file;

import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.file.PrivateFiles;
import io.hotshot4j.support.internal.file.UnmountedDiskDetector;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Creates directories. */
public final class Directories {
  private Directories() {}

  /**
   * Creates a node's data directory. Throws if the path seems to belong to a disk that is not
   * mounted, so that an empty directory does not take the place of the real one.
   */
  public static void createForState(Path directory) throws IOException {
    if (!holdsState(directory)) {
      UnmountedDiskDetector.SYSTEM.requireMounted(directory);
    }
    DurableFiles.createDirectories(directory);
    PrivateFiles.restrictDirectory(directory, "outbox.");
  }

  /** Stores one line in a file of a data directory, or throws {@link IllegalArgumentException}. */
  public static void storeLine(Path file, String line) {
    try {
      createForState(file.resolveSibling(""));
      DurableFiles.write(file, (line + "\n").getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "cannot write " + file + ": " + FailureText.describe(e), e);
    }
  }

  /** Returns whether two paths lead to the same directory, as far as that can be found out. */
  public static boolean isSame(Path one, Path other) {
    try {
      return Files.isSameFile(one, other);
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * Returns whether a directory holds the key or state of a sequencer, or of an L2 adaptor (the
   * program that connects a rollup's node to sequencers and L1).
   */
  public static boolean holdsState(Path directory) {
    return Stream.of("key.pem", "consensus", "accepted.log", "outbox.log")
        .anyMatch(name -> Files.exists(directory.resolve(name), LinkOption.NOFOLLOW_LINKS));
  }
}
