package io.hotshot4j.bench.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.bench.load.Outcomes;
import io.hotshot4j.bench.load.Target;
import io.hotshot4j.program.internal.loopback.Response;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Submits signed requests to a rollup's HTTP API, from one thread and with a connection for each
 * that is pending.
 */
public final class RollupTarget implements Target {
  /** The start of one request's outcome in a response. */
  private static final Pattern OUTCOME = Pattern.compile("\\{\"(?:height\":|status\":(\\d+))");

  /** A node that is busy must say so within this time. A later refusal counts as a failure. */
  private static final long REFUSAL_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Selector selector = Selector.open();
  private final Queue<long[]> unsent = new ConcurrentLinkedQueue<>();
  private final Deque<SelectionKey> idle = new ArrayDeque<>();
  private final InetSocketAddress address;
  private final Supplier<byte[]> requests;
  private final int batch;
  private volatile boolean isClosed;

  private static final class Pending {
    final ByteBuffer received = ByteBuffer.allocate(16 << 10);
    long[] ids = {};
    long sentNanos;
  }

  /**
   * Creates a target that sends up to so many requests at once. With 1, it does not use the batch
   * route.
   */
  public RollupTarget(int port, Supplier<byte[]> requests, int batch) throws IOException {
    this.address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    this.requests = requests;
    this.batch = batch;
  }

  @Override
  public void listen(Outcomes listener) {
    DaemonThreads.start("bench-http", () -> run(listener));
  }

  @Override
  public void submit(long[] ids) {
    for (int from = 0; from < ids.length; from += batch) {
      unsent.add(Arrays.copyOfRange(ids, from, Math.min(ids.length, from + batch)));
    }
    selector.wakeup();
  }

  /** After a failure, the run ends because calls get no answer. */
  private void run(Outcomes listener) {
    try (selector) {
      while (!isClosed) {
        selector.select();
        for (SelectionKey key : selector.selectedKeys()) {
          receive(key, listener);
        }
        selector.selectedKeys().clear();
        for (long[] ids; (ids = unsent.poll()) != null; ) {
          send(ids);
        }
      }
      for (SelectionKey key : List.copyOf(selector.keys())) {
        key.channel().close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void send(long[] ids) throws IOException {
    CanonicalWriter writer = new CanonicalWriter(256 * ids.length);
    for (int i = 0; i < ids.length; i++) {
      Bytes request = Bytes.wrap(requests.get());
      if (batch == 1) {
        writer.raw(request);
      } else {
        writer.bytes(request);
      }
    }
    ByteBuffer body = writer.toBytes().asReadOnlyBuffer();
    String head =
        "POST /v0/requests"
            + (batch == 1 ? "" : "/batch")
            + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/octet-stream\r\nContent-Length: "
            + body.remaining()
            + "\r\n\r\n";
    SelectionKey key =
        idle.isEmpty()
            ? SocketChannel.open(address)
                .setOption(StandardSocketOptions.TCP_NODELAY, true)
                .configureBlocking(false)
                .register(selector, SelectionKey.OP_READ, new Pending())
            : idle.pop();
    Pending pending = (Pending) key.attachment();
    pending.ids = ids;
    pending.sentNanos = System.nanoTime();
    ByteBuffer[] parts = {ISO_8859_1.encode(head), body};
    while (body.hasRemaining()) {
      ((SocketChannel) key.channel()).write(parts);
    }
  }

  private void receive(SelectionKey key, Outcomes listener) throws IOException {
    Pending pending = (Pending) key.attachment();
    if (((SocketChannel) key.channel()).read(pending.received) < 0) {
      key.channel().close();
      idle.remove(key);
      LongStream.of(pending.ids).forEach(listener::failed);
      return;
    }
    Optional<Response> response = Response.parse(pending.received);
    if (response.isEmpty()) {
      return;
    }
    Matcher outcomes = OUTCOME.matcher(response.get().body());
    LongStream.Builder done = LongStream.builder();
    for (long id : pending.ids) {
      String status = outcomes.find() ? outcomes.group(1) : "none";
      if (status == null) {
        done.add(id);
      } else if (status.matches("429|503")
          && System.nanoTime() - pending.sentNanos < REFUSAL_NANOS) {
        listener.full(new long[] {id});
      } else {
        listener.failed(id);
      }
    }
    pending.ids = new long[0];
    pending.received.clear();
    idle.push(key);
    listener.decided(done.build().toArray());
  }

  @Override
  public void close() {
    isClosed = true;
    selector.wakeup();
  }
}
