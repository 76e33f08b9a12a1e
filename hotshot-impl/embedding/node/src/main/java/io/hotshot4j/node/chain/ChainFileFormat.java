package io.hotshot4j.node.chain;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.types.BlockLimits;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * Constants of the chain file format, specified in {@code doc/spec/storage-format.md#chain-files}.
 */
final class ChainFileFormat {
  static final byte CHAIN = 1;
  static final byte MEMBER = 2;
  static final byte KEY = 3;
  static final byte SNAPSHOT = 4;
  static final byte BLOCK = 5;
  static final byte CERTIFIED = 6;
  static final byte END = 7;
  static final byte END_SIGNATURES = 8;
  static final byte CHUNK = 9;
  static final byte FILE = 10;
  static final byte PIECE = 11;

  static final int PIECE_BYTES = 1 << 20;

  static final String END_SIGNATURES_FILE = "end-signatures";
  static final String BLOCK_TREE_FILE = "block-tree";

  /**
   * The bytes that a block record may have besides its payload: a header, and a commit proof with
   * its leaves and signatures.
   */
  private static final int MAX_BESIDE_PAYLOAD = 2 << 20;

  /**
   * The extra bytes allowed in a record for the leaves that prove an epoch's last block final, or
   * for the signatures on the last blocks of all epochs.
   */
  private static final int MAX_ABOUT_ENDS = 64 << 20;

  enum Kind {
    EXPORT("HS4JCHN1", "an exported chain", "import"),
    BACKUP("HS4JBAK1", "a backup", "restore");

    private final String magic;
    final String what;
    final String reader;

    Kind(String magic, String what, String reader) {
      this.magic = magic;
      this.what = what;
      this.reader = reader;
    }

    byte[] magic() {
      return magic.getBytes(StandardCharsets.US_ASCII);
    }
  }

  private ChainFileFormat() {}

  /**
   * Returns the maximum size of a record's data, or 0 for an unknown type.
   *
   * @param limits those after the last end of an epoch that precedes the record in the file
   */
  static long limit(Kind kind, byte type, BlockLimits limits, ChainToolSettings settings) {
    // Allows twice the payload limit, because a block record may hold an erasure-coded share and
    // its proof, which are together shorter than twice the payload.
    long block = 2L * limits.maxBlockBytes() + MAX_BESIDE_PAYLOAD;
    return switch (type) {
      case MEMBER, FILE -> 1 << 10;
      case PIECE -> PIECE_BYTES;
      case KEY -> 1 << 16;
      case BLOCK, CERTIFIED -> block;
      case SNAPSHOT ->
          block
              + (kind == Kind.BACKUP ? NodeOptions.MOST_SNAPSHOT_BYTES : settings.maxSnapshotBytes);
      case END, END_SIGNATURES -> (long) limits.maxBlockBytes() + MAX_ABOUT_ENDS;
      case CHUNK -> StreamingSnapshotApplication.MAX_CHUNK_BYTES;
      default -> 0;
    };
  }

  static String tooLong(byte type, int length, long limit) {
    return "a record of type %s has %s bytes; the limit is %s%s"
        .formatted(
            type, length, limit, type == SNAPSHOT ? ", the configured maximum for a snapshot" : "");
  }

  static CRC32C checksum(byte type, int length) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(1 + Integer.BYTES).put(type).putInt(length).flip());
    return crc;
  }
}
