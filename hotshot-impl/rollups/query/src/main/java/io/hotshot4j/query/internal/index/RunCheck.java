package io.hotshot4j.query.internal.index;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Verifies all checksums of one index file ({@link Run}). It does not map the file into memory, so
 * the index may delete the file meanwhile.
 */
public final class RunCheck {
  private static final int BUCKETS_PER_STEP = 1_024;

  private RunCheck() {}

  /**
   * Reads the whole index file that a manifest lists at {@code position}, and verifies its
   * checksums.
   *
   * @param betweenSteps is called after about each MiB
   * @throws DamagedIndexException if the file is missing, damaged or not the one that the manifest
   *     lists
   */
  public static void verify(
      Path directory, String name, Manifest manifest, int position, Runnable betweenSteps)
      throws IOException {
    Path path = RunFiles.path(directory, name, manifest.runs().get(position));
    try (FileChannel channel = FileChannel.open(path)) {
      ByteBuffer header = Run.readHeader(path, channel, manifest.key());
      if (!manifest.accepts(position, header.getLong(32))) {
        throw new DamagedIndexException(path.toString());
      }
      int buckets = (int) header.getLong(8);
      for (int from = 0; from < buckets; from += BUCKETS_PER_STEP) {
        verify(path, channel, buckets, from);
        betweenSteps.run();
      }
    } catch (NoSuchFileException e) {
      throw new DamagedIndexException(path.toString(), e);
    }
  }

  private static void verify(Path path, FileChannel channel, int buckets, int from)
      throws IOException {
    int count = Math.min(BUCKETS_PER_STEP, buckets - from);
    ByteBuffer lines =
        read(path, channel, (from + 1L) * Run.LINE_BYTES, (count + 1L) * Run.LINE_BYTES);
    long first = offset(lines, 0);
    ByteBuffer entries =
        read(path, channel, Run.entriesAt(buckets) + first, offset(lines, count) - first);
    ByteBuffer filter = Run.buffer(Run.FILTER_WORDS * Long.BYTES);
    for (int bucket = 0; bucket < count; bucket++) {
      long start = offset(lines, bucket) - first;
      long end = offset(lines, bucket + 1) - first;
      lines.get(bucket * Run.LINE_BYTES + Long.BYTES, filter.array());
      if (start > end
          || end > entries.limit()
          || Run.checksum(entries.array(), (int) start, (int) (end - start), filter)
              != lines.getInt(bucket * Run.LINE_BYTES)) {
        throw new DamagedIndexException(path.toString());
      }
    }
  }

  /**
   * Returns the offset in bytes of a bucket's first entry among the file's entries, as read from
   * the bucket directory {@code lines}.
   */
  private static long offset(ByteBuffer lines, int bucket) {
    return (lines.getLong(bucket * Run.LINE_BYTES) >>> Integer.SIZE) * Cursor.ENTRY_BYTES;
  }

  private static ByteBuffer read(Path path, FileChannel channel, long at, long length)
      throws IOException {
    if (length < 0
        || length > (long) BUCKETS_PER_STEP * Run.MAX_BUCKET_ENTRIES * Cursor.ENTRY_BYTES) {
      throw new DamagedIndexException(path.toString());
    }
    ByteBuffer bytes = Run.buffer((int) length);
    try {
      while (bytes.hasRemaining()) {
        if (channel.read(bytes, at + bytes.position()) < 0) {
          throw new EOFException();
        }
      }
      return bytes;
    } catch (ClosedChannelException e) {
      throw e; // An interrupt is no damage.
    } catch (IOException e) {
      throw new DamagedIndexException(path.toString(), e);
    }
  }
}
