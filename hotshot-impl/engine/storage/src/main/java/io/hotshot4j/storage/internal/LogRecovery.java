package io.hotshot4j.storage.internal;

import io.hotshot4j.api.types.View;
import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log into an index, starting after the last segment with an intact index file, and
 * writes the index files of the segments that it passes. An unfinished write at the very end is
 * truncated, along with leftovers from the file's earlier use, which have lower sequence numbers.
 * Any other defect is damage, and is an error unless it is confined to the data of a block or a
 * proof, which other members can supply. Data that recovery skips is checked when it is read.
 */
final class LogRecovery {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(LogRecovery.class);
  private static final String WAY_OUT =
      "; restore a backup, or move the directory away and let the node rejoin with an empty one";

  private final Disk disk;
  private final BlockIndex index;
  private final List<String> notes;
  private final boolean strict;
  private final List<Long> segments = new ArrayList<>();

  private @Nullable StorageFile last;

  /**
   * The pending repair of the log's tail. It runs only after all checks have passed, so that a
   * rejected directory is left unchanged.
   */
  private Repair repair = () -> {};

  private Segment segment = new Segment(0, 1, 0);

  /** Records in the segment read last. */
  private int records;

  /** The damaged blocks and proofs of the last segment. */
  private final List<Damage> damage = new ArrayList<>();

  private record Damage(PendingLogRecord.Head head, long frame, long position) {}

  private long sequence;
  private long durableSequence;

  /** The offset in the last segment read up to which the data is known to be durable. */
  private long durableEnd;

  private long safetySequence;

  /** Bytes of the segment read last. */
  private long size;

  private interface Repair {
    void run() throws IOException;
  }

  /**
   * An additional check of the recovered state, given the sequence number of the safety record that
   * the log requires.
   */
  interface Check {
    void check(long safetySequence) throws IOException;
  }

  /** A {@code strict} recovery also refuses damaged blocks and proofs that are still in use. */
  LogRecovery(Disk disk, BlockIndex index, List<String> notes, boolean strict) {
    this.strict = strict;
    this.disk = disk;
    this.index = index;
    this.notes = notes;
  }

  /**
   * Reads the log, repairs its tail if all checks pass, and resumes {@code log} at its end.
   *
   * @param durable the sequence number of the last frame that was durable when the safety file was
   *     last written
   * @param beforeRepair an additional check that may reject the storage before the repair
   * @return the sequence number of the safety record that was durable when the last frame was
   *     written
   */
  long recoverInto(SegmentedLogWriter log, long durable, Check beforeRepair) throws IOException {
    durableSequence = durable;
    List<String> files = disk.list();
    List<String> names = files.stream().filter(Segment::isName).toList();
    // If the last segment's creation was interrupted, it is removed and the previous segment
    // becomes the active one.
    int active = names.size() - (isUnfinished(names) ? 2 : 1);
    try {
      int known = goBehindIndexed(files, names, active);
      for (int i = known; i < names.size(); i++) {
        readSegment(names.get(i), i == 0, i == names.size() - 1);
        if (i < active) {
          index.finish(end(), size);
        }
      }
      if (known < active) {
        LOG.get()
            .info(
                "{} had no index for {} of its closed segments; the indexes have been rebuilt",
                disk.describe(""),
                active - known);
      }
      check(durable, names);
      index.forgetWithoutBlock();
      reportDamage();
      beforeRepair.check(safetySequence);
      repair.run();
      removeOldIndexes(Set.copyOf(names.subList(0, Math.max(0, active))));
      if (files.contains(Segment.SPARE)) {
        // Delete the pruned segment's file that was kept for reuse. After a crash during its
        // rename, it may also have a segment's name on the disk, so overwriting it is unsafe.
        disk.delete(Segment.SPARE);
        disk.syncDirectory();
      }
      if (last != null) {
        RecoveredBytesRewriter.again(last, durableEnd);
        last.force();
        disk.syncDirectory();
      }
      log.resume(segments, last, end());
      last = null;
      return safetySequence;
    } finally {
      if (last != null) {
        last.close();
      }
    }
  }

  private LogEnd end() {
    return new LogEnd(segment, records, sequence, safetySequence);
  }

  private boolean isUnfinished(List<String> names) throws IOException {
    if (names.isEmpty()) {
      return false;
    }
    try (StorageFile file = disk.open(names.getLast())) {
      SegmentReader reader = new SegmentReader(file);
      return isUnfinished(Segment.read(reader), reader);
    }
  }

  /**
   * Returns whether a segment's creation was interrupted: it has no valid header and no bytes after
   * it. A header is always durable before the first frame is written.
   */
  private static boolean isUnfinished(@Nullable Segment header, SegmentReader reader) {
    return header == null && reader.size() <= Segment.HEADER_BYTES;
  }

