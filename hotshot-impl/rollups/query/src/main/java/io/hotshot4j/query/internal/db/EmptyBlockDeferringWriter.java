package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.ArchiveWriter;
import io.hotshot4j.query.DecidedLog.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Delays the write of an empty block, and writes it in one database transaction with the next
 * block. Under a light load up to every other block is empty, and its write would delay the view
 * that decides a transaction. After a crash, the consensus engine delivers the delayed block again.
 * Thread-safe.
 */
public final class EmptyBlockDeferringWriter implements ArchiveWriter {
  private final QueryDatabase database;

  // Guarded by this.
  private final List<Entry> held = new ArrayList<>();
  private CompletionStage<Void> flushed = CompletableFuture.completedStage(null);

  /** Creates the writer. The caller must {@link #flush} several times a second. */
  public EmptyBlockDeferringWriter(QueryDatabase database) {
    this.database = database;
  }

  @Override
  public synchronized CompletionStage<Void> add(DecidedBlock block) {
    held.add(new Entry(block.block(), block.proof(), Optional.of(block.payload())));
    boolean mayWait =
        held.size() == 1
            && block.transactions().isEmpty()
            && block.block().header().end().isEmpty();
    return mayWait ? flushed : flush();
  }

  /**
   * Writes the empty block whose write was delayed, if there is one. If that fails, all later
   * writes fail with the same cause.
   */
  @Override
  public synchronized CompletionStage<Void> flush() {
    if (!held.isEmpty()) {
      List<Entry> blocks = List.copyOf(held);
      held.clear();
      flushed = flushed.thenCompose(_ -> database.write(blocks));
    }
    return flushed;
  }

  @Override
  public CompletionStage<Void> begin(Block at, BlockTree below) {
    return flush().thenCompose(_ -> database.begin(at, below));
  }

  @Override
  public CompletionStage<Void> addHeader(Block block, CommitProof proof) {
    return flush().thenCompose(_ -> database.addHeader(block, proof));
  }

  @Override
  public CompletionStage<Void> addPayload(long height, Payload payload) {
    return flush().thenCompose(_ -> database.addPayload(height, payload));
  }

  @Override
  public long height() {
    return database.height();
  }

  @Override
  public long resumeFrom(long lastDecided) {
    return database.resumeFrom(lastDecided);
  }

  @Override
  public long neededFrom() {
    return database.neededFrom();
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
    return database.treeBelow(height);
  }

  @Override
  public List<Long> missingPayloads(int limit) {
    return database.missingPayloads(limit);
  }

  /**
   * Starts to write the delayed empty block, if there is one. Closing the database waits for that
   * write.
   */
  @Override
  public void close() {
    flush();
  }
}
