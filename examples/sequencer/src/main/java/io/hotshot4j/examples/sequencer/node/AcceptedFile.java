package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.support.internal.file.DurableFiles;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Reads, rewrites and maps the file of an {@link AcceptedLog}, which is a series of {@link
 * AcceptedSegment}s. In release 2 it was a series of a 4-byte length, a 4-byte CRC-32C and the
 * transaction; that format is still read.
 */
final class AcceptedFile {
  /** Takes the transactions of a file. */
  interface Sink {
    void accept(Transaction transaction) throws IOException;
  }

  private record Place(long sequence, long position) {}

  private AcceptedFile() {}

  /** Reads the transactions that are not marked as decided, oldest first. */
  static void read(Path file, Sink each) throws IOException {
    try (FileChannel in = FileChannel.open(file)) {
      if (isOfRelease2(in)) {
        readOfRelease2(in, each);
        return;
      }
      List<Place> places = new ArrayList<>();
      ByteBuffer head = ByteBuffer.allocate(AcceptedSegment.HEAD_BYTES);
      for (long at = 0; at < in.size(); at += AcceptedSegment.BYTES) {
        places.add(new Place(new AcceptedSegment(fill(head, in, at)).sequence(), at));
      }
      places.sort(Comparator.comparingLong(Place::sequence));
      for (Place place : places) {
        ByteBuffer content = fill(ByteBuffer.allocate(AcceptedSegment.BYTES), in, place.position());
        new AcceptedSegment(content).read((transaction, at) -> each.accept(transaction));
      }
    }
  }

  /** A segment begins with a negative number, and a record of release 2 with its length. */
  private static boolean isOfRelease2(FileChannel in) throws IOException {
    ByteBuffer first = fill(ByteBuffer.allocate(Integer.BYTES), in, 0);
    return first.limit() == Integer.BYTES && first.getInt(0) > 0;
  }

  private static void readOfRelease2(FileChannel file, Sink each) throws IOException {
    DataInputStream in =
        new DataInputStream(new BufferedInputStream(Channels.newInputStream(file), 1 << 16));
    try {
      while (true) {
        int size = in.readInt();
        int crc = in.readInt();
        Bytes record =
            Bytes.wrap(
                in.readNBytes(Math.min(Math.max(size, 1), PoolLimits.MAX_TRANSACTION_BYTES)));
        if (record.length() != size || crc != crcOf(record)) {
          return;
        }
        each.accept(Transaction.of(record));
      }
    } catch (EOFException e) {
      return; // The end, perhaps of a record that was cut off.
    }
  }

  /**
   * Creates the file, or replaces it with one that has the present format and no free segments.
   * Without space for a copy, a file that can be mapped stays as it is.
   */
  static void compact(Path file) throws IOException {
    try {
      DurableFiles.rewrite(
          file,
          out -> {
            Copy copy = new Copy(out);
            if (Files.exists(file)) {
              read(file, copy);
            }
            copy.flush();
          });
    } catch (IOException e) {
      if (!Files.exists(file)) {
        throw e;
      }
      try (FileChannel in = FileChannel.open(file)) {
        if (isOfRelease2(in)) {
          throw new IOException(
              "converting it needs up to %s MiB of free space; free them and start again (%s)"
                  .formatted(((2 * in.size() + AcceptedSegment.BYTES) >> 20) + 1, e),
              e);
        }
      }
    }
  }

  /** Maps the segment with this index, which the file has. */
  static AcceptedSegment map(Path file, int index) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      return new AcceptedSegment(
          channel.map(FileChannel.MapMode.READ_WRITE, position(index), AcceptedSegment.BYTES));
    }
  }

  /** Appends a segment. It is written first: a full disk would fault in a hole that is mapped. */
  static AcceptedSegment grow(Path file, int index) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      ByteBuffer zeros = ByteBuffer.allocate(1 << 16);
      for (long at = position(index); at < position(index + 1); at += zeros.capacity()) {
        write(zeros.clear(), channel, at);
      }
    }
    return map(file, index);
  }

  private static long position(int index) {
    return (long) index * AcceptedSegment.BYTES;
  }

  private static ByteBuffer fill(ByteBuffer target, FileChannel in, long at) throws IOException {
    target.clear();
    while (target.hasRemaining() && in.read(target, at + target.position()) >= 0) {
      // Until it is full or the file ends.
    }
    return target.flip();
  }

  private static void write(ByteBuffer source, FileChannel out, long at) throws IOException {
    while (source.hasRemaining()) {
      out.write(source, at + source.position());
    }
  }

  static int crcOf(Bytes bytes) {
    CRC32C crc = new CRC32C();
    bytes.updateChecksum(crc);
    return (int) crc.getValue();
  }

  /** Writes a new file without mapping it, because Windows cannot rename a mapped file. */
  private static final class Copy implements Sink {
    private final OutputStream out;
    private final ByteBuffer content = ByteBuffer.allocate(AcceptedSegment.BYTES);
    private final AcceptedSegment segment = new AcceptedSegment(content);
    private int begun;

    Copy(OutputStream out) {
      this.out = out;
    }

    @Override
    public void accept(Transaction transaction) throws IOException {
      if (!segment.hasRoomFor(transaction)) {
        flush();
        segment.begin(++begun);
      }
      segment.append(transaction);
    }

    void flush() throws IOException {
      if (begun > 0) {
        out.write(content.array());
      }
    }
  }
}
