package io.hotshot4j.examples.sequencer.node;

import static io.hotshot4j.examples.sequencer.node.AcceptedSegment.BYTES;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Reads and compacts the file of an {@link AcceptedLog} at startup. The file is a series of {@link
 * AcceptedSegment}s or, if hotshot4j release 2 wrote it, of records with a 4-byte length, a 4-byte
 * CRC-32C and the transaction.
 */
final class AcceptedLogLoader {
  private static final int HEADER_OF_RELEASE_2 = 8;

  /** Receives each transaction that is read from the log file. */
  interface Sink {
    void accept(Transaction transaction) throws IOException;
  }

  private record Place(long sequence, long position) {}

  private AcceptedLogLoader() {}

  /**
   * Passes each intact transaction that is not marked as decided to {@code each}, oldest first, and
   * returns the corruption found.
   */
  static AcceptedDamage read(Path file, Sink each) throws IOException {
    long expected = new AcceptedSummary(file).size();
    AcceptedDamage damage = AcceptedDamage.NONE;
    long size = 0;
    if (Files.exists(file)) {
      try (FileChannel in = FileChannel.open(file)) {
        size = in.size();
        damage = isOfRelease2(in) ? readOfRelease2(in, each) : readSegments(in, expected, each);
      }
    }
    long missing = Math.max(0, expected - size);
    return damage.plus(new AcceptedDamage(missing > 0, missing / BYTES));
  }

  private static AcceptedDamage readSegments(FileChannel in, long expected, Sink each)
      throws IOException {
    ByteBuffer content = ByteBuffer.allocate(BYTES);
    List<Place> places = new ArrayList<>();
    for (long at = 0; at < in.size(); at += BYTES) {
      places.add(new Place(AcceptedSegment.sequence(head(in, at)), at));
    }
    places.sort(Comparator.comparingLong(Place::sequence));
    AcceptedDamage damage = AcceptedDamage.NONE;
    for (Place place : places) {
      AcceptedFile.read(in, content.clear(), place.position());
      // Release 3 may have stopped while it added a segment.
      if (place.position() < expected || AcceptedSegment.usedBytes(content) > 0) {
        AcceptedSegment.Records records =
            (offset, length) ->
                each.accept(
                    AcceptedSegment.transactionAt(
                        content, offset + AcceptedSegment.TRANSACTION, length));
        damage = damage.plus(AcceptedSegment.read(content, records));
      }
    }
    return damage;
  }

  private static ByteBuffer head(FileChannel in, long at) throws IOException {
    return AcceptedFile.read(in, ByteBuffer.allocate(AcceptedSegment.HEAD_BYTES), at);
  }

  /**
   * Returns whether the file has the old format without segments, which hotshot4j release 2 wrote.
   * It looks at several places, so that damage in one cannot make one format look like the other.
   */
  private static boolean isOfRelease2(FileChannel in) throws IOException {
    ByteBuffer start =
        AcceptedFile.read(in, ByteBuffer.allocate((int) Math.min(BYTES, in.size())), 0);
    if (AcceptedSegment.intactLength(start, 0, HEADER_OF_RELEASE_2) > 0) {
      return true;
    }
    for (long at = 0; at < in.size(); at += BYTES) {
      if (AcceptedSegment.hasMagic(head(in, at))) {
        return false;
      }
    }
    return in.size() % BYTES != 0;
  }

  private static AcceptedDamage readOfRelease2(FileChannel in, Sink each) throws IOException {
    ByteBuffer window = ByteBuffer.allocate((int) Math.min(BYTES, in.size()));
    int gaps = 0;
    boolean inGap = false;
    long at = 0;
    while (AcceptedFile.read(in, window.clear(), at).hasRemaining()) {
      // A record that starts before this offset lies within the window.
      int until =
          Math.min(window.limit(), BYTES - PoolLimits.MAX_TRANSACTION_BYTES - HEADER_OF_RELEASE_2);
      int offset = 0;
      while (offset < until) {
        int length = AcceptedSegment.intactLength(window, offset, HEADER_OF_RELEASE_2);
        if (length > 0) {
          each.accept(AcceptedSegment.transactionAt(window, offset + HEADER_OF_RELEASE_2, length));
        } else if (!inGap) {
          gaps++;
        }
        inGap = length == 0;
        offset += inGap ? 1 : HEADER_OF_RELEASE_2 + length;
      }
      at += offset;
    }
    return AcceptedDamage.of(gaps);
  }

  /**
   * Creates the log file, or rewrites it in the current format with only its intact, undecided
   * transactions. Without disk space for the copy, a file in the current format stays as it is.
   */
  static void compact(Path file) throws IOException {
    new AcceptedSummary(file).setSize(0);
    try {
      DurableFiles.rewrite(
          file,
          out -> {
            Copy copy = new Copy(out);
            read(file, copy);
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
                  .formatted(((2 * in.size() + BYTES) >> 20) + 1, FailureText.describe(e)),
              e);
        }
      }
    }
  }

  /** Writes transactions to a stream as a series of {@link AcceptedSegment}s. */
  private static final class Copy implements Sink {
    private final OutputStream out;
    private final ByteBuffer content = ByteBuffer.allocate(BYTES);
    private int begun;
    private int count;

    Copy(OutputStream out) {
      this.out = out;
    }

    @Override
    public void accept(Transaction transaction) throws IOException {
      if (begun == 0 || !AcceptedSegment.hasRoom(content.position(), transaction)) {
        flush();
        AcceptedSegment.putHead(content.clear(), ++begun);
        count = 0;
      }
      AcceptedSegment.putRecord(content, transaction.bytes());
      count++;
    }

    void flush() throws IOException {
      if (begun > 0) {
        content.putInt(AcceptedSegment.endMark(content.position(), count));
        Arrays.fill(content.array(), content.position(), BYTES, (byte) 0);
        out.write(content.array());
      }
    }
  }
}
