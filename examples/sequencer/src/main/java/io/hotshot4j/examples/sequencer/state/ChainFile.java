package io.hotshot4j.examples.sequencer.state;

import io.hotshot4j.api.types.Genesis;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/** Constants of the chain file format, specified in {@code doc/spec/chain-file.md}. */
final class ChainFile {
  static final byte CHAIN = 1;
  static final byte MEMBER = 2;
  static final byte KEY = 3;
  static final byte SNAPSHOT = 4;
  static final byte BLOCK = 5;
  static final byte CERTIFIED = 6;
  static final byte END = 7;
  static final byte END_SIGNATURES = 8;

  /** In front of the data of each record. */
  static final int HEAD_BYTES = 1 + 4;

  /** Of a commit proof with its leaves and signatures, and of a header. */
  private static final int MOST_BESIDE_PAYLOAD = 2 << 20;

  /** Of the closing leaves of one end, and of the signatures on all ends. */
  private static final int MOST_ABOUT_ENDS = 64 << 20;

  /** What a file is for. */
  enum Kind {
    /** For anybody. */
    EXPORT("HS4JCHN1", "an exported chain", "sequencer import"),
    /** For the node it is of. */
    BACKUP("HS4JBAK1", "a backup", "sequencer restore");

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

  private ChainFile() {}

  /** Most bytes of data in a record. */
  static long limit(byte type, Genesis genesis) {
    return switch (type) {
      case MEMBER -> 1 << 10;
      case KEY -> 1 << 16;
      // A share comes with what proves it, and both are shorter than the payload twice.
      case SNAPSHOT, BLOCK, CERTIFIED -> 2L * genesis.maxBlockBytes() + MOST_BESIDE_PAYLOAD;
      case END, END_SIGNATURES -> (long) genesis.maxBlockBytes() + MOST_ABOUT_ENDS;
      default -> 0;
    };
  }

  static CRC32C checksum(byte type, int length) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(HEAD_BYTES).put(type).putInt(length).flip());
    return crc;
  }
}
