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
   * Makes up to {@code maxCount} allowed transactions available to {@code build} from each of the
   * engine's pool and the application's own.
   *
   * @param maxBytes the byte limit for the application's pool; the candidates, from the engine's
   *     pool, are already limited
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
   * Returns the candidates from the application's own pool that this build may use within its count
   * and byte limits, and records them. The first allowed transaction is admitted regardless of the
   * limits.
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

  /**
   * Returns all transactions that this build may use, from the engine's pool and the application's
   * own.
   */
  synchronized List<Transaction> all() {
    if (own.isEmpty()) {
      return pending;
    }
    Set<Transaction> all = new LinkedHashSet<>(pending);
    all.addAll(own);
    return List.copyOf(all);
  }

  /**
   * Returns whether the count or byte limit has kept a transaction out of this build, from the
   * engine's pool or the application's own.
   */
  synchronized boolean hasMore() {
    return hasMorePending || hasMoreOwn;
  }

  /**
   * Returns whether a transaction still waits in the application's own pool after this build: one
   * that a size limit kept out if the built block is proposed, and otherwise any that the build was
   * allowed to use.
   */
  synchronized boolean leavesOwn(boolean isProposed) {
    return isProposed ? hasMoreOwn : !own.isEmpty();
  }
}
