package io.hotshot4j.node;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.support.internal.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The file that names a key which was generated in a data directory, and whose member has not had a
 * safety record yet. Such a key has signed nothing, so it may help to bootstrap a network.
 */
record NewKeyFile(Path path) {
  boolean exists() {
    return Files.exists(path);
  }

  void write(PublicKey key) throws IOException {
    DurableFiles.write(path, content(key));
  }

  boolean names(PublicKey key) throws IOException {
    try {
      return Arrays.equals(Files.readAllBytes(path), content(key));
    } catch (NoSuchFileException _) {
      return false;
    }
  }

  /** Deletes the file so that no loss of power brings it back. */
  void remove() throws IOException {
    Files.deleteIfExists(path);
    DurableFiles.syncDirectory(path.toAbsolutePath().resolveSibling("."));
  }

  private static byte[] content(PublicKey key) {
    return (key + "\n").getBytes(US_ASCII);
  }
}
