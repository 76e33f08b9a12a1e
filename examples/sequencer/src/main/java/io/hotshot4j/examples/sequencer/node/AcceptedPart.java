package io.hotshot4j.examples.sequencer.node;

import static io.hotshot4j.examples.sequencer.node.AcceptedSegment.HEAD_BYTES;
import static io.hotshot4j.examples.sequencer.node.AcceptedSegment.TRANSACTION;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory index of one {@link AcceptedSegment}: the transaction records that the file should
 * hold there. Not thread-safe.
 */
final class AcceptedPart {
  /** The position and checksum of one transaction's record. */
  static final class Entry {
    final Hash hash;
    final AcceptedPart part;
    final int offset;
    private final int length;
    private final int crc;
    private boolean isDropped;

    /**
     * The record's transaction, kept while a mempool holds it anyway so that a damaged record can
     * be rewritten; otherwise null.
     */
    @Nullable Transaction transaction;

    private Entry(Transaction transaction, AcceptedPart part, int offset, int crc) {
      this.hash = transaction.hash();
      this.part = part;
      this.offset = offset;
      this.length = transaction.bytes().length();
      this.crc = crc;
    }

    long position() {
      return part.position + offset;
    }

    /** Marks this entry as no longer needed. Returns false if it already was. */
    boolean drop() {
      if (isDropped) {
        return false;
      }
      isDropped = true;
      transaction = null;
      part.live--;
      part.liveBytes -= TRANSACTION + length;
      return true;
    }

    /** Returns the transaction if the file has its record, intact and not marked as decided. */
    Optional<Transaction> readFrom(AcceptedFile file) throws IOException {
      ByteBuffer record = file.read(ByteBuffer.allocate(TRANSACTION + length), position());
      return AcceptedSegment.intactLength(record, 0, TRANSACTION) == length
              && AcceptedSegment.crcAt(record, 0) == crc
              && record.get(AcceptedSegment.STATE) != AcceptedSegment.DECIDED
          ? Optional.of(AcceptedSegment.transactionAt(record, TRANSACTION, length))
          : Optional.empty();
    }
  }

  final long position;
  final long sequence;
  private final List<Entry> entries = new ArrayList<>();

  /**
   * The offset in the segment at which its records end. The end-of-records marker in the file is
   * computed from it and {@code count}.
   */
  int end = HEAD_BYTES;

  int count;

  /**
   * The number of this segment's records that are still needed; {@code liveBytes} is their size.
   */
  int live;

  int liveBytes;

  AcceptedPart(long position, long sequence) {
    this.position = position;
    this.sequence = sequence;
  }

  /** Builds the index of a segment read from the file. Nothing will be appended to that segment. */
  static AcceptedPart of(long position, ByteBuffer content) throws IOException {
    AcceptedPart part = new AcceptedPart(position, AcceptedSegment.sequence(content));
    AcceptedSegment.read(
        content,
        (offset, length) -> {
          Transaction read = AcceptedSegment.transactionAt(content, offset + TRANSACTION, length);
          // The bytes stay on the disk, because the file may be larger than the heap.
          part.add(read, offset, AcceptedSegment.crcAt(content, offset)).transaction = null;
        });
    return part;
  }

  Entry append(Transaction transaction, int crc) {
    Entry entry = add(transaction, end, crc);
    entry.transaction = transaction;
    return entry;
  }

  private Entry add(Transaction transaction, int offset, int crc) {
    Entry entry = new Entry(transaction, this, offset, crc);
    entries.add(entry);
    end = offset + TRANSACTION + entry.length;
    count++;
    live++;
    liveBytes += TRANSACTION + entry.length;
    return entry;
  }

  Stream<Entry> liveEntries() {
    return entries.stream().filter(entry -> !entry.isDropped);
  }

  void forgetDropped() {
    if (entries.size() > 2 * live) {
      entries.removeIf(entry -> entry.isDropped);
    }
  }

  /**
   * Returns whether these segment bytes are undamaged, and their undecided records are exactly
   * those in this index.
   */
  boolean matches(ByteBuffer content) throws IOException {
    List<Long> found = new ArrayList<>();
    AcceptedDamage damage =
        AcceptedSegment.read(
            content, (offset, _) -> found.add(key(offset, AcceptedSegment.crcAt(content, offset))));
    return !damage.isFound()
        && found.equals(liveEntries().map(entry -> key(entry.offset, entry.crc)).toList());
  }

  /**
   * Returns whether these segment bytes have the sequence number and end-of-records marker that
   * this index expects, so that more records can be appended.
   */
  boolean canContinue(ByteBuffer content) {
    return AcceptedSegment.sequence(content) == sequence
        && content.getInt(end) == AcceptedSegment.endMark(end, count);
  }

  private static long key(int offset, int crc) {
    return (long) offset << Integer.SIZE | Integer.toUnsignedLong(crc);
  }

  /**
   * Encodes the segment into a zeroed buffer, given the transactions of the records still needed.
   * Each record keeps its offset.
   */
  void render(List<Transaction> transactions, ByteBuffer target) {
    entries.removeIf(entry -> entry.isDropped);
    AcceptedSegment.putHead(target, sequence);
    count = live;
    for (int i = 0; i < entries.size(); i++) {
      if (target.position() < entries.get(i).offset) {
        AcceptedSegment.putFiller(target, entries.get(i).offset);
        count++;
      }
      AcceptedSegment.putRecord(target, transactions.get(i).bytes());
    }
    end = target.position();
    target.putInt(AcceptedSegment.endMark(end, count));
  }
}
