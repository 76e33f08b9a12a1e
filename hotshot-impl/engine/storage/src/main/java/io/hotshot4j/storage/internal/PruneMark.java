package io.hotshot4j.storage.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import java.nio.ByteBuffer;

/**
 * Records how far the log is pruned. It is durable before any segment is deleted, so that recovery
 * can tell pruned data from lost data.
 *
 * @param view undecided blocks of lower views are pruned
 * @param height decided blocks of lower heights are pruned
 * @param lastDecided the highest decided height when the mark was made, or -1
 * @param keptFrom segments with lower numbers are deleted after this mark is written; 0 if none are
 */
record PruneMark(long view, long height, long lastDecided, long keptFrom) {
  private static final int DATA_BYTES = 24;

  Bytes data() {
    CanonicalWriter writer = new CanonicalWriter(DATA_BYTES).i64(height).i64(lastDecided);
    return (keptFrom == 0 ? writer : writer.i64(keptFrom)).toBytes();
  }

  /** Returns whether an encoded mark can have this length. The last field is optional. */
  static boolean isOfLength(int length) {
    return length == DATA_BYTES || length == DATA_BYTES - Long.BYTES;
  }

  static PruneMark read(long view, byte[] data) {
    ByteBuffer source = ByteBuffer.wrap(data);
    long height = source.getLong();
    long lastDecided = source.getLong();
    return new PruneMark(view, height, lastDecided, source.hasRemaining() ? source.getLong() : 0);
  }
}
