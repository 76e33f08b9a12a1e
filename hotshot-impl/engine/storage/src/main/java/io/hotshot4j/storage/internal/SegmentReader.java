package io.hotshot4j.storage.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Reads a segment sequentially through one buffer, skipping the ranges that are not requested. */
final class SegmentReader {
  private static final int BUFFER_BYTES = 128 * 1024;

  /**
   * The minimum size of a read. It is small because the data after a frame's head is often skipped.
   */
  private static final int MIN_BYTES = 8 * 1024;

  private final StorageFile file;
  private final long size;
  private final ByteBuffer buffer;
  private long bufferStart;

  SegmentReader(StorageFile file) throws IOException {
    this.file = file;
    this.size = file.size();
    this.buffer = ByteBuffer.allocateDirect((int) Math.min(BUFFER_BYTES, size)).limit(0);
  }

  long size() {
    return size;
  }

  /** Returns a copy of a range of bytes, which must lie within the file. */
  ByteBuffer read(long position, int length) throws IOException {
    byte[] bytes = new byte[length];
    for (int done = 0; done < length; ) {
      ByteBuffer chunk = at(position + done, length - done);
      int count = Math.min(length - done, chunk.remaining());
      chunk.get(bytes, done, count);
      done += count;
    }
    return ByteBuffer.wrap(bytes);
  }

  /** Returns the CRC-32C of a range of bytes, which must lie within the file. */
  int checksum(long position, int length) throws IOException {
    CRC32C crc = new CRC32C();
    for (int done = 0; done < length; ) {
      ByteBuffer chunk = at(position + done, length - done);
      chunk.limit(chunk.position() + Math.min(length - done, chunk.remaining()));
      done += chunk.remaining();
      crc.update(chunk);
    }
    return (int) crc.getValue();
  }

  /** Whether only {@link Segment#FILLER} follows a position. */
  boolean isUnusedFrom(long from) throws IOException {
    for (long position = from; position < size; ) {
      for (ByteBuffer chunk = at(position, BUFFER_BYTES); chunk.hasRemaining(); position++) {
        if (chunk.get() != Segment.FILLER) {
          return false;
        }
      }
    }
    return true;
  }

  /**
   * Returns the first offset at or after {@code from} that holds {@code number} as four big-endian
   * bytes, or -1.
   */
  long next(int number, long from) throws IOException {
    int window = 0;
    for (long position = from; position < size; ) {
      ByteBuffer chunk = at(position, BUFFER_BYTES);
      while (chunk.hasRemaining()) {
        window = window << 8 | chunk.get() & 0xff;
        position++;
        if (window == number && position - from >= 4) {
          return position - 4;
        }
      }
    }
    return -1;
  }

  /** Returns the buffered bytes from a position on, at least one. */
  private ByteBuffer at(long position, int wanted) throws IOException {
    long offset = position - bufferStart;
    if (offset < 0 || offset >= buffer.limit()) {
      buffer.clear().limit(Math.min(buffer.capacity(), Math.max(MIN_BYTES, wanted)));
      file.read(position, buffer);
      buffer.flip();
      bufferStart = position;
      offset = 0;
      if (!buffer.hasRemaining()) {
        throw new IOException(
            "the file ends at " + position + ", although its size is " + size + " bytes");
      }
    }
    return buffer.duplicate().position((int) offset);
  }
}
