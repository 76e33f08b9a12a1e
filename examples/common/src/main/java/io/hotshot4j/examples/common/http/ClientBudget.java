package io.hotshot4j.examples.common.http;

import java.util.HashMap;
import java.util.Map;

/** An amount that all clients share, of which one client may hold half. Thread-safe. */
public final class ClientBudget {
  private final long total;
  private final Map<AddressRange, Long> byClient = new HashMap<>();
  private long held;

  public ClientBudget(long total) {
    this.total = total;
  }

  /** Takes an amount for a client, or returns false if that would exceed a limit. */
  public synchronized boolean take(AddressRange client, long amount) {
    if (held + amount > total || byClient.getOrDefault(client, 0L) + amount > total / 2) {
      return false;
    }
    held += amount;
    byClient.merge(client, amount, Long::sum);
    return true;
  }

  /** Returns an amount that the client has taken. */
  public synchronized void release(AddressRange client, long amount) {
    held -= amount;
    byClient.computeIfPresent(client, (key, had) -> had == amount ? null : had - amount);
  }
}
