package io.hotshot4j.storage.internal;

import io.hotshot4j.api.types.Bytes;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The writing end of the log; used by the storage thread only. Frames go through one direct buffer,
 * so that a frame is copied once and written in few calls however many pieces it has, and no buffer
 * of the size of a payload is ever cached per thread.
 */
final class SegmentedLogWriter implements Closeable {
  /**
   * The size of the write buffer. It is small enough to be still in the processor's cache when the
   * kernel copies it.
   */
  private static final int STAGING_BYTES = 1 << 18;

  /**
   * The initial size of the write buffer, used until a frame needs more. Zeroing a full-size buffer
   * would dominate the cost of a short-lived storage.
   */
  private static final int FIRST_STAGING_BYTES = 1 << 14;

  /**
   * The number of records at which a segment is closed. It limits the heap that the active
   * segment's index takes.
   */
  private static final int MAX_RECORDS = 1 << 16;

  /**
   * The number of records from which the active file is preallocated ahead of its frames, provided
   * that they average at most {@code SMALL_RECORD_BYTES}.
   */
  private static final int MIN_RECORDS_TO_EXTEND = 128;

  private static final int SMALL_RECORD_BYTES = 4 << 10;
  private static final int MAX_EXTENSION_BYTES = 128 << 10;

  private final Disk disk;
  private final long segmentBytes;
  private final IntSupplier salts;
  private final Deque<Long> segments = new ArrayDeque<>();
  private @Nullable StorageFile active;
  private @Nullable ByteBuffer staging;

  /** Whether this instance has kept a pruned segment's file for reuse as the next segment. */
  private boolean spare;

  private Segment segment = new Segment(0, 1, 0);
  private long position;

  /**
   * The preallocated length of the active file; meaningful only while it exceeds {@code position}.
   */
  private long allocated;

  /** Records in the active segment. */
  private int records;

  private long lastSequence;

  /** The sequence number of the safety record that was durable when the last frame was written. */
  private long safetySequence;

  private long durableSequence;

  SegmentedLogWriter(Disk disk, long segmentBytes, IntSupplier salts) {
    this.disk = disk;
    this.salts = salts;
    this.segmentBytes = segmentBytes;
  }

  /** Resumes writing where recovery ended. Everything up to there must be durable. */
  void resume(List<Long> numbers, @Nullable StorageFile last, LogEnd end) throws IOException {
    segment = end.segment();
    records = end.records();
    safetySequence = end.safetySequence();
    segments.addAll(numbers);
    active = last;
    position = last == null ? 0 : last.size();
    lastSequence = end.sequence();
    durableSequence = end.sequence();
    if (last != null) {
      disk.watch(segment.name());
    }
  }

  /** Returns the sequence number up to which all frames are durable. */
  long durableSequence() {
    return durableSequence;
  }

  /** Whether the active segment takes no more frames: the next one goes to a new segment. */
  boolean isFull() {
    return active != null && (position >= segmentBytes || records >= MAX_RECORDS);
  }

  /** Makes the active segment durable as it is and has its index written. */
  void finish(BlockIndex index) throws IOException {
    force();
    trim();
    index.finish(new LogEnd(segment, records, lastSequence, safetySequence), position);
  }

  /** Writes the items as one frame and returns the location of each. */
  List<RecordLocation> append(List<PendingLogRecord> items, long durableSafety) throws IOException {
    StorageFile file = roomy();
    List<PendingLogRecord.Head> heads = items.stream().map(PendingLogRecord::head).toList();
    LogFrameHeader frame =
        new LogFrameHeader(lastSequence + 1, durableSequence, durableSafety, heads);
    List<RecordLocation> locations = new ArrayList<>(items.size());
    long at = position + frame.headBytes();
    for (int i = 0; i < items.size(); i++) {
      PendingLogRecord.Head head = heads.get(i);
      RecordLocation.Data data = new RecordLocation.Data(at, head.length(), head.crc());
      locations.add(new RecordLocation(segments.getLast(), position, items.size(), i, data));
      at += head.length();
    }
    ByteBuffer buffer = staging;
    int wanted = at - position <= FIRST_STAGING_BYTES ? FIRST_STAGING_BYTES : STAGING_BYTES;
    if (buffer == null || buffer.capacity() < wanted) {
      buffer = ByteBuffer.allocateDirect(wanted);
      staging = buffer;
    }
    stage(file, buffer, Bytes.wrap(frame.encoded(segment.salt())));
    for (PendingLogRecord logRecord : items) {
      for (Bytes part : logRecord.parts()) {
        stage(file, buffer, part);
      }
    }
    flush(file, buffer);
    extend(file);
    lastSequence++;
    records += items.size();
    safetySequence = durableSafety;
    return locations;
  }

