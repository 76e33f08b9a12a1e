package io.hotshot4j.storage.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the index file of a segment under a temporary name, syncs it and renames it. The rename
 * need not be durable, because a lost index can be rebuilt.
 */
final class IndexWriter {
  /** The offset of the checkpoint's numeric fields in the first page. */
  static final int NUMBERS_AT = 48;

  private static final String NEW_SUFFIX = ".new";
  private static final int BUFFERED_PAGES = 64;

  private final Disk disk;

  private final Segment segment;
  private final BlockIndexEntry[] entries;
  private final long[] leaves;
  private final long[] older;
  private final int covers;
  private final @Nullable LogCheckpoint checkpoint;

  private final ByteBuffer buffer;
  private int pages;
  private int flushed;
  private int stamp;

  private interface Put {
    void put(int number, ByteBuffer target);
  }

  /**
   * Creates a writer for one index file.
   *
   * @param entries the blocks that the segment has records of, sorted
   * @param leaves the leaf keys of the entries
   * @param older the sorted leaf keys of this and the earlier covered segments; empty if the file
   *     covers only its own segment
   * @param covers the number of segments covered, including this one
   * @param checkpoint the state from which recovery can resume, or null if it is unknown
   */
  IndexWriter(
      Disk disk,
      Segment segment,
      BlockIndexEntry[] entries,
      long[] leaves,
      long[] older,
      int covers,
      @Nullable LogCheckpoint checkpoint) {
    this.disk = disk;
    this.segment = segment;
    this.entries = entries;
    this.leaves = leaves;
    this.older = older;
    this.covers = covers;
    this.checkpoint = checkpoint;
    // Sizes the buffer to the index, so that a small index gets a small one: the header page, a
    // partly filled page for each of the four tables, and the full pages.
    int rows = checkpoint == null ? 0 : checkpoint.segments().size();
    int records = entries.length + leaves.length + older.length + rows;
    int estimate = 5 + records / (IndexPages.ROOM / IndexFile.ENTRY_BYTES);
    this.buffer = ByteBuffer.allocate(Math.min(BUFFERED_PAGES, estimate) * IndexPages.BYTES);
  }

  static boolean isUnfinished(String name) {
    return name.endsWith(NEW_SUFFIX)
        && IndexFile.isName(name.substring(0, name.length() - NEW_SUFFIX.length()));
  }

  /** Sorts entries as the file has them: the undecided ones first, then by height. */
  static void sort(BlockIndexEntry[] entries) {
    Arrays.sort(entries, (a, b) -> Long.compare(key(a), key(b)));
  }

  /**
   * Returns the sorted leaf keys of entries that are in file order. Each key includes the index of
   * its entry.
   */
  static long[] leaves(BlockIndexEntry[] entries) {
    long[] keys = new long[entries.length];
    for (int i = 0; i < keys.length; i++) {
      keys[i] = IndexFile.leafKey(entries[i].leaf(), i);
    }
    Arrays.sort(keys);
    return keys;
  }

  /**
   * Returns an entry's sort key: its height if decided, else {@code -1 - view}. The two cannot
   * collide, because heights and views are never negative.
   */
  private static long key(BlockIndexEntry entry) {
    return entry.isDecided() ? entry.height() : -1 - entry.view();
  }

  /**
   * Writes the file.
   *
   * @param end bytes of the segment
   */
  void write(long end) throws IOException {
    String name = IndexFile.name(segment.number());
    String unfinished = name + NEW_SUFFIX;
    if (disk.list().contains(unfinished)) {
      disk.delete(unfinished);
    }
    List<LogCheckpoint.Row> segments = checkpoint == null ? List.of() : checkpoint.segments();
    try (StorageFile file = disk.create(unfinished)) {
      buffer.putLong(IndexFile.MAGIC).putLong(segment.number());
      buffer.putLong(end).putInt(segment.identity());
      buffer.putInt(entries.length).putInt(undecided());
      buffer.putInt(older.length).putInt(covers).putInt(segments.size());
      putNumbers();
      finishPage(file);
      stamp = buffer.getInt(IndexPages.ROOM);
      table(file, entries.length, IndexFile.ENTRY_BYTES, (i, target) -> put(entries[i], target));
      table(file, leaves.length, IndexFile.LEAF_BYTES, (i, target) -> target.putLong(leaves[i]));
      table(file, older.length, IndexFile.LEAF_BYTES, (i, target) -> target.putLong(older[i]));
      table(
          file,
          segments.size(),
          IndexFile.SEGMENT_BYTES,
          (i, target) -> put(segments.get(i), target));
      if (flushed < pages) {
        flush(file);
      }
      file.force();
    }
    disk.rename(unfinished, name);
  }

  private int undecided() {
    int count = 0;
    while (count < entries.length && !entries[count].isDecided()) {
      count++;
    }
    return count;
  }

  private void putNumbers() {
    if (checkpoint != null) {
      buffer.putLong(checkpoint.sequence()).putLong(checkpoint.safetySequence());
      buffer.putLong(checkpoint.prunedHeight()).putLong(checkpoint.lastDecided());
      buffer.putLong(checkpoint.lowestKept()).putLong(checkpoint.keptFrom());
    }
  }

  private void table(StorageFile file, int size, int recordBytes, Put record) throws IOException {
    int perPage = IndexPages.ROOM / recordBytes;
    for (int i = 0; i < size; i++) {
      record.put(i, buffer);
      if (i % perPage == perPage - 1 || i == size - 1) {
        finishPage(file);
      }
    }
  }

  private void finishPage(StorageFile file) throws IOException {
    IndexPages.finish(buffer, (pages - flushed) * IndexPages.BYTES, pages, stamp);
    pages++;
    if (!buffer.hasRemaining()) {
      flush(file);
    }
  }

  private void flush(StorageFile file) throws IOException {
    file.write((long) flushed * IndexPages.BYTES, buffer.flip());
    buffer.clear();
    flushed = pages;
  }

  private static void put(BlockIndexEntry entry, ByteBuffer target) {
    target.putLong(key(entry)).put(entry.leaf().toByteArray());
    put(entry.block(), target);
    put(entry.proof(), target);
  }

  private static void put(RecordLocation location, ByteBuffer target) {
    target.putLong(location.segment()).putLong(location.frame());
    target.putInt(location.records()).putInt(location.record());
  }

  private static void put(LogCheckpoint.Row row, ByteBuffer target) {
    SegmentSummary summary = row.summary();
    target.putLong(summary.number()).putLong(summary.lowest());
    target.putLong(summary.highest()).putLong(summary.lastView());
    target.putLong(row.neededTo()).putInt(row.undecided()).putInt(row.decided());
  }
}
