package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.query.PayloadLog;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.Totals;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Stores payloads and indexes their transactions. Any thread reads. The writer thread makes the
 * changes, and ends each database transaction with {@link #commit} or {@link #rollBack}.
 *
 * <p>If there is a {@link PayloadLog}, a large payload that comes with its block is not copied: the
 * block is {@link PayloadState#HELD} and has no row in {@code payloads}. A payload that comes later
 * is always copied, since the log might lose it and never get it again.
 */
final class PayloadStore {
  /**
   * The size of the largest payload that is copied into the database although the consensus log has
   * it too. Such a copy takes one page, and is quicker to read than the log.
   */
  static final int MAX_COPIED_BYTES = 4096;

  private static final String INSERT = "INSERT INTO payloads (height, content) VALUES (?, ?)";
  private static final String SELECT =
      "SELECT payloads.content, blocks.leaf, blocks.payload_state, blocks.payload_commitment FROM blocks"
          + " LEFT JOIN payloads ON payloads.height = blocks.height WHERE blocks.height = ?";
  private static final String LAST_IN_LOG =
      "SELECT height FROM blocks WHERE height < ? AND payload_state = ? AND NOT EXISTS"
          + " (SELECT 1 FROM payloads WHERE payloads.height = blocks.height)"
          + " ORDER BY height DESC LIMIT 1";

  final TransactionIndex byHash;
  final TransactionIndex bySecondHash;
  private final Optional<PayloadLog> log;
  private volatile @Nullable Function<Transaction, Hash> secondHash;

  private PayloadStore(
      TransactionIndex byHash, TransactionIndex bySecondHash, Optional<PayloadLog> log) {
    this.byHash = byHash;
    this.bySecondHash = bySecondHash;
    this.log = log;
  }

  /**
   * Creates a store that keeps all payloads and both transaction indexes in the database's tables.
   */
  static PayloadStore inTables() {
    return new PayloadStore(
        new SqlTransactionIndex(""), new SqlTransactionIndex("2"), Optional.empty());
  }

  /** Creates a store that keeps its transaction indexes in files beside an SQLite database. */
  static PayloadStore inFiles(
      Path directory,
      SerialTransactions database,
      Optional<PayloadLog> log,
      FileIndex.Tuning tuning) {
    FileIndex byHash = new FileIndex(directory, FileIndex.NAMES.get(0), database, tuning);
    try {
      byHash.migrate();
      return new PayloadStore(
          byHash, new FileIndex(directory, FileIndex.NAMES.get(1), database, tuning), log);
    } catch (RuntimeException e) {
      byHash.close();
      throw e;
    }
  }

  void defineSecondHash(Function<Transaction, Hash> definition) {
    secondHash = definition;
  }

  /** Inserts a block together with its payload. */
  void insert(Connection connection, Block block, Optional<Bytes> proof, Payload payload)
      throws SQLException {
    ChainWriter.insert(connection, block, proof, PayloadState.of(block.header(), payload));
    boolean isCopied = log.isEmpty() || payload.encoded().length() <= MAX_COPIED_BYTES;
    store(connection, block.height().value(), payload, isCopied);
  }

  /**
   * Stores the payload of a block that was stored without one. Does nothing if the block already
   * has its payload.
   */
  void fill(Connection connection, Block block, Payload payload) throws SQLException {
    long height = block.height().value();
    if (Sql.update(connection, "DELETE FROM missing_payloads WHERE height = ?", height) > 0) {
      Sql.update(
          connection,
          "UPDATE blocks SET payload_state = ? WHERE height = ?",
          PayloadState.of(block.header(), payload).ordinal(),
          height);
      store(connection, height, payload, true);
      SqlSecondHashes.rewind(connection, height);
    }
  }

  private void store(Connection connection, long height, Payload payload, boolean isCopied)
      throws SQLException {
    if (isCopied) {
      Sql.update(connection, INSERT, height, payload.encoded());
    }
    NamespaceTree namespaces = NamespaceTree.of(payload);
    if (namespaces.orderError().isEmpty()) {
      ChainWriter.insertNamespaces(connection, height, namespaces.table());
    }
    if (!payload.transactions().isEmpty()) {
      List<Long> displaced = new ArrayList<>();
      int fresh = byHash.add(connection, height, hashes(payload, Transaction::hash), displaced);
      for (long former : displaced) {
        RunningTotals.add(connection, former, new Totals(-1, 0));
      }
      RunningTotals.add(connection, height, new Totals(fresh, payload.encoded().length()));
    }
  }

  static List<Hash> hashes(Payload payload, Function<Transaction, Hash> hash) {
    List<Hash> hashes = new ArrayList<>(payload.transactions().size());
    for (Transaction transaction : payload.transactions()) {
      hashes.add(hash.apply(transaction));
    }
    return hashes;
  }

  /**
   * Removes the transactions of the oldest blocks, {@code from} to {@code until} exclusive, from
   * the transaction indexes. Call it before their rows are deleted.
   */
  void forget(Connection connection, long from, long until) throws SQLException {
    byHash.forget(connection, from, until, Transaction::hash);
    Function<Transaction, Hash> second = secondHash;
    if (second != null && SqlSecondHashes.next(connection).isPresent()) {
      bySecondHash.forget(connection, from, until, second);
    }
  }

  /** Removes all entries from both transaction indexes. */
  void clear(Connection connection) throws SQLException {
    byHash.clear(connection);
    bySecondHash.clear(connection);
  }

  void commit(Connection connection, SerialTransactions.Commit commit) throws SQLException {
    byHash.commit(connection, () -> bySecondHash.commit(connection, () -> commit.run(connection)));
  }

  void rollBack() {
    byHash.rollBack();
    bySecondHash.rollBack();
  }

  /**
   * Flushes and merges the files of the transaction indexes if that is due. Call it between
   * database transactions.
   */
  void maintain() {
    byHash.maintain();
    bySecondHash.maintain();
  }

  void close() {
    byHash.close();
    bySecondHash.close();
  }

  void reopen() {
    byHash.reopen();
    bySecondHash.reopen();
  }

  private record Row(Optional<Bytes> content, Hash leaf, boolean isHeld) {
    /**
     * Reads a row, and checks a small payload against its commitment. A large one is not checked,
     * because hashing it would slow every query of it.
     */
    static Row read(ResultSet row) throws SQLException {
      Optional<Bytes> content = SqlChainReader.bytes(row, 1);
      boolean isHeld = row.getInt(3) == PayloadState.HELD.ordinal();
      if (isHeld
          && content.isPresent()
          && content.get().length() <= MAX_COPIED_BYTES
          && !matches(content.get(), Sql.hash(row, 4))) {
        throw new SQLDataException("a payload does not match its block");
      }
      return new Row(content, Sql.hash(row, 2), isHeld);
    }

    private static boolean matches(Bytes encoded, Hash commitment) {
      try {
        return NamespaceTree.of(Payload.decode(encoded, Integer.MAX_VALUE))
            .commitment()
            .equals(commitment);
      } catch (DecodeException _) {
        return false;
      }
    }
  }

  /** Returns the encoded payload of a block, unless the block or its payload is not stored. */
  Optional<Bytes> read(SqlChainReader chain, long height) {
    return chain
        .first(SELECT, Row::read, height)
        .flatMap(row ->
            row.content().isEmpty() && row.isHeld()
                ? Optional.of(fromLog(height, row.leaf()))
                : row.content());
  }

  /**
   * Returns whether large payloads are read from the consensus log instead of being copied into the
   * database.
   */
  boolean readsLog() {
    return log.isPresent();
  }

  /**
   * Reads a payload from the consensus log, or throws. The failure is transient: after power loss
   * or a restore, the log may lack the block until the engine has it again.
   */
  private Bytes fromLog(long height, Hash leaf) {
    return log.flatMap(blocks -> blocks.payload(height, leaf))
        .orElseThrow(() -> {
          String why = "the payload of block " + height + " is not in the consensus log";
          return new QueryException(why, new SQLException(why), log.isPresent());
        });
  }

  /**
   * Returns the highest height below {@code until} whose payload is in the consensus log only, with
   * no copy in the database.
   */
  static Optional<Long> lastInLog(SqlChainReader chain, long until) {
    return chain.first(LAST_IN_LOG, row -> row.getLong(1), until, PayloadState.HELD.ordinal());
  }

  static Payload decode(long height, Bytes encoded) {
    try {
      return Payload.decode(encoded, Integer.MAX_VALUE);
    } catch (DecodeException e) {
      throw new QueryException("the payload of block " + height + " is damaged", e);
    }
  }
}
