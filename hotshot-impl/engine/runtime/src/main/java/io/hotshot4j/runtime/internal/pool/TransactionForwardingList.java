package io.hotshot4j.runtime.internal.pool;

import org.jspecify.annotations.Nullable;

/**
 * The transactions in forwarding order. The list is intrusive, because it can be long and its
 * entries are short-lived. Not thread-safe.
 */
final class TransactionForwardingList {
  private @Nullable PendingTransaction first;
  private @Nullable PendingTransaction last;

  /**
   * The last transaction that {@link #addEarly} placed at the front, ahead of older ones; null if
   * there is none.
   */
  private @Nullable PendingTransaction lastEarly;

  @Nullable PendingTransaction first() {
    return first;
  }

  @Nullable PendingTransaction firstNotEarly() {
    return lastEarly == null ? first : lastEarly.after;
  }

  /**
   * Inserts a transaction near the front: after those inserted this way before, and ahead of {@code
   * overtaken}, which must be the result of {@link #firstNotEarly}.
   */
  void addEarly(PendingTransaction added, PendingTransaction overtaken) {
    added.before = lastEarly;
    added.after = overtaken;
    overtaken.before = added;
    if (lastEarly == null) {
      first = added;
    } else {
      lastEarly.after = added;
    }
    lastEarly = added;
  }

  void addLast(PendingTransaction added) {
    PendingTransaction before = last;
    added.before = before;
    added.after = null;
    last = added;
    if (before == null) {
      first = added;
    } else {
      before.after = added;
    }
  }

  void remove(PendingTransaction removed) {
    PendingTransaction before = removed.before;
    PendingTransaction after = removed.after;
    if (removed.equals(lastEarly)) {
      lastEarly = before;
    }
    if (before == null) {
      first = after;
    } else {
      before.after = after;
    }
    if (after == null) {
      last = before;
    } else {
      after.before = before;
    }
    removed.before = null;
    removed.after = null;
  }
}
