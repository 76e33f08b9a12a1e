package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.transport.PeerId;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps one sender from filling a quota. Each sender may hold a multiple of the free capacity: a
 * lone sender gets most of the quota, several get less each, and some is left for a new one. The
 * number of pooled transactions bounds the memory.
 */
final class SenderQuotas {
  /** A sender may hold this multiple of the free capacity. A lone sender gets three quarters. */
  static final int OF_ROOM_LEFT = 3;

  private static final class Held {
    int transactions;
    long bytes;
  }

  private final Map<Long, Held> held = new HashMap<>();

  /**
   * Returns a non-zero sender id, hashed from a peer's key. Matching another peer's id takes about
   * 2^63 attempts.
   */
  static long of(PeerId peer) {
    long folded = 0;
    for (byte each : peer.toByteArray()) {
      folded = (folded + each) * 0x9E3779B97F4A7C15L;
    }
    return folded | 1;
  }

  /** Returns whether a sender may add a transaction, given the free capacity. */
  boolean mayAdd(long sender, int length, int transactionsLeft, long bytesLeft) {
    Held has = held.get(sender);
    return sender == 0
        || has == null
        || has.transactions < (long) OF_ROOM_LEFT * transactionsLeft
            && has.bytes + length <= OF_ROOM_LEFT * (bytesLeft - length);
  }

  void add(PendingTransaction pending) {
    if (pending.sender != 0) {
      Held has = held.computeIfAbsent(pending.sender, _ -> new Held());
      has.transactions++;
      has.bytes += pending.length();
    }
  }

  void remove(PendingTransaction pending) {
    Held has = pending.sender == 0 ? null : held.get(pending.sender);
    if (has != null) {
      has.transactions--;
      has.bytes -= pending.length();
      if (has.transactions == 0) {
        held.remove(pending.sender);
      }
    }
  }
}
