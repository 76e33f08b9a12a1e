package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.query.TransactionPlace;
import io.hotshot4j.query.internal.index.HashIndex;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Maps hashes of transactions to the lowest block that has them or, once that is pruned, to another
 * one that is retained. Any thread may call {@link #find}. The writer thread calls the other
 * methods, and a change takes effect with its connection's transaction.
 */
interface TransactionIndex {
  Optional<TransactionPlace> find(SqlChainReader chain, Hash hash);

  /**
   * Adds the transaction hashes of a block, and returns how many of them now have their lowest
   * position in it.
   *
   * @param displaced receives the former height of each hash that was indexed in a higher block
   *     until now
   */
  int add(Connection connection, long height, List<Hash> hashes, List<Long> displaced)
      throws SQLException;

  /**
   * Removes the transactions of the oldest blocks, {@code from} to {@code until} exclusive, from
   * the index. Their payloads must still be stored.
   */
  void forget(Connection connection, long from, long until, Function<Transaction, Hash> hash)
      throws SQLException;

  /** Removes all entries from the index. */
  void clear(Connection connection) throws SQLException;

  /**
   * Commits the index's pending changes together with the database transaction, which {@code
   * commit} commits.
   */
  default void commit(Connection connection, HashIndex.Commit<SQLException> commit)
      throws SQLException {
    commit.run();
  }

  /** Discards the changes that were not committed. */
  default void rollBack() {}

  /** Does the index's upkeep, such as flushing and merging files. Call it between transactions. */
  default void maintain() {}

  /** Opens the index again, after its database has been replaced by an empty one. */
  default void reopen() {}

  default void close() {}
}
