package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import java.io.IOException;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;

/**
 * A part of the accepted log that is filled once and reused when all its transactions are decided.
 * It begins with a magic number and an 8-byte sequence number. Each record is a 4-byte length, a
 * 4-byte CRC-32C, a byte that is 1 once the transaction is decided, and the transaction. A length
 * of 0 follows the last record. Not thread-safe.
 */
final class AcceptedSegment {
  static final int BYTES = 2 << 20;
  static final int HEAD_BYTES = Integer.BYTES + Long.BYTES;

  private static final int MAGIC = 0xacce9702;
  private static final int CRC = 4;
  private static final int DECIDED = 8;
  private static final int TRANSACTION = 9;

  /** Takes the records of a segment. */
  interface Records {
    void accept(Transaction transaction, int offset) throws IOException;
  }

  private final ByteBuffer content;

  /** Where the next record goes. Nothing is appended before {@link #begin}. */
  private int end = BYTES;

  /** The number of records that the log still needs. */
  int live;

  /** Uses a buffer, which for reading may be shorter than a segment. */
  AcceptedSegment(ByteBuffer content) {
    this.content = content;
  }

  /** Returns the position of this segment in the log, or 0 if it was never used. */
  long sequence() {
    return content.limit() >= HEAD_BYTES && content.getInt(0) == MAGIC
        ? content.getLong(Integer.BYTES)
        : 0;
  }

  /** Empties the segment. */
  void begin(long sequence) {
    content.putInt(HEAD_BYTES, 0);
    VarHandle.storeStoreFence();
    content.putLong(Integer.BYTES, sequence).putInt(0, MAGIC);
    end = HEAD_BYTES;
  }

  boolean hasRoomFor(Transaction transaction) {
    return transaction.bytes().length() <= BYTES - end - TRANSACTION - Integer.BYTES;
  }

  /** Returns the record's offset. Its length comes last, so that a kill leaves all or nothing. */
  int append(Transaction transaction) {
    Bytes bytes = transaction.bytes();
    int offset = end;
    content.putInt(offset + CRC, AcceptedFile.crcOf(bytes)).put(offset + DECIDED, (byte) 0);
    bytes.putInto(content.position(offset + TRANSACTION));
    end = offset + TRANSACTION + bytes.length();
    content.position(0).putInt(end, 0);
    VarHandle.storeStoreFence();
    content.putInt(offset, bytes.length());
    return offset;
  }

  void markDecided(int offset) {
    content.put(offset + DECIDED, (byte) 1);
  }

  /** Returns the size of a record. */
  int bytesAt(int offset) {
    return TRANSACTION + content.getInt(offset);
  }

  Transaction transactionAt(int offset) {
    byte[] bytes = new byte[content.getInt(offset)];
    content.get(offset + TRANSACTION, bytes);
    return Transaction.of(Bytes.wrap(bytes));
  }

  /** Reads the records that are neither decided nor damaged. */
  void read(Records each) throws IOException {
    int offset = HEAD_BYTES;
    while (sequence() != 0 && offset + TRANSACTION <= content.limit()) {
      int length = content.getInt(offset);
      if (length <= 0 || length > content.limit() - offset - TRANSACTION) {
        return;
      }
      if (content.get(offset + DECIDED) != 1) {
        Transaction transaction = transactionAt(offset);
        if (AcceptedFile.crcOf(transaction.bytes()) == content.getInt(offset + CRC)) {
          each.accept(transaction, offset);
        }
      }
      offset += TRANSACTION + length;
    }
  }
}
