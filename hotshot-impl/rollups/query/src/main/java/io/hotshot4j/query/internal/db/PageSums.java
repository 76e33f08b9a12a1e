package io.hotshot4j.query.internal.db;

import io.hotshot4j.support.internal.file.PrivateFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.zip.CRC32C;

/**
 * Keeps checksums of an SQLite file, whose pages have none, in a second file beside it. After a
 * header, that file has a CRC-32C for each 4 KiB block of the database, or 0 where that is not
 * known yet. Not thread-safe.
 *
 * <p>Closing any descriptor of the database releases SQLite's POSIX locks on it. So a process that
 * uses the database must close this after its last connection.
 */
final class PageSums implements AutoCloseable {
  static final String DATABASE = "chain.sqlite";
  static final String LOG = DATABASE + "-wal";
  static final String NAME = "chain.sums";
  static final int BLOCK_BYTES = 4096;

  /** The number of 4 KiB blocks that one call of {@link #mismatches} reads. */
  static final int STEP = 256;

  private static final int HEADER_BYTES = 2 * Long.BYTES;

  private final RandomAccessFile database;
  private final RandomAccessFile sums;
  private final boolean isWritable;

  /**
   * How far the checksums are up to date: the salt that identifies a write-ahead log, and the
   * number of its frames that they cover.
   */
  record Mark(long salt, long frames) {}

  PageSums(Path directory, boolean isWritable) throws IOException {
    this.isWritable = isWritable;
    Path file =
        isWritable ? PrivateFiles.prepare(directory.resolve(NAME)) : directory.resolve(NAME);
    this.sums = new RandomAccessFile(file.toFile(), isWritable ? "rw" : "r");
    try {
      this.database = new RandomAccessFile(directory.resolve(DATABASE).toFile(), "r");
    } catch (IOException e) {
      sums.close();
      throw e;
    }
  }

  /**
   * Returns the number of 4 KiB blocks in the SQLite file, or the number that it had when its
   * checksums were last recorded if that is greater.
   */
  long blocks() throws IOException {
    return Math.max(present(), (sums.length() - HEADER_BYTES) / Integer.BYTES);
  }

  private long present() throws IOException {
    return (database.length() + BLOCK_BYTES - 1) / BLOCK_BYTES;
  }

  Mark mark() throws IOException {
    ByteBuffer header = read(sums, 0, HEADER_BYTES);
    return new Mark(header.getLong(), header.getLong());
  }

  /**
   * Recomputes the checksums of these 4 KiB blocks of the SQLite file, and durably stores them with
   * the file's length and {@code mark}.
   */
  void record(SortedSet<Long> blocks, Mark mark) throws IOException {
    long present = present();
    List<Long> changed = List.copyOf(blocks.headSet(present));
    for (int from = 0, until = 1; from < changed.size(); until++) {
      if (until == changed.size()
          || until - from == STEP
          || changed.get(until) != changed.get(until - 1) + 1) {
        write(changed.get(from), compute(changed.get(from), until - from));
        from = until;
      }
    }
    sums.setLength(HEADER_BYTES + present * Integer.BYTES);
    sums.seek(0);
    sums.write(
        ByteBuffer.allocate(HEADER_BYTES).putLong(mark.salt()).putLong(mark.frames()).array());
    sums.getFD().sync();
  }

  /**
   * Returns the 4 KiB blocks of the SQLite file that do not match their checksums, among {@link
   * #STEP} blocks from {@code first}. If all match and the checksum file is writable, it records
   * the checksums that were unknown.
   */
  List<Long> mismatches(long first) throws IOException {
    int count = Math.clamp(blocks() - first, 0, STEP);
    ByteBuffer stored = read(sums, HEADER_BYTES + first * Integer.BYTES, count * Integer.BYTES);
    ByteBuffer actual = compute(first, count);
    long present = present();
    List<Long> mismatches = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int sum = stored.getInt(i * Integer.BYTES);
      if (sum != 0 && (sum != actual.getInt(i * Integer.BYTES) || first + i >= present)) {
        mismatches.add(first + i);
      }
    }
    if (isWritable && mismatches.isEmpty() && !Arrays.equals(stored.array(), actual.array())) {
      try {
        write(first, actual);
      } catch (IOException _) {
        // The disk is full, which is no damage. The next pass records them.
      }
    }
    return mismatches;
  }

  /** Returns a message saying that a 4 KiB block of the SQLite file does not match its checksum. */
  static String describe(Path directory, long block) {
    return "%s does not match %s at byte %s"
        .formatted(directory.resolve(DATABASE), NAME, block * BLOCK_BYTES);
  }

  private ByteBuffer compute(long first, int count) throws IOException {
    byte[] content = read(database, first * BLOCK_BYTES, count * BLOCK_BYTES).array();
    ByteBuffer computed = ByteBuffer.allocate(count * Integer.BYTES);
    for (int i = 0; i < count; i++) {
      CRC32C crc = new CRC32C();
      crc.update(content, i * BLOCK_BYTES, BLOCK_BYTES);
      computed.putInt(crc.getValue() == 0 ? 1 : (int) crc.getValue());
    }
    return computed;
  }

  private void write(long first, ByteBuffer computed) throws IOException {
    sums.seek(HEADER_BYTES + first * Integer.BYTES);
    sums.write(computed.array());
  }

  /** Reads a range of a file. Bytes beyond its end are zeros. */
  private static ByteBuffer read(RandomAccessFile file, long at, int length) throws IOException {
    byte[] bytes = new byte[length];
    file.seek(at);
    for (int done = 0, read = 0; done < length && read >= 0; done += read) {
      read = file.read(bytes, done, length - done);
    }
    return ByteBuffer.wrap(bytes);
  }

  @Override
  public void close() throws IOException {
    try (sums) {
      database.close();
    }
  }
}
