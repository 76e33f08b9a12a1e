package io.hotshot4j.storage.internal;

import io.hotshot4j.api.types.Hash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The index file of a closed segment: finds the blocks that the segment has records of, by height
 * and by leaf. It can be rebuilt from the log, so losing it is harmless.
 *
 * <p>Some index files also map leaves to earlier segments, so that a lookup need not search the
 * index of each.
 */
final class IndexFile {
  static final long MAGIC =
      ByteBuffer.wrap("HS4JIDX1".getBytes(StandardCharsets.US_ASCII)).getLong();
  static final int LOCATION_BYTES = 8 + 8 + 4 + 4;
  static final int ENTRY_BYTES = 8 + Hash.LENGTH + 2 * LOCATION_BYTES;
  static final int LEAF_BYTES = 8;
  static final int SEGMENT_BYTES = 5 * 8 + 2 * 4;

  /**
   * The shift of the hash part of a leaf key. The bits below it hold an entry number, or how many
   * segments before this one the leaf's record is.
   */
  private static final int KEY_SHIFT = 32;

  private static final String SUFFIX = ".index";

  /**
   * The header in the first page.
   *
   * @param segment the number of the segment
   * @param end the size of the segment in bytes
   * @param identity the checksum in the segment's header
   * @param entries the number of block entries
   * @param undecided the number of entries that were undecided; they come first
   * @param older the number of keys in the table that maps leaves to this and earlier segments
   * @param covers the number of segments that this table covers, including this one
   * @param segments the number of closed segments in the checkpoint; 0 if there is no checkpoint
   */
  record Head(
      long segment,
      long end,
      int identity,
      int entries,
      int undecided,
      int older,
      int covers,
      int segments) {}

  private final IndexPages pages;
  private final Head head;
  private final int stamp;

  private IndexFile(IndexPages pages, Head head, int stamp) {
    this.pages = pages;
    this.head = head;
    this.stamp = stamp;
  }

  private IndexFileRecordTable entries() {
    return new IndexFileRecordTable(pages, head.segment(), stamp, 1, head.entries(), ENTRY_BYTES);
  }

  private IndexFileRecordTable leaves() {
    return behind(entries(), head.entries(), LEAF_BYTES);
  }

  private IndexFileRecordTable older() {
    return behind(leaves(), head.older(), LEAF_BYTES);
  }

  private IndexFileRecordTable segments() {
    return behind(older(), head.segments(), SEGMENT_BYTES);
  }

  private IndexFileRecordTable behind(IndexFileRecordTable table, int size, int recordBytes) {
    return new IndexFileRecordTable(pages, head.segment(), stamp, table.end(), size, recordBytes);
  }

  static String name(long segment) {
    return Segment.name(segment) + SUFFIX;
  }

  static boolean isName(String name) {
    return name.endsWith(SUFFIX) && Segment.isName(segmentName(name));
  }

  /** Returns the name of the segment that an index file belongs to. */
  static String segmentName(String name) {
    return name.substring(0, name.length() - SUFFIX.length());
  }

  /**
   * Returns a leaf's search key: a short hash of the leaf in the high bits, and {@code number},
   * which locates its entry, in the low bits.
   */
  static long leafKey(Hash leaf, int number) {
    long mixed = leaf.prefix() * 0x9E3779B97F4A7C15L ^ leaf.secondPrefix() ^ leaf.hashCode();
    return mixed * 0x9E3779B97F4A7C15L >>> KEY_SHIFT + 1 << KEY_SHIFT | number;
  }

  /**
   * Opens the index of a segment.
   *
   * @throws IOException if there is none, or it is damaged or that of another segment
   */
  static IndexFile open(Disk disk, IndexPages pages, long segment) throws IOException {
    ByteBuffer page = pages.uncached(segment, 0, 0);
    long magic = page.getLong();
    Head head =
        new Head(
            page.getLong(),
            page.getLong(),
            page.getInt(),
            page.getInt(),
            page.getInt(),
            page.getInt(),
            page.getInt(),
            page.getInt());
    Segment of =
        Segment.read(ByteBuffer.wrap(disk.read(Segment.name(segment), 0, Segment.HEADER_BYTES)));
    if (magic != MAGIC
        || head.segment() != segment
        || of == null
        || head.identity() != of.identity()) {
      throw new IOException(disk.describe(name(segment)) + " is not the index of this segment");
    }
    return new IndexFile(pages, head, page.getInt(IndexPages.ROOM));
  }

  /** Verifies the checksums of all pages after the header. */
  void check() throws IOException {
    for (int page = 1; page < segments().end(); page++) {
      pages.uncached(head.segment(), page, stamp);
    }
  }

  Head head() {
    return head;
  }

