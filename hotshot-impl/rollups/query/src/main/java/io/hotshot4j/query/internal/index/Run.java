package io.hotshot4j.query.internal.index;

import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * An immutable file of {@link HashIndex} entries, sorted by {@link Fingerprint} and divided into
 * buckets by its leading bits. Thread-safe.
 *
 * <p>The file is little-endian. It has a header line, one line for each bucket, a closing line, and
 * then the entries. A line is 64 bytes, like a cache line. A bucket's line has the number of its
 * first entry and a checksum in one word, and a Bloom filter of seven words. Only the lines are
 * mapped into memory, so an absent fingerprint usually costs one memory access.
 *
 * <p>A look-up that a filter rejects verifies nothing. So the header has a checksum of the index's
 * key and of all lines, which is verified when the file is opened.
 */
final class Run {
  static final long MAGIC = 0x316e75726a347368L;
  static final int LINE_BYTES = 64;
  static final int FILTER_WORDS = 7;

  /**
   * The average number of entries in a bucket of the index file. At this size, a bucket's Bloom
   * filter passes about 0.3% of the keys that it does not hold.
   */
  static final int BUCKET_ENTRIES = 32;

  /**
   * The most entries in one bucket of the index file. Keys are random, so they never fill a bucket
   * this far.
   */
  static final int MAX_BUCKET_ENTRIES = 512;

  /**
   * The most entries in one index file. It keeps the file's bucket directory within one memory
   * mapping, and a merge within a minute.
   */
  static final long MAX_ENTRIES = 1 << 28;

  private static final int LINE_WORDS = LINE_BYTES / Long.BYTES;
  private static final int BUCKETS_AT_ONCE = 64;
  private static final int VERIFIED_AT_ONCE = 64 << 10;

  private final Path path;
  private final long id;
  private final int buckets;
  private final long size;
  private final long highest;
  private final long seal;
  private final LongBuffer lines;

  /** Holds the mapping of {@link #lines}, which keeps the space of a deleted file in use. */
  private final Arena arena;

  /**
   * The file, for reading entries. It is not a channel, which the interrupt of one reader would
   * close for all. Guarded by itself.
   */
  private final RandomAccessFile file;

  private Run(Path path, long id, ByteBuffer header, LongBuffer lines, Arena arena)
      throws IOException {
    this.path = path;
    this.id = id;
    this.buckets = (int) header.getLong(8);
    this.size = header.getLong(16);
    this.highest = header.getLong(24);
    this.seal = header.getLong(32);
    this.lines = lines;
    this.arena = arena;
    this.file = new RandomAccessFile(path.toFile(), "r");
  }

  static Run open(Path path, long id, Bytes key) throws IOException {
    if (Files.notExists(path)) {
      throw new DamagedIndexException(path.toString());
    }
    Arena arena = Arena.ofShared();
    try (FileChannel channel = FileChannel.open(path)) {
      ByteBuffer header = readHeader(path, channel, key);
      long bytes = (header.getLong(8) + 1) * LINE_BYTES;
      ByteBuffer lines =
          channel.map(FileChannel.MapMode.READ_ONLY, LINE_BYTES, bytes, arena).asByteBuffer();
      return new Run(path, id, header, lines.order(ByteOrder.LITTLE_ENDIAN).asLongBuffer(), arena);
    } catch (IOException | RuntimeException e) {
      arena.close();
      throw e;
    }
  }

  /**
   * Reads the header of an index file, and returns it after verifying the header itself, the file's
   * length and the checksum of the bucket directory.
   */
  static ByteBuffer readHeader(Path path, FileChannel channel, Bytes key) throws IOException {
    ByteBuffer header = buffer(LINE_BYTES);
    try {
      channel.read(header, 0);
      int buckets = (int) header.getLong(8);
      long size = header.getLong(16);
      long ofLines = header.getLong(32);
      if (header.rewind().equals(header(buckets, size, header.getLong(24), ofLines))
          && channel.size() == entriesAt(buckets) + size * Cursor.ENTRY_BYTES
          && readLinesChecksum(channel, buckets, key) == ofLines) {
        return header;
      }
    } catch (ClosedChannelException e) {
      throw e; // An interrupt is no damage.
    } catch (IOException e) {
      throw new DamagedIndexException(path.toString(), e);
    }
    throw new DamagedIndexException(path.toString());
  }

  /**
   * Computes the checksum of the file's bucket directory, which has a 64-byte line for each bucket.
   * It reads from the channel, because an unreadable sector in a memory mapping would crash the
   * process.
   */
  private static long readLinesChecksum(FileChannel channel, int buckets, Bytes key)
      throws IOException {
    CRC32C crc = linesChecksum(key);
    ByteBuffer part = buffer(VERIFIED_AT_ONCE);
    long end = entriesAt(buckets);
    for (long at = LINE_BYTES; at < end; at += part.limit()) {
      if (channel.read(part.clear().limit((int) Math.min(part.capacity(), end - at)), at) < 0) {
        break;
      }
      crc.update(part.flip());
    }
    return crc.getValue();
  }

  /**
   * Returns a CRC that is seeded with the index's key, to which the caller adds the file's bucket
   * directory.
   */
  static CRC32C linesChecksum(Bytes key) {
    CRC32C crc = new CRC32C();
    crc.update(key.toByteArray());
    return crc;
  }

