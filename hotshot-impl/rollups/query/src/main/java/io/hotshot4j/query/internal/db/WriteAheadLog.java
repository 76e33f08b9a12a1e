package io.hotshot4j.query.internal.db;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Reads the frame headers of SQLite's write-ahead log, as its documented file format has them. A
 * frame belongs to the current log if it repeats the salt of the file's header. Not thread-safe.
 */
record WriteAheadLog(RandomAccessFile file) {
  private static final int HEADER_BYTES = 32;
  private static final int FRAME_HEADER_BYTES = 24;

  /**
   * Returns the salt in the file's header, which changes each time SQLite restarts the write-ahead
   * log; 0 if the file is empty.
   */
  long salt() throws IOException {
    return read(0).getLong(16);
  }

  /** Returns whether the log has at least this many frames, committed or not. */
  boolean has(long frames) throws IOException {
    ByteBuffer header = read(0);
    return isCurrent(header, frame(header, frames - 1));
  }

  /**
   * Returns the numbers of the {@code blockBytes}-sized blocks of the database file that the frames
   * {@code from} to {@code until}, exclusive, change.
   */
  SortedSet<Long> blocks(long from, long until, int blockBytes) throws IOException {
    SortedSet<Long> blocks = new TreeSet<>();
    ByteBuffer header = read(0);
    long pageBytes = header.getInt(8);
    for (long number = from; number < until; number++) {
      ByteBuffer frame = frame(header, number);
      if (!isCurrent(header, frame)) {
        break;
      }
      long end = Integer.toUnsignedLong(frame.getInt(0)) * pageBytes;
      for (long block = (end - pageBytes) / blockBytes; block * blockBytes < end; block++) {
        blocks.add(block);
      }
    }
    return blocks;
  }

  private static boolean isCurrent(ByteBuffer header, ByteBuffer frame) {
    int pageBytes = header.getInt(8);
    return pageBytes > 0
        && pageBytes <= 1 << 16
        && frame.getInt(0) != 0
        && frame.getLong(8) == header.getLong(16);
  }

  private ByteBuffer frame(ByteBuffer header, long number) throws IOException {
    return read(HEADER_BYTES + number * (FRAME_HEADER_BYTES + Math.max(0L, header.getInt(8))));
  }

  /**
   * Reads as many bytes as a frame header has at offset {@code at}. Returns zeros if the file ends
   * before the last of them.
   */
  private ByteBuffer read(long at) throws IOException {
    byte[] bytes = new byte[FRAME_HEADER_BYTES];
    file.seek(at);
    return ByteBuffer.wrap(file.read(bytes) == bytes.length ? bytes : new byte[bytes.length]);
  }
}
