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
    try (StorageFile file = disk.open(Segment.name(number))) {
      SegmentReader reader = new SegmentReader(file);
      end = reader.size();
      segment =
          ClosedSegmentWalker.walk(disk, number, reader, (frame, at) -> apply(frame, number, at));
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
