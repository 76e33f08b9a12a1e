package io.hotshot4j.bench.load;

import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** A replica in another process: any thread submits, one of its own reads outcomes. */
public final class SocketTarget implements Target {
  private static final long ANSWER_SECONDS = 60;

  private final String name;
  private final Wire wire;
  private final Function<long[], byte[]> packer;
  private final int perFrame;
  private final BlockingQueue<long[]> answers = new LinkedBlockingQueue<>();
  private volatile boolean closed;
  private volatile @Nullable Outcomes results;

  /** Connects to a replica's {@link LoadServer}. */
  public SocketTarget(String name, int port, int payload) throws IOException {
    this(name, port, ids -> LoadTransaction.pack(ids, payload), Integer.MAX_VALUE);
  }

  /** Connects with another source of transactions, and sends at most so many in a frame. */
  public SocketTarget(String name, int port, Function<long[], byte[]> packer, int perFrame)
      throws IOException {
    this.name = name;
    this.packer = packer;
    this.perFrame = perFrame;
    this.wire = new Wire(new Socket(InetAddress.getLoopbackAddress(), port));
    DaemonThreads.start("bench-reader", this::read);
  }

  private void read() {
    try {
      while (true) {
        int kind = wire.readKind();
        long[] values = wire.readLongs();
        if (kind == Wire.COUNTERS || kind == Wire.ROLE || kind == Wire.NUMBER) {
          answers.add(values);
        } else {
          report(kind, values);
        }
      }
    } catch (IOException e) {
      complain("closed the connection", e);
    }
  }

  private void report(int kind, long[] ids) {
    Outcomes listener = Objects.requireNonNull(results);
    switch (kind) {
      case Wire.DECIDED -> listener.decided(ids);
      case Wire.FULL -> listener.full(ids);
      default -> LongStream.of(ids).forEach(listener::failed);
    }
  }

  @Override
  public void listen(Outcomes listener) {
    results = listener;
  }

  @Override
  public void submit(long[] ids) {
    try {
      for (int from = 0; from < ids.length; from += perFrame) {
        long[] some = Arrays.copyOfRange(ids, from, Math.min(ids.length, from + perFrame));
        wire.writeTransactions(packer.apply(some), some.length);
      }
    } catch (IOException e) {
      complain("does not accept transactions", e);
    }
  }

  /** What the replica counted so far. */
  public Counters counters() {
    return Counters.of(ask(Wire.ASK_COUNTERS));
  }

  /** Whether the replica takes load. */
  public boolean takesLoad() {
    return ask(Wire.ASK_ROLE)[0] == 1;
  }

  /** Returns the result of {@link Loaded#number}. */
  public long number(int index) {
    return ask(Wire.ASK_NUMBER, index)[0];
  }

  private synchronized long[] ask(int question, long... arguments) {
    try {
      wire.writeLongs(question, arguments);
      long[] answer = answers.poll(ANSWER_SECONDS, TimeUnit.SECONDS);
      if (answer == null) {
        throw new IllegalStateException(name + " did not answer within " + ANSWER_SECONDS + " s");
      }
      return answer;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  private void complain(String what, IOException e) {
    if (!closed) {
      System.err.println(name + " " + what + ": " + e.getMessage());
    }
  }

  @Override
  public void close() {
    closed = true;
    wire.close();
  }
}