  /**
   * Preallocates space after the last frame if the records are small, because a sync is faster if
   * the file has not grown. For large records, writing the space twice would cost more than it
   * saves.
   */
  private void extend(StorageFile file) throws IOException {
    if (position > allocated
        && !isFull()
        && records >= MIN_RECORDS_TO_EXTEND
        && position / records <= SMALL_RECORD_BYTES) {
      byte[] filler = new byte[(int) Math.min(MAX_EXTENSION_BYTES, position / 8)];
      Arrays.fill(filler, Segment.FILLER);
      file.write(position, ByteBuffer.wrap(filler));
      allocated = position + filler.length;
    }
  }

  /** Syncs all frames that are not yet durable. */
  void force() throws IOException {
    if (active != null && durableSequence < lastSequence) {
      active.force();
      durableSequence = lastSequence;
    }
  }

  /** Number of the oldest segment, 0 if there is none. */
  long oldest() {
    return segments.isEmpty() ? 0 : segments.getFirst();
  }

  /** Number of the active segment, 0 if there is none. */
  long newest() {
    return segments.isEmpty() ? 0 : segments.getLast();
  }

  /**
   * Returns the number of the oldest segment that is active or has a record that is still needed,
   * or 0 if there is none.
   */
  long oldestNeeded(BlockIndex index) {
    for (long segment : segments) {
      if (segment == segments.getLast() || !index.isDead(segment)) {
        return segment;
      }
    }
    return 0;
  }

  /**
   * Durably removes the oldest segment. The directory is synced at once, so that a crash can
   * neither leave a gap in the segments nor restore the old name of a reused file. One file is kept
   * for reuse: overwriting and syncing it changes no metadata, so it takes half the time and does
   * not wait for other writers on the file system.
   */
  void dropOldest() throws IOException {
    String name = Segment.name(segments.removeFirst());
    if (spare) {
      disk.delete(name);
    } else {
      disk.rename(name, Segment.SPARE);
      spare = true;
    }
    disk.syncDirectory();
  }

  /**
   * Durably truncates the active file after its last frame, removing filler or leftovers from the
   * file's earlier use.
   */
  void trim() throws IOException {
    if (active != null && active.size() > position) {
      active.truncate(position);
      active.force();
    }
  }

  /** Deletes the file that was kept for reuse; the next recovery would not use it. */
  void dropSpare() throws IOException {
    if (spare && disk.list().contains(Segment.SPARE)) {
      disk.delete(Segment.SPARE);
    }
    spare = false;
  }

  @Override
  public void close() throws IOException {
    if (active != null) {
      active.close();
    }
  }

  private StorageFile roomy() throws IOException {
    if (active != null && !isFull()) {
      return active;
    }
    // Sync this segment before creating the next, because only the last segment may have a torn
    // tail.
    force();
    trim();
    disk.requireNoLoss(); // Closing a deleted file would destroy it.
    close();
    Segment next =
        new Segment(
            segments.isEmpty() ? 1 : segments.getLast() + 1, lastSequence + 1, salts.getAsInt());
    boolean again = spare && disk.list().contains(Segment.SPARE);
    StorageFile file = again ? disk.open(Segment.SPARE) : disk.create(next.name());
    active = file;
    file.write(0, next.header());
    file.force();
    if (again) {
      disk.rename(Segment.SPARE, next.name());
    }
    spare = false;
    disk.syncDirectory();
    disk.watch(next.name());
    segments.addLast(next.number());
    segment = next;
    position = Segment.HEADER_BYTES;
    allocated = file.size();
    records = 0;
    return file;
  }

  private void stage(StorageFile file, ByteBuffer buffer, Bytes bytes) throws IOException {
    for (int done = 0; done < bytes.length(); ) {
      if (!buffer.hasRemaining()) {
        flush(file, buffer);
      }
      int count = Math.min(buffer.remaining(), bytes.length() - done);
      bytes.slice(done, count).putInto(buffer);
      done += count;
    }
  }

  private void flush(StorageFile file, ByteBuffer buffer) throws IOException {
    buffer.flip();
    int count = buffer.remaining();
    file.write(position, buffer);
    position += count;
    buffer.clear();
  }
}
