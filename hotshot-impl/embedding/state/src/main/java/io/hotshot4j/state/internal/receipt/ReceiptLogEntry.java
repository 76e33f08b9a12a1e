package io.hotshot4j.state.internal.receipt;

import io.hotshot4j.api.storage.StateBackend.Range;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The record that each block has in the log. It holds a small receipt itself; a large one follows
 * in numbered parts. The latest entry also describes the whole log.
 *
 * @param oldest the height of the oldest entry after this one was written
 * @param firstPart the oldest part at that time
 * @param nextPart the part after this receipt's
 * @param totalBytes the sum of the {@link #cost} of all receipts up to this one, pruned or not
 * @param length the receipt's length
 * @param checksum the receipt's CRC-32C
 */
record ReceiptLogEntry(
    long height,
    long oldest,
    long firstPart,
    long nextPart,
    long totalBytes,
    int length,
    int checksum) {
  /**
   * The maximum length of a receipt that is stored in its entry. Entries are read in batches, so
   * they must be small.
   */
  static final int INLINE_BYTES = 4 << 10;

  static final int PART_BYTES = 256 << 10;

  /**
   * The bytes that a receipt counts in addition to its length: the entry's fields, and about what a
   * backend needs for a record.
   */
  static final int OVERHEAD = 160;

  private static final long ENTRIES = -3L << 61;
  private static final long PARTS = -2L << 61;
  private static final int FORMAT = 1;
  private static final int FIELD_BYTES = 53;

  /**
   * The range of all backend record ids that the receipt log uses. They lie far below those of the
   * state.
   */
  static final Range ALL = new Range(ENTRIES, (-1L << 61) - 1);

  /**
   * Returns a placeholder for the latest entry of an empty log, whose first receipt will be that of
   * {@code height + 1}.
   */
  static ReceiptLogEntry empty(long height) {
    return new ReceiptLogEntry(height, height + 1, 0, 0, 0, 0, 0);
  }

  static long id(long height) {
    return ENTRIES + height;
  }

  static long partId(long part) {
    return PARTS + part;
  }

  /** Returns what a receipt counts against the limit of the log. */
  static long cost(Bytes receipt) {
    return (long) OVERHEAD + receipt.length();
  }

  static int checksum(Bytes bytes) {
    CRC32C crc = new CRC32C();
    bytes.updateChecksum(crc);
    return (int) crc.getValue();
  }

  private static int parts(int length) {
    return length <= INLINE_BYTES ? 0 : (length - 1) / PART_BYTES + 1;
  }

  /**
   * Returns the number of the first part (a separate record with a slice of a large receipt) of
   * this entry's receipt, or {@link #nextPart} if it has no parts.
   */
  long ownPart() {
    return nextPart - parts(length);
  }

  /**
   * Returns the log entry for the next block's receipt. The entry also records where the log begins
   * after pruning: at {@code fromHeight}, and at number {@code fromPart} of the records that hold
   * slices of large receipts.
   */
  ReceiptLogEntry next(Bytes receipt, long fromHeight, long fromPart) {
    return new ReceiptLogEntry(
        height + 1,
        fromHeight,
        fromPart,
        nextPart + parts(receipt.length()),
        totalBytes + cost(receipt),
        receipt.length(),
        checksum(receipt));
  }

  /**
   * Returns the backend records to write, by record id: one for this entry, which includes a short
   * receipt, and one for each part of a long receipt.
   */
  Map<Long, Bytes> records(Bytes receipt) {
    Bytes inline = parts(length) == 0 ? receipt : Bytes.EMPTY;
    CanonicalWriter fields = new CanonicalWriter(FIELD_BYTES).u8(FORMAT).i64(height).i64(oldest);
    Bytes sealed =
        fields.i64(firstPart).i64(nextPart).i64(totalBytes).i32(length).i32(checksum).toBytes();
    CanonicalWriter record = new CanonicalWriter(FIELD_BYTES + inline.length());
    Map<Long, Bytes> records = new HashMap<>();
    records.put(id(height), record.i32(checksum(sealed)).raw(sealed).raw(inline).toBytes());
    for (int part = 0; part < parts(length); part++) {
      int from = part * PART_BYTES;
      records.put(
          partId(ownPart() + part), receipt.slice(from, Math.min(PART_BYTES, length - from)));
    }
    return records;
  }

  /** Returns the entry in a record, unless that is missing, damaged or of another format. */
  static Optional<ReceiptLogEntry> decode(long height, @Nullable Bytes record) {
    try {
      CanonicalReader outer = new CanonicalReader(record == null ? Bytes.EMPTY : record);
      int seal = outer.i32();
      Bytes sealed = outer.raw(FIELD_BYTES - Integer.BYTES);
      CanonicalReader in = new CanonicalReader(sealed);
      return seal == checksum(sealed) && in.u8() == FORMAT && in.i64() == height
          ? Optional.of(
              new ReceiptLogEntry(
                  height, in.i64(), in.i64(), in.i64(), in.i64(), in.i32(), in.i32()))
          : Optional.empty();
    } catch (DecodeException _) {
      return Optional.empty();
    }
  }

  /**
   * Returns the receipt stored in an intact entry's record, or no bytes if the receipt is stored in
   * separate parts.
   */
  static Bytes inline(Bytes record) {
    return record.slice(FIELD_BYTES, record.length() - FIELD_BYTES);
  }
}
