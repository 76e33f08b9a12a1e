package io.hotshot4j.query.internal.db;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.SampleChain;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The database follows the log from whatever height it has. The test is the copying thread. */
class LogCopierTest {
  private final SampleLog log = new SampleLog();
  private final QueryDatabase database = QueryDatabase.inMemory();
  private long nanos;
  private final LogCopier logCopier = logCopier();

  private LogCopier logCopier() {
    database.bind(GENESIS);
    return new LogCopier(database, log, true, () -> nanos);
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void work() {
    for (int steps = 0; logCopier.step(); steps++) {
      assertTrue(steps < 10_000, "the work ends");
    }
  }

  private void pass(Duration time) {
    nanos += time.toNanos();
    work();
  }

  private void forEachTable(String sql) throws SQLException {
    try (Connection connection = database.pool.getConnection();
        Statement statement = connection.createStatement()) {
      for (String table : Schema.tables()) {
        statement.execute(sql.replace("@", table));
      }
    }
  }

  private void dump() throws SQLException {
    forEachTable("CREATE TABLE dump_@ AS SELECT * FROM @");
  }

  private void restore() throws SQLException {
    forEachTable("DELETE FROM @");
    forEachTable("INSERT INTO @ SELECT * FROM dump_@");
  }

  private void requireTrouble(String part) {
    assertTrue(logCopier.trouble().orElse("").contains(part), logCopier.trouble().toString());
  }

  @Test
  void refillsADatabaseThatLostBlocks() throws SQLException {
    log.decide(7, logCopier);
    work();
    dump();
    log.decide(13, logCopier);
    work();
    restore();
    log.decide(1, logCopier);
    assertTrue(logCopier.step());
    requireTrouble("it has block 7 of 21");
    work();
    log.requireAllIn(database);
    assertEquals(Optional.empty(), logCopier.trouble());
  }

  /** Submitters wait for these reports. */
  @Test
  void reportsTheTransactionsOfBlocksThatAnotherSequencerWroteFirst() {
    for (int i = 0; i < 5; i++) {
      database.add(log.decide()).toCompletableFuture().join();
    }
    List<Long> reported = new CopyOnWriteArrayList<>();
    database.reader().onTransactions((height, _) -> reported.add(height));
    log.blocks.forEach(logCopier::add);
    log.decide(1, logCopier);
    work();
    assertEquals(List.of(1L, 2L, 3L, 4L, 5L, 6L), reported);
  }

  @Test
  void refillsAnEmptiedDatabaseOnAnIdleChain() throws SQLException {
    log.decide(9, logCopier);
    work();
    forEachTable("DELETE FROM @");
    database.refresh();
    requireTrouble("it has block 0 of 9");
    work();
    log.requireAllIn(database);
  }

  @Test
  void isNotReadyFromFallingBehindUntilItHasCaughtUp() {
    log.decide(3, logCopier);
    assertEquals(Optional.empty(), logCopier.trouble());
    nanos += Lag.LIMIT.toNanos() + 1;
    log.decide(3 * LogCopier.BLOCKS_AT_ONCE - 3, logCopier);
    for (int step = 0; step < 3; step++) {
      requireTrouble("it has block " + step * LogCopier.BLOCKS_AT_ONCE + " of");
      logCopier.step();
    }
    assertEquals(Optional.empty(), logCopier.trouble());
  }

  @Test
  void anotherChainInTheDatabaseIsReportedAndStopsNothing() throws SQLException {
    database.add(new SampleChain().next(transaction(1, "fork"))).toCompletableFuture().join();
    log.decide(3, logCopier);
    work();
    requireTrouble("but the network decided");
    assertEquals(1, database.reader().height());
    log.decide(3, logCopier);
    forEachTable("DELETE FROM @");
    work();
    log.requireAllIn(database);
    assertEquals(Optional.empty(), logCopier.trouble());
  }

  @Test
  void payloadsThatDidNotFitInMemoryOrWereLostComeFromTheLog() throws SQLException {
    log.hasPayloads = false;
    for (int i = 0; i < 5; i++) {
      DecidedBlock block = log.decide();
      logCopier.addHeader(block.block(), block.proof());
    }
    work();
    dump();
    logCopier.addPayload(2, log.blocks.get(1).payload());
    work();
    assertEquals(List.of(1L, 3L, 4L, 5L), logCopier.missingPayloads(10));
    restore();
    log.hasPayloads = true;
    pass(Duration.ofSeconds(10));
    log.requireAllIn(database);
  }

  @Test
  void aGapThatTheLogCannotFillIsFirstLeftToOthers() {
    log.decide(2, logCopier);
    work();
    log.decide(8, logCopier);
    log.lowest = 6;
    work();
    pass(Duration.ofNanos(LogCopier.GAP_TIMEOUT - 1));
    assertEquals(2, database.height());
    database.add(log.blocks.get(2)).toCompletableFuture().join();
    pass(Duration.ofNanos(1));
    assertEquals(1, database.oldest());
    pass(Duration.ofNanos(LogCopier.GAP_TIMEOUT));
    log.decide(1, logCopier);
    work();
    assertEquals(11, database.oldest());
    assertEquals(
        log.blocks.get(10).block().header().stateCommitment(), database.treeBelow(11).root());
  }

  @Test
  void blocksAreNotDiscardedOnAnOutdatedHeight() throws SQLException {
    log.decide(6, logCopier);
    work();
    dump();
    forEachTable("DELETE FROM @");
    database.refresh();
    log.lowest = 5;
    log.decide(2, logCopier);
    work();
    restore();
    pass(Duration.ofNanos(LogCopier.GAP_TIMEOUT));
    log.lowest = 1;
    log.requireAllIn(database);
  }

  @Test
  void resumesFromTheSavedTreeIfTheLogConfirmsIt() {
    log.decide(5, logCopier);
    pass(Duration.ofSeconds(10));
    log.decide(2, logCopier);
    pass(Duration.ofSeconds(10));
    assertEquals(7, logCopier().resumeFrom(7));
    try (QueryDatabase empty = QueryDatabase.inMemory()) {
      LogCopier restarted = new LogCopier(empty, log, true, () -> nanos);
      assertEquals(5, restarted.resumeFrom(7));
      assertEquals(database.treeBelow(5).root(), restarted.treeBelow(5).root());
      assertEquals(0, restarted.resumeFrom(4));
      log.saved = Optional.of(BlockTree.ofPeaks(4, List.of(Hash.ZERO)));
      assertEquals(0, restarted.resumeFrom(7));
    }
  }

  @Test
  void noTreeIsSavedAboveAMissingPayload() {
    log.hasPayloads = false;
    DecidedBlock block = log.decide();
    logCopier.addHeader(block.block(), block.proof());
    pass(Duration.ofSeconds(10));
    pass(Duration.ofSeconds(10));
    assertEquals(Optional.empty(), log.saved);
    logCopier.addPayload(1, block.payload());
    pass(Duration.ofSeconds(10));
    assertEquals(1, log.saved.orElseThrow().size());
  }

  @Test
  void aStepThatTakesTooLongIsOverdueUntilItEnds() {
    RetryPolicy retries = new RetryPolicy(0, () -> nanos);
    long tooLong = RetryPolicy.SILENCE.toNanos() + 1;
    retries.once(() -> {
      retries.unwatched(() -> nanos += tooLong);
      assertFalse(retries.isOverdue());
      nanos += tooLong;
      assertTrue(retries.isOverdue());
      return this;
    });
    assertFalse(retries.isOverdue());
  }
}
