package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.types.Payload;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.support.internal.thread.FutureTimeouts;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/**
 * Notifies waiting callers and listeners when blocks or payloads are stored in the query database.
 * Thread-safe.
 */
final class Arrivals {
  private final Set<Waiting> all = ConcurrentHashMap.newKeySet();

  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  private final List<ChainReader.Listener> payloadListeners = new CopyOnWriteArrayList<>();

  private final FutureTimeouts deadlines =
      new FutureTimeouts(DaemonThreads.named("hotshot-query-timeouts"));

  private record Waiting(long height, CompletableFuture<Void> arrival) {}

  /**
   * Returns a future that completes when the block at {@code height} is stored, or fails after the
   * timeout.
   */
  CompletableFuture<Void> await(long height, Duration timeout, LongSupplier latest) {
    CompletableFuture<Void> arrival = new CompletableFuture<>();
    Waiting waiting = new Waiting(height, arrival);
    all.add(waiting);
    CompletableFuture<Void> result =
        deadlines.orTimeout(arrival, timeout).whenComplete((_, _) -> all.remove(waiting));
    // Check the height only after registering the waiter, or a block stored in between would be
    // missed.
    if (latest.getAsLong() >= height) {
      arrival.complete(null);
    }
    return result;
  }

  /** Fails every pending wait for a block with a {@link TimeoutException}. */
  void close() {
    deadlines.close();
    all.forEach(waiting -> waiting.arrival().completeExceptionally(new TimeoutException()));
  }

  /** Completes the waits for blocks up to this height, and notifies the listeners. */
  void announce(long height) {
    for (Waiting waiting : all) {
      if (waiting.height() <= height) {
        waiting.arrival().complete(null);
      }
    }
    tellListeners();
  }

  /** Notifies the listeners that data was stored, such as a payload that was missing. */
  void tellListeners() {
    listeners.forEach(Runnable::run);
  }

  /** Adds a listener that runs for each block or payload that is stored from now on. */
  void listen(Runnable listener) {
    listeners.add(listener);
  }

  void listen(ChainReader.Listener listener) {
    payloadListeners.add(listener);
  }

  /**
   * Passes a block's transactions, if it has any, to the transaction listeners. Called once the
   * payload can be queried.
   */
  void announce(long height, Payload payload) {
    if (!payload.transactions().isEmpty()) {
      payloadListeners.forEach(each -> each.onTransactions(height, payload.transactions()));
    }
  }

  /** Returns the number of callers that are waiting for a block to be stored. */
  int size() {
    return all.size();
  }
}
