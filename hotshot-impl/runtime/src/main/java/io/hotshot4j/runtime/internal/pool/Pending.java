package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.Transaction;
import org.jspecify.annotations.Nullable;

/** A transaction in the pool. */
final class Pending {
  final Transaction transaction;

  /** Whose share of the pool it fills. */
  Quota quota;

  /** Whose it is, among this node's clients or among non-members; 0 for nobody in particular. */
  long sender;

  /** For which view it was last put into an own block or forwarded to the proposer; 0 for none. */
  long givenFor;

  /** Whether it was forwarded then; what is in a block of its own a node knows. */
  boolean forwarded;

  /** The last view whose leader was sent a copy of it; 0 for none. */
  long copiedUpTo;

  /** Whether it waits for the next forward. */
  boolean queued;

  /** The last view that it was forwarded for and whose block is known to lack it. */
  long missed;

  /** How many such views there were. */
  byte misses;

  /** Whether it was last forwarded to a member that stores payloads. */
  boolean givenToKeeper;

  /** How often it was forwarded by this node or to it. If never, no other leader has it. */
  int forwards;

  /** Whether it has been forwarded so often that the leaders may be ignoring it. */
  boolean overdue;

  /** In how many of this node's turns it has been overdue. */
  byte overdueTurns;

  /** Neighbours in the order of forwarding: see {@link Order}. */
  @Nullable Pending before;

  @Nullable Pending after;

  /** Whether it has left the pool. */
  boolean removed;

  /** In how many undecided blocks it is. */
  int inBlocks;

  /** Whether an empty block was made although it was offered, and it has been in none since. */
  boolean inVain;

  Pending(Transaction transaction, Quota quota) {
    this.transaction = transaction;
    this.quota = quota;
  }

  int length() {
    return transaction.bytes().length();
  }
}
