package io.hotshot4j.storage.internal;

import io.hotshot4j.api.types.Hash;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Scans the frame heads of a closed segment to rebuild the index entries of its blocks. */
final class SegmentScan {
  /** Looks up blocks in earlier segments. */
  interface Earlier {
    /**
     * Returns a block's entry in the earlier segments, or null if they have none or the view is
     * higher than all of theirs.
     */
    @Nullable BlockEntry find(Hash leaf, long view) throws IOException;
  }

  private final Earlier earlier;
  private final Map<Hash, BlockEntry> entries = new HashMap<>();
  private final Segment segment;
  private final long end;

  SegmentScan(Disk disk, long number, Earlier earlier) throws IOException {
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
      while (position < end) {
        Frame frame = Frame.read(reader, position, header.salt());
        if (frame == null) {
          throw RecordReader.damaged(disk, name, position, RecordReader.DAMAGED_BATCH);
        }
        apply(frame, number, position);
        position += frame.headBytes() + frame.dataBytes();
      }
    }
  }

  Segment segment() {
    return segment;
  }

  BlockEntry[] entries() {
    return entries.values().toArray(BlockEntry[]::new);
  }

  long end() {
    return end;
  }

  private void apply(Frame frame, long number, long position) throws IOException {
    int records = frame.heads().size();
    for (int i = 0; i < records; i++) {
      Item.Head head = frame.heads().get(i);
      Location location = new Location(number, position, records, i, Location.Data.UNKNOWN);
      if (head.type() == Item.BLOCK) {
        BlockEntry before = find(head.leaf(), head.number());
        entries.put(
            head.leaf(),
            before == null
                ? BlockEntry.undecided(head.leaf(), head.number(), location)
                : before.stored(location));
      } else if (head.type() == Item.DECIDED) {
        BlockEntry before = find(head.leaf(), 0);
        BlockEntry block =
            before == null ? BlockEntry.undecided(head.leaf(), 0, Location.NONE) : before;
        entries.put(
            head.leaf(),
            block.isDecided() && block.height() != head.number()
                ? block
                : block.decided(head.number(), location));
      }
    }
  }

  private @Nullable BlockEntry find(Hash leaf, long view) throws IOException {
    BlockEntry here = entries.get(leaf);
    return here == null ? earlier.find(leaf, view) : here;
  }
}
