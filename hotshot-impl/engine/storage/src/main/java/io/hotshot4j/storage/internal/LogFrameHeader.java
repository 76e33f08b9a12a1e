package io.hotshot4j.storage.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The head of one batch in the log; the data of its records follows in the same order. Its checksum
 * covers the segment's salt and the head, which contains a separate checksum for each record's
 * data.
 *
 * @param sequence the frame's sequence number, one more than that of the previous frame
 * @param durableSequence all frames up to this number were durable when this frame was written, so
 *     damage to one of them is not a torn write
 * @param safetySequence the sequence number of the safety record that was durable then
 * @param heads the heads of the records
 */
record LogFrameHeader(
    long sequence, long durableSequence, long safetySequence, List<PendingLogRecord.Head> heads) {
  /** The ASCII bytes "HS4F", which start every frame after an XOR with the segment's salt. */
  private static final int MAGIC = 0x48533446;

  static final int FIXED_BYTES = 4 + 4 + 8 + 8 + 8 + 4;

  private static final int CHECKED_FROM = 8;

  /**
   * Returns the first word of a segment's frames. It is salted, because a client could otherwise
   * fill its data with false frame starts, each of which recovery would have to examine.
   */
  static int magic(int salt) {
    return MAGIC ^ salt;
  }

  int headBytes() {
    return headBytes(heads.size());
  }

  static int headBytes(int records) {
    return FIXED_BYTES + records * PendingLogRecord.Head.BYTES;
  }

  /**
   * Returns whether the buffer holds exactly one intact frame head, without allocating objects for
   * its records.
   */
  static boolean isHead(ByteBuffer bytes, int salt) {
    int count = bytes.getInt(FIXED_BYTES - 4);
    boolean intact =
        bytes.getInt(0) == magic(salt)
            && headBytes(count) == bytes.capacity()
            && bytes.getInt(4) == checksum(bytes.array(), salt);
    for (int i = 0; intact && i < count; i++) {
      intact = dataLength(bytes, i) >= 0;
    }
    return intact;
  }

  /** Returns the data length of the record with the given index in an encoded frame head. */
  static int dataLength(ByteBuffer head, int record) {
    return head.getInt(headBytes(record + 1) - 8);
  }

  long dataBytes() {
    return heads.stream().mapToLong(PendingLogRecord.Head::length).sum();
  }

  ByteBuffer encoded(int salt) {
    ByteBuffer target = ByteBuffer.allocate(headBytes());
    target.putInt(magic(salt)).putInt(0);
    target.putLong(sequence).putLong(durableSequence).putLong(safetySequence);
    target.putInt(heads.size());
    heads.forEach(head -> head.write(target));
    target.putInt(4, checksum(target.array(), salt));
    return target.flip();
  }

  /** The frame that begins at a position of a segment, or null if there is none. */
  static @Nullable LogFrameHeader read(SegmentReader reader, long position, int salt)
      throws IOException {
    long available = reader.size() - position;
    if (available < FIXED_BYTES) {
      return null;
    }
    ByteBuffer fixed = reader.read(position, FIXED_BYTES);
    int count = fixed.getInt(FIXED_BYTES - 4);
    if (fixed.getInt(0) != magic(salt)
        || count < 1
        || count > (available - FIXED_BYTES) / PendingLogRecord.Head.BYTES) {
      return null;
    }
    ByteBuffer whole = reader.read(position, FIXED_BYTES + count * PendingLogRecord.Head.BYTES);
    if (whole.getInt(4) != checksum(whole.array(), salt)) {
      return null;
    }
    whole.position(CHECKED_FROM);
    long sequence = whole.getLong();
    long durable = whole.getLong();
    long safety = whole.getLong();
    whole.position(FIXED_BYTES);
    List<PendingLogRecord.Head> heads = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      PendingLogRecord.Head head = PendingLogRecord.Head.read(whole);
      if (!head.isValid()) {
        return null;
      }
      heads.add(head);
    }
    return new LogFrameHeader(sequence, durable, safety, heads);
  }

  private static int checksum(byte[] encoded, int salt) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(4).putInt(salt).flip());
    crc.update(encoded, CHECKED_FROM, encoded.length - CHECKED_FROM);
    return (int) crc.getValue();
  }
}
