package io.hotshot4j.sim.check;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.sim.kit.Violation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * I-14, I-2: between restarts, the application receives each height once and in order. Only
 * submitted transactions are decided, and eventually all that live nodes have accepted.
 */
public final class DeliveryChecker {
  private static final String NAME = "I-14 delivery";

  private final long[] height;
  private final Set<Hash> known = new HashSet<>();
  private final Map<Hash, Integer> promised = new LinkedHashMap<>();
  private final Map<Hash, Long> decidedAt = new HashMap<>();

  public DeliveryChecker(int nodes) {
    height = new long[nodes];
  }

  public void onStarted(int node, long cursor) {
    height[node] = cursor;
  }

  /** Registers a transaction that may appear in a block. */
  public void onCreated(Transaction transaction) {
    known.add(transaction.hash());
  }

  /** Records that a node has accepted a transaction. */
  public void onAccepted(int node, Transaction transaction) {
    promised.put(transaction.hash(), node);
  }

  /** Records that the node's pool had no capacity for the transaction after all. */
  public void onRefused(Transaction transaction) {
    promised.remove(transaction.hash());
  }

  /** Records that a node has crashed and lost its pool. */
  public void onCrash(int node) {
    promised.values().removeIf(acceptor -> acceptor == node);
  }

  public void onReported(int node, long reported, Payload payload) {
    Violation.unless(
        reported == height[node] + 1,
        NAME,
        () -> "node %s delivered height %s after %s".formatted(node, reported, height[node]));
    height[node] = reported;
    for (Transaction transaction : payload.transactions()) {
      Violation.unless(
          known.contains(transaction.hash()), NAME, () -> transaction + " was never submitted");
      decidedAt.putIfAbsent(transaction.hash(), reported);
      promised.remove(transaction.hash());
    }
  }

  /** Returns the number of undecided transactions accepted by nodes that have not crashed since. */
  public int outstanding() {
    return promised.size();
  }

  public long decidedTransactions() {
    return decidedAt.size();
  }

  /** Returns the last height that a node's application has received. */
  public long height(int node) {
    return height[node];
  }
}