  static ByteBuffer header(int buckets, long size, long highest, long ofLines) {
    ByteBuffer header = buffer(LINE_BYTES);
    header.putLong(MAGIC).putLong(buckets).putLong(size).putLong(highest).putLong(ofLines);
    CRC32C crc = new CRC32C();
    crc.update(header.array(), 0, header.position());
    return header.putLong(crc.getValue()).rewind();
  }

  static ByteBuffer buffer(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  static long entriesAt(int buckets) {
    return (buckets + 2L) * LINE_BYTES;
  }

  static int bucket(long high, int buckets) {
    return (int) Math.multiplyHigh(high, 2L * buckets);
  }

  /**
   * Returns the mask of the bit that a {@link Fingerprint} with the lower half {@code low} sets in
   * one word of its bucket's Bloom filter.
   */
  static long filterBit(long low, int word) {
    return 1L << (low >>> (6 * word));
  }

  /** Returns the checksum of a bucket's entries and its Bloom filter. */
  static int checksum(byte[] entries, int from, int length, ByteBuffer filter) {
    CRC32C crc = new CRC32C();
    crc.update(entries, from, length);
    crc.update(filter.array(), 0, FILTER_WORDS * Long.BYTES);
    return (int) crc.getValue();
  }

  long id() {
    return id;
  }

  long size() {
    return size;
  }

  /**
   * Returns a checksum that identifies this file's content. It is that of the bucket directory,
   * which holds the checksums of the entries.
   */
  long seal() {
    return seal;
  }

  /** Returns the highest block height of any entry in this file. */
  long highest() {
    return highest;
  }

  /**
   * Returns the packed transaction position that this file stores for the {@link Fingerprint} with
   * these two halves, or {@link PackedPosition#NONE}.
   */
  long get(long high, long low) throws IOException {
    return mayHave(high, low) ? search(bucket(high, buckets), high, low) : PackedPosition.NONE;
  }

  /**
   * Returns false if a Bloom filter shows that this file has no entry for the {@link Fingerprint}
   * with these two halves. It reads no entries.
   */
  boolean mayHave(long high, long low) {
    int bucket = bucket(high, buckets);
    // Without branches, so that the processor fetches the lines of several look-ups at once.
    long unset = 0;
    for (int word = 0; word < FILTER_WORDS; word++) {
      unset |= filterBit(low, word) & ~lines.get(bucket * LINE_WORDS + 1 + word);
    }
    // Pass if the line was zeroed while the file is open, so that the search finds the damage. Its
    // filter would reject everything.
    boolean isBlank = lines.get(bucket * LINE_WORDS) == 0;
    return unset == 0 || isBlank;
  }

  private long search(int bucket, long high, long low) throws IOException {
    ByteBuffer entries = read(bucket, bucket + 1);
    for (int at = 0; at < entries.limit(); at += Cursor.ENTRY_BYTES) {
      if (entries.getLong(at) == high && entries.getLong(at + Long.BYTES) == low) {
        return entries.getLong(at + 2 * Long.BYTES);
      }
    }
    return PackedPosition.NONE;
  }

  Cursor cursor() {
    return new Cursor() {
      private int bucket;
      private ByteBuffer entries = buffer(0);

      @Override
      boolean next() throws IOException {
        while (!entries.hasRemaining()) {
          if (bucket == buckets) {
            return false;
          }
          int until = Math.min(buckets, bucket + BUCKETS_AT_ONCE);
          entries = read(bucket, until);
          bucket = until;
        }
        high = entries.getLong();
        low = entries.getLong();
        place = entries.getLong();
        return true;
      }
    };
  }

  /** Reads and checks the entries of consecutive buckets. */
  private ByteBuffer read(int from, int until) throws IOException {
    for (int bucket = from; bucket < until; bucket++) {
      long count = start(bucket + 1) - start(bucket);
      if (count < 0 || count > MAX_BUCKET_ENTRIES || start(bucket + 1) > size) {
        throw new DamagedIndexException(path.toString());
      }
    }
    ByteBuffer entries = buffer(bytes(from, until));
    synchronized (file) {
      try {
        file.seek(entriesAt(buckets) + start(from) * Cursor.ENTRY_BYTES);
        file.readFully(entries.array());
      } catch (IOException e) {
        throw new DamagedIndexException(path.toString(), e);
      }
    }
    ByteBuffer filter = buffer(FILTER_WORDS * Long.BYTES);
    for (int bucket = from; bucket < until; bucket++) {
      for (int word = 0; word < FILTER_WORDS; word++) {
        filter.putLong(word * Long.BYTES, lines.get(bucket * LINE_WORDS + 1 + word));
      }
      if (checksum(entries.array(), bytes(from, bucket), bytes(bucket, bucket + 1), filter)
          != (int) lines.get(bucket * LINE_WORDS)) {
        throw new DamagedIndexException(path.toString());
      }
    }
    return entries;
  }

  private long start(int bucket) {
    return lines.get(bucket * LINE_WORDS) >>> Integer.SIZE;
  }

  private int bytes(int from, int until) {
    return (int) (start(until) - start(from)) * Cursor.ENTRY_BYTES;
  }

  /** Closes and deletes the file. */
  void delete() throws IOException {
    close();
    Files.deleteIfExists(path);
  }

  /** Closes and unmaps the file, which nothing may read any more. */
  void close() throws IOException {
    try (file) {
      if (arena.scope().isAlive()) {
        arena.close();
      }
    }
  }
}
