package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The on-disk format of a segment: a 2 MiB part of the {@link AcceptedLog} file, which is filled
 * once and reused when all its transactions are decided.
 *
 * <p>The head is a magic number, a 2-byte tag and a 6-byte sequence number. Each record is a 4-byte
 * length, a 4-byte CRC-32C, a byte that is 1 once the transaction is decided, and the transaction.
 * A negative number that contains the count of records marks the end, and zeros fill the rest. In
 * hotshot4j release 3 the tag and the end mark were 0, and old content followed.
 */
final class AcceptedSegment {
  static final int BYTES = 2 << 20;
  static final int HEAD_BYTES = Integer.BYTES + Long.BYTES;
  static final int END_BYTES = Integer.BYTES;

  /**
   * The offset in a record of its pending-or-decided byte. {@code TRANSACTION} is the offset of the
   * transaction's bytes.
   */
  static final int STATE = 8;

  static final int TRANSACTION = 9;
  static final byte DECIDED = 1;

  /**
   * The state byte of a record whose transaction is undecided. It differs from {@link #DECIDED} in
   * every bit. Release 3 of hotshot4j wrote 0.
   */
  private static final byte PENDING = (byte) 0xfe;

  private static final int MAGIC = 0xacce9702;
  private static final short TAG = 0x5ec3;
  private static final long SEQUENCES = (1L << 48) - 1;
  private static final int FREE = -1;
  private static final int CRC = 4;
  private static final int COUNT_SHIFT = 13;

  /**
   * The number of trailing zeros that {@link #usedBytes} skips per step. The JDK compares such runs
   * with vector instructions.
   */
  private static final int ZERO_RUN = 2048;

  /** Receives the offset and transaction length of each intact record not marked as decided. */
  interface Records {
    void accept(int offset, int length) throws IOException;
  }

  private AcceptedSegment() {}

  static boolean hasMagic(ByteBuffer content) {
    return content.limit() >= HEAD_BYTES && content.getInt(0) == MAGIC;
  }

  /** Returns a segment's sequence number, which gives its order in the log. */
  static long sequence(ByteBuffer content) {
    return content.limit() < HEAD_BYTES ? 0 : content.getLong(Integer.BYTES) & SEQUENCES;
  }

  static void putHead(ByteBuffer target, long sequence) {
    target.putInt(MAGIC).putLong((long) TAG << 48 | (sequence & SEQUENCES));
  }

  /** Returns the segment header that marks a segment as free, so that its content is ignored. */
  static ByteBuffer freeHead() {
    return ByteBuffer.allocate(HEAD_BYTES + END_BYTES).putInt(0, MAGIC).putInt(HEAD_BYTES, FREE);
  }

  /** Whether a transaction fits into a segment whose records end at an offset. */
  static boolean hasRoom(int end, Transaction transaction) {
    return transaction.bytes().length() <= BYTES - end - TRANSACTION - END_BYTES;
  }

  /** Writes the record of an undecided transaction, and returns its checksum. */
  static int putRecord(ByteBuffer target, Bytes transaction) {
    int crc = crcOf(transaction);
    transaction.putInto(target.putInt(transaction.length()).putInt(crc).put(PENDING));
    return crc;
  }

  /** Fills the buffer up to {@code until} with a dummy record that is marked as decided. */
  static void putFiller(ByteBuffer target, int until) {
    int offset = target.position();
    if (until - offset > TRANSACTION) {
      putRecord(target, Bytes.wrap(new byte[until - offset - TRANSACTION]));
      target.put(offset + STATE, DECIDED);
    }
    target.position(until);
  }

  /**
   * Returns the 4-byte marker that follows a segment's last record. It holds the record count and a
   * checksum of count and offset, and its last byte is never 0.
   */
  static int endMark(int offset, int count) {
    int check = (count * 0x9e3779b1 + offset) * 0x85ebca6b >>> 20;
    return Integer.MIN_VALUE | count << COUNT_SHIFT | check << 1 | 1;
  }

