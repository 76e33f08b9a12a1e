package io.hotshot4j.storage.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.zip.CRC32C;

/**
 * Reads the pages of index files and caches the most recently used ones, because neighbouring
 * entries are often read in succession. Each page ends with a checksum that also covers the file's
 * stamp (the checksum of its first page) and the page number.
 */
final class IndexPages {
  static final int BYTES = 4096;

  /** The usable bytes of a page. */
  static final int ROOM = BYTES - 4;

  private static final int CACHED = 256;

  private record Key(long segment, int page, int stamp) {}

  private final Disk disk;
  private final SequencedMap<Key, ByteBuffer> cache = new LinkedHashMap<>(CACHED, 0.75f, true);

  IndexPages(Disk disk) {
    this.disk = disk;
  }

  /**
   * Returns a page, from the cache if possible. The buffer is shared, so read it with absolute
   * positions only.
   *
   * @param stamp the checksum of the file's first page, or 0 to read that page
   */
  ByteBuffer read(long segment, int page, int stamp) throws IOException {
    Key key = new Key(segment, page, stamp);
    synchronized (cache) {
      ByteBuffer cached = cache.get(key);
      if (cached != null) {
        return cached;
      }
    }
    ByteBuffer read = uncached(segment, page, stamp);
    synchronized (cache) {
      cache.put(key, read);
      if (cache.size() > CACHED) {
        cache.pollFirstEntry();
      }
    }
    return read;
  }

  /** Reads a page without caching it, so that a scan of a whole file evicts no other pages. */
  ByteBuffer uncached(long segment, int page, int stamp) throws IOException {
    String name = IndexFile.name(segment);
    ByteBuffer read = ByteBuffer.wrap(disk.read(name, (long) page * BYTES, BYTES));
    if (read.getInt(ROOM) != checksum(read.array(), 0, page, stamp)) {
      throw new IOException(
          disk.describe(name) + " is damaged: the checksum of page " + page + " is wrong");
    }
    return read;
  }

  /** Evicts the cached pages of a segment's index file, after the file has been replaced. */
  void forget(long segment) {
    synchronized (cache) {
      cache.keySet().removeIf(key -> key.segment() == segment);
    }
  }

  /** Pads the current page with zeros and appends its checksum. */
  static void finish(ByteBuffer pages, int start, int page, int stamp) {
    while (pages.position() < start + ROOM) {
      pages.put((byte) 0);
    }
    pages.putInt(checksum(pages.array(), start, page, stamp));
  }

  private static int checksum(byte[] bytes, int start, int page, int stamp) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(8).putInt(stamp).putInt(page).flip());
    crc.update(bytes, start, ROOM);
    return (int) crc.getValue();
  }
}
