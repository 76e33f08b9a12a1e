package io.hotshot4j.query.internal.index;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.file.PrivateFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;

/** Writes the file of a {@link Run} in one pass and in constant memory. Not thread-safe. */
final class RunWriter {
  private static final int BUFFER_BYTES = 256 << 10;

  /**
   * The number of bytes after which the file is synced while it is being written. Syncing in steps
   * keeps a large merge from delaying the syncs of the consensus log.
   */
  private static final long SYNC_EVERY = 8 << 20;

  private final FileChannel channel;
  private final int buckets;
  private final CRC32C ofLines;
  private final ByteBuffer lines = Run.buffer(BUFFER_BYTES / 8);
  private final ByteBuffer entries = Run.buffer(BUFFER_BYTES);
  private final ByteBuffer filterBytes = Run.buffer(Run.FILTER_WORDS * Long.BYTES);
  private final long[] filter = new long[Run.FILTER_WORDS];
  private long linesAt = Run.LINE_BYTES;
  private long entriesAt;
  private long unsynced;
  private int bucket;
  private long bucketStart;
  private long size;

  private RunWriter(FileChannel channel, Bytes key, long limit) {
    this.channel = channel;
    this.ofLines = Run.linesChecksum(key);
    this.buckets = (int) (limit / Run.BUCKET_ENTRIES + 1);
    this.entriesAt = Run.entriesAt(buckets);
  }

  /**
   * Writes the entries of {@code source} to a new index file, and syncs it so that it survives
   * power loss. Deletes the file if that fails.
   *
   * @param limit an upper limit for the number of entries
   * @param floor entries below this height are left out
   * @param isAbandoned is polled while writing; the call fails once it returns true
   */
  static void write(
      Path path, Bytes key, Cursor source, long limit, long floor, BooleanSupplier isAbandoned)
      throws IOException {
    try (FileChannel channel =
        PrivateFiles.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      new RunWriter(channel, key, limit).copy(source, floor, isAbandoned);
      DurableFiles.syncDirectory(path.toAbsolutePath().resolveSibling("."));
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(path);
      throw e;
    }
  }

  private void copy(Cursor source, long floor, BooleanSupplier isAbandoned) throws IOException {
    long highest = 0;
    while (source.next()) {
      if (isAbandoned.getAsBoolean()) {
        throw new InterruptedIOException("the file is no longer needed");
      }
      long height = PackedPosition.height(source.place);
      if (height >= floor) {
        add(source.high, source.low, source.place);
        highest = Math.max(highest, height);
      }
    }
    while (bucket <= buckets) {
      endBucket();
    }
    drain();
    write(Run.header(buckets, size, highest, ofLines.getValue()), 0);
    channel.force(true);
  }

  private void add(long high, long low, long place) throws IOException {
    for (int target = Run.bucket(high, buckets); bucket < target; ) {
      endBucket();
    }
    for (int word = 0; word < filter.length; word++) {
      filter[word] |= Run.filterBit(low, word);
    }
    entries.putLong(high).putLong(low).putLong(place);
    size++;
  }

  private void endBucket() throws IOException {
    for (int word = 0; word < filter.length; word++) {
      filterBytes.putLong(word * Long.BYTES, filter[word]);
    }
    int length = (int) (size - bucketStart) * Cursor.ENTRY_BYTES;
    int checksum = Run.checksum(entries.array(), entries.position() - length, length, filterBytes);
    lines.putLong(bucketStart << Integer.SIZE | Integer.toUnsignedLong(checksum));
    lines.put(filterBytes.array());
    Arrays.fill(filter, 0);
    bucketStart = size;
    bucket++;
    if (!lines.hasRemaining()
        || entries.remaining() < Run.MAX_BUCKET_ENTRIES * Cursor.ENTRY_BYTES) {
      drain();
    }
  }

  private void drain() throws IOException {
    unsynced += entries.position();
    ofLines.update(lines.array(), 0, lines.position());
    linesAt += write(lines.flip(), linesAt);
    entriesAt += write(entries.flip(), entriesAt);
    if (unsynced >= SYNC_EVERY) {
      channel.force(false);
      unsynced = 0;
    }
  }

  private int write(ByteBuffer bytes, long position) throws IOException {
    int length = bytes.remaining();
    while (bytes.hasRemaining()) {
      channel.write(bytes, position + bytes.position());
    }
    bytes.clear();
    return length;
  }
}