  static int crcAt(ByteBuffer content, int offset) {
    return content.getInt(offset + CRC);
  }

  static int crcOf(Bytes bytes) {
    CRC32C crc = new CRC32C();
    bytes.updateChecksum(crc);
    return (int) crc.getValue();
  }

  static Transaction transactionAt(ByteBuffer content, int from, int length) {
    byte[] bytes = new byte[length];
    content.get(from, bytes);
    return Transaction.of(Bytes.wrap(bytes));
  }

  /**
   * Returns the length of the transaction in an intact record, or else 0.
   *
   * @param header the offset of the transaction in the record
   */
  static int intactLength(ByteBuffer content, int offset, int header) {
    int room = content.limit() - offset - header;
    int length = room > 0 ? content.getInt(offset) : 0;
    if (length <= 0 || length > room) {
      return 0;
    }
    CRC32C crc = new CRC32C();
    crc.update(content.slice(offset + header, length));
    return (int) crc.getValue() == crcAt(content, offset) ? length : 0;
  }

  /**
   * Passes the intact, undecided records of a possibly truncated segment to {@code each}, and
   * returns the corruption found. After damage it searches byte by byte for the next intact record,
   * because a damaged length could point past it.
   */
  static AcceptedDamage read(ByteBuffer content, Records each) throws IOException {
    int first = HEAD_BYTES + END_BYTES;
    if (content.limit() < first) {
      return AcceptedDamage.of(1);
    }
    if (content.slice(0, first).equals(freeHead())) {
      return AcceptedDamage.NONE;
    }
    short tag = content.getShort(Integer.BYTES);
    boolean isOfRelease3 = tag == 0 && content.getInt(0) != 0;
    int lost = readRecords(content, tag == TAG, isOfRelease3, each);
    return new AcceptedDamage(lost > 0 || !hasMagic(content) || (tag != TAG && tag != 0), lost);
  }

  /**
   * Passes a segment's intact, undecided records to {@code each}, and returns the number of damaged
   * ones. If the end marker with the record count is missing, each damaged range counts as one.
   */
  private static int readRecords(
      ByteBuffer content, boolean isTagged, boolean isOfRelease3, Records each) throws IOException {
    int used = usedBytes(content);
    int intact = 0;
    int gaps = 0;
    int announced = -1;
    boolean inGap = false;
    for (int offset = HEAD_BYTES; offset <= Math.min(used, content.limit() - END_BYTES); ) {
      byte state = offset + STATE < content.limit() ? content.get(offset + STATE) : 0;
      boolean isLikely =
          !inGap || state == PENDING || state == DECIDED || (state == 0 && !isTagged);
      int length = isLikely ? intactLength(content, offset, TRANSACTION) : 0;
      if (length > 0) {
        if (state != DECIDED) {
          each.accept(offset, length);
        }
        intact++;
        announced = -1;
        inGap = false;
        offset += TRANSACTION + length;
        continue;
      }
      int word = content.getInt(offset);
      int count = (word & Integer.MAX_VALUE) >> COUNT_SHIFT;
      if (word == endMark(offset, count) && (!inGap || offset + END_BYTES == used)) {
        announced = count;
      } else if (!inGap && word == 0 && isOfRelease3) {
        return gaps;
      } else if (!inGap) {
        gaps++;
      }
      inGap = true;
      offset++;
    }
    if (announced >= 0) {
      return Math.max(announced - intact, gaps);
    }
    return inGap || (isOfRelease3 && content.limit() == BYTES) ? gaps : gaps + 1;
  }

  /** Returns the length of the content without its trailing zeros. */
  static int usedBytes(ByteBuffer content) {
    int used = content.limit();
    ByteBuffer zeros = ByteBuffer.allocate(ZERO_RUN);
    while (used >= ZERO_RUN && content.slice(used - ZERO_RUN, ZERO_RUN).equals(zeros)) {
      used -= ZERO_RUN;
    }
    while (used > 0 && content.get(used - 1) == 0) {
      used--;
    }
    return used;
  }
}
