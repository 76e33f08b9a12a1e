package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.ArchiveWriter;
import io.hotshot4j.query.DecidedLog;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes blocks to an SQLite query database on disk, and never lets a failed write stop the
 * consensus engine. Normally the engine waits for each write. If one fails, or the database is
 * damaged or far behind, a {@link LogCopier} copies from the consensus log instead, until it has
 * caught up. Thread-safe.
 */
public final class LocalWriter implements ArchiveWriter {
  private static final Logger LOG = LoggerFactory.getLogger(LocalWriter.class);

  /**
   * The most blocks that the query database may lack for a starting node to wait until they are
   * written. A longer gap is filled in the background.
   */
  static final int MAX_REPLAYED = 100;

  private static final CompletionStage<Void> DONE = CompletableFuture.completedStage(null);

  private final QueryDatabase database;
  private final LogCopier logCopier;
  private volatile EmptyBlockDeferringWriter direct;

  LocalWriter(QueryDatabase database, LogCopier logCopier) {
    this.database = database;
    this.logCopier = logCopier;
    this.direct = new EmptyBlockDeferringWriter(database);
    logCopier.standBy(BlockTree.EMPTY);
    database.watch(logCopier::failure);
  }

  /**
   * Starts a writer, which is used until its node stops. {@code retrieves} is whether the node
   * fetches the payloads that it lacks.
   */
  public static LocalWriter start(QueryDatabase database, DecidedLog log, boolean retrieves) {
    LogCopier logCopier = new LogCopier(database, log, retrieves, System::nanoTime);
    LocalWriter writer = new LocalWriter(database, logCopier);
    logCopier.started();
    return writer;
  }

  @Override
  public long resumeFrom(long lastDecided) {
    Optional<BlockTree> stored =
        database
            .ifAvailable(() -> database.treeBelow(database.resumeFrom(lastDecided)))
            .filter(tree -> lastDecided - tree.size() <= MAX_REPLAYED);
    if (stored.isPresent() && database.readGate().outage().isEmpty()) {
      logCopier.standBy(stored.get());
      return stored.get().size();
    }
    if (database.readGate().outage().isEmpty()) {
      LOG.info(
          "filling the query database from block {} to {} in the background",
          database.height(),
          lastDecided);
    }
    database.readGate().rebuildTo(lastDecided);
    long resumed = logCopier.resumeFrom(lastDecided);
    logCopier.takeOver();
    return resumed;
  }

  @Override
  public CompletionStage<Void> begin(Block at, BlockTree below) {
    logCopier.begin(at, below);
    return write(archive -> archive.begin(at, below));
  }

  @Override
  public CompletionStage<Void> add(DecidedBlock block) {
    logCopier.add(block);
    return write(archive -> archive.add(block));
  }

  @Override
  public CompletionStage<Void> addHeader(Block block, CommitProof proof) {
    logCopier.addHeader(block, proof);
    return write(archive -> archive.addHeader(block, proof));
  }

  /**
   * Writes a payload that arrived after its block, or passes it to the {@link LogCopier} if that is
   * copying or the write fails. The copier then stays active while the database lacks this payload
   * or its block.
   */
  @Override
  public CompletionStage<Void> addPayload(long height, Payload payload) {
    return logCopier.standsBy()
        ? write(archive -> archive.addPayload(height, payload))
            .thenCompose(_ -> logCopier.standsBy() ? DONE : logCopier.addPayload(height, payload))
        : logCopier.addPayload(height, payload);
  }

  @Override
  public CompletionStage<Void> flush() {
    return write(EmptyBlockDeferringWriter::flush);
  }

  private CompletionStage<Void> write(
      Function<EmptyBlockDeferringWriter, CompletionStage<Void>> change) {
    return logCopier.standsBy() ? change.apply(direct).exceptionallyCompose(this::handOver) : DONE;
  }

  private synchronized CompletionStage<Void> handOver(Throwable failure) {
    if (database.holdsOtherChain()) {
      return CompletableFuture.failedStage(failure); // Not damage; possibly a fork.
    }
    LOG.debug("continuing from the log, which reports a failure that lasts", failure);
    direct = new EmptyBlockDeferringWriter(database);
    logCopier.takeOver();
    return DONE;
  }

  @Override
  public Optional<String> trouble() {
    return database.trouble();
  }

  @Override
  public long height() {
    return logCopier.height();
  }

  @Override
  public long neededFrom() {
    return logCopier.neededFrom();
  }

  @Override
  public void follow(EpochHistory epochs) {
    database.follow(epochs);
  }

  @Override
  public void expect(long lastDecided) {
    database.expect(lastDecided);
  }

  @Override
  public BlockTree treeBelow(long height) {
    return logCopier.treeBelow(height);
  }

  @Override
  public List<Long> missingPayloads(int limit) {
    return logCopier.missingPayloads(limit);
  }

  @Override
  public void close() {
    logCopier.close();
    database.watch(Optional::empty);
    direct.close();
  }
}
