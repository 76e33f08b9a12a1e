package io.hotshot4j.support.internal.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Creates a file that a user has named, and that may contain secrets. */
public final class OwnerOnlyFileCreator {
  private OwnerOnlyFileCreator() {}

  /**
   * Durably writes a file that only its owner can read.
   *
   * @throws IOException with a message for the user, if the file exists or cannot be written
   */
  public static void write(Path file, DurableFiles.Content content) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(file + " is a directory: specify a new file in it");
    }
    Optional<String> obstacle = UnmountedDiskDetector.obstacle(file.toAbsolutePath());
    if (obstacle.isPresent()) {
      throw new IOException("cannot write " + file + ": " + obstacle.get());
    }
    if (Files.exists(file)) {
      throw new IOException(file + " already exists: specify a new file");
    }
    Path parent = file.toAbsolutePath().getParent();
    if (parent != null && !Files.isDirectory(parent)) {
      // Do not create the parent directory, because it may belong on a disk that is not mounted.
      throw new IOException("cannot write " + file + ": there is no directory " + parent);
    }
    // The temporary file has a fixed name, so that the next attempt removes a large one left by a
    // killed process.
    Path draft = file.resolveSibling(file.getFileName() + ".new");
    try {
      Files.deleteIfExists(draft);
      DurableFiles.writeVia(draft, file, content);
    } catch (IOException e) {
      throw new IOException("cannot write " + file + ": " + e.getMessage(), e);
    }
  }
}
