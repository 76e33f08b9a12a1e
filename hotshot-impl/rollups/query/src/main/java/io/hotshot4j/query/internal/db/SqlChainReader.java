package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.NamespaceTable;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.SyncState;
import io.hotshot4j.query.Totals;
import io.hotshot4j.query.TransactionPlace;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Implements {@link ChainReader} with SQL queries on the query database. */
public final class SqlChainReader implements ChainReader {
  private static final String HEIGHT_BY_PAYLOAD =
      "SELECT MIN(height) FROM blocks WHERE payload_commitment = ? AND payload_state = ?";

  private static final String IS_LOST =
      "SELECT 1 WHERE ? <= (SELECT MAX(height) FROM blocks)"
          + " AND ? >= COALESCE((SELECT CAST(content AS BIGINT) FROM settings WHERE name = 'oldest'), 1)"
          + " AND NOT EXISTS (SELECT 1 FROM blocks WHERE height = ?)";

  private final Connections database;
  private final Gate gate;
  private final Dialect dialect;
  private final LongSupplier oldest;
  private final Arrivals arrivals;
  private final SqlNamespaceReader namespaces;
  private final SqlLatestReader latest;
  private final PayloadStore payloads;
  private final Function<Function<Transaction, Hash>, SqlSecondHashes> secondHashes;

  SqlChainReader(
      Connections database,
      Gate gate,
      Dialect dialect,
      LongSupplier oldest,
      Arrivals arrivals,
      Consumer<Map<Long, NamespaceTable>> completion,
      BooleanSupplier isIndexed,
      PayloadStore payloads,
      Function<Function<Transaction, Hash>, SqlSecondHashes> secondHashes) {
    this.payloads = payloads;
    this.secondHashes = secondHashes;
    this.database = database;
    this.gate = gate;
    this.dialect = dialect;
    this.oldest = oldest;
    this.arrivals = arrivals;
    this.namespaces = new SqlNamespaceReader(this, completion);
    this.latest = new SqlLatestReader(this, isIndexed);
  }

  @Override
  public CompletableFuture<Void> arrival(long height, Duration timeout) {
    return arrivals.await(height, timeout, this::height);
  }

  @Override
  public void onChange(Runnable listener) {
    arrivals.listen(listener);
  }

  @Override
  public void onTransactions(Listener listener) {
    arrivals.listen(listener);
  }

  @Override
  public SqlSecondHashes bySecondHash(Function<Transaction, Hash> definition) {
    return secondHashes.apply(definition);
  }

  @Override
  public SqlNamespaceReader namespaces() {
    return namespaces;
  }

  @Override
  public SqlLatestReader latest() {
    return latest;
  }

  @Override
  public long oldest() {
    return oldest.getAsLong();
  }

  @Override
  public long height() {
    return number("SELECT MAX(height) FROM blocks").orElse(0L);
  }

  @Override
  public Optional<Block> headerAt(long height) {
    return with(connection -> ChainWriter.read(connection, height)).or(() -> absent(height));
  }

  @Override
  public Optional<ArchivedBlock> blockAt(long height) {
    return first(
            "SELECT header, leaf, proof FROM blocks WHERE height = ?",
            row ->
                new ArchivedBlock(ChainWriter.decode(row), () -> payloadAt(height), bytes(row, 3)),
            height)
        .or(() -> absent(height));
  }

  /**
   * Handles a look-up that found no block at a height: returns empty if the block is pruned or
   * still to come, and otherwise throws, because the database has lost it.
   */
  private <T> Optional<T> absent(long height) {
    Sql.Row<T> lost =
        _ -> {
          throw new SQLDataException("block " + height + " is missing");
        };
    return first(IS_LOST, lost, height, height, height);
  }

  Optional<Bytes> payloadAt(long height) {
    return payloads.read(this, height);
  }

  /**
   * Returns a block's timestamp, or 0 if it is pruned, which another sequencer may have done just
   * now.
   */
  long timestampMillis(long height) {
    return number("SELECT timestamp_millis FROM blocks WHERE height = ?", height).orElse(0L);
  }

  @Override
  public Optional<Long> heightOfBlock(Hash leaf) {
    return number("SELECT height FROM blocks WHERE leaf = ?", leaf);
  }

  @Override
  public Optional<Long> heightOfPayload(Hash commitment) {
    return Stream.of(PayloadState.HELD, PayloadState.MISSING, PayloadState.VOID)
        .flatMap(state -> number(HEIGHT_BY_PAYLOAD, commitment, state.ordinal()).stream())
        .findFirst();
  }

  @Override
  public Optional<Long> firstMissing(long from, long until) {
    return number(
        "SELECT MIN(height) FROM missing_payloads WHERE height >= ? AND height < ?", from, until);
  }

