package io.hotshot4j.runtimesim.check;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.sim.kit.Violation;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;

/**
 * Checks the deliveries to applications and clients. Transactions that are forwarded carry nobody's
 * signature, so where frames are altered on their way, transactions are.
 */
public final class DeliveryWatch {
  private static final String NAME = "delivery";

  private final long[] height;
  private final Set<Hash> known = new HashSet<>();
  private final SequencedMap<Hash, Integer> promised = new LinkedHashMap<>();
  private final Map<Hash, Long> decidedAt = new HashMap<>();
  private final BooleanSupplier altered;
  private final boolean dispersed;

  /** The nodes that have restored a snapshot since they started. */
  private final BitSet restored = new BitSet();

  private long repeats;

  DeliveryWatch(int nodes, boolean dispersed, BooleanSupplier altered) {
    this.dispersed = dispersed;
    this.altered = altered;
    height = new long[nodes];
  }

  /** A client made a transaction. */
  public void onCreated(Transaction transaction) {
    known.add(transaction.hash());
  }

  /** A node has accepted it. */
  public void onAccepted(int node, Transaction transaction) {
    if (!decidedAt.containsKey(transaction.hash())) {
      promised.put(transaction.hash(), node);
    }
  }

  public boolean isPromised(Hash transaction) {
    return promised.containsKey(transaction);
  }

  /** The node that accepted a transaction has blamed it, and failed its receipt. */
  public void onEvicted(Hash transaction) {
    promised.remove(transaction);
  }

  /**
   * Ends the oldest promises as long as their nodes report the transactions as in doubt, which
   * takes a snapshot or a missing payload.
   */
  public void releaseInDoubt(BiPredicate<Integer, Hash> isInDoubt) {
    for (var oldest = promised.firstEntry();
        oldest != null && isInDoubt.test(oldest.getValue(), oldest.getKey());
        oldest = promised.firstEntry()) {
      int node = oldest.getValue();
      Violation.unless(
          dispersed || restored.get(node),
          NAME,
          () -> "node " + node + " has seen every block, but has a transaction in doubt");
      promised.pollFirstEntry();
    }
  }

  /** A node has ended; pools are not durable. */
  public void onEnd(int node) {
    promised.values().removeIf(acceptor -> acceptor == node);
    restored.clear(node);
  }

  void onStart(int node, long kept) {
    height[node] = kept;
  }

  void onRestored(int node, long at) {
    height[node] = at;
    restored.set(node);
  }

  void onDecided(int node, long at) {
    Violation.unless(
        at == height[node] + 1,
        NAME,
        () -> "node %s delivered height %s after %s".formatted(node, at, height[node]));
    height[node] = at;
  }

  /** Passes each transaction that has been seen at another height to {@code repeated}. */
  void onPayload(long at, Payload payload, ObjLongConsumer<Transaction> repeated) {
    for (Transaction transaction : payload.transactions()) {
      Hash hash = transaction.hash();
      Violation.unless(
          known.contains(hash) || altered.getAsBoolean(),
          NAME,
          () -> transaction + " was never submitted");
      Long before = decidedAt.putIfAbsent(hash, at);
      if (before != null && before != at) {
        repeats++;
        repeated.accept(transaction, before);
      }
      promised.remove(hash);
    }
  }

  /** Transactions accepted by nodes that are up since, and decided nowhere. */
  public int outstanding() {
    return promised.size();
  }

  /** How often a node saw a transaction at a second height. */
  public long repeats() {
    return repeats;
  }

  public long decidedTransactions() {
    return decidedAt.size();
  }

  /** The last height the application of a node has seen. */
  public long height(int node) {
    return height[node];
  }
}
