package io.hotshot4j.program.internal.http;

import java.util.HashMap;
import java.util.Map;

/**
 * Counts how much of a shared resource, such as memory or request slots, each HTTP client holds,
 * and enforces a total limit and a limit per client. Thread-safe.
 */
public final class ClientBudget {
  private final long total;
  private final long perClient;
  private final Map<AddressRange, Long> byClient = new HashMap<>();
  private long held;

  /** Creates a budget of which one client may hold half. */
  public ClientBudget(long total) {
    this.total = total;
    this.perClient = total / 2;
  }

  /** Creates a budget with these limits. */
  public ClientBudget(Quota quota) {
    this.total = quota.total();
    this.perClient = quota.perClient();
  }

  /** Takes an amount for a client, or returns false if that would exceed a limit. */
  public synchronized boolean take(AddressRange client, long amount) {
    if (held + amount > total || byClient.getOrDefault(client, 0L) + amount > perClient) {
      return false;
    }
    held += amount;
    byClient.merge(client, amount, Long::sum);
    return true;
  }

  /** Returns whether a client has reached the per-client limit. */
  synchronized boolean isUsedUpBy(AddressRange client) {
    return byClient.getOrDefault(client, 0L) >= perClient;
  }

  /** Releases an amount that the client has taken. */
  public synchronized void release(AddressRange client, long amount) {
    held -= amount;
    byClient.computeIfPresent(client, (_, had) -> had == amount ? null : had - amount);
  }
}