  @Override
  public SyncState syncState() {
    long missing = number("SELECT COUNT(*) FROM missing_payloads").orElse(0L);
    return new SyncState(missing, missingPayloads(SyncState.NAMED));
  }

  /** Returns the lowest heights whose payload is missing, at most {@code limit}. */
  List<Long> missingPayloads(int limit) {
    return all(
        "SELECT height FROM missing_payloads ORDER BY height LIMIT ?",
        row -> row.getLong(1),
        limit);
  }

  @Override
  public Optional<TransactionPlace> transaction(Hash hash) {
    return gate.pass(() -> payloads.byHash.find(this, hash));
  }

  @Override
  public Optional<String> incompleteness() {
    return gate.incompleteness();
  }

  @Override
  public long provableFrom() {
    return with(connection -> Schema.number(connection, Backfill.TREE_FROM)).orElse(0L);
  }

  /**
   * Returns whether the database has the data from which {@link #treeBelow} builds the block tree
   * below this height.
   */
  boolean hasTreeBelow(long height) {
    return height >= provableFrom() && headerAt(height).isPresent();
  }

  @Override
  public BlockTree treeBelow(long height) {
    return BlockTree.of(height, this::node);
  }

  @Override
  public Optional<Hash> rootBelowPrunedEnd(long height) {
    return with(connection -> EpochEnds.keptRoot(connection, height));
  }

  @Override
  public BlockProof proofOf(long height, long below) {
    return new BlockProof(BlockTree.path(height, below, this::node));
  }

  private Hash node(int level, long index) {
    return with(connection -> ChainWriter.readNode(connection, level, index))
        .orElseThrow(() ->
            new QueryException("node " + level + "/" + index + " of the block tree is missing"));
  }

  @Override
  public Totals totals(long height) {
    return with(connection -> RunningTotals.upTo(connection, height));
  }

  @Override
  public List<EpochEnd> ends(Epoch from, int limit) {
    return with(connection -> EpochEnds.read(connection, from, limit));
  }

  private <T> T with(SerialTransactions.Changes<T> query) {
    return gate.pass(() -> connected(query));
  }

  private <T> T connected(SerialTransactions.Changes<T> query) {
    try (Connection connection = database.getConnection()) {
      return query.make(connection);
    } catch (SQLException e) {
      throw dialect.failure("cannot read the query database", e);
    }
  }

  private Optional<Long> number(String sql, Object... parameters) {
    return first(sql, SqlChainReader::number, parameters).flatMap(value -> value);
  }

  <T> Optional<T> first(String sql, Sql.Row<T> mapping, Object... parameters) {
    return with(connection -> Sql.first(connection, sql, mapping, parameters));
  }

  /** Returns all rows of a query. Use it only for small results. */
  <T> List<T> all(String sql, Sql.Row<T> mapping, Object... parameters) {
    return read(sql, false, mapping, _ -> true, parameters);
  }

  /**
   * Returns the rows of a query up to and including the first that fails {@code more}. Later rows
   * take no memory.
   */
  <T> List<T> some(String sql, Sql.Row<T> mapping, Predicate<T> more, Object... parameters) {
    return read(sql, true, mapping, more, parameters);
  }

  private <T> List<T> read(
      String sql, boolean streams, Sql.Row<T> mapping, Predicate<T> more, Object[] parameters) {
    return with(connection -> {
      try (PreparedStatement select = connection.prepareStatement(sql)) {
        if (streams) {
          dialect.stream(select);
        }
        try (ResultSet rows = Sql.bind(select, parameters).executeQuery()) {
          List<T> found = new ArrayList<>();
          boolean goesOn = true;
          while (goesOn && rows.next()) {
            T each = mapping.read(rows);
            found.add(each);
            goesOn = more.test(each);
          }
          return found;
        }
      }
    });
  }

  private static Optional<Long> number(ResultSet row) throws SQLException {
    long value = row.getLong(1);
    return row.wasNull() ? Optional.empty() : Optional.of(value);
  }

  static Optional<Bytes> bytes(ResultSet row, int column) throws SQLException {
    byte @Nullable [] value = row.getBytes(column);
    return value == null ? Optional.empty() : Optional.of(Bytes.wrap(value));
  }

  /** Decides whether the database may answer. The default lets everything through. */
  interface Gate {
    /** Returns the result of a read, or throws if it must not be used. */
    default <T> T pass(Supplier<T> read) {
      return read.get();
    }

    /** See {@link ChainReader#incompleteness}. */
    Optional<String> incompleteness();
  }

  interface Connections {
    Connection getConnection() throws SQLException;
  }
}
