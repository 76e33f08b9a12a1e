package io.hotshot4j.query.internal.db;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static io.hotshot4j.query.SampleChain.keys;
import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.query.store.SequencerApplication;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;

/** A database has the ends that verify its blocks, however it got those blocks. */
@ParameterizedClass
@OnEachDatabase
class EpochEndsTest {
  private static final int LAST = 9;

  @Parameter Kind kind = Kind.SQLITE;

  private final SampleLog log = new SampleLog();
  private final SampleChain chain = log.chain;

  /** Blocks 3 and 6 end an epoch. */
  @BeforeEach
  void decide() {
    for (int height = 1; height <= LAST; height++) {
      log.blocks.add(
          height == 3 || height == 6
              ? chain.ending(keys(height, height + 4), transaction(1, "last " + height))
              : chain.next());
    }
  }

  private QueryDatabase following(QueryDatabase database) {
    database.bind(GENESIS);
    new SequencerApplication(database).setEpochHistory(chain.epochs());
    return database;
  }

  private void add(QueryDatabase database, int first, int last) {
    log.blocks
        .subList(first - 1, last)
        .forEach(block -> database.add(block).toCompletableFuture().join());
  }

  private void assertHasEnds(QueryDatabase database) {
    List<EpochEnd> ends = chain.epochs().ends(Epoch.FIRST, 9);
    assertEquals(2, ends.size());
    assertEquals(ends, database.reader().ends(Epoch.FIRST, 9));
    assertEquals(ends.subList(0, 1), database.reader().ends(Epoch.FIRST, 1));
    assertEquals(ends.subList(1, 2), database.reader().ends(new Epoch(2), 9));
    assertEquals(List.of(), database.reader().ends(new Epoch(3), 9));
  }

  @Test
  void endingBlocksAreWholeAndTheirEndsOutliveThem(@TempDir Path directory) {
    try (QueryDatabase database = following(kind.open(directory))) {
      add(database, 1, LAST);
      log.requireAllIn(database);
      ArchivedBlock ending = database.reader().blockAt(6).orElseThrow();
      assertEquals(
          chain.epochs().end(new Epoch(2)),
          EpochEnd.of(ending.block(), ending.proof().orElseThrow()));
      database.change("cannot prune", connection -> Pruning.forget(connection, 1, 8));
      assertEquals(Optional.empty(), database.reader().blockAt(6));
    }
    try (QueryDatabase database = kind.open(directory)) {
      assertHasEnds(database);
    }
  }

  @Test
  void aDatabaseThatBeginsAtASnapshotHasTheEarlierEnds() {
    try (QueryDatabase database = following(kind.fresh())) {
      BlockTree below = BlockTree.EMPTY;
      for (DecidedBlock block : log.blocks.subList(0, 7)) {
        below = below.append(block.block().leaf().parent());
      }
      database.begin(log.blocks.get(6).block(), below).toCompletableFuture().join();
      assertHasEnds(database);
      add(database, 8, LAST);
      new Backfill(database, at -> Optional.of(log.blocks.get((int) at - 1)), Optional::empty)
          .run(LAST);
      log.requireAllIn(database);
    }
  }

  @Test
  void aSnapshotDiscardsTheRootsOfTheTreeThatItReplaces() {
    try (QueryDatabase database = following(kind.fresh())) {
      add(database, 1, 5);
      var root = database.reader().treeBelow(3).root();
      database.change("cannot prune", connection -> Pruning.forget(connection, 1, 5));
      assertEquals(Optional.of(root), database.reader().rootBelowPrunedEnd(3));

      BlockTree below = BlockTree.EMPTY;
      for (DecidedBlock block : log.blocks.subList(0, 7)) {
        below = below.append(block.block().leaf().parent());
      }
      database.begin(log.blocks.get(6).block(), below).toCompletableFuture().join();
      assertEquals(Optional.empty(), database.reader().rootBelowPrunedEnd(3));
      assertHasEnds(database);
    }
  }

  @Test
  void aBacklogRefillsTheEndsWithTheBlocks() throws SQLException {
    try (QueryDatabase database = kind.fresh();
        LogCopier logCopier = new LogCopier(database, log, true, () -> 0)) {
      database.bind(GENESIS);
      logCopier.follow(chain.epochs());
      log.blocks.forEach(logCopier::add);
      assertTrue(logCopier.step());
      assertHasEnds(database);
      try (Connection connection = database.pool.getConnection();
          Statement statement = connection.createStatement()) {
        for (String table : Schema.tables()) {
          statement.execute("DELETE FROM " + table);
        }
      }
      database.refresh();
      assertTrue(logCopier.step());
      log.requireAllIn(database);
      assertHasEnds(database);
    }
  }

  /** As when several sequencers share it. */
  @Test
  void aNodeThatKnowsFewerEndsRemovesNone() {
    SampleChain behind = new SampleChain();
    behind.next();
    behind.next();
    behind.ending(keys(3, 7), transaction(1, "last 3"));
    try (QueryDatabase database = following(kind.fresh())) {
      add(database, 1, LAST);
      database.follow(behind.epochs());
      add(database, 3, 4);
      assertHasEnds(database);
    }
  }
}
