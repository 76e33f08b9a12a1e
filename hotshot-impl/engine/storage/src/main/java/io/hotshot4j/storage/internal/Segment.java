package io.hotshot4j.storage.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * One file of the log.
 *
 * @param number counts the segments from 1
 * @param firstSequence the sequence of its first frame
 * @param salt goes into the checksums of its frames, so that nobody who supplies data can make them
 *     look like a frame
 */
record Segment(long number, long firstSequence, int salt) {
  static final int HEADER_BYTES = 32;

  /**
   * The name under which a pruned segment's file is kept for reuse as the next segment. Its content
   * is meaningless.
   */
  static final String SPARE = "log.spare";

  /**
   * The byte that fills space preallocated for later frames. It is not zero, because zeros could
   * also be lost frames.
   */
  static final byte FILLER = (byte) 0xa5;

  private static final String PREFIX = "log-";
  private static final int DIGITS = 16;
  private static final long MAGIC =
      ByteBuffer.wrap("HS4JLOG1".getBytes(StandardCharsets.US_ASCII)).getLong();

  static String name(long number) {
    String digits = Long.toString(number);
    return PREFIX + "0".repeat(Math.max(0, DIGITS - digits.length())) + digits;
  }

  static boolean isName(String name) {
    boolean matches = name.length() == PREFIX.length() + DIGITS && name.startsWith(PREFIX);
    for (int i = PREFIX.length(); matches && i < name.length(); i++) {
      matches = name.charAt(i) >= '0' && name.charAt(i) <= '9';
    }
    return matches;
  }

  static long number(String name) {
    return Long.parseLong(name.substring(PREFIX.length()));
  }

  String name() {
    return name(number);
  }

  ByteBuffer header() {
    ByteBuffer target = ByteBuffer.allocate(HEADER_BYTES);
    target.putLong(MAGIC).putLong(number).putLong(firstSequence).putInt(salt);
    target.putInt(checksum(target.array()));
    return target.flip();
  }

  /** Parses a segment header, or returns null if it is invalid. */
  static @Nullable Segment read(ByteBuffer header) {
    boolean valid =
        header.getLong(0) == MAGIC && header.getInt(HEADER_BYTES - 4) == checksum(header.array());
    return valid ? new Segment(header.getLong(8), header.getLong(16), header.getInt(24)) : null;
  }

  /**
   * Reads the header at the start of a file, or returns null if the file is too short or the header
   * is invalid.
   */
  static @Nullable Segment read(SegmentReader file) throws IOException {
    return file.size() < HEADER_BYTES ? null : read(file.read(0, HEADER_BYTES));
  }

  /** Returns the checksum that distinguishes this segment from any other, in any storage. */
  int identity() {
    return header().getInt(HEADER_BYTES - 4);
  }

  private static int checksum(byte[] header) {
    CRC32C crc = new CRC32C();
    crc.update(header, 0, HEADER_BYTES - 4);
    return (int) crc.getValue();
  }
}
