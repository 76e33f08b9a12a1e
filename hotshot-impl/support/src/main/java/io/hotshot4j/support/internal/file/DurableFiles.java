package io.hotshot4j.support.internal.file;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.Set;
import java.util.UUID;

/**
 * Changes to files that survive a loss of power once the call has returned. A crash before that
 * leaves the old content or the new, never a part.
 */
public final class DurableFiles {
  private DurableFiles() {}

  /** Writes the content of a file. */
  @FunctionalInterface
  public interface Content {
    /** Writes to a buffered stream, which it must not close. */
    void writeTo(OutputStream out) throws IOException;
  }

  /** Creates or replaces a file. */
  public static void write(Path file, byte[] content, FileAttribute<?>... attributes)
      throws IOException {
    write(file, out -> out.write(content), attributes);
  }

  /** Creates or replaces a file. If the content fails, the file stays as it was. */
  public static void write(Path file, Content content, FileAttribute<?>... attributes)
      throws IOException {
    writeVia(file.resolveSibling("." + UUID.randomUUID() + ".new"), file, content, attributes);
  }

  static void writeVia(Path draft, Path file, Content content, FileAttribute<?>... attributes)
      throws IOException {
    try {
      try (FileChannel channel =
          FileChannel.open(
              draft, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), attributes)) {
        OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel));
        content.writeTo(out);
        out.flush();
        channel.force(true);
      }
      rename(draft, file);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /** Renames a file or directory whose content is durable already, replacing any such file. */
  public static void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    syncDirectory(to.toAbsolutePath().resolveSibling(""));
  }

  /** Creates a directory and its missing parents. */
  public static void createDirectories(Path directory) throws IOException {
    Path parent = directory.toAbsolutePath().getParent();
    if (parent != null && !Files.isDirectory(directory)) {
      createDirectories(parent);
      Files.createDirectories(directory);
      syncDirectory(parent);
    }
  }

  /** Makes the names in a directory durable. Windows cannot do that, so there it does nothing. */
  public static void syncDirectory(Path directory) throws IOException {
    if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
        channel.force(true);
      }
    }
  }
}
