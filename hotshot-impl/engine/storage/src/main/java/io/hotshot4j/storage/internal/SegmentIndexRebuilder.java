package io.hotshot4j.storage.internal;

import io.hotshot4j.api.types.Hash;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Scans the frame heads of a closed segment to rebuild the index entries of its blocks. */
final class SegmentIndexRebuilder {
  /** Looks up blocks in earlier segments. */
  interface Earlier {
    /**
     * Returns a block's entry in the earlier segments, or null if they have none or the view is
     * higher than all of theirs.
     */
    @Nullable BlockIndexEntry find(Hash leaf, long view) throws IOException;
  }

  private final Earlier earlier;
  private final Map<Hash, BlockIndexEntry> entries = new HashMap<>();
  private final Segment segment;
  private final long end;

  SegmentIndexRebuilder(Disk disk, long number, Earlier earlier) throws IOException {
    this.earlier = earlier;
    String name = Segment.name(number);
    try (StorageFile file = disk.open(name)) {
      SegmentReader reader = new SegmentReader(file);
      end = reader.size();
      Segment header = Segment.read(reader);
      if (header == null || header.number() != number) {
        throw RecordReader.damaged(disk, name, 0, "the segment header is invalid");
      }
      segment = header;
      long position = Segment.HEADER_BYTES;
      long sequence = header.firstSequence();
      while (position < end) {
        LogFrameHeader frame = LogFrameHeader.read(reader, position, header.salt());
        if (frame == null || frame.sequence() != sequence) {
          throw RecordReader.damaged(disk, name, position, RecordReader.DAMAGED_BATCH);
        }
        apply(frame, number, position);
        position += frame.headBytes() + frame.dataBytes();
        sequence++;
      }
      header.requireComplete(disk, sequence, end);
    }
  }

  Segment segment() {
    return segment;
  }

  BlockIndexEntry[] entries() {
    return entries.values().toArray(BlockIndexEntry[]::new);
  }

  long end() {
    return end;
  }

  private void apply(LogFrameHeader frame, long number, long position) throws IOException {
    int records = frame.heads().size();
    for (int i = 0; i < records; i++) {
      PendingLogRecord.Head head = frame.heads().get(i);
      RecordLocation location =
          new RecordLocation(number, position, records, i, RecordLocation.Data.UNKNOWN);
      if (head.type() == PendingLogRecord.BLOCK) {
        BlockIndexEntry before = find(head.leaf(), head.number());
        entries.put(
            head.leaf(),
            before == null
                ? BlockIndexEntry.undecided(head.leaf(), head.number(), location)
                : before.stored(location));
      } else if (head.type() == PendingLogRecord.DECIDED) {
        BlockIndexEntry before = find(head.leaf(), 0);
        BlockIndexEntry block =
            before == null
                ? BlockIndexEntry.undecided(head.leaf(), 0, RecordLocation.NONE)
                : before;
        entries.put(
            head.leaf(),
            block.isDecided() && block.height() != head.number()
                ? block
                : block.decided(head.number(), location));
      }
    }
  }

  private @Nullable BlockIndexEntry find(Hash leaf, long view) throws IOException {
    BlockIndexEntry here = entries.get(leaf);
    return here == null ? earlier.find(leaf, view) : here;
  }
}
