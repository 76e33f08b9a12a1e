package io.hotshot4j.query.internal.db;

import io.hotshot4j.query.QueryException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a directory from being opened twice. A second {@link FileIndex} would miss the entries of
 * the first, and delete its new files. Thread-safe.
 */
final class DirectoryLock implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DirectoryLock.class);

  /** Asked before the file is opened, because closing any channel frees the process's lock. */
  private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

  private final Path file;
  private final FileChannel channel;

  private DirectoryLock(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
  }

  /**
   * Locks a directory that exists.
   *
   * @throws QueryException if it is locked already
   */
  static DirectoryLock take(Path directory) throws IOException {
    Path file = directory.toRealPath().resolve("chain.lock");
    if (!HELD.add(file)) {
      throw inUse(directory, "this");
    }
    FileChannel channel = null;
    try {
      channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      if (channel.tryLock() == null) {
        throw inUse(directory, "another");
      }
      return new DirectoryLock(file, channel);
    } catch (IOException | RuntimeException e) {
      if (channel == null) {
        HELD.remove(file);
      } else {
        new DirectoryLock(file, channel).close();
      }
      throw e;
    }
  }

  private static QueryException inUse(Path directory, String process) {
    return new QueryException(
        ("the query database in %s is already open in %s process; close it there first, or use"
                + " another directory")
            .formatted(directory, process));
  }

  @Override
  public synchronized void close() {
    if (channel.isOpen()) {
      try {
        channel.close();
      } catch (IOException e) {
        LOG.debug("cannot close {}: {}", file, e.toString());
      }
      HELD.remove(file);
    }
  }
}
