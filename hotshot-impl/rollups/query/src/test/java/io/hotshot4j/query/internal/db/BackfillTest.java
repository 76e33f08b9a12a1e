package io.hotshot4j.query.internal.db;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.DecidedLog;
import io.hotshot4j.query.Retention;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.query.TransactionPlace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;

/** A database that begins at a snapshot gets the older blocks of the log. */
@ParameterizedClass
@OnEachDatabase
class BackfillTest {
  private static final int SNAPSHOT = 150;
  private static final int LAST = 160;
  private static final List<DecidedBlock> BLOCKS = new ArrayList<>();

  static {
    SampleChain chain = new SampleChain();
    for (int height = 1; height <= LAST; height++) {
      BLOCKS.add(chain.next(transaction(1, "in block " + height)));
    }
  }

  @Parameter Kind kind = Kind.SQLITE;

  private static DecidedBlock block(long height) {
    return BLOCKS.get((int) height - 1);
  }

  private static BlockTree tree(long size) {
    BlockTree tree = BlockTree.EMPTY;
    while (tree.size() < size) {
      tree = tree.append(block(tree.size() + 1).block().leaf().parent());
    }
    return tree;
  }

  private static LongFunction<Optional<DecidedBlock>> logFrom(long first) {
    return height -> height < first ? Optional.empty() : Optional.of(block(height));
  }

  private static QueryDatabase begun(QueryDatabase database) {
    database.bind(GENESIS);
    database.begin(block(SNAPSHOT).block(), tree(SNAPSHOT)).toCompletableFuture().join();
    BLOCKS.subList(SNAPSHOT, LAST).forEach(next -> database.add(next).toCompletableFuture().join());
    return database;
  }

  private static long fill(QueryDatabase database, long first, Optional<BlockTree> earlier) {
    return new Backfill(database, logFrom(first), () -> earlier).run(LAST);
  }

  private static void assertServes(QueryDatabase database, long oldest, long provable) {
    SqlChainReader reader = database.reader();
    assertEquals(oldest, reader.oldest());
    assertEquals(provable, reader.provableFrom());
    assertEquals(LAST - oldest + 1, reader.totals(LAST).transactions());
    assertEquals(List.of(), database.missingPayloads(1));
    Block last = block(LAST).block();
    for (long height = oldest; height < LAST; height++) {
      ArchivedBlock served = reader.blockAt(height).orElseThrow();
      assertEquals(block(height).block(), served.block());
      assertEquals(Optional.of(block(height).payload()), served.payload());
      assertEquals(
          Optional.of(new TransactionPlace(height, 0)),
          reader.transaction(transaction(1, "in block " + height).hash()));
      if (height >= provable) {
        assertTrue(reader.proofOf(height, LAST).verify(served.block().leaf(), last), "" + height);
      }
    }
  }

  @Test
  void aCopierSeesTheBlocksOfTheLogThatArePastTheRetention() {
    try (QueryDatabase database = begun(kind.fresh())) {
      Housekeeping pruner = database.housekeeping();
      List<Long> asked = new ArrayList<>();
      pruner.copyWith((until, _) -> asked.add(until));
      pruner.retain(Retention.ofBlocks(20));
      LongFunction<Optional<DecidedBlock>> log =
          height -> {
            pruner.prune(); // New blocks cause this at any time.
            return logFrom(1).apply(height);
          };

      new Backfill(database, log, Optional::empty).run(LAST);

      assertServes(database, 1, 0);
      assertEquals(List.of(1L), asked);
      pruner.prune();
      assertEquals(List.of(1L, 65L), asked);
    }
  }

  @Test
  void blocksThatTheLogGetsLaterAreAddedToo() {
    try (QueryDatabase database = begun(kind.fresh())) {
      AtomicLong first = new AtomicLong(100);
      var backfill = new Backfill(database, at -> logFrom(first.get()).apply(at), Optional::empty);
      assertEquals(100, backfill.run(LAST));
      first.set(1);
      assertEquals(1, backfill.run(LAST));
      assertServes(database, 1, 0);
    }
  }

