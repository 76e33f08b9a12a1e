package io.hotshot4j.storage.internal;

import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * A record that is about to be appended to the log: a block, a decision or a mark of how far the
 * log is pruned.
 *
 * @param type one of the constants
 * @param leaf the leaf it is about, or zero
 * @param number the view of a block, the height of a decision, the pruned view of a mark
 * @param parts the data, in pieces
 */
record PendingLogRecord(byte type, Hash leaf, long number, List<Bytes> parts) {
  static final byte BLOCK = 1;
  static final byte DECIDED = 2;
  static final byte PRUNED = 3;

  static PendingLogRecord of(WriteBatch.BlockRecord block) {
    return new PendingLogRecord(BLOCK, block.leaf(), block.view().value(), block.parts());
  }

  static PendingLogRecord of(WriteBatch.DecidedRecord decided) {
    return new PendingLogRecord(
        DECIDED, decided.leaf(), decided.height().value(), List.of(decided.proof()));
  }

  static PendingLogRecord of(PruneMark mark) {
    return new PendingLogRecord(PRUNED, Hash.ZERO, mark.view(), List.of(mark.data()));
  }

  /**
   * Returns the head that describes this record in its frame, with the length and checksum of its
   * data.
   */
  Head head() {
    CRC32C crc = new CRC32C();
    long length = 0;
    for (Bytes part : parts) {
      part.updateChecksum(crc);
      length += part.length();
    }
    return new Head(type, leaf, number, Math.toIntExact(length), (int) crc.getValue());
  }

  /**
   * The part of a frame's head that describes one record.
   *
   * @param type whether the record is a block, a decision or a mark of how far the log is pruned
   * @param leaf the leaf it is about, or zero
   * @param number the view of a block, the height of a decision, the pruned view of a mark
   * @param length bytes of data
   * @param crc CRC-32C of the data
   */
  record Head(byte type, Hash leaf, long number, int length, int crc) {
    static final int BYTES = 1 + Hash.LENGTH + 8 + 4 + 4;

    /**
     * Returns whether the length, and the view or height of a block, are in range. A negative
     * length would point backwards, and an index file tells heights from views by the sign.
     */
    boolean isValid() {
      return length >= 0 && (type == PRUNED || (number >= 0 && number <= View.MAX_VALUE));
    }

    boolean isOfKnownType() {
      return type == BLOCK || type == DECIDED || type == PRUNED;
    }

    void write(ByteBuffer target) {
      byte[] hash = leaf.toByteArray();
      target.put(type).put(hash).putLong(number).putInt(length).putInt(crc);
    }

    static Head read(ByteBuffer source) {
      byte type = source.get();
      byte[] hash = new byte[Hash.LENGTH];
      source.get(hash);
      return new Head(type, Hash.of(hash), source.getLong(), source.getInt(), source.getInt());
    }
  }
}
