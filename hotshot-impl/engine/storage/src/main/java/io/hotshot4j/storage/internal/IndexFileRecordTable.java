package io.hotshot4j.storage.internal;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A table of fixed-size records in an index file, sorted by the 64-bit key that starts each record.
 *
 * @param pages the reader of the file's pages
 * @param segment the number of the segment that the file indexes
 * @param stamp the checksum of the file's first page
 * @param firstPage the number of the table's first page
 * @param size the number of records
 * @param recordBytes the size of each record in bytes
 */
record IndexFileRecordTable(
    IndexPages pages, long segment, int stamp, int firstPage, int size, int recordBytes) {

  /** A record of the table, given by its page and its offset in that page. */
  record Row(ByteBuffer page, int at) {
    long key() {
      return page.getLong(at);
    }
  }

  static int pagesOf(int size, int recordBytes) {
    int perPage = IndexPages.ROOM / recordBytes;
    return (size + perPage - 1) / perPage;
  }

  /** Returns the number of the first page after the table. */
  int end() {
    return firstPage + pagesOf(size, recordBytes);
  }

  Row row(int number) throws IOException {
    int perPage = IndexPages.ROOM / recordBytes;
    ByteBuffer page = pages.read(segment, firstPage + number / perPage, stamp);
    return new Row(page, number % perPage * recordBytes);
  }

  /** Returns the keys with which the records begin, in order. */
  long[] keys() throws IOException {
    int perPage = IndexPages.ROOM / recordBytes;
    long[] keys = new long[size];
    for (int done = 0, page = firstPage; done < size; page++) {
      ByteBuffer read = pages.uncached(segment, page, stamp);
      for (int i = 0; i < perPage && done < size; i++) {
        keys[done++] = read.getLong(i * recordBytes);
      }
    }
    return keys;
  }

  /**
   * Returns the index of the first record whose key is at least {@code key}, or the size if there
   * is none. Searches outward from {@code guess} in doubling steps, so a good guess reads a page or
   * two whatever the size.
   */
  int ceiling(long key, long guess) throws IOException {
    int low = -1;
    int high = size;
    int at = (int) Math.max(0, Math.min(size - 1, guess));
    for (long step = 1; high - low > 1; step *= 2) {
      long next;
      if (row(at).key() < key) {
        low = at;
        next = at + step;
      } else {
        high = at;
        next = at - step;
      }
      at = next > low && next < high ? (int) next : (low + high) / 2;
    }
    return high;
  }
}
