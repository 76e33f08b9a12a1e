package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.BlockArchive;
import io.hotshot4j.query.DecidedLog.Entry;
import io.hotshot4j.query.PayloadLog;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.support.internal.jdbc.DatabaseAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the chain for queries, in an embedded database or on a server. One thread writes the
 * blocks in chain order, each within one database transaction; reads are in {@link SqlChainReader}.
 * Several sequencers of a network may share one database on a server: each writes the blocks that
 * are missing and checks the rest.
 */
public final class QueryDatabase implements BlockArchive, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(QueryDatabase.class);
  private static final int PRUNE_EVERY = 64;

  private final String place;
  final Pool pool;
  final Optional<DatabaseFile> file;
  final Optional<Scrubber> scrubber;
  private final ReadGate readGate = new ReadGate(this);
  final PayloadStore payloads;
  private final SerialTransactions serialTransactions;
  private final ChainChanges chain;
  private final Optional<FormerDatabase> former;
  final WriterThread writer;
  private final Arrivals arrivals = new Arrivals();
  private final SqlChainReader reader;
  private final SqlChainReader served;
  private volatile long height;

  /** The lowest stored height above genesis. */
  private volatile long oldest = 1;

  private final Reindexer namespaces = Reindexer.ofNamespaces(this);
  final Reindexer repeats = Reindexer.ofRepeats(this);
  private final Housekeeping housekeeping;

  private volatile @Nullable Genesis genesis;
  private volatile @Nullable EpochHistory epochs;
  private volatile boolean hasOpened;
  private volatile Supplier<Optional<String>> filler = Optional::empty;

  /**
   * The index of transactions by a caller-defined hash; null until first requested. Guarded by
   * {@code this}.
   */
  private @Nullable SqlSecondHashes secondHashes;

  private QueryDatabase(Backend backend) {
    Dialect dialect = backend.serialTransactions().dialect();
    this.place = backend.place();
    this.serialTransactions = backend.serialTransactions();
    this.pool = serialTransactions.pool();
    this.payloads = backend.payloads();
    this.chain = new ChainChanges(place, dialect, payloads);
    this.housekeeping = new Housekeeping(this, dialect);
    this.file = backend.file();
    this.former = file.map(open -> new FormerDatabase(open.directory));
    this.scrubber = file.map(Scrubber::new);
    this.writer =
        new WriterThread(place, backend.server().isPresent(), () -> prepare(backend.server()));
    this.reader = newReader(readGate::incompleteness);
    this.served = newReader(readGate);
    if (file.filter(DatabaseFile::wasReplaced).isPresent()) {
      readGate.rebuild();
    }
  }

  private SqlChainReader newReader(SqlChainReader.Gate gate) {
    return new SqlChainReader(
        this::toRead,
        gate,
        serialTransactions.dialect(),
        () -> oldest,
        arrivals,
        tables -> Reindexer.keepTables(this, tables),
        namespaces::isDone,
        payloads,
        this::secondHashes);
  }

  /** Creates a database in memory, which is lost when closed. */
  public static QueryDatabase inMemory() {
    return on(Backend.inMemory());
  }

  /**
   * Opens the database in a directory. Its files are created if missing, and replaced if damaged.
   *
   * @throws QueryException if the directory cannot be used
   */
  public static QueryDatabase inDirectory(Path directory) {
    return inDirectory(directory, Optional.empty(), FileIndex.Tuning.defaults());
  }

  /**
   * Opens the database in a directory, and reads large payloads from a log instead of storing them
   * again.
   */
  public static QueryDatabase inDirectory(Path directory, PayloadLog log) {
    return inDirectory(directory, Optional.of(log), FileIndex.Tuning.defaults());
  }

  static QueryDatabase inDirectory(
      Path directory, Optional<PayloadLog> log, FileIndex.Tuning tuning) {
    try {
      return on(Backend.inDirectory(directory, log, tuning));
    } catch (QueryException e) {
      if (Files.exists(directory.resolve(Damage.MARKER))) {
        return on(Backend.inDirectory(directory, log, tuning));
      }
      throw e;
    }
  }

  /**
   * Opens a database on a server. If the server is unavailable, {@link #trouble} reports that, and
   * the database is opened later.
   *
   * @throws QueryException if the server refuses the address, the role or the tables
   */
  public static QueryDatabase onServer(DatabaseAddress address) {
    QueryDatabase database = on(Backend.onServer(address));
    database.writer.probe(database::refresh);
    return database;
  }

  private static QueryDatabase on(Backend backend) {
    QueryDatabase database = new QueryDatabase(backend);
    try {
      database.writer.open();
      database.scrubber.ifPresent(Scrubber::start);
      return database;
    } catch (QueryException e) {
      database.close();
      throw e;
    }
  }

  /**
   * Checks the server, if any, and loads the range of stored blocks and the indexing progress. It
   * runs at the start and after each failure, since another server may answer by then.
   */
  private void prepare(Optional<Runnable> server) {
    server.ifPresent(Runnable::run);
    refresh();
    namespaces.load();
    repeats.load();
    hasOpened = true;
    namespaces.wake();
  }

  /**
   * Returns a description of the damage found in the database's files; empty if there is none, or
   * once they are replaced.
   */
  Optional<String> damage() {
    return file.flatMap(open -> open.damage.found());
  }

  /**
   * Replaces damaged files by an empty database, which serves clients again once it has reached the
   * height {@code goal}.
   */
  void renew(long goal) {
    DatabaseFile files = file.orElseThrow();
    housekeeping.onWriter(() -> {
      readGate.rebuildTo(goal);
      height = 0;
      oldest = 1;
      payloads.close();
      try {
        files.replace();
        payloads.reopen();
        prepare(Optional.empty());
        files.damage.clear();
        return goal;
      } catch (IOException | SQLException e) {
        throw new QueryException(
            "cannot rebuild the query database in " + place + ": " + e.getMessage(), e);
      }
    });
  }

  /** Reads the range of blocks that the database has now, and updates the cached heights. */
  Extent refresh() {
    return update("cannot read the query database", (_, there) -> there);
  }

  private Connection toRead() throws SQLException {
    if (writer.isRemote() && (!hasOpened || chain.mismatch().isPresent())) {
      String why = trouble().orElse("the query database at " + place + " is not open yet");
      throw new QueryException(why, new SQLException(why), true);
    }
    return pool.getConnection();
  }

  /**
   * Binds the database to a network; a new one gets the genesis block. A server that is unavailable
   * is bound later.
   *
   * @throws QueryException if it holds the chain of another network
   */
  public void bind(Genesis network) {
    Genesis before = genesis;
    if (network.equals(before)) {
      return;
    }
    genesis = network;
    try {
      writer.attempt(this::refresh);
    } catch (QueryException e) {
      genesis = before;
      throw e;
    }
    arrivals.tellListeners();
  }

  @Override
  public void follow(EpochHistory known) {
    epochs = known;
  }

  /** Returns the controls that prune and shrink this database. */
  public Housekeeping housekeeping() {
    return housekeeping;
  }

  /** The lowest height above genesis that is kept. */
  public long oldest() {
    return oldest;
  }

  /** Returns why the database cannot be used now, if it cannot. */
  public Optional<String> trouble() {
    return writer.trouble().or(chain::mismatch).or(() -> filler.get()).or(readGate::outage);
  }

  /**
   * Sets the supplier through which {@link #trouble} also reports the failures of the {@link
   * LogCopier}.
   */
  void watch(Supplier<Optional<String>> failure) {
    filler = failure;
  }

  /**
   * Returns whether the database was found to hold another network's chain, or a block that
   * conflicts with a decided one.
   */
  boolean holdsOtherChain() {
    return chain.mismatch().isPresent();
  }

  /**
   * Returns whether the database is in SQLite files on disk, which can be rebuilt, rather than in
   * memory or on a server.
   */
  public boolean isInDirectory() {
    return file.isPresent();
  }

  /** Returns whether the last attempt to use the database succeeded. */
  boolean isAvailable() {
    return writer.trouble().isEmpty();
  }

  /** Returns the result of a read, unless it fails or the server does not answer in time. */
  <T> Optional<T> ifAvailable(Supplier<T> read) {
    try {
      return writer.attempt(read);
    } catch (QueryException e) {
      LOG.debug("continuing without the query database: {}", e.getMessage());
      return Optional.empty();
    }
  }

  /** Returns the number of callers that wait for a future block. */
  public int waiting() {
    return arrivals.size();
  }

  /**
   * Returns the reader for internal use, which also answers while the database is being rebuilt
   * from the consensus log.
   */
  public SqlChainReader reader() {
    return reader;
  }

  /**
   * Returns the reader for clients, whose reads fail while the database is damaged or being
   * rebuilt.
   */
  public SqlChainReader served() {
    return served;
  }

  /** Returns the gate that decides whether the database may answer clients. */
  public ReadGate readGate() {
    return readGate;
  }

  private synchronized SqlSecondHashes secondHashes(Function<Transaction, Hash> definition) {
    if (secondHashes == null) {
      payloads.defineSecondHash(definition);
      secondHashes = SqlSecondHashes.start(this, definition);
    }
    return secondHashes;
  }

  @Override
  public long height() {
    return height;
  }

  @Override
  public long neededFrom() {
    return payloads.readsLog() ? Math.min(oldest, height) : height;
  }

  /**
   * Returns the highest height that both the node and the database have. Returns 0, to replay from
   * the start, if the database lacks the {@link BlockTree} at that height, as after another
   * sequencer has pruned it.
   */
  @Override
  public long resumeFrom(long lastDecided) {
    long known = Math.min(height, lastDecided);
    return reader.hasTreeBelow(known) ? known : 0;
  }

  @Override
  public void expect(long lastDecided) {
    readGate.expect(lastDecided);
    former.ifPresent(old ->
        run(() -> {
          old.expect(lastDecided);
          old.replacedBy(height, reader);
        }));
  }

  @Override
  public List<Long> missingPayloads(int limit) {
    return reader.missingPayloads(limit);
  }

  @Override
  public BlockTree treeBelow(long height) {
    return reader.treeBelow(height);
  }

  @Override
  public CompletionStage<Void> begin(Block at, BlockTree below) {
    return begin(at, below, _ -> true);
  }

  /**
   * Restarts the chain at a snapshot's block, but only if the database's height, as read in the
   * same transaction, passes the test {@code stored}.
   */
  CompletionStage<Void> begin(Block at, BlockTree below, LongPredicate stored) {
    return run(() -> {
      // During a rebuild the guard cannot look anything up.
      if (!readGate.isRebuilding() && !housekeeping.guard().allows(height + 1, height)) {
        throw new QueryException(
            "cannot prune the blocks up to " + height + " yet: they are still needed");
      }
      readGate.reopen();
      update(
          writing(at.height().value()),
          (connection, there) ->
              stored.test(there.height()) ? chain.begin(connection, there, at, below) : there);
      readGate.reopen(); // Again: a backfill may have looked before the commit.
    });
  }

  @Override
  public CompletionStage<Void> add(DecidedBlock block) {
    return write(List.of(new Entry(block.block(), block.proof(), Optional.of(block.payload()))));
  }

  @Override
  public CompletionStage<Void> addHeader(Block block, CommitProof proof) {
    return write(List.of(new Entry(block, proof, Optional.empty())));
  }

  @Override
  public CompletionStage<Void> addPayload(long at, Payload payload) {
    return run(() -> {
      update(writing(at), (connection, there) -> chain.fill(connection, there, at, payload));
      arrivals.announce(at, payload);
      arrivals.tellListeners();
      former.ifPresent(old -> old.replacedBy(height, reader));
    });
  }

  /** Writes consecutive blocks in one transaction. */
  CompletionStage<Void> write(List<Entry> blocks) {
    long first = blocks.getFirst().block().height().value();
    return run(() -> {
      update(writing(first), (connection, there) -> chain.write(connection, there, blocks));
      for (Entry entry : blocks) {
        entry.payload().ifPresent(it -> arrivals.announce(entry.block().height().value(), it));
      }
      arrivals.tellListeners();
      if ((first - 1) / PRUNE_EVERY != (first - 1 + blocks.size()) / PRUNE_EVERY) {
        housekeeping.pruneInSteps();
      }
      former.ifPresent(old -> old.replacedBy(height, reader));
    });
  }

  private interface Update {
    Extent make(Connection connection, Extent there) throws SQLException;
  }

  /**
   * Runs an update in one transaction. The range of blocks that it finds is cached even if the
   * update then fails.
   */
  private Extent update(String what, Update update) {
    Extent after =
        atomically(
            what,
            connection -> {
              Genesis network = genesis;
              if (network != null) {
                chain.bind(connection, network);
              }
              EpochHistory known = epochs;
              if (known != null) {
                EpochEnds.complete(connection, known);
              }
              return update.make(connection, adopt(Extent.read(connection)));
            });
    return adopt(after);
  }

  private Extent adopt(Extent now) {
    if (now.height() < height) {
      LOG.warn(
          "the query database at {} went back from block {} to {}; refilling it from the"
              + " log. This is expected after a failover or a restore of the database",
          place,
          height,
          now.height());
    }
    boolean isHigher = now.height() > height;
    oldest = now.oldest();
    height = now.height();
    if (isHigher) {
      arrivals.announce(height);
    }
    return now;
  }

  /**
   * Runs changes in one database transaction, and then reloads the oldest stored height, which they
   * may have moved. Call it on the writer thread.
   */
  <T> T change(String what, SerialTransactions.Changes<T> changes) {
    T result = atomically(what, changes);
    oldest = atomically(what, Extent::read).oldest();
    return result;
  }

  /**
   * Queues a change for the writer thread, which runs it after all earlier ones, and repeats it
   * while the server is unavailable.
   */
  CompletableFuture<Void> run(Runnable change) {
    return writer.insist(() -> {
      change.run();
      payloads.maintain();
    });
  }

  private static String writing(long at) {
    return "cannot write block " + at + " to the query database";
  }

  private <T> T atomically(String what, SerialTransactions.Changes<T> changes) {
    try {
      return serialTransactions.make(
          what, changes, open -> payloads.commit(open, serialTransactions.dialect()::commit));
    } finally {
      payloads.rollBack();
    }
  }

  @Override
  public void close() {
    scrubber.ifPresent(Scrubber::close);
    namespaces.close();
    repeats.close();
    synchronized (this) {
      Optional.ofNullable(secondHashes).ifPresent(SqlSecondHashes::close);
    }
    writer.close();
    payloads.close();
    pool.close();
    arrivals.close();
  }
}
