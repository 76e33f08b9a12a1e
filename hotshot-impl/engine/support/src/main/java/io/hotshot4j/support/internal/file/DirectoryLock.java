package io.hotshot4j.support.internal.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Excludes every other holder of a lock file, in this JVM and in other processes. Thread-safe.
 *
 * <p>On POSIX systems, closing any channel of a file releases the process's lock on it, so a JVM
 * must not open a lock file that it holds. A second file with the suffix {@code .jvm} is therefore
 * locked first. The operating system may release that lock in the same way, but the JVM still knows
 * of it, across class loaders.
 */
public final class DirectoryLock implements Closeable {
  private final Path file;
  private final FileChannel guard;
  private final FileChannel lock;

  private DirectoryLock(Path file, FileChannel guard, FileChannel lock) {
    this.file = file;
    this.guard = guard;
    this.lock = lock;
  }

  /** Locks a file in an existing directory, or returns empty if someone holds it. */
  public static Optional<DirectoryLock> tryLock(Path directory, String name) throws IOException {
    Path file = directory.resolve(name);
    FileChannel guard = locked(guardOf(file));
    if (guard == null) {
      return Optional.empty();
    }
    FileChannel lock = null;
    try {
      lock = locked(file);
    } finally {
      if (lock == null) {
        guard.close();
      }
    }
    return lock == null ? Optional.empty() : Optional.of(new DirectoryLock(file, guard, lock));
  }

  private static @Nullable FileChannel locked(Path file) throws IOException {
    FileChannel channel =
        PrivateFiles.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    boolean isHeld = false;
    try {
      isHeld = channel.tryLock() != null;
      return isHeld ? channel : null;
    } catch (OverlappingFileLockException _) {
      return null;
    } finally {
      if (!isHeld) {
        channel.close();
      }
    }
  }

  private static Path guardOf(Path file) {
    return file.resolveSibling(file.getFileName() + ".jvm");
  }

  /**
   * Returns whether someone holds a lock. It needs no right to write, and creates nothing. A
   * simultaneous {@link #tryLock} may fail because of it.
   */
  public static boolean isHeld(Path directory, String name) throws IOException {
    Path file = directory.resolve(name);
    // Locks the .jvm guard file while probing the lock file, so that nobody in this JVM acquires
    // the lock meanwhile. On POSIX, closing the probe's channel would release that new holder's
    // lock.
    try (FileChannel guard = openIfPresent(guardOf(file))) {
      if (guard != null && guard.tryLock(0, Long.MAX_VALUE, true) == null) {
        return true;
      }
      try (FileChannel lock = openIfPresent(file)) {
        return lock != null && lock.tryLock(0, Long.MAX_VALUE, true) == null;
      }
    } catch (OverlappingFileLockException _) {
      return true;
    }
  }

  private static @Nullable FileChannel openIfPresent(Path file) throws IOException {
    return Files.exists(file) ? FileChannel.open(file, StandardOpenOption.READ) : null;
  }

  /**
   * Writes and syncs the lock's auxiliary {@code .jvm} file. On NTFS, this also makes earlier
   * creations, renames and deletions durable.
   */
  public void touch() throws IOException {
    guard.write(ByteBuffer.allocate(1), 0);
    guard.force(true);
  }

  /**
   * Deletes the lock's files. Use it only for a lock that is never needed again, because a second
   * holder can then acquire it.
   */
  void deleteFiles() throws IOException {
    Files.deleteIfExists(file);
    Files.deleteIfExists(guardOf(file));
  }

  /**
   * Releases the lock file, and then the {@code .jvm} guard file, which keeps other callers in this
   * JVM from opening the lock file while it is still locked.
   */
  @Override
  public void close() throws IOException {
    try (guard) {
      lock.close();
    }
  }
}
