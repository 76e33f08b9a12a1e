package io.hotshot4j.runtime.internal.apply;

import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The transactions that one call of {@code build} may use: some from the engine's pool, and some of
 * those that the application passes to {@code BlockStamp.withoutUndecided}. Thread-safe.
 */
final class BuildTransactionOffer {
  private final Predicate<Transaction> isAllowed;
  private final int maxCount;
  private final List<Transaction> pending;
  private final boolean hasMorePending;
  private final Set<Transaction> own = new LinkedHashSet<>();
  private long bytesLeft;
  private boolean hasMoreOwn;

  /**
   * Offers the first allowed transactions of each pool.
   *
   * @param maxBytes the window, which the engine's pool has applied to the candidates already
   */
  BuildTransactionOffer(
      List<Transaction> candidates, Predicate<Transaction> isAllowed, int maxCount, long maxBytes) {
    this.isAllowed = isAllowed;
    this.maxCount = maxCount;
    List<Transaction> allowed = new ArrayList<>(candidates);
    allowed.removeIf(isAllowed.negate());
    pending = allowed.subList(0, Math.min(maxCount, allowed.size()));
    hasMorePending = allowed.size() > maxCount;
    bytesLeft = maxBytes;
  }

  List<Transaction> pending() {
    return pending;
  }

  /**
   * Adds candidates from the application's own pool to the offer, up to its limits, and returns
   * those that are offered. The first allowed transaction is offered regardless of the limits.
   */
  synchronized List<Transaction> admit(List<Transaction> candidates) {
    List<Transaction> admitted = new ArrayList<>();
    for (Transaction each : candidates) {
      if (own.contains(each)) {
        admitted.add(each);
      } else if (isAllowed.test(each)) {
        if (!own.isEmpty() && (bytesLeft <= 0 || own.size() >= maxCount)) {
          hasMoreOwn = true;
          break;
        }
        own.add(each);
        admitted.add(each);
        bytesLeft -= Payload.encodedLength(each);
      }
    }
    return List.copyOf(admitted);
  }

  /** Returns the offered transactions of both pools. */
  synchronized List<Transaction> all() {
    if (own.isEmpty()) {
      return pending;
    }
    Set<Transaction> all = new LinkedHashSet<>(pending);
    all.addAll(own);
    return List.copyOf(all);
  }

  /** Returns whether a limit has kept out a transaction of either pool. */
  synchronized boolean hasMore() {
    return hasMorePending || hasMoreOwn;
  }

  /**
   * Returns whether a transaction still waits in the application's own pool after this draft: one
   * that a limit kept out if the draft is proposed, and otherwise any that was offered.
   */
  synchronized boolean leavesOwn(boolean isProposed) {
    return isProposed ? hasMoreOwn : !own.isEmpty();
  }
}
