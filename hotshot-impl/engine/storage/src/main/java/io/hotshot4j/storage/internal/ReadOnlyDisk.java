package io.hotshot4j.storage.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of a directory that may be in use. New files go to a temporary directory, and
 * writes to existing files are dropped. Recovery only writes back bytes that it has read from them,
 * so its result is the same.
 */
public final class ReadOnlyDisk implements Disk {
  private final Path directory;

  // Guarded by this.
  private final Set<String> made = new HashSet<>();
  private final Set<String> deleted = new HashSet<>();
  private @Nullable Path elsewhere;
  private @Nullable LocalDisk scratch;

  /** Creates a view of an existing directory. */
  public ReadOnlyDisk(Path directory) throws IOException {
    this.directory = directory;
    if (!Files.isDirectory(directory)) {
      throw new NoSuchFileException(directory.toString(), null, "there is no such directory");
    }
  }

  @Override
  public synchronized List<String> list() throws IOException {
    Set<String> names = new TreeSet<>(made);
    try (Stream<Path> files = Files.list(directory)) {
      files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> !deleted.contains(name))
          .forEach(names::add);
    }
    return List.copyOf(names);
  }

  @Override
  public synchronized StorageFile create(String name) throws IOException {
    StorageFile file = scratch().create(name);
    made.add(name);
    return file;
  }

  @Override
  public synchronized StorageFile open(String name) throws IOException {
    return made.contains(name)
        ? scratch().open(name)
        : new Unchanged(FileChannel.open(directory.resolve(name), StandardOpenOption.READ));
  }

  @Override
  public byte[] read(String name, long position, int length) throws IOException {
    synchronized (this) {
      if (made.contains(name)) {
        return scratch().read(name, position, length);
      }
    }
    return LocalDisk.read(directory.resolve(name), position, length);
  }

  @Override
  public synchronized void rename(String from, String to) throws IOException {
    if (!made.remove(from)) {
      throw new IOException(describe(from) + " is opened read-only and cannot be renamed");
    }
    scratch().rename(from, to);
    made.add(to);
  }

  @Override
  public synchronized void delete(String name) throws IOException {
    if (made.remove(name)) {
      scratch().delete(name);
    }
    deleted.add(name);
  }

  @Override
  public void syncDirectory() {}

  @Override
  public String describe(String name) {
    return directory.resolve(name).toString();
  }

  private LocalDisk scratch() throws IOException {
    LocalDisk disk = scratch;
    if (disk == null) {
      Path made = Files.createTempDirectory("hotshot4j-view");
      disk = LocalDisk.open(made);
      elsewhere = made;
      scratch = disk;
    }
    return disk;
  }

  @Override
  public synchronized void close() throws IOException {
    if (scratch != null && elsewhere != null) {
      scratch.close();
      scratch = null;
      try (Stream<Path> files = Files.list(elsewhere)) {
        for (Path file : files.toList()) {
          Files.delete(file);
        }
      }
      Files.delete(elsewhere);
    }
  }

  /**
   * A file that is never modified: writes are dropped, and a truncation only changes the size that
   * this object reports.
   */
  private static final class Unchanged implements StorageFile {
    private final FileChannel channel;
    private long max = Long.MAX_VALUE;

    Unchanged(FileChannel channel) {
      this.channel = channel;
    }

    @Override
    public long size() throws IOException {
      return Math.min(max, channel.size());
    }

    @Override
    public void write(long position, ByteBuffer bytes) {
      bytes.position(bytes.limit());
    }

    @Override
    public void force() {}

    @Override
    public void read(long position, ByteBuffer into) throws IOException {
      int count = 0;
      for (long at = position; count >= 0 && into.hasRemaining(); at += count) {
        count = channel.read(into, at);
      }
    }

    @Override
    public void truncate(long size) {
      max = size;
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
