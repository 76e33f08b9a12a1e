package io.hotshot4j.storage.internal;

import java.io.IOException;

/** Visits the frames of a closed segment in order, and checks the frames' heads and order. */
final class ClosedSegmentWalker {
  /** Receives each frame whose head is intact. The records' data may be damaged or truncated. */
  interface Visitor {
    void visit(LogFrameHeader frame, long position) throws IOException;
  }

  private ClosedSegmentWalker() {}

  /**
   * Walks the segment with the given number, and returns its header.
   *
   * @throws DamageException naming the file and offset of the first damage
   */
  static Segment walk(Disk disk, long number, SegmentReader reader, Visitor visitor)
      throws IOException {
    String name = Segment.name(number);
    Segment segment = Segment.read(reader);
    if (segment == null || segment.number() != number) {
      throw RecordReader.damaged(disk, name, 0, "the segment header is invalid");
    }
    long position = Segment.HEADER_BYTES;
    long sequence = segment.firstSequence();
    while (position < reader.size()) {
      LogFrameHeader frame = LogFrameHeader.read(reader, position, segment.salt());
      if (frame == null
          || frame.sequence() != sequence
          || !frame.heads().stream().allMatch(PendingLogRecord.Head::isOfKnownType)) {
        throw RecordReader.damaged(disk, name, position, RecordReader.DAMAGED_BATCH);
      }
      visitor.visit(frame, position);
      position += frame.headBytes() + frame.dataBytes();
      sequence++;
    }
    // Only the next segment's header shows that this one was truncated between frames.
    if (beginsElsewhere(disk, number + 1, sequence)) {
      throw RecordReader.damaged(disk, name, position, "it is truncated");
    }
    return segment;
  }

  /** Returns whether a segment exists, has an intact header, and begins with another frame. */
  private static boolean beginsElsewhere(Disk disk, long number, long sequence) throws IOException {
    try (StorageFile file = disk.open(Segment.name(number))) {
      Segment segment = Segment.read(new SegmentReader(file));
      return segment != null && segment.number() == number && segment.firstSequence() != sequence;
    } catch (IOException e) {
      if (disk.list().contains(Segment.name(number))) {
        throw e;
      }
      return false;
    }
  }
}