  @Test
  void allBlocksOfTheLogAreServedAndProven() {
    for (long first : new long[] {1, 43, 128, SNAPSHOT}) {
      try (QueryDatabase database = begun(kind.fresh())) {
        assertEquals(first, fill(database, first, Optional.of(tree(first))));
        assertServes(database, first, first == 1 ? 0 : first);
      }
    }
  }

  /** As after restoring a backup of an earlier release. 128 is a peak of the snapshot's tree. */
  @Test
  void withoutAValidEarlierTreeOnlyProofsAreLost() {
    BlockTree forged = BlockTree.ofPeaks(43, Collections.nCopies(4, Hash.ZERO));
    for (Optional<BlockTree> earlier : List.of(Optional.<BlockTree>empty(), Optional.of(forged))) {
      try (QueryDatabase database = begun(kind.fresh())) {
        fill(database, 43, earlier);
        assertServes(database, 43, 128);
        assertEquals(0, database.resumeFrom(100), "a member at 100 cannot read its tree here");
      }
    }
  }

  @Test
  void itStopsOnceTheRetentionIsCoveredAndPrunedBlocksStayPruned() {
    try (QueryDatabase database = begun(kind.fresh())) {
      database.housekeeping().retain(Retention.ofBlocks(30));
      assertEquals(87, fill(database, 5, Optional.of(tree(5))));
      assertServes(database, 87, 87);
      database.housekeeping().prune();
      database.housekeeping().retain(Retention.ALL);
      assertEquals(LAST - 29, fill(database, 5, Optional.of(tree(5))));
    }
  }

  @Test
  void aMissingPayloadReleasesNoOlderBlockAndIsAddedLater() {
    try (QueryDatabase database = begun(kind.fresh())) {
      Set<Long> missing = new HashSet<>(Set.of(140L, (long) SNAPSHOT));
      Backfill backfill =
          new Backfill(
              database,
              at -> logFrom(128).apply(at).filter(_ -> !missing.contains(at)),
              at ->
                  logFrom(128)
                      .apply(at)
                      .map(it -> new DecidedLog.Entry(it.block(), it.proof(), Optional.empty())),
              Optional::empty);
      assertEquals(128, backfill.run(LAST));
      assertEquals(missing, Set.copyOf(database.missingPayloads(10)));
      missing.clear();
      backfill.run(LAST);
      assertServes(database, 128, 128);
    }
  }

  @Test
  void anUnorderedPayloadIsRestoredAsVoid() {
    SampleChain chain = new SampleChain(SampleChain.DISPERSED);
    DecidedBlock unordered = chain.next(transaction(2, "b"), transaction(1, "a"));
    try (QueryDatabase database = kind.fresh()) {
      database.bind(chain.genesis());
      database
          .begin(unordered.block(), BlockTree.EMPTY.append(unordered.block().leaf().parent()))
          .toCompletableFuture()
          .join();
      assertEquals(1, new Backfill(database, _ -> Optional.of(unordered), Optional::empty).run(1));
      assertEquals(Optional.empty(), database.reader().transaction(transaction(1, "a").hash()));
    }
  }

  @Test
  void theLogIsNeededUntilAnInterruptedBackfillIsComplete(@TempDir Path directory) {
    try (QueryDatabase database = begun(kind.open(directory))) {
      LongFunction<Optional<DecidedBlock>> failing =
          height -> {
            if (height < 50) {
              throw new IllegalStateException("closed");
            }
            return Optional.of(block(height));
          };
      Backfill backfill = new Backfill(database, failing, Optional::empty);
      assertEquals(0, backfill.run(SNAPSHOT - 1), "this log has not reached the snapshot");
      assertThrows(IllegalStateException.class, () -> backfill.run(LAST));
      assertEquals(87, database.oldest());
    }
    try (QueryDatabase database = kind.open(directory)) {
      assertEquals(9, fill(database, 9, Optional.of(tree(9))));
      assertServes(database, 9, 9);
    }
  }
}
