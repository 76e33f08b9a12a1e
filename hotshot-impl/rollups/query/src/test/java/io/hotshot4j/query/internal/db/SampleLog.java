package io.hotshot4j.query.internal.db;

import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.DecidedLog;
import io.hotshot4j.query.SampleChain;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** A node's log in memory. */
final class SampleLog implements DecidedLog {
  final List<DecidedBlock> blocks = new CopyOnWriteArrayList<>();
  volatile long lowest = 1;
  volatile boolean hasPayloads = true;
  volatile Optional<BlockTree> saved = Optional.empty();
  final SampleChain chain = new SampleChain();
  volatile boolean hasItsFiles = true;

  /** Decides a block. Each transaction of namespace 1 is in two blocks; the first one counts. */
  DecidedBlock decide() {
    int number = blocks.size();
    blocks.add(chain.next(transaction(1, "t" + number / 2), transaction(2, "u" + number)));
    return blocks.get(number);
  }

  /** Decides blocks and reports them. Requires that the engine would neither wait nor stop. */
  void decide(int count, LogCopier... backlogs) {
    for (int i = 0; i < count; i++) {
      DecidedBlock block = decide();
      for (LogCopier logCopier : backlogs) {
        assertEquals(
            "done",
            logCopier.add(block).thenApply(_ -> "done").toCompletableFuture().getNow("not"));
      }
    }
  }

  /** Requires the same answers as from a database that got each block once. */
  void requireAllIn(QueryDatabase database) {
    SqlChainReader reader = database.reader();
    try (QueryDatabase alone = QueryDatabase.inMemory()) {
      alone.bind(SampleChain.GENESIS);
      assertEquals(blocks.size(), reader.height());
      assertEquals(alone.reader().headerAt(0), reader.headerAt(0));
      for (DecidedBlock block : blocks) {
        alone.add(block).toCompletableFuture().join();
        long height = block.height().value();
        ArchivedBlock kept = reader.blockAt(height).orElseThrow();
        assertEquals(block.block(), kept.block());
        assertEquals(block.payload(), kept.payload().orElseThrow());
        assertEquals(block.block().header().stateCommitment(), reader.treeBelow(height).root());
        assertEquals(alone.reader().totals(height), reader.totals(height));
        for (Transaction each : block.transactions()) {
          assertEquals(alone.reader().transaction(each.hash()), reader.transaction(each.hash()));
        }
      }
      assertEquals(0, reader.syncState().missing());
    }
  }

  @Override
  public Optional<Entry> at(long height) {
    return height < lowest || height > blocks.size()
        ? Optional.empty()
        : Optional.of(blocks.get((int) height - 1))
            .map(block ->
                new Entry(
                    block.block(),
                    block.proof(),
                    Optional.of(block.payload()).filter(_ -> hasPayloads)));
  }

  @Override
  public Optional<BlockTree> saved() {
    return saved;
  }

  @Override
  public void save(BlockTree tree) {
    saved = Optional.of(tree);
  }

  @Override
  public boolean hasItsFiles() {
    return hasItsFiles;
  }
}
