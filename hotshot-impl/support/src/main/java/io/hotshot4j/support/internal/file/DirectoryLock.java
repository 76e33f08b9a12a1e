package io.hotshot4j.support.internal.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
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
  private final FileChannel guard;
  private final FileChannel lock;

  private DirectoryLock(FileChannel guard, FileChannel lock) {
    this.guard = guard;
    this.lock = lock;
  }

  /** Locks a file in an existing directory, or returns empty if someone holds it. */
  public static Optional<DirectoryLock> tryLock(Path directory, String name) throws IOException {
    FileChannel guard = locked(directory.resolve(name + ".jvm"));
    if (guard == null) {
      return Optional.empty();
    }
    FileChannel lock = null;
    try {
      lock = locked(directory.resolve(name));
    } finally {
      if (lock == null) {
        guard.close();
      }
    }
    return lock == null ? Optional.empty() : Optional.of(new DirectoryLock(guard, lock));
  }

  private static @Nullable FileChannel locked(Path file) throws IOException {
    FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    boolean isHeld = false;
    try {
      isHeld = channel.tryLock() != null;
      return isHeld ? channel : null;
    } catch (OverlappingFileLockException e) {
      return null;
    } finally {
      if (!isHeld) {
        channel.close();
      }
    }
  }

  /** Releases the guard last, so that no other holder in this JVM opens the file too early. */
  @Override
  public void close() throws IOException {
    try (guard) {
      lock.close();
    }
  }
}
