package io.hotshot4j.adaptor.internal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * A group of HotShot transactions that are submitted at once, and so share requests. Not
 * thread-safe.
 */
public final class SubmitBatch<E extends InFlightEnvelopes.PendingEnvelope> {
  // These limit how long the outbox is locked to fill a batch.
  static final int MAX_ENVELOPES = 256;
  private static final int MAX_BYTES = 4 << 20;

  private final List<E> envelopes = new ArrayList<>();
  private long bytes;

  SubmitBatch() {}

  void add(E entry) {
    envelopes.add(entry);
    bytes += entry.envelope().length();
  }

  boolean isEmpty() {
    return envelopes.isEmpty();
  }

  boolean isFull() {
    return envelopes.size() >= MAX_ENVELOPES || bytes >= MAX_BYTES;
  }

  /**
   * Submits all entries of this batch to HotShot, waits for the results, and returns each entry
   * that failed with its cause.
   */
  Map<E, Throwable> submit(SubmitApi hotshot) {
    List<CompletableFuture<?>> results = new ArrayList<>();
    for (E entry : envelopes) {
      try {
        results.add(hotshot.submitAsync(entry.envelope()));
      } catch (RuntimeException e) {
        // Failure policy: the envelope is retried like one that a node has refused.
        results.add(CompletableFuture.failedFuture(e));
      }
    }
    Map<E, Throwable> failures = new LinkedHashMap<>();
    for (int i = 0; i < envelopes.size(); i++) {
      try {
        results.get(i).get();
      } catch (ExecutionException e) {
        failures.put(envelopes.get(i), Objects.requireNonNullElse(e.getCause(), e));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        failures.put(envelopes.get(i), new InterruptedException("the adaptor is shutting down"));
      }
    }
    return failures;
  }
}
