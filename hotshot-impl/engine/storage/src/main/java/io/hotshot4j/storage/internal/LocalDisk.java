package io.hotshot4j.storage.internal;

import io.hotshot4j.support.internal.file.DirectoryLock;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.file.PrivateFiles;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;

/**
 * A directory of the local file system, locked against every other process and storage.
 *
 * <p>Windows has rules of its own: a directory cannot be synced, a file that is open cannot be
 * replaced, and one that is being read can be neither renamed nor removed.
 */
public final class LocalDisk implements Disk {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(LocalDisk.class);
  private static final String LOCK = "LOCK";

  /**
   * The maximum number of bytes per channel read or write. The JDK copies a heap buffer through
   * direct memory of the same size and caches that per thread, so one large snapshot would occupy
   * its whole length permanently.
   */
  private static final int MAX_AT_ONCE = 256 << 10;

  private final Path directory;
  private final DirectoryLock lock;
  private final boolean windows;
  private final OpenFileWatch watch;

  /**
   * The file most recently opened under each name, which must be closed before it is replaced or
   * deleted. Used only on Windows, like the lock below, which excludes reads during renames and
   * deletions.
   */
  private final Map<String, StorageFile> opened = new ConcurrentHashMap<>();

  private final ReadWriteLock names = new ReentrantReadWriteLock();

  private LocalDisk(Path directory, DirectoryLock lock, boolean windows) {
    this.directory = directory;
    this.lock = lock;
    this.windows = windows;
    this.watch = new OpenFileWatch(directory, System::nanoTime);
  }

  /** Creates the directory if need be and locks it. */
  public static LocalDisk open(Path directory) throws IOException {
    boolean windows = !directory.getFileSystem().supportedFileAttributeViews().contains("posix");
    if (windows) {
      LOG.get()
          .warn(
              "storage on Windows is untested: after a power loss, make this member rejoin"
                  + " its network, because {} may have lost its latest files. To rejoin, use {} before its next start",
              directory,
              SettingName.REJOIN);
    }
    return open(directory, windows);
  }

  /**
   * Opens and locks a directory, applying the Windows restrictions if {@code windows} is set. They
   * are harmless on other systems.
   */
  static LocalDisk open(Path directory, boolean windows) throws IOException {
    try {
      // Create the directory durably: a node that found none after a power loss would start afresh,
      // and could sign twice.
      DurableFiles.createDirectories(directory);
      Optional<DirectoryLock> lock = DirectoryLock.tryLock(directory, LOCK);
      if (lock.isEmpty()) {
        throw new IOException(
            "storage directory "
                + directory
                + " is in use by another node, in this process or another one; stop that node or"
                + " give this one its own directory");
      }
      if (!PrivateFiles.restrictDirectory(directory)) {
        LOG.get()
            .warn(
                "cannot close {} to other users: give this node a directory that it owns, on a file"
                    + " system with permissions",
                directory);
      }
      return new LocalDisk(directory, lock.get(), windows);
    } catch (FileSystemException e) {
      throw new IOException(
          "storage directory "
              + directory
              + " cannot be used ("
              + FailureText.describe(e)
              + "); it must be a directory this process may write to",
          e);
    }
  }

  @Override
  public List<String> list() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> String.valueOf(file.getFileName())).sorted().toList();
    }
  }

  @Override
  public StorageFile create(String name) throws IOException {
    requireNoLoss();
    return remember(
        name,
        PrivateFiles.open(
            directory.resolve(name),
            StandardOpenOption.CREATE_NEW,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE));
  }

  @Override
  public StorageFile open(String name) throws IOException {
    return remember(
        name,
        FileChannel.open(
            directory.resolve(name), StandardOpenOption.READ, StandardOpenOption.WRITE));
  }

  private StorageFile remember(String name, FileChannel channel) {
    StorageFile file = new LocalFile(channel);
    if (windows) {
      opened.put(name, file);
    }
    return file;
  }

  @Override
  public void watch(String name) throws IOException {
    watch.add(name);
  }

  @Override
  public Optional<String> lostFiles() {
    return watch.check();
  }

  @Override
  public byte[] read(String name, long position, int length) throws IOException {
    if (!windows) {
      return read(directory.resolve(name), position, length);
    }
    names.readLock().lock();
    try {
      return read(directory.resolve(name), position, length);
    } finally {
      names.readLock().unlock();
    }
  }

  /**
   * Reads a range of bytes from a file. Avoids a {@code FileChannel}, which would be closed if the
   * reading thread were interrupted.
   */
  static byte[] read(Path path, long position, int length) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
      if (file.length() < position + length) {
        throw new IOException(path + " ends before offset " + (position + length));
      }
      byte[] bytes = new byte[length];
      file.seek(position);
      file.readFully(bytes);
      return bytes;
    }
  }

  @Override
  public void rename(String from, String to) throws IOException {
    change(
        to,
        () -> {
          Files.move(
              directory.resolve(from), directory.resolve(to), StandardCopyOption.ATOMIC_MOVE);
          StorageFile file = opened.remove(from);
          if (file != null) {
            opened.put(to, file);
          }
        });
  }

  @Override
  public void delete(String name) throws IOException {
    change(name, () -> Files.delete(directory.resolve(name)));
  }

  private interface Change {
    void run() throws IOException;
  }

  /**
   * Runs a rename or deletion that removes the file named {@code goes}. On Windows, it blocks reads
   * meanwhile and closes that file first.
   */
  private void change(String goes, Change change) throws IOException {
    requireNoLoss();
    watch.removeIf(goes::equals);
    if (!windows) {
      change.run();
      return;
    }
    names.writeLock().lock();
    try {
      StorageFile file = opened.remove(goes);
      if (file != null) {
        file.close();
      }
      change.run();
    } finally {
      names.writeLock().unlock();
    }
  }

  @Override
  public void syncDirectory() throws IOException {
    if (windows) {
      lock.touch();
    } else {
      DurableFiles.syncDirectory(directory);
    }
  }

  @Override
  public long freeBytes() {
    // Files.getFileStore would read the table of mounts each time, and can fail in a container.
    File place = new File(directory.toString());
    return place.getTotalSpace() == 0 ? Long.MAX_VALUE : place.getUsableSpace();
  }

  @Override
  public String describe(String name) {
    return directory.resolve(name).toString();
  }

  /**
   * Releases the lock. The lock file is not deleted, because two processes could then each lock a
   * different file of that name.
   */
  @Override
  public void close() throws IOException {
    watch.removeIf(_ -> true);
    lock.close();
  }

  private record LocalFile(FileChannel channel) implements StorageFile {
    @Override
    public long size() throws IOException {
      return channel.size();
    }

    @Override
    public void write(long position, ByteBuffer bytes) throws IOException {
      long at = position;
      int end = bytes.limit();
      while (bytes.position() < end) {
        bytes.limit(Math.min(end, bytes.position() + MAX_AT_ONCE));
        at += channel.write(bytes, at);
      }
    }

    /**
     * Syncs the file's data, including a changed size, but not its timestamps, which are not
     * needed.
     */
    @Override
    public void force() throws IOException {
      channel.force(false);
    }

    @Override
    public void read(long position, ByteBuffer into) throws IOException {
      long at = position;
      int end = into.limit();
      int count = 0;
      while (count >= 0 && into.position() < end) {
        into.limit(Math.min(end, into.position() + MAX_AT_ONCE));
        count = channel.read(into, at);
        at += count;
      }
      into.limit(end);
    }

    @Override
    public void truncate(long size) throws IOException {
      channel.truncate(size);
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
