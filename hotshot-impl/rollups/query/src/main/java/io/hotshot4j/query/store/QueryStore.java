package io.hotshot4j.query.store;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.ArchiveWriter;
import io.hotshot4j.query.BlockReader;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.DecidedLog;
import io.hotshot4j.query.PayloadLog;
import io.hotshot4j.query.Pruner;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.Retention;
import io.hotshot4j.query.internal.db.Backfill;
import io.hotshot4j.query.internal.db.EmptyBlockDeferringWriter;
import io.hotshot4j.query.internal.db.FileCheck;
import io.hotshot4j.query.internal.db.LocalWriter;
import io.hotshot4j.query.internal.db.LogCopier;
import io.hotshot4j.query.internal.db.QueryDatabase;
import io.hotshot4j.query.internal.shared.StoredChain;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/**
 * A database of decided blocks, in SQLite or PostgreSQL. A node writes to it through {@link
 * #application}, or through a {@link SequencerApplication} on a {@link #writer}. Thread-safe.
 *
 * <p>The embedded database consists of several files. {@code chain.sqlite} holds headers, proofs,
 * counts, recent index entries, and payloads of up to 4 KiB, or all payloads with a DA committee.
 * {@code chain.sums} has a checksum for each 4 KiB of it, and is recomputed if lost. {@code
 * chain.damaged} marks damage. The files {@code transactions-*.run} are the index by hash, with 26
 * bytes per transaction, of which 2 are mapped outside the heap. The files {@code second-*.run} do
 * the same for a second, caller-defined hash, such as that of Espresso's API. Each start verifies
 * the identity and Bloom filters of each of these files.
 *
 * <p>With a DA committee, a payload can arrive after its block. Until then the block's payload is
 * empty, and its transactions cannot be found. Without a {@link PayloadLog}, the database holds all
 * payloads. The transaction index uses up to 25 MiB of heap, however long the chain is. The module
 * brings HikariCP, Guava, SLF4J and the SQLite driver, but not the engine. That driver extracts a
 * native library; set {@code -Dorg.sqlite.tmpdir} if the temporary directory is {@code noexec}.
 *
 * <p>For PostgreSQL, add its JDBC driver, call {@code onServer(QueryServer.parse(url, password))},
 * and then {@link #bind}. With {@link #application}, the node waits for the server. To keep
 * deciding while the server is down or writes fail, use {@code new
 * SequencerApplication(store.writer(log, true))}. The node's log then keeps every block that the
 * database lacks, and grows until the writes succeed. With a {@link PayloadLog}, it keeps all
 * blocks that the database retains.
 *
 * <p>A node that prunes needs a {@link ForgettingSequencer}, because the database may lose its last
 * writes. An application that wraps it must forward {@code oldestNeededBlock}. Describe the
 * database's retention with {@code NodeBuilder.retainedHistory}, so that a member on a new disk
 * fetches those blocks again. They arrive after the start: wait while {@code
 * HotShotNode.isFetchingHistory} is true, and keep {@code oldestNeededBlock} below them meanwhile.
 *
 * <p>Opening a damaged database replaces its files, and the node refills it. After damage is found
 * in an open one, reads throw a transient {@link QueryException} until it is rebuilt: in the
 * background with a {@link #writer}, and otherwise at the next start. If the log lacks the
 * database's next block, as after a start from a snapshot, the database starts again at a later
 * block and discards its older ones.
 */
public final class QueryStore implements AutoCloseable {
  private final QueryDatabase database;
  private final Application application;
  private final boolean isEmbedded;

  private QueryStore(QueryDatabase database, boolean isEmbedded) {
    this.database = database;
    this.isEmbedded = isEmbedded;
    this.application = new SequencerApplication(database);
  }

  /**
   * Opens the database in a directory, creating both if necessary.
   *
   * @throws QueryException if the directory cannot be used, is already open, or holds another
   *     network's chain
   */
  public static QueryStore open(Path directory, Genesis genesis) {
    QueryDatabase database = QueryDatabase.inDirectory(directory);
    try {
      database.bind(genesis);
    } catch (QueryException e) {
      database.close();
      throw e;
    }
    return new QueryStore(database, true);
  }

  /** Creates a database in memory. {@link #bind} it before use. */
  public static QueryStore inMemory() {
    return new QueryStore(QueryDatabase.inMemory(), true);
  }

  /**
   * Opens the database in a directory, and reads large payloads from a log instead of storing them
   * again. {@link #bind} it before use.
   *
   * @throws QueryException if the directory cannot be used or is already open
   */
  public static QueryStore inDirectory(Path directory, PayloadLog log) {
    return new QueryStore(QueryDatabase.inDirectory(directory, log), true);
  }

