package io.hotshot4j.runtime.internal.pool;

import org.jspecify.annotations.Nullable;

/**
 * The transactions in forwarding order. The list is intrusive, because it can be long and its
 * entries are short-lived. Not thread-safe.
 */
final class ForwardOrder {
  private @Nullable Pending first;
  private @Nullable Pending last;

  /**
   * The last transaction that {@link #addEarly} placed at the front, ahead of older ones; null if
   * there is none.
   */
  private @Nullable Pending lastEarly;

  @Nullable Pending first() {
    return first;
  }

  @Nullable Pending firstNotEarly() {
    return lastEarly == null ? first : lastEarly.after;
  }

  /** Adds a transaction before the result of {@link #firstNotEarly}. */
  void addEarly(Pending added, Pending overtaken) {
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

  void addLast(Pending added) {
    Pending before = last;
    added.before = before;
    added.after = null;
    last = added;
    if (before == null) {
      first = added;
    } else {
      before.after = added;
    }
  }

  void remove(Pending removed) {
    Pending before = removed.before;
    Pending after = removed.after;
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
