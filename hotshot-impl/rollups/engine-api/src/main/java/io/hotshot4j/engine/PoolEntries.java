package io.hotshot4j.engine;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.engine.internal.relay.RawTransaction;
import io.hotshot4j.engine.internal.relay.RawTransactions;
import io.hotshot4j.light.NamespacedTransaction;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Reads the Ethereum transactions in the node's pool. The node asks about the whole pool after each
 * block, on the thread that also validates blocks, and hashing a full pool takes seconds. So a hash
 * is kept for as long as its entry is in memory. Thread-safe.
 */
final class PoolEntries {
  private final Map<Transaction, Hash> hashes = new WeakHashMap<>();

  synchronized RawTransaction read(Transaction entry) {
    int prefix = NamespacedTransaction.PREFIX_LENGTH;
    Bytes raw = entry.bytes().slice(prefix, entry.bytes().length() - prefix);
    return new RawTransaction(hashes.computeIfAbsent(entry, _ -> RawTransactions.hash(raw)), raw);
  }
}
