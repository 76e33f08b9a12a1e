package io.hotshot4j.storage.internal;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Rewrites recovered bytes in place, so that the next sync makes them durable. They may be in the
 * page cache only, left by a killed process or by a failed sync, after which the kernel treats the
 * pages as clean and another sync would do nothing. The bytes do not change, so a crash meanwhile
 * cannot damage durable data.
 */
final class RecoveredBytesRewriter {
  private static final int CHUNK_BYTES = 1 << 20;

  private RecoveredBytesRewriter() {}

  /**
   * Rewrites a file's length, and its content from a position on. The caller must sync the file.
   */
  static void again(StorageFile file, long from) throws IOException {
    long size = file.size();
    file.write(size, ByteBuffer.allocate(1));
    file.truncate(size);
    for (long position = from; position < size; position += CHUNK_BYTES) {
      ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, size - position));
      file.read(position, chunk);
      file.write(position, chunk.flip());
    }
  }
}
