package io.hotshot4j.examples.sequencer.state;

import io.hotshot4j.examples.common.file.FileFaults;
import io.hotshot4j.examples.sequencer.node.SequencerException;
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
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;

/** Creates files atomically. */
public final class NewFile {
  /** Writes the content. */
  public interface Content<T> {
    /** To a stream that stays open. */
    T writeTo(OutputStream out) throws IOException;
  }

  private NewFile() {}

  /**
   * Durably writes a file that only its owner can read. Starts over if a block that belongs in the
   * file is pruned in the meantime.
   *
   * @throws SequencerException if the file exists or cannot be written
   */
  public static <T> T write(Path file, Content<T> content) {
    if (Files.isDirectory(file)) {
      throw new SequencerException(file + " is a directory: specify a new file in it");
    }
    Optional<String> obstacle = FileFaults.obstacle(file.toAbsolutePath());
    if (obstacle.isPresent()) {
      throw new SequencerException("cannot write " + file + ": " + obstacle.get());
    }
    if (Files.exists(file)) {
      throw new SequencerException(file + " already exists: specify a new file");
    }
    Path parent = file.toAbsolutePath().getParent();
    if (parent != null && !Files.isDirectory(parent)) {
      // Not made here: where it is missing, a disk may be that is not mounted.
      throw new SequencerException("cannot write " + file + ": there is no directory " + parent);
    }
    Path unfinished = file.resolveSibling(file.getFileName() + ".new");
    return BlockGoneException.retry(() -> write(file, unfinished, content));
  }

  private static <T> T write(Path file, Path unfinished, Content<T> content) {
    try {
      Files.deleteIfExists(unfinished);
      T result;
      try (FileChannel channel =
              FileChannel.open(
                  unfinished,
                  Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                  ownersOnly(file));
          OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel), 1 << 20)) {
        result = content.writeTo(out);
        out.flush();
        channel.force(true);
      } catch (IOException | RuntimeException e) {
        Files.deleteIfExists(unfinished);
        throw e;
      }
      Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
      return result;
    } catch (IOException e) {
      throw new SequencerException("cannot write " + file + ": " + e, e);
    }
  }

  private static FileAttribute<?>[] ownersOnly(Path file) {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
        }
        : new FileAttribute<?>[0];
  }
}
