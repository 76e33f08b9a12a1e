package io.hotshot4j.engine.internal.relay;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.engine.internal.rpc.JsonRpc;
import io.hotshot4j.engine.internal.rpc.RpcException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Relays transactions between clients that need not be peered. What appears in this client's pool
 * goes to the node, which forwards it to the next leaders. What the node receives goes to this
 * client's pool.
 */
public final class Relay {
  private static final Logger LOG = LoggerFactory.getLogger(Relay.class);
  private static final long POLL_MILLIS = 40;
  private static final int MAX_REMEMBERED = 100_000;
  private static final long MAX_QUEUED_BYTES = 16 << 20;
  private static final int QUEUE_OVERHEAD_BYTES = 200;

  /** While the client is unreachable, each queued transaction would wait for the timeout. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final ClientPool pool;
  private final ScheduledExecutorService thread;
  private final LongSupplier nanoTime;
  private final long retryNanos;
  private final long lifetimeNanos;
  private final AtomicLong relayed = new AtomicLong();

  // Guarded by this.
  private final Map<Hash, Seen> seen = new LinkedHashMap<>();
  private long queuedBytes;

  // On the thread.
  private boolean failing;
  private long failedNanos;

  /** When a transaction was first seen, and when the client last had it or was sent it. */
  private record Seen(long firstNanos, long lastNanos) {}

  /**
   * Creates a relay.
   *
   * @param thread a single thread for the calls, which discards tasks once it is shut down
   * @param period the block period
   */
  public Relay(
      JsonRpc client, ScheduledExecutorService thread, LongSupplier nanoTime, Duration period) {
    this.pool = new ClientPool(client);
    this.thread = thread;
    this.nanoTime = nanoTime;
    this.retryNanos = 2 * period.toNanos();
    this.lifetimeNanos = Math.max(TimeUnit.MINUTES.toNanos(1), 10 * period.toNanos());
  }

  /** Starts to pass the client's new transactions to the node. */
  public void start(Consumer<Bytes> node) {
    Consumer<Bytes> counted =
        raw -> {
          node.accept(raw);
          relayed.incrementAndGet();
        };
    var unused =
        thread.scheduleWithFixedDelay(
            () -> call(() -> poll(counted)), 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void poll(Consumer<Bytes> node) throws RpcException {
    pool.poll(hash -> remember(hash, Long.MAX_VALUE), node);
    if (failing) {
      LOG.info("relaying transactions again");
      failing = false;
    }
  }

  /** Returns the number of transactions that were passed from the client to the node. */
  public long relayed() {
    return relayed.get();
  }

  /**
   * Sends the client a transaction of the node's pool. It is sent again if it is still pending
   * after two periods, because a client that restarts loses its pool. Does not block.
   */
  public void offer(Bytes raw) {
    Hash hash = RawTransactions.hash(raw);
    long size = raw.length() + QUEUE_OVERHEAD_BYTES;
    synchronized (this) {
      if (!remember(hash, retryNanos) || queuedBytes + size > MAX_QUEUED_BYTES) {
        return;
      }
      queuedBytes += size;
    }
    Bytes copy = Bytes.wrap(raw.toByteArray()); // A slice would keep its whole frame in memory.
    thread.execute(
        () -> {
          call(() -> pool.add(copy));
          synchronized (this) {
            queuedBytes -= size;
          }
        });
  }

  /** Offers transactions, and returns a future that completes when the queue has been sent. */
  public CompletableFuture<Void> offerAll(List<Bytes> transactions) {
    transactions.forEach(this::offer);
    synchronized (this) {
      if (queuedBytes == 0) {
        return CompletableFuture.completedFuture(null);
      }
    }
    return CompletableFuture.runAsync(() -> {}, thread);
  }

  /** Returns whether the node should stop offering a transaction that no leader has included. */
  public boolean expire(Bytes raw) {
    Hash hash = RawTransactions.hash(raw);
    synchronized (this) {
      Seen entry = seen.get(hash);
      if (entry != null && nanoTime.getAsLong() - entry.firstNanos() < lifetimeNanos) {
        return false;
      }
      seen.remove(hash);
      return true;
    }
  }

  /** Records a transaction and returns true, unless it was recorded less than an interval ago. */
  private synchronized boolean remember(Hash hash, long intervalNanos) {
    long now = nanoTime.getAsLong();
    Seen before = seen.get(hash);
    if (before != null && now - before.lastNanos() < intervalNanos) {
      return false;
    }
    seen.put(hash, new Seen(before == null ? now : before.firstNanos(), now));
    if (seen.size() > MAX_REMEMBERED) {
      seen.remove(seen.keySet().iterator().next());
    }
    return true;
  }

  private interface Call {
    void run() throws RpcException;
  }

  private void call(Call call) {
    if (failing && nanoTime.getAsLong() - failedNanos < PAUSE_NANOS) {
      return;
    }
    try {
      call.run();
    } catch (RpcException e) {
      if (!failing && !thread.isShutdown()) {
        LOG.warn("cannot relay transactions: {}", e.getMessage());
      }
      failing = true;
      failedNanos = nanoTime.getAsLong();
    }
  }
}
