package io.hotshot4j.bench.http;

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
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Submits distinct transactions over many connections, from one thread. A request whose outcome is
 * unknown is repeated until all of it is accepted, so {@link #accepted} is exactly the number of
 * transactions that must be decided.
 */
public final class HttpLoad implements AutoCloseable {
  private static final AtomicLong NEXT_ID = new AtomicLong();
  private static final long RETRY_NANOS = 200_000_000L;
  private static final long DRAIN_NANOS = 120_000_000_000L;
  private static final int RESPONSE_BYTES = 16 << 10;
  private static final char DUPLICATE = 1;

  /** How soon a higher allowance is noticed. Each wake-up takes CPU time from the servers. */
  private static final long RECHECK_MILLIS = 20;

  private final Template template;
  private final LongSupplier allowed;
  private final boolean backsOff;
  private final Selector selector = Selector.open();
  private final Queue<Connection> idle = new ArrayDeque<>();
  private final Queue<Connection> pausing = new ArrayDeque<>();
  private final AtomicLong accepted = new AtomicLong();
  private final AtomicLong refused = new AtomicLong();
  private final CompletableFuture<Void> ended;
  private volatile boolean isClosing;
  private long offered;
  private int unanswered;

  /**
   * Starts the load.
   *
   * @param allowed how many transactions may have been offered by now
   * @param backsOff whether a connection pauses after a refusal, which then is not counted as
   *     offered
   */
  public HttpLoad(
      List<Integer> ports,
      int connections,
      Template template,
      LongSupplier allowed,
      boolean backsOff)
      throws IOException {
    this.template = template;
    this.allowed = allowed;
    this.backsOff = backsOff;
    for (int i = 0; i < connections; i++) {
      idle.add(new Connection(ports.get(i % ports.size())));
    }
    this.ended =
        CompletableFuture.runAsync(this::run, task -> DaemonThreads.start("bench-http", task));
  }

  /** Returns the number of transactions that a server has accepted. */
  public long accepted() {
    if (ended.isCompletedExceptionally()) {
      ended.join();
    }
    return accepted.get();
  }

  /** Returns the number of transactions that were refused because a server was full. */
  public long refused() {
    return refused.get();
  }

  private void run() {
    try (selector) {
      long deadline = 0;
      while (!isClosing || unanswered > 0) {
        long now = System.nanoTime();
        deadline = isClosing && deadline != 0 ? deadline : now + DRAIN_NANOS;
        if (now - deadline > 0) {
          throw new IOException(unanswered + " requests were not answered within 2 minutes");
        }
        while (!pausing.isEmpty() && now - pausing.element().dueNanos >= 0) {
          pausing.remove().resume();
        }
        for (long max = allowed.getAsLong(); !isClosing && !idle.isEmpty() && offered < max; ) {
          idle.remove().sendNew();
        }
        selector.select(key -> ((Connection) key.attachment()).onReady(), RECHECK_MILLIS);
      }
      for (SelectionKey key : List.copyOf(selector.keys())) {
        key.channel().close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sends no new transactions, and waits for the answers to the others. */
  @Override
  public void close() throws IOException {
    isClosing = true;
    try {
      ended.join();
    } catch (CompletionException e) {
      throw new IOException("the load failed: " + e.getMessage(), e);
    }
  }

  private final class Connection {
    final InetSocketAddress address;
    final ByteBuffer request = template.allocate();
    final ByteBuffer received = ByteBuffer.allocate(RESPONSE_BYTES);
    @Nullable SelectionKey key;
    boolean isInDoubt;
    boolean isBusy;
    long dueNanos;

    Connection(int port) {
      address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    void sendNew() {
      template.number(request, NEXT_ID.getAndAdd(template.count));
      offered += template.count;
      unanswered++;
      send();
    }

    void resume() {
      if (isInDoubt) {
        send();
      } else {
        idle.add(this);
      }
    }

    private void send() {
      request.rewind();
      received.clear();
      isBusy = true;
      try {
        if (key == null) {
          SocketChannel opened = SocketChannel.open(address);
          opened.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
          key = opened.register(selector, SelectionKey.OP_READ, this);
        }
        write(key);
      } catch (IOException _) {
        onBroken();
      }
    }

    private void write(SelectionKey open) throws IOException {
      ((SocketChannel) open.channel()).write(request);
      open.interestOps(request.hasRemaining() ? SelectionKey.OP_WRITE : SelectionKey.OP_READ);
    }

    void onReady() {
      SelectionKey open = key;
      try {
        if (open == null) {
          return;
        }
        if (request.hasRemaining()) {
          write(open);
        } else if (((SocketChannel) open.channel()).read(received) < 0) {
          onBroken();
        } else if (isBusy) {
          Optional<Response> response = Response.parse(received);
          response.ifPresent(this::onResponse);
        }
      } catch (IOException _) {
        onBroken();
      }
    }

    private void onResponse(Response response) {
      isBusy = false;
      int status = response.status();
      boolean isUnknown = status == 408 || status >= 500;
      if (status != 200 && status != 429 && !isUnknown) {
        throw new IllegalStateException(address + " answered " + status + ": " + response.body());
      }
      long taken = status == 200 ? 1 : 0;
      if (status == 200 && template.isBatch) {
        taken = response.body().chars().filter(each -> each <= DUPLICATE).count();
      }
      long left = template.count - taken;
      isInDoubt = left > 0 && (isInDoubt || isUnknown);
      if (!isInDoubt) {
        accepted.addAndGet(taken);
        refused.addAndGet(left);
        offered -= backsOff ? left : 0;
        unanswered--;
      }
      if (isInDoubt || (left > 0 && backsOff)) {
        pause();
      } else {
        idle.add(this);
      }
    }

    private void onBroken() {
      SelectionKey open = key;
      key = null;
      try {
        if (open != null) {
          open.channel().close();
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      if (isBusy) {
        isBusy = false;
        isInDoubt = true;
        pause();
      }
    }

    private void pause() {
      dueNanos = System.nanoTime() + RETRY_NANOS;
      pausing.add(this);
    }
  }
}
