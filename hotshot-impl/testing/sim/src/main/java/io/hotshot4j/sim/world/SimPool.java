package io.hotshot4j.sim.world;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.sim.disk.SimDisk;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The pending transactions of a running node, oldest first. */
public final class SimPool {
  private static final int CAPACITY = 256;

  /** The maximum number of transactions in a block. */
  public static final int PER_BLOCK = 16;

  private final SimDisk disk;
  private final boolean remembers;
  private final Map<Hash, Transaction> pending = new LinkedHashMap<>();
  private final Set<Hash> decided = new HashSet<>();

  /** Empty, but knows what is decided on the disk. */
  SimPool(SimDisk disk, Function<SimDisk.Stored, Payload> payloads, boolean remembers) {
    this.disk = disk;
    this.remembers = remembers;
    for (SimDisk.Final block : disk.decided()) {
      disk.block(block.leaf()).ifPresent(stored -> onDecided(payloads.apply(stored)));
    }
  }

  /** Takes a transaction unless it is known or there is no room; tells whether it did. */
  boolean add(Transaction transaction) {
    return pending.size() < CAPACITY
        && !decided.contains(transaction.hash())
        && pending.putIfAbsent(transaction.hash(), transaction) == null;
  }

  void onDecided(Payload payload) {
    for (Transaction transaction : payload.transactions()) {
      if (remembers) {
        decided.add(transaction.hash());
      }
      pending.remove(transaction.hash());
    }
  }

  int size() {
    return pending.size();
  }

  /** The oldest ones, for forwarding. */
  Payload oldest() {
    return Payload.of(pending.values().stream().limit(PER_BLOCK).toList());
  }

  /** Returns the payload of a block on this parent, which repeats no undecided ancestor's. */
  Payload forBlockOn(Block parent, Hash lastDecided, int maxTransactions, int maxBytes) {
    Set<Hash> taken = new HashSet<>();
    Hash at = parent.commitment();
    while (!at.equals(lastDecided)) {
      Optional<SimDisk.Stored> stored = disk.block(at);
      if (stored.isEmpty()) {
        break;
      }
      stored.get().payload().transactions().forEach(transaction -> taken.add(transaction.hash()));
      at = stored.get().block().leaf().parent();
    }
    List<Transaction> chosen = new ArrayList<>();
    int free = maxBytes - Integer.BYTES;
    for (Transaction transaction : pending.values()) {
      if (chosen.size() == Math.min(PER_BLOCK, maxTransactions)) {
        break;
      }
      if (!taken.contains(transaction.hash()) && Payload.encodedLength(transaction) <= free) {
        chosen.add(transaction);
        free -= Payload.encodedLength(transaction);
      }
    }
    return Payload.of(chosen);
  }
}