  /**
   * Restores the index from the newest usable checkpoint, and returns the number of segments that
   * therefore need not be read.
   */
  private int goBehindIndexed(List<String> files, List<String> names, int active)
      throws IOException {
    for (int i = active - 1; i >= 0; i--) {
      long number = Segment.number(names.get(i));
      if (!files.contains(IndexFile.name(number))) {
        continue;
      }
      LogCheckpoint checkpoint = null;
      try {
        checkpoint = index.restore(Segment.number(names.getFirst()), number);
      } catch (IOException e) {
        LOG.get()
            .warn(
                "ignoring an unusable index and rebuilding it: {}. If you suspect the disk,"
                    + " verify the stored chain with {}",
                e.getMessage(),
                SettingName.CHECK);
      }
      if (checkpoint != null) {
        for (String name : names.subList(0, i + 1)) {
          requireNext(Segment.number(name), name);
          segments.add(Segment.number(name));
        }
        sequence = checkpoint.sequence();
        safetySequence = checkpoint.safetySequence();
        return i + 1;
      }
    }
    return 0;
  }

  private void requireNext(long number, String name) throws IOException {
    if (!segments.isEmpty() && number != segments.getLast() + 1) {
      throw new IOException(
          disk.describe(Segment.name(segments.getLast() + 1))
              + " is missing, although "
              + name
              + " exists"
              + WAY_OUT);
    }
  }

  /** Deletes unfinished index files, and those of segments that are deleted or active. */
  private void removeOldIndexes(Set<String> closed) throws IOException {
    for (String file : disk.list()) {
      boolean old = IndexFile.isName(file) && !closed.contains(IndexFile.segmentName(file));
      if (old || IndexWriter.isUnfinished(file)) {
        disk.delete(file);
      }
    }
  }

  private void check(long durable, List<String> names) throws IOException {
    if (sequence < durable) {
      long newest = segments.isEmpty() ? 0 : segments.getLast();
      throw new IOException(
          "the log in "
              + disk.describe("")
              + " ends with batch "
              + sequence
              + ", but batch "
              + durable
              + " was durable: "
              + (newest == 0 ? "" : Segment.name(newest) + " is damaged or truncated, or ")
              + (newest == 0 ? "every segment" : Segment.name(newest + 1))
              + " is lost"
              + WAY_OUT);
    }
    boolean beginningIsGone =
        !segments.isEmpty() && segments.getFirst() > Math.max(1, index.keptFrom());
    if (beginningIsGone || index.lacksBlocks()) {
      throw new IOException(
          "the log in "
              + disk.describe("")
              + " begins with "
              + names.getFirst()
              + ", but blocks that were never pruned are missing: "
              + Segment.name(Math.max(1, Segment.number(names.getFirst()) - 1))
              + " is lost"
              + WAY_OUT);
    }
  }

  private void readSegment(String name, boolean first, boolean isLast) throws IOException {
    StorageFile file = disk.open(name);
    try {
      SegmentReader reader = new SegmentReader(file);
      Segment header = Segment.read(reader);
      if (isLast && isUnfinished(header, reader)) {
        file.close();
        repair = () -> removeUnfinished(name);
        return;
      }
      if (header == null || header.number() != Segment.number(name)) {
        throw damaged(name, 0, "the segment header is invalid");
      }
      if (first) {
        sequence = header.firstSequence() - 1;
      } else {
        requireNext(header.number(), name);
        if (header.firstSequence() != sequence + 1) {
          throw damaged(
              name,
              0,
              "it does not follow " + Segment.name(header.number() - 1) + ", which is truncated");
        }
      }
      segments.add(header.number());
      segment = header;
      records = 0;
      size = reader.size();
      readFrames(name, file, reader, isLast);
      if (isLast) {
        last = file;
      }
    } finally {
      if (last == null) {
        file.close();
      }
    }
  }

  private void removeUnfinished(String name) throws IOException {
    disk.delete(name);
    disk.syncDirectory();
    notes.add("removed " + disk.describe(name) + ", a segment whose creation was interrupted");
    long before = Segment.number(name) - 1;
    if (segments.contains(before)) {
      StorageFile file = disk.open(Segment.name(before));
      last = file;
    }
  }

  private void readFrames(String name, StorageFile file, SegmentReader reader, boolean isLast)
      throws IOException {
    long position = Segment.HEADER_BYTES;
    durableEnd = position < reader.size() ? position : 0;
    while (position < reader.size()) {
      LogFrameHeader frame = LogFrameHeader.read(reader, position, segment.salt());
      if (frame == null
          || frame.sequence() != sequence + 1
          || frame.dataBytes() > reader.size() - position - frame.headBytes()
          || (isLast && !isUsable(name, reader, frame, position))) {
        cut(name, file, reader, position, isLast);
        return;
      }
      apply(frame, position);
      position += frame.headBytes() + frame.dataBytes();
      if (sequence <= durableSequence) {
        durableEnd = position;
      }
    }
  }

