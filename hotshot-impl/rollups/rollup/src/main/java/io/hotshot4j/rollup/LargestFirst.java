package io.hotshot4j.rollup;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.l1.Withdrawal;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Sorts any number of withdrawals with little memory. It sorts them in batches, writes all but the
 * last batch to temporary files, and merges them.
 */
final class LargestFirst implements AutoCloseable {
  static final Comparator<Withdrawal> ORDER =
      Comparator.comparingLong(Withdrawal::gwei).reversed().thenComparingLong(Withdrawal::index);

  /** Returns the next withdrawal of a sorted batch. */
  private interface Source {
    Withdrawal next() throws IOException;
  }

  /** A batch's largest remaining withdrawal, and the number of those that follow it. */
  private record Head(Withdrawal withdrawal, int following, Source rest) {}

  private final PriorityQueue<Head> heads =
      new PriorityQueue<>(Comparator.comparing(Head::withdrawal, ORDER));

  private final List<SeekableByteChannel> files = new ArrayList<>();

  /** Adds withdrawals, of which those that exceed a batch wait in files in the directory. */
  void addAll(Iterator<Withdrawal> all, int batchSize, Path directory) throws IOException {
    while (all.hasNext()) {
      List<Withdrawal> batch = new ArrayList<>();
      while (batch.size() < batchSize && all.hasNext()) {
        batch.add(all.next());
      }
      batch.sort(ORDER);
      advance(all.hasNext() ? stored(batch, directory) : batch.iterator()::next, batch.size());
    }
  }

  private Source stored(List<Withdrawal> batch, Path directory) throws IOException {
    Path path = Files.createTempFile(directory, "sorting", null);
    SeekableByteChannel file = Files.newByteChannel(path, READ, WRITE, DELETE_ON_CLOSE);
    files.add(file);
    OutputStream out = new BufferedOutputStream(Channels.newOutputStream(file));
    for (Withdrawal each : batch) {
      out.write(each.encoded().toByteArray());
    }
    out.flush();
    int length = batch.getFirst().encoded().length();
    InputStream in = new BufferedInputStream(Channels.newInputStream(file.position(0)));
    return () -> {
      try {
        return Withdrawal.read(new CanonicalReader(Bytes.wrap(in.readNBytes(length))));
      } catch (DecodeException e) {
        throw new IOException(path + " is damaged: " + e.getMessage(), e);
      }
    };
  }

  private void advance(Source batch, int remaining) throws IOException {
    if (remaining > 0) {
      heads.add(new Head(batch.next(), remaining - 1, batch));
    }
  }

  boolean hasNext() {
    return !heads.isEmpty();
  }

  /** Removes and returns the largest withdrawal. */
  Withdrawal next() throws IOException {
    Head head = heads.remove();
    advance(head.rest(), head.following());
    return head.withdrawal();
  }

  @Override
  public void close() throws IOException {
    for (SeekableByteChannel file : files) {
      file.close();
    }
  }
}
