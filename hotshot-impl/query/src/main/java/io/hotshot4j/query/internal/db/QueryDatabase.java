package io.hotshot4j.query.internal.db;

import com.google.common.util.concurrent.MoreExecutors;
import com.zaxxer.hikari.HikariDataSource;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.NamespaceTable;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.internal.app.BlockArchive;
import io.hotshot4j.query.internal.db.ChainWriter.Grown;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The chain for queries, in an embedded database or on a server. Fed in the order of the chain,
 * each block in one transaction of the database, on a thread of its own; reads are in {@link
 * ChainReader}. Several sequencers of a network may feed one database on a server: each writes what
 * is not there yet and checks the rest.
 */
public final class QueryDatabase implements BlockArchive, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(QueryDatabase.class);
  private static final int PRUNE_EVERY = 64;
  private static final long RETRY_MILLIS = 1_000;

  private final String place;
  final HikariDataSource pool;
  private final Dialect dialect;
  private final AtOnce atOnce;
  private final Patience patience;
  private final Optional<FormerDatabase> former;
  private final ExecutorService writer;
  private final Arrivals arrivals = new Arrivals();
  private final ChainReader reader;
  private volatile long height;

  /** Above genesis. */
  private volatile long oldest;

  private final NamespaceIndexer indexer;
  private final Housekeeping housekeeping;

  /** Over the blocks below the last one that was given to this one; changed by the writer only. */
  private BlockTree tree;

  private QueryDatabase(
      String place,
      HikariDataSource pool,
      Dialect dialect,
      Patience patience,
      Optional<FormerDatabase> former) {
    this.place = place;
    this.pool = pool;
    this.dialect = dialect;
    this.atOnce = new AtOnce(pool, dialect);
    this.patience = patience;
    this.housekeeping = new Housekeeping(this, dialect);
    this.former = former;
    this.writer = Executors.newSingleThreadExecutor(task -> new Thread(task, "query-writer"));
    this.reader =
        new ChainReader(pool, dialect, () -> oldest, arrivals, this::complete, this::isIndexed);
    Extent there = atOnce("cannot read the query database", Extent::read);
    this.height = there.height();
    this.oldest = there.oldest();
    this.tree = reader.treeBelow(height);
    this.indexer =
        new NamespaceIndexer(reader.namespaces(), () -> oldest, readIndexed(), this::index);
    indexer.start();
  }

  /** In memory, gone when closed. */
  public static QueryDatabase inMemory() {
    return new QueryDatabase(
        "memory",
        DatabaseFile.inMemory(),
        new SqliteDialect(Optional.empty()),
        new Patience(RETRY_MILLIS),
        Optional.empty());
  }

  /**
   * In files of a directory, made if missing, and made anew if they are damaged.
   *
   * @throws QueryException if the directory cannot be used
   */
  public static QueryDatabase inDirectory(Path directory) {
    try {
      return open(directory);
    } catch (QueryException e) {
      if (DatabaseFile.isNotedAsDamaged(directory)) {
        return open(directory);
      }
      throw e;
    }
  }

  private static QueryDatabase open(Path directory) {
    return on(
        directory.toString(),
        DatabaseFile.inDirectory(directory),
        new SqliteDialect(Optional.of(directory)),
        new Patience(RETRY_MILLIS),
        Optional.of(new FormerDatabase(directory)));
  }

  /**
   * On a server. Waits while it cannot be reached, and says so in the log.
   *
   * @throws QueryException if it cannot be used
   */
  public static QueryDatabase onServer(DatabaseAddress address) {
    Patience patience = new Patience(RETRY_MILLIS);
    Dialect dialect = new PostgresDialect(address.toString());
    return patience.insist(
        () ->
            on(
                address.toString(),
                DatabaseServer.open(address, dialect),
                dialect,
                patience,
                Optional.empty()));
  }

  private static QueryDatabase on(
      String place,
      HikariDataSource pool,
      Dialect dialect,
      Patience patience,
      Optional<FormerDatabase> former) {
    try {
      return new QueryDatabase(place, pool, dialect, patience, former);
    } catch (QueryException e) {
      pool.close();
      throw e;
    }
  }

  /**
   * Binds the database to a network; a new one gets the genesis block.
   *
   * @throws QueryException if it holds the chain of another network
   */
  public void bind(Genesis genesis) {
    String hash = genesis.hash().toString();
    String found = patience.insist(() -> bound(genesis, hash));
    if (!found.equals(hash)) {
      throw new QueryException(
          "the query database in "
              + place
              + " holds the chain of another network (genesis "
              + found
              + ", this network has "
              + hash
              + "): use "
              + dialect.elsewhere());
    }
    arrivals.tellListeners();
  }

  /** The hash of the genesis that the database belongs to from now on. */
  private String bound(Genesis genesis, String hash) {
    return atOnce(
        "cannot write to the query database",
        connection -> {
          Optional<String> found = Schema.setting(connection, "genesis");
          if (found.isEmpty()) {
            ChainWriter.insert(connection, genesis.block(), Optional.empty());
            ChainWriter.fill(connection, genesis.block(), Payload.EMPTY);
            Schema.putSetting(connection, "genesis", hash);
          }
          return found.orElse(hash);
        });
  }

  private long readIndexed() {
    return atOnce(
        "cannot read the query database",
        connection -> NamespaceIndex.begin(connection, Extent.read(connection).height()));
  }

  /** From now on only these blocks are kept. */
  public void retain(Retention kept) {
    housekeeping.retain(kept);
  }

  /** Prunes and shrinks this database on demand. */
  public Housekeeping housekeeping() {
    return housekeeping;
  }

  /** Who has to look at blocks before they are forgotten. */
  public interface Forgetting {
    /**
     * Called on the thread that writes.
     *
     * @param until blocks below this height are to be forgotten
     * @param latest the highest one that is there
     * @return whether they may be; if not this is asked again later
     */
    boolean allows(long until, long latest);
  }

  /** From now on this one is asked, and nobody else. */
  public void beforeForgetting(Forgetting asked) {
    housekeeping.beforeForgetting(asked);
  }

  /** The lowest height above genesis that is kept. */
  public long oldest() {
    return oldest;
  }

  /** What the database is waited for, if it does not do its work now. */
  public Optional<String> trouble() {
    return patience.trouble();
  }

  /** How many wait for a block that is still to come. */
  public int waiting() {
    return arrivals.size();
  }

  /** Reads of the chain. */
  public ChainReader reader() {
    return reader;
  }

  private boolean isIndexed() {
    return indexer.isDone();
  }

  private void index(List<NamespaceReader.Indexed> blocks, long from) {
    run(() ->
            atOnce(
                writing(from),
                connection -> {
                  for (NamespaceReader.Indexed block : blocks) {
                    if (block.table().isPresent()) {
                      NamespaceIndex.insert(connection, block.height(), block.table().get());
                    }
                  }
                  NamespaceIndex.keepFrom(connection, from);
                  return from;
                }))
        .join();
  }

  /**
   * Keeps the namespaces of blocks that an earlier version wrote; returns when that is done. Who
   * reads does not depend on it: what cannot be kept is made again by the next one.
   */
  private void complete(Map<Long, NamespaceTable> missing) {
    try {
      run(() -> keep(missing)).join();
    } catch (CompletionException | RejectedExecutionException e) {
      LOG.debug("cannot store the namespace tables of {} blocks: {}", missing.size(), e.toString());
    }
  }

  private void keep(Map<Long, NamespaceTable> missing) {
    atOnce(
        writing(height),
        connection -> {
          for (Map.Entry<Long, NamespaceTable> each : missing.entrySet()) {
            ChainWriter.insertNamespaces(connection, each.getKey(), each.getValue());
          }
          return missing;
        });
  }

  @Override
  public long height() {
    return height;
  }

  /** Where others have forgotten the blocks that this node has last, it begins again. */
  @Override
  public long resumeFrom(long lastDecided) {
    long known = Math.min(height, lastDecided);
    return patience.insist(() -> reader.hasTreeBelow(known)) ? known : 0;
  }

  @Override
  public void expect(long lastDecided) {
    writer.execute(
        () -> {
          former.ifPresent(old -> old.expect(lastDecided));
          former.ifPresent(old -> old.replacedBy(height, reader));
        });
  }

  @Override
  public List<Long> missingPayloads(int most) {
    return patience.insist(() -> reader.missingPayloads(most));
  }

  @Override
  public BlockTree treeBelow(long height) {
    return patience.insist(() -> reader.treeBelow(height));
  }

  @Override
  public CompletionStage<Void> begin(Block at, BlockTree below) {
    return run(
        () -> {
          if (!housekeeping.forgetting().allows(height + 1, height)) {
            throw new QueryException(
                "cannot prune the blocks up to " + height + " yet: they are still needed");
          }
          adopt(atOnce(writing(at.height().value()), connection -> begun(connection, at, below)));
          tree = below;
          arrivals.announce(height);
        });
  }

  /** Another sequencer may have gone on from there: what it has written stays. */
  private Extent begun(Connection connection, Block at, BlockTree below) throws SQLException {
    Extent there = Extent.read(connection);
    if (there.height() >= at.height().value()) {
      requireSame(connection, at, there);
      return there;
    }
    Pruning.begin(connection, at, below);
    return Extent.read(connection);
  }

  @Override
  public CompletionStage<Void> add(DecidedBlock block) {
    return write(block.block(), block.proof(), Optional.of(block.payload()));
  }

  /** A block without transactions has its payload at once. */
  @Override
  public CompletionStage<Void> addHeader(Block block, CommitProof proof) {
    boolean empty = block.header().payloadLength() == 0;
    return write(block, proof, empty ? Optional.of(Payload.EMPTY) : Optional.empty());
  }

  @Override
  public CompletionStage<Void> addPayload(long at, Payload payload) {
    return run(
        () -> {
          atOnce(writing(at), connection -> fill(connection, at, payload));
          arrivals.tellListeners();
          former.ifPresent(old -> old.replacedBy(height, reader));
        });
  }

  private static boolean fill(Connection connection, long at, Payload payload) throws SQLException {
    Extent there = Extent.read(connection);
    if (at > there.height()) {
      throw new QueryException(
          "cannot store the payload of block " + at + ": the latest block is " + there.height());
    }
    Optional<Block> block = ChainWriter.read(connection, at);
    return block.isPresent() && ChainWriter.fill(connection, block.get(), payload);
  }

  private CompletionStage<Void> write(Block block, CommitProof proof, Optional<Payload> payload) {
    return run(
        () -> {
          long at = block.height().value();
          Grown grown = Grown.of(tree, block);
          adopt(
              atOnce(writing(at), connection -> written(connection, block, proof, payload, grown)));
          if (at == tree.size() + 1) {
            tree = grown.tree();
          }
          arrivals.announce(at);
          if (at % PRUNE_EVERY == 0) {
            housekeeping.pruneInSteps();
          }
          former.ifPresent(old -> old.replacedBy(height, reader));
        });
  }

  /** Writes what is not there; what was forgotten already is not missed. */
  private Extent written(
      Connection connection, Block block, CommitProof proof, Optional<Payload> payload, Grown grown)
      throws SQLException {
    Extent there = Extent.read(connection);
    long at = block.height().value();
    if (at > there.height()) {
      if (at != there.height() + 1) {
        throw new QueryException(
            "cannot store block " + at + " after block " + there.height() + ": blocks are missing");
      }
      Bytes encoded = proof.write(new CanonicalWriter(1024)).toBytes();
      ChainWriter.insert(connection, block, Optional.of(encoded));
      grown.insert(connection);
    } else {
      requireSame(connection, block, there);
    }
    if (payload.isPresent() && at >= there.oldest()) {
      ChainWriter.fill(connection, block, payload.get());
    }
    return new Extent(there.oldest(), Math.max(at, there.height()));
  }

  private void adopt(Extent now) {
    oldest = now.oldest();
    height = now.height();
  }

  /** Makes changes that may move the oldest height. On the writer. */
  <T> T change(String what, AtOnce.Changes<T> changes) {
    T result = atOnce(what, changes);
    oldest = atOnce(what, Extent::read).oldest();
    return result;
  }

  /** One after the other, each until it is done; what fails on the way is done again as a whole. */
  CompletableFuture<Void> run(Runnable change) {
    return CompletableFuture.runAsync(
        () ->
            patience.insist(
                () -> {
                  change.run();
                  return place;
                }),
        writer);
  }

  private static String writing(long at) {
    return "cannot write block " + at + " to the query database";
  }

  private <T> T atOnce(String what, AtOnce.Changes<T> changes) {
    return atOnce.make(what, changes);
  }

  private void requireSame(Connection connection, Block block, Extent there) throws SQLException {
    long at = block.height().value();
    Optional<Block> kept = ChainWriter.read(connection, at);
    if (kept.isEmpty() && there.contains(at)) {
      throw new QueryException("block " + at + " is missing");
    }
    if (kept.isPresent() && !kept.get().commitment().equals(block.commitment())) {
      throw new QueryException(
          "the query database in "
              + place
              + " holds block "
              + kept.get().commitment()
              + " at height "
              + at
              + ", but the network decided "
              + block.commitment()
              + "; delete the database to rebuild it from the chain");
    }
  }

  @Override
  public void close() {
    patience.close();
    indexer.close();
    MoreExecutors.shutdownAndAwaitTermination(writer, Duration.ofSeconds(10));
    pool.close();
  }
}
