package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.support.internal.file.PrivateFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The open file of an {@link AcceptedLog}. Detects changes by other programs. It is not
 * memory-mapped: a thread that waits for a page of a mapping keeps the whole JVM from collecting
 * garbage. Not thread-safe.
 */
final class AcceptedFile implements Closeable {
  private static final int PAGE_BYTES = 4096;

  /** Opens a file for reading and writing, and creates it if it is missing. */
  interface Opener {
    Opener DISK =
        path ->
            PrivateFiles.open(
                path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);

    FileChannel open(Path path) throws IOException;
  }

  private final Path path;
  private final FileChannel channel;
  private final @Nullable Object identity;
  private FileTime modified;

  AcceptedFile(Path path, Opener opener) throws IOException {
    this.path = path;
    this.channel = opener.open(path);
    try {
      BasicFileAttributes now = Files.readAttributes(path, BasicFileAttributes.class);
      identity = now.fileKey();
      modified = now.lastModifiedTime();
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  long size() throws IOException {
    return channel.size();
  }

  /** Returns whether the path still names this file, and it is unmodified since {@link #seal}. */
  boolean isUnchanged(long size) throws IOException {
    FileTime before = modified;
    return seal(size) && modified.equals(before);
  }

  /**
   * Records the modification time after a series of writes. Returns whether the path still names
   * this open file, and it has the expected size.
   */
  boolean seal(long size) throws IOException {
    try {
      BasicFileAttributes now = Files.readAttributes(path, BasicFileAttributes.class);
      modified = now.lastModifiedTime();
      return Objects.equals(identity, now.fileKey()) && now.size() == size && channel.isOpen();
    } catch (NoSuchFileException _) {
      return false;
    }
  }

  void write(ByteBuffer source, long at) throws IOException {
    for (long next = at; source.hasRemaining(); ) {
      next += channel.write(source, next);
    }
  }

  void truncate(long size) throws IOException {
    channel.truncate(size);
  }

  /** Returns whether the channel is open. Interrupting a thread that uses it closes it. */
  boolean isOpen() {
    return channel.isOpen();
  }

  ByteBuffer read(ByteBuffer target, long at) throws IOException {
    return read(channel, target, at);
  }

  /**
   * Fills a buffer from its start to its limit or the end of the file, and flips it. Pages that the
   * disk cannot read are returned as zeros, but it throws if a whole {@link AcceptedSegment} is
   * unreadable.
   */
  static ByteBuffer read(FileChannel in, ByteBuffer target, long at) throws IOException {
    try {
      fill(in, target, at);
    } catch (ClosedChannelException e) {
      throw e;
    } catch (IOException e) {
      int end = (int) Math.max(0, Math.min(target.limit(), in.size() - at));
      int unreadable = 0;
      for (int from = target.position(); from < end; from = target.limit()) {
        target.limit((int) Math.min(end, from + PAGE_BYTES - (at + from) % PAGE_BYTES));
        unreadable += fillOrZero(in, target.position(from), at);
      }
      if (unreadable == AcceptedSegment.BYTES) {
        throw e;
      }
    }
    return target.flip();
  }

  /** Fills the buffer, with zeros where reading fails, and returns the number of those zeros. */
  private static int fillOrZero(FileChannel in, ByteBuffer target, long at) throws IOException {
    try {
      fill(in, target, at);
      return 0;
    } catch (ClosedChannelException e) {
      throw e;
    } catch (IOException _) {
      int missing = target.remaining();
      target.put(new byte[missing]);
      return missing;
    }
  }

  private static void fill(FileChannel in, ByteBuffer target, long at) throws IOException {
    while (target.hasRemaining() && in.read(target, at + target.position()) >= 0) {
      // Until it is full or the file ends.
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
