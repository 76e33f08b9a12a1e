package io.hotshot4j.query;

import io.hotshot4j.api.types.Hash;

/**
 * Finds transactions by a second hash, which the caller defines in addition to the transaction's
 * own. That hash may be expensive, so the index is built only after the first look-up, in the
 * background and from the oldest block. Its progress is in the database: a restart, or another
 * sequencer, continues the work. Thread-safe. Only this library implements the interface, and may
 * add methods to it.
 */
public interface SecondHashes {
  /** The result of a look-up. */
  sealed interface Answer {}

  /** The first stored transaction with the hash is at this place. */
  record Found(TransactionPlace place) implements Answer {}

  /** No stored transaction has the hash. */
  record Unknown() implements Answer {}

  /**
   * The look-up is inconclusive: no block below height {@code next} has a transaction with the
   * hash, and the block at {@code next} is not indexed yet.
   */
  record Indexing(long next) implements Answer {}

  /**
   * Looks up the transaction with this caller-defined hash. Blocks for up to half a second if the
   * index is slightly behind the chain.
   */
  Answer find(Hash hash);
}
