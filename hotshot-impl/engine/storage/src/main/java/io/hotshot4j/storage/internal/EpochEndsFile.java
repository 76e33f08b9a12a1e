package io.hotshot4j.storage.internal;

import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The ends of past epochs, in a file that is created with the first one and only grows.
 *
 * <p>A mark in the header says how much of the file counts. It moves only after an end is synced,
 * so damage to the last end is never mistaken for a torn write. Thread-safe.
 */
final class EpochEndsFile {
  static final String NAME = "ends";
  static final String NEW_NAME = "ends.new";
  static final int MARK_AT = 8;
  static final int HEADER_BYTES = MARK_AT + 8 + 4;

  private static final int HEAD_BYTES = 4 + 4;
  private static final long UNKNOWN = -1;
  private static final long MAGIC =
      ByteBuffer.wrap("HS4JEND1".getBytes(StandardCharsets.US_ASCII)).getLong();

  private final Disk disk;

  /**
   * The committed length of the file in bytes; 0 if there is no file, {@code UNKNOWN} before the
   * first read.
   */
  private long length = UNKNOWN;

  private @Nullable IOException failure;

  EpochEndsFile(Disk disk) {
    this.disk = disk;
  }

  /**
   * Durably appends an encoded epoch end (an epoch's last block with its proof). After a failure,
   * all further appends fail.
   */
  synchronized void append(Bytes end) throws IOException {
    requireNoFailure();
    if (length == UNKNOWN) {
      read();
    }
    try {
      if (length == 0) {
        create();
      }
      try (StorageFile file = disk.open(NAME)) {
        ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES).putInt(end.length());
        file.write(length, head.putInt(checksum(length, end.asReadOnlyBuffer())).flip());
        file.write(length + HEAD_BYTES, end.asReadOnlyBuffer());
        file.force();
        mark(file, length + HEAD_BYTES + end.length());
      }
    } catch (IOException e) {
      failure = e;
      throw e;
    }
  }

  /**
   * Returns all stored epoch ends (each epoch's last block with its proof). The first call drops an
   * unfinished append and makes the rest durable.
   */
  synchronized List<Bytes> read() throws IOException {
    requireNoFailure();
    if (length == 0 || length == UNKNOWN && !disk.list().contains(NAME)) {
      length = 0;
      return List.of();
    }
    try (StorageFile file = disk.open(NAME)) {
      long marked = marked(file);
      List<Bytes> ends = new ArrayList<>();
      for (long position = HEADER_BYTES; position < marked; ) {
        Bytes end = readEnd(position, marked);
        ends.add(end);
        position += HEAD_BYTES + end.length();
      }
      if (length == UNKNOWN) {
        // Sync now: a killed process may have left the directory entry or the header's length field
        // in the page cache only.
        disk.syncDirectory();
        file.truncate(marked);
        mark(file, marked);
      }
      return ends;
    }
  }

  private long marked(StorageFile file) throws IOException {
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
    file.read(0, header);
    if (header.hasRemaining() || header.getLong(0) != MAGIC) {
      throw damaged(0, "the header is missing or invalid");
    }
    long marked = header.getLong(MARK_AT);
    long size = file.size();
    if (!header.position(MARK_AT).equals(markOf(marked))) {
      // The header's length field is torn. It is written only after everything else is synced, so
      // the whole file is valid.
      return size;
    }
    if (marked < HEADER_BYTES || marked > size) {
      throw damaged(size, "the file should have " + marked + " bytes");
    }
    return marked;
  }

  private Bytes readEnd(long position, long marked) throws IOException {
    long room = marked - position - HEAD_BYTES;
    if (room >= 0) {
      ByteBuffer head = ByteBuffer.wrap(disk.read(NAME, position, HEAD_BYTES));
      int bytes = head.getInt();
      if (bytes >= 0 && bytes <= room) {
        byte[] end = disk.read(NAME, position + HEAD_BYTES, bytes);
        if (head.getInt() == checksum(position, ByteBuffer.wrap(end))) {
          return Bytes.wrap(end);
        }
      }
    }
    throw damaged(position, "the end of an epoch does not match its checksum");
  }

  private void create() throws IOException {
    if (disk.list().contains(NEW_NAME)) {
      disk.delete(NEW_NAME);
    }
    try (StorageFile file = disk.create(NEW_NAME)) {
      file.write(0, ByteBuffer.allocate(MARK_AT).putLong(MAGIC).flip());
      mark(file, HEADER_BYTES);
    }
    disk.rename(NEW_NAME, NAME);
    disk.syncDirectory();
  }

  private void mark(StorageFile file, long marked) throws IOException {
    file.write(MARK_AT, markOf(marked));
    file.force();
    length = marked;
  }

  private static ByteBuffer markOf(long marked) {
    ByteBuffer mark = ByteBuffer.allocate(HEADER_BYTES - MARK_AT).putLong(marked);
    return mark.putInt(checksum(marked, ByteBuffer.allocate(0))).flip();
  }

  private static int checksum(long position, ByteBuffer data) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(8 + 4).putLong(position).putInt(data.remaining()).flip());
    crc.update(data);
    return (int) crc.getValue();
  }

  private void requireNoFailure() throws IOException {
    if (failure != null) {
      throw new IOException(
          "an earlier write to " + disk.describe(NAME) + " failed: " + failure.getMessage(),
          failure);
    }
  }

  private IOException damaged(long position, String problem) {
    return RecordReader.damaged(
        disk,
        NAME,
        position,
        problem
            + "; replace it with a copy of that file from another node of this network, or move"
            + " the directory away and let the node rejoin with an empty one");
  }
}
