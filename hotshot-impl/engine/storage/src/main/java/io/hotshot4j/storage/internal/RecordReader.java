package io.hotshot4j.storage.internal;

import io.hotshot4j.api.types.Hash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads the data of a record and verifies its checksum. For closed segments, which recovery skips,
 * it also verifies the frame's head, so damage there is detected on reading. Thread-safe.
 */
final class RecordReader {
  static final String DAMAGED_BATCH = "a batch that was already durable is corrupt";

  private final Disk disk;

  /** The segment read last: its header is checked once, not again for every record. */
  private volatile @Nullable Segment checked;

  RecordReader(Disk disk) {
    this.disk = disk;
  }

  byte[] block(BlockIndexEntry entry) throws IOException {
    return read(PendingLogRecord.BLOCK, entry.leaf(), entry.block());
  }

  byte[] proof(BlockIndexEntry entry) throws IOException {
    return read(PendingLogRecord.DECIDED, entry.leaf(), entry.proof());
  }

  private byte[] read(byte type, Hash leaf, RecordLocation location) throws IOException {
    RecordLocation.Data data = location.data();
    String name = Segment.name(location.segment());
    boolean isKnown = !data.equals(RecordLocation.Data.UNKNOWN);
    return read(disk, name, isKnown ? data : find(type, leaf, location, name));
  }

  private RecordLocation.Data find(byte type, Hash leaf, RecordLocation location, String name)
      throws IOException {
    int salt = segment(location.segment(), name).salt();
    byte[] bytes = disk.read(name, location.frame(), LogFrameHeader.headBytes(location.records()));
    ByteBuffer head = ByteBuffer.wrap(bytes);
    if (!LogFrameHeader.isHead(head, salt)) {
      throw damaged(disk, name, location.frame(), DAMAGED_BATCH);
    }
    // Checksums do not cover a frame's position, so a misdirected write can leave another intact
    // frame here.
    PendingLogRecord.Head found =
        PendingLogRecord.Head.read(head.position(LogFrameHeader.headBytes(location.record())));
    if (found.type() != type || !found.leaf().equals(leaf)) {
      throw damaged(disk, name, location.frame(), DAMAGED_BATCH);
    }
    long position = location.frame() + bytes.length;
    for (int i = 0; i < location.record(); i++) {
      position += LogFrameHeader.dataLength(head, i);
    }
    return new RecordLocation.Data(position, found.length(), found.crc());
  }

  static byte[] read(Disk disk, String name, RecordLocation.Data data) throws IOException {
    byte[] bytes = disk.read(name, data.position(), data.length());
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, bytes.length);
    if ((int) crc.getValue() != data.crc()) {
      throw wrongChecksum(disk, name, data.position(), data.length());
    }
    return bytes;
  }

  private Segment segment(long number, String name) throws IOException {
    Segment segment = checked;
    if (segment == null || segment.number() != number) {
      segment = Segment.read(ByteBuffer.wrap(disk.read(name, 0, Segment.HEADER_BYTES)));
      if (segment == null || segment.number() != number) {
        throw damaged(disk, name, 0, "the segment header is invalid");
      }
      checked = segment;
    }
    return segment;
  }

  static IOException wrongChecksum(Disk disk, String name, long position, int length) {
    return damaged(disk, name, position, "the checksum of the " + length + "-byte record is wrong");
  }

  static IOException damaged(Disk disk, String name, long position, String problem) {
    return new DamageException(
        disk.describe(name) + " is damaged at offset " + position + ": " + problem);
  }
}