  /**
   * Opens a database that several nodes of a network may share. If the server is unavailable,
   * {@link #trouble} says so and it is opened later. {@link #bind} it before use.
   *
   * @throws QueryException if the server refuses the address, the role or the tables
   */
  public static QueryStore onServer(QueryServer server) {
    return new QueryStore(QueryDatabase.onServer(server.address), false);
  }

  /**
   * Binds the database to a network. A new one gets the genesis block.
   *
   * @throws QueryException if it holds another network's chain
   */
  public void bind(Genesis genesis) {
    database.bind(genesis);
  }

  /**
   * Starts a writer that stores a node's decided blocks until that node stops. Consensus does not
   * wait for a database on a server: the writer copies the blocks that the database has missed from
   * the consensus log. It rebuilds damaged files in the same way. A node with a {@link
   * SequencerApplication} on the writer prunes no block that the database lacks.
   *
   * @param retrieves whether the node fetches the payloads that it lacks
   */
  public ArchiveWriter writer(DecidedLog log, boolean retrieves) {
    if (database.isInDirectory()) {
      return LocalWriter.start(database, log, retrieves);
    }
    return isEmbedded
        ? new EmptyBlockDeferringWriter(database)
        : LogCopier.start(database, log, retrieves);
  }

  /**
   * Like {@link #writer(DecidedLog, boolean)}, for the storage of a node that fetches the payloads
   * that it lacks.
   *
   * @param treeFile where the writer keeps the Merkle tree of the blocks, so that a start need not
   *     read them all
   */
  public ArchiveWriter writer(ConsensusStorage storage, Path treeFile) {
    return writer(new StoredChain(storage, Optional.of(treeFile), _ -> {}, Retention.ALL), true);
  }

  /**
   * Tells the database how far the node's consensus log reaches, so that {@link
   * ChainReader#incompleteness} can report missing blocks before the node has started.
   *
   * @param logHeight the highest height in the node's log; called on the threads of queries
   * @param backfills whether the node will run a {@link #backfill}
   */
  public void expect(LongSupplier logHeight, boolean backfills) {
    database.readGate().expect(logHeight, backfills);
  }

  /**
   * Reads all files of the database in a directory, which another process may be using, and
   * describes each that is damaged. A damaged database is rebuilt when it is next opened.
   *
   * @throws QueryException if the files cannot be read for another reason
   */
  public static List<String> check(Path directory) {
    return FileCheck.of(directory);
  }

  /**
   * Returns a task that adds older blocks from the consensus log to a database that began at a
   * snapshot. The task takes the log's highest height, and returns the height below which the
   * database needs no block of the log. Run it periodically on one thread.
   *
   * @param earlierTree the block tree at a height near the start of the log; it is verified
   */
  public LongUnaryOperator backfill(
      LongFunction<Optional<DecidedBlock>> log, Supplier<Optional<BlockTree>> earlierTree) {
    return new Backfill(database, log, earlierTree)::run;
  }

  /**
   * Returns a task that adds the blocks below the database's starting snapshot, like {@link
   * #backfill(LongFunction, Supplier)}, for a network with a DA committee. Blocks whose payloads
   * are missing are added too, and completed once {@code log} has them.
   *
   * @param headers reads the blocks that {@code log} does not return
   */
  public LongUnaryOperator backfill(
      LongFunction<Optional<DecidedBlock>> log,
      LongFunction<Optional<DecidedLog.Entry>> headers,
      Supplier<Optional<BlockTree>> earlierTree) {
    return new Backfill(database, log, headers, earlierTree)::run;
  }

  /**
   * Returns the sequencer's application, for use by one node. It orders namespaced transactions
   * without executing them and stores every decided block in this database.
   */
  public Application application() {
    return application;
  }

  /** Returns the reader of this database. */
  public BlockReader reader() {
    return database.served();
  }

  /**
   * Returns a reader of this database that, unlike {@link #reader}, also offers block proofs,
   * queries by namespace and notifications of new blocks.
   */
  public ChainReader chain() {
    return database.served();
  }

  /** Returns the controls for pruning. */
  public Pruner pruner() {
    return database.housekeeping();
  }

  /**
   * Returns the height of the highest stored block as of the last write, without querying the
   * database.
   */
  public long height() {
    return database.height();
  }

  /** Returns why the database cannot be used now, if it cannot. */
  public Optional<String> trouble() {
    return database.trouble();
  }

  /** Finishes pending writes and closes the database. Close the node first. */
  @Override
  public void close() {
    database.close();
  }
}
