package io.hotshot4j.storage.internal;

import java.io.IOException;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Verifies the checksums of a log's closed segments by reading every byte. Recovery skips these
 * segments, which are otherwise read only on demand.
 */
public final class ClosedSegmentVerifier {
  private final Disk disk;
  private final List<String> names;

  /** Lists the segments that are closed at this moment; the active segment is excluded. */
  public ClosedSegmentVerifier(Disk disk) throws IOException {
    List<String> all = disk.list().stream().filter(Segment::isName).toList();
    this.disk = disk;
    this.names = all.subList(0, Math.max(0, all.size() - 1));
  }

  /** Returns the total size of the closed segments in bytes. */
  public long size() throws IOException {
    long size = 0;
    for (String name : names) {
      try (StorageFile file = disk.open(name)) {
        size += file.size();
      }
    }
    return size;
  }

  /**
   * Verifies all checksums, except those of records that the storage no longer uses.
   *
   * @param done called repeatedly with the number of bytes read since the previous call
   * @throws IOException naming the file and offset of the first damage
   */
  public void check(DiskStorage storage, LongConsumer done) throws IOException {
    for (String name : names) {
      try {
        check(name, storage.index(), done);
      } catch (IOException e) {
        // Ignore the error if the segment no longer exists: a running node may have pruned it and
        // be overwriting the file.
        if (disk.list().contains(name)) {
          throw LogRecovery.withRemedy(e, "");
        }
      }
    }
  }

  /**
   * Verifies every page of the closed segments' index files. A missing index is not an error,
   * because it can be rebuilt from its segment.
   */
  public void checkIndexes() throws IOException {
    for (String name : names) {
      long number = Segment.number(name);
      try {
        IndexFile.open(disk, new IndexPages(disk), number).check();
      } catch (IOException e) {
        if (disk.list().contains(IndexFile.name(number))) {
          throw new IOException(
              e.getMessage() + "; the node rebuilds an index that it cannot use", e);
        }
      }
    }
  }

  private void check(String name, BlockIndex index, LongConsumer done) throws IOException {
    try (StorageFile file = disk.open(name)) {
      SegmentReader reader = new SegmentReader(file);
      ClosedSegmentWalker.walk(
          disk,
          Segment.number(name),
          reader,
          (frame, position) -> done.accept(check(name, index, reader, frame, position) - position));
    }
  }

  private long check(
      String name, BlockIndex index, SegmentReader reader, LogFrameHeader frame, long from)
      throws IOException {
    long position = from + frame.headBytes();
    if (frame.dataBytes() > reader.size() - position) {
      throw RecordReader.damaged(disk, name, from, RecordReader.DAMAGED_BATCH);
    }
    for (PendingLogRecord.Head head : frame.heads()) {
      if (reader.checksum(position, head.length()) != head.crc()
          && !index.isObsolete(head, Segment.number(name), from)) {
        IOException damage = RecordReader.wrongChecksum(disk, name, position, head.length());
        throw new IOException(damage.getMessage() + index.describe(head));
      }
      position += head.length();
    }
    return position;
  }
}