  /** The block decided at a height, if this segment has a record of it. */
  @Nullable BlockIndexEntry decided(long height) throws IOException {
    if (head.entries() == head.undecided()) {
      return null;
    }
    IndexFileRecordTable entries = entries();
    // Guess the row by counting back from the last one: heights are consecutive, except that
    // entries of older heights may precede them.
    long last = entries.row(head.entries() - 1).key();
    int at = entries.ceiling(height, head.entries() - 1 - (last - height));
    return at < head.entries() && entries.row(at).key() == height ? entry(at) : null;
  }

  /** The block of a leaf, if this segment has a record of it. */
  @Nullable BlockIndexEntry block(Hash leaf) throws IOException {
    for (int number : found(leaves(), leaf)) {
      BlockIndexEntry entry = entry(number);
      if (entry.leaf().equals(leaf)) {
        return entry;
      }
    }
    return null;
  }

  /**
   * Returns the distances back from this segment to the segments that may have a record of a leaf,
   * nearest first.
   */
  List<Integer> distances(Hash leaf) throws IOException {
    return found(older(), leaf);
  }

  /**
   * Returns the keys of the leaves in all segments that this file covers. The low bits of each key
   * hold how many segments before this one the leaf's record is.
   */
  long[] allLeaves() throws IOException {
    if (head.covers() > 1) {
      return older().keys();
    }
    long[] keys = leaves().keys();
    for (int i = 0; i < keys.length; i++) {
      keys[i] = atDistanceZero(keys[i]);
    }
    return keys;
  }

  /** Returns the number of keys that {@code allLeaves} returns. */
  int leafCount() {
    return head.covers() > 1 ? head.older() : head.entries();
  }

  /**
   * Returns a leaf's search key with its low bits cleared. Those bits count how many segments back
   * the leaf's record is, so the result denotes the index's own segment.
   */
  static long atDistanceZero(long key) {
    return key >>> KEY_SHIFT << KEY_SHIFT;
  }

  private static List<Integer> found(IndexFileRecordTable table, Hash leaf) throws IOException {
    long first = leafKey(leaf, 0);
    long guess = Math.multiplyHigh(first, 2L * table.size());
    List<Integer> numbers = new ArrayList<>();
    for (int at = table.ceiling(first, guess); at < table.size(); at++) {
      long key = table.row(at).key();
      if (key >>> KEY_SHIFT != first >>> KEY_SHIFT) {
        break;
      }
      numbers.add((int) key);
    }
    return numbers;
  }

  /** The blocks that were undecided when the segment was closed. */
  List<BlockIndexEntry> undecided() throws IOException {
    List<BlockIndexEntry> undecided = new ArrayList<>();
    for (int i = 0; i < head.undecided(); i++) {
      undecided.add(entry(i));
    }
    return undecided;
  }

  /**
   * Returns the log's state when the segment was closed, or null if this index file lacks it, as a
   * rebuilt one does.
   */
  @Nullable LogCheckpoint checkpoint() throws IOException {
    if (head.segments() == 0) {
      return null;
    }
    List<LogCheckpoint.Row> rows = new ArrayList<>();
    for (int i = 0; i < head.segments(); i++) {
      rows.add(segment(segments().row(i)));
    }
    ByteBuffer page = pages.uncached(head.segment(), 0, 0).position(IndexWriter.NUMBERS_AT);
    return new LogCheckpoint(
        page.getLong(),
        page.getLong(),
        page.getLong(),
        page.getLong(),
        page.getLong(),
        page.getLong(),
        rows);
  }

  private static LogCheckpoint.Row segment(IndexFileRecordTable.Row row) {
    ByteBuffer source = row.page().duplicate().position(row.at());
    SegmentSummary summary =
        new SegmentSummary(source.getLong(), source.getLong(), source.getLong(), source.getLong());
    long neededTo = source.getLong();
    return new LogCheckpoint.Row(summary, source.getInt(), source.getInt(), neededTo);
  }

  private BlockIndexEntry entry(int number) throws IOException {
    IndexFileRecordTable.Row row = entries().row(number);
    ByteBuffer source = row.page().duplicate().position(row.at());
    long key = source.getLong();
    byte[] leaf = new byte[Hash.LENGTH];
    source.get(leaf);
    RecordLocation block = location(source);
    RecordLocation proof = location(source);
    return key < 0
        ? BlockIndexEntry.undecided(Hash.of(leaf), -1 - key, block)
        : new BlockIndexEntry(Hash.of(leaf), 0, block, key, proof);
  }

  private static RecordLocation location(ByteBuffer source) {
    return new RecordLocation(
        source.getLong(),
        source.getLong(),
        source.getInt(),
        source.getInt(),
        RecordLocation.Data.UNKNOWN);
  }
}