  /**
   * Returns whether a frame can be applied: its data is intact, or the frame was durable and only
   * blocks or proofs are damaged. Such damage is recorded, and reading those records later fails.
   */
  private boolean isUsable(String name, SegmentReader reader, LogFrameHeader frame, long position)
      throws IOException {
    long data = position + frame.headBytes();
    List<Damage> found = new ArrayList<>();
    for (PendingLogRecord.Head head : frame.heads()) {
      if (reader.checksum(data, head.length()) != head.crc()) {
        if (head.type() == PendingLogRecord.PRUNED) {
          return false;
        }
        found.add(new Damage(head, position, data));
      }
      data += head.length();
    }
    if (found.isEmpty()) {
      return true;
    }
    // Unless the frame is known to have been durable, it is a torn write.
    boolean wasDurable =
        frame.sequence() <= durableSequence || holdsFrameAfterDurable(reader, data);
    if (wasDurable) {
      damage.addAll(found);
    }
    return wasDurable;
  }

  /** Reports the first damage that has not been repaired. */
  private void reportDamage() throws IOException {
    for (Damage each : damage) {
      if (!index.isObsolete(each.head(), segment.number(), each.frame())) {
        if (strict) {
          throw damaged(
              segment.name(),
              each.frame(),
              RecordReader.DAMAGED_BATCH + index.describe(each.head()));
        }
        notes.add(
            "a stored block in %s is damaged at offset %d and cannot be read"
                    .formatted(disk.describe(segment.name()), each.position())
                + ". Check the disk, and verify the stored chain with "
                + SettingName.CHECK);
        return;
      }
    }
  }

  /**
   * Schedules the truncation of the segment at an invalid frame, or throws if the frame is damage
   * and not a torn write. A crash can tear only frames at the end of the log that were not yet
   * durable.
   */
  private void cut(
      String name, StorageFile file, SegmentReader reader, long position, boolean isLast)
      throws IOException {
    if (!isLast || holdsFrameAfterDurable(reader, position + 1)) {
      throw damaged(name, position, RecordReader.DAMAGED_BATCH);
    }
    long lost = reader.size() - position;
    boolean isReserved = reader.isUnusedFrom(position);
    String kind = isReserved ? " reserved bytes" : " bytes";
    repair =
        () -> {
          file.truncate(position);
          file.force();
          notes.add(
              "truncated "
                  + lost
                  + kind
                  + " after the last complete batch at offset "
                  + position
                  + " of "
                  + disk.describe(name)
                  + (isReserved ? "; this is normal after a crash, and needs no action" : ""));
        };
  }

  /**
   * Returns whether a frame at or after offset {@code from} shows that the frame following the last
   * applied one had been durable. If so, a defect in that following frame is damage and not a torn
   * write.
   */
  private boolean holdsFrameAfterDurable(SegmentReader reader, long from) throws IOException {
    int magic = LogFrameHeader.magic(segment.salt());
    for (long at = reader.next(magic, from); at >= 0; at = reader.next(magic, at + 1)) {
      LogFrameHeader frame = LogFrameHeader.read(reader, at, segment.salt());
      if (frame != null && frame.durableSequence() > sequence) {
        return true;
      }
    }
    return false;
  }

  private void apply(LogFrameHeader frame, long position) throws IOException {
    long data = position + frame.headBytes();
    int count = frame.heads().size();
    for (int i = 0; i < count; i++) {
      PendingLogRecord.Head head = frame.heads().get(i);
      RecordLocation location =
          new RecordLocation(
              segment.number(),
              position,
              count,
              i,
              new RecordLocation.Data(data, head.length(), head.crc()));
      switch (head.type()) {
        case PendingLogRecord.BLOCK -> index.put(head.leaf(), head.number(), location);
        case PendingLogRecord.DECIDED -> index.decide(head.number(), head.leaf(), location);
        case PendingLogRecord.PRUNED -> prune(head, segment.name(), position, location.data());
        default ->
            throw damaged(segment.name(), position, "record type " + head.type() + " is unknown");
      }
      data += head.length();
    }
    records += count;
    sequence = frame.sequence();
    safetySequence = frame.safetySequence();
  }

  private void prune(
      PendingLogRecord.Head head, String name, long position, RecordLocation.Data data)
      throws IOException {
    if (!PruneMark.isOfLength(head.length())) {
      throw damaged(
          name, position, "a prune mark has an invalid length of " + head.length() + " bytes");
    }
    byte[] bytes = RecordReader.read(disk, name, data);
    PruneMark mark = PruneMark.read(head.number(), bytes);
    if (mark.lastDecided() > View.MAX_VALUE) {
      throw damaged(name, position, "a prune mark has the invalid height " + mark.lastDecided());
    }
    index.prune(mark);
    index.keepFrom(mark.keptFrom());
  }

  private IOException damaged(String name, long position, String problem) {
    return RecordReader.damaged(disk, name, position, problem + WAY_OUT);
  }

  /**
   * Returns an exception that adds advice for the operator to a read failure. Restoring or
   * abandoning the directory is advised outright only for corrupt content.
   */
  static IOException withRemedy(IOException failure, String unless) {
    String remedy =
        failure instanceof DamageException
            ? WAY_OUT + unless
            : "; check the disk, the permissions and the limit on open files, and restore a backup"
                + " only if the file is missing or truncated";
    return new IOException(failure.getMessage() + remedy, failure);
  }
}
