package io.hotshot4j.support.internal.file;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.UUID;

/**
 * File operations that survive a power loss once the call has returned. A crash before that leaves
 * the old content or the new, never a part. Only the owner can read what they create, except with
 * {@link #writePublic}.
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
  public static void write(Path file, byte[] content) throws IOException {
    write(file, out -> out.write(content));
  }

  /** Creates or replaces a file. If {@code content} throws, the file stays as it was. */
  public static void write(Path file, Content content) throws IOException {
    writeVia(uniqueDraft(file), file, content);
  }

  /** Creates or replaces a file that is meant for others, with the permissions of the umask. */
  public static void writePublic(Path file, byte[] content) throws IOException {
    try (Draft written = new Draft(uniqueDraft(file), out -> out.write(content), true)) {
      rename(written.path, file);
    }
  }

  /**
   * Like {@link #write}, for a file with a single writer. Its temporary file is always {@code
   * NAME.new}, so that those of killed processes do not accumulate.
   */
  public static void rewrite(Path file, Content content) throws IOException {
    Path draft = file.resolveSibling(file.getFileName() + ".new");
    if (Files.isRegularFile(draft)) {
      Files.delete(draft);
    }
    writeVia(draft, file, content);
  }

  static void writeVia(Path draft, Path file, Content content) throws IOException {
    try (Draft written = new Draft(draft, content, false)) {
      rename(written.path, file);
    }
  }

  /**
   * Creates a file that only its owner can read.
   *
   * @throws FileAlreadyExistsException if the name is taken, even by a concurrent call
   */
  public static void createPrivate(Path file, byte[] content) throws IOException {
    if (Files.exists(file)) {
      throw new FileAlreadyExistsException(file.toString());
    }
    try (Draft draft = new Draft(uniqueDraft(file), out -> out.write(content), false)) {
      try {
        // Publishes the file with a hard link, which fails if the name is taken, whereas a rename
        // would replace the file.
        Files.createLink(file, draft.path);
      } catch (FileAlreadyExistsException e) {
        throw e;
      } catch (UnsupportedOperationException | FileSystemException _) {
        // Falls back to a move: network shares and USB sticks have no hard links, and each reports
        // that with a different exception.
        moveUnlessTaken(draft.path, file);
      }
    }
    syncDirectory(parentOf(file));
  }

  /**
   * Moves a temporary file to its final name, or fails if that name is taken. A lock excludes other
   * writers between the check and the move.
   */
  static void moveUnlessTaken(Path draft, Path file) throws IOException {
    DirectoryLock lock =
        DirectoryLock.tryLock(parentOf(file), "." + file.getFileName() + ".lock")
            .orElseThrow(() -> new FileAlreadyExistsException(file.toString()));
    try (lock) {
      try {
        Files.move(draft, file);
      } finally {
        lock.deleteFiles();
      }
    }
  }

  private static Path uniqueDraft(Path file) {
    return file.resolveSibling("." + UUID.randomUUID() + ".new");
  }

  /** A durable new file, which is deleted on closing unless it has been renamed. */
  private static final class Draft implements AutoCloseable {
    final Path path;

    Draft(Path path, Content content, boolean isPublic) throws IOException {
      this.path = path;
      OpenOption[] options = {StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE};
      FileChannel channel =
          isPublic ? FileChannel.open(path, options) : PrivateFiles.open(path, options);
      try (channel) {
        OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel), 64 << 10);
        content.writeTo(out);
        out.flush();
        channel.force(true);
      } catch (IOException | RuntimeException e) {
        close();
        throw e;
      }
    }

    @Override
    public void close() throws IOException {
      Files.deleteIfExists(path);
    }
  }

  /** Renames a file or directory whose content is durable already, replacing any such file. */
  public static void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    syncDirectory(parentOf(to));
  }

  /**
   * Creates a directory and its missing parents. The parents get the permissions of the umask,
   * because other users' directories may follow in them.
   */
  public static void createDirectories(Path directory) throws IOException {
    createDirectories(directory, PrivateFiles.attributes(directory, "rwx------"));
  }

  private static void createDirectories(Path directory, FileAttribute<?>[] attributes)
      throws IOException {
    Path parent = directory.toAbsolutePath().getParent();
    if (parent != null && !Files.isDirectory(directory)) {
      createDirectories(parent, new FileAttribute<?>[0]);
      Files.createDirectories(directory, attributes);
      syncDirectory(parent);
    }
  }

  /** Makes the names in a directory durable. Windows cannot do that, so there it does nothing. */
  public static void syncDirectory(Path directory) throws IOException {
    if (PrivateFiles.isPosix(directory)) {
      try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
        channel.force(true);
      }
    }
  }

  private static Path parentOf(Path file) {
    return file.toAbsolutePath().resolveSibling("");
  }
}
