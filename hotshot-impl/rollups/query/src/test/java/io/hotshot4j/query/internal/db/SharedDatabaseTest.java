package io.hotshot4j.query.internal.db;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.query.PostgresServer;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.Relay;
import io.hotshot4j.query.Retention;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.query.store.QueryServer;
import io.hotshot4j.query.store.QueryStore;
import io.hotshot4j.support.internal.jdbc.DatabaseAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What only a server has: several who write, and times when it is away. */
@Timeout(60)
@Tag("slow")
class SharedDatabaseTest {
  private static final int BLOCKS = 200;

  private final SampleLog log = new SampleLog();
  private final List<DecidedBlock> blocks = log.blocks;

  private static QueryDatabase open(DatabaseAddress address) {
    QueryDatabase database = QueryDatabase.onServer(address);
    database.bind(GENESIS);
    return database;
  }

  private void decide(int count) {
    log.decide(count);
  }

  private static void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      LockSupport.parkNanos(1_000_000);
      assertFalse(Thread.interrupted(), "timed out");
    }
  }

  private static void awaitTrouble(LogCopier logCopier, String part) {
    await(() -> logCopier.trouble().orElse("").contains(part));
  }

  private void awaitAll(QueryDatabase database, LogCopier logCopier) {
    await(() -> database.height() == blocks.size() && logCopier.trouble().isEmpty());
    log.requireAllIn(database);
  }

  private CompletableFuture<Void> addAll(QueryDatabase database, int from) {
    return CompletableFuture.allOf(
        blocks.subList(from, blocks.size()).stream()
            .map(block -> database.add(block).toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new));
  }

  @Test
  void severalWriteAtOnceAndEitherMayGo() {
    DatabaseAddress address = Kind.address("t_several");
    decide(BLOCKS);
    try (QueryDatabase first = open(address)) {
      try (QueryDatabase second = open(address)) {
        CompletableFuture.allOf(addAll(first, 0), addAll(second, 0)).join();
        decide(10);
        addAll(second, BLOCKS).join();
      }
      decide(10);
      addAll(first, BLOCKS).join();
      log.requireAllIn(first);
      assertEquals(BLOCKS + 20, first.height());
    }
  }

  @Test
  void theExportedStoreReachesTheServer() {
    QueryServer server =
        QueryServer.parse(PostgresServer.shared().schema("t_exported"), Optional.empty());
    decide(1);
    try (QueryStore writing = QueryStore.onServer(server);
        QueryStore reading = QueryStore.onServer(server)) {
      writing.bind(GENESIS);
      writing.application().onStart(new BlockHeight(0));
      writing.application().onDecide(blocks.getFirst()).toCompletableFuture().join();
      assertEquals(Optional.of(blocks.getFirst().block()), reading.chain().headerAt(1));
    }
  }

  /** Who comes later goes on from what others wrote, though its own log is not as far. */
  @Test
  void whoWasAwayFindsWhatOthersWrote() {
    DatabaseAddress address = Kind.address("t_away");
    decide(BLOCKS);
    try (QueryDatabase first = open(address);
        QueryDatabase late = open(address)) {
      first.housekeeping().retain(Retention.ofBlocks(50));
      late.housekeeping().retain(Retention.ofBlocks(50));
      addAll(first, 0).join();
      assertTrue(first.oldest() > 100);
      assertEquals(0, late.resumeFrom(20));
      assertEquals(BLOCKS - 10, first.resumeFrom(BLOCKS - 10));
      addAll(late, 0).join();
      assertTrue(late.oldest() >= first.oldest());
      decide(70);
      addAll(late, BLOCKS).join();
      addAll(first, BLOCKS).join();
      // Behind what is still being forgotten.
      addAll(first, blocks.size() - 1).join();
      addAll(late, blocks.size() - 1).join();
      assertEquals(blocks.size() - 50 + 1, first.oldest());
      assertEquals(first.oldest(), late.oldest());
      assertEquals(blocks.size(), late.reader().height());
    }
  }

  @Test
  void anotherBlockOfAnyoneIsRefused() {
    DatabaseAddress address = Kind.address("t_fork");
    try (QueryDatabase first = open(address);
        QueryDatabase second = open(address)) {
      first.add(log.decide()).toCompletableFuture().join();
      DecidedBlock fork = new SampleChain().next(transaction(1, "fork"));
      CompletableFuture<Void> refused = second.add(fork).toCompletableFuture();
      assertThrows(CompletionException.class, refused::join);
    }
  }

  /** Down at the start, then frozen: the engine waits for neither, and the cause is reported. */
  @Test
  void anOutageIsReportedAndCostsNoBlock() {
    PostgresServer server = PostgresServer.shared();
    try (Relay relay = server.relay()) {
      String url = relay.instead(server.schema("t_cut"));
      relay.cut();
      try (QueryDatabase database = open(QueryUrls.parse(url, Optional.empty()));
          LogCopier logCopier = LogCopier.start(database, log, true)) {
        assertEquals(0, logCopier.resumeFrom(0));
        assertEquals(List.of(), logCopier.missingPayloads(1));
        log.decide(20, logCopier);
        assertTrue(logCopier.trouble().orElseThrow().startsWith("cannot use the query database"));
        QueryException e = assertThrows(QueryException.class, () -> database.reader().blockAt(1));
        assertTrue(e.isTransient());
        relay.restore();
        awaitAll(database, logCopier);

        relay.freeze();
        log.decide(20, logCopier);
        await(() -> database.trouble().isPresent());
        relay.restore();
        awaitAll(database, logCopier);
      }
    }
  }

  @Test
  void severalRefillADroppedSchemaButNoneUsesAnotherNetworks() {
    PostgresServer server = PostgresServer.shared();
    DatabaseAddress address = Kind.address("t_dropped");
    try (QueryDatabase other = QueryDatabase.onServer(Kind.address("t_other"))) {
      other.bind(SampleChain.DISPERSED);
    }
    try (QueryDatabase first = open(address);
        QueryDatabase second = open(address);
        LogCopier one = LogCopier.start(first, log, true);
        LogCopier two = LogCopier.start(second, log, true)) {
      log.decide(30, one, two);
      awaitAll(first, one);
      server.execute(
          "ALTER SCHEMA t_dropped RENAME TO t_old; ALTER SCHEMA t_other RENAME TO t_dropped");
      log.decide(5, one, two);
      awaitTrouble(one, "another network");
      assertThrows(QueryException.class, () -> first.reader().blockAt(0));
      assertEquals(0, server.number("SELECT MAX(height) FROM t_dropped.blocks"));

      server.execute("ALTER SCHEMA t_dropped RENAME TO t_other; CREATE SCHEMA t_dropped");
      log.decide(5, one, two);
      awaitAll(first, one);
      awaitAll(second, two);
    }
  }

  /** What was answered is there after the crash, and what was under way is there once. */
  @Test
  void aCrashOfTheServerCostsNothing() {
    PostgresServer server = PostgresServer.shared();
    decide(BLOCKS);
    try (QueryDatabase database = open(Kind.address("t_crash"))) {
      CompletableFuture<Void> all = addAll(database, 0);
      database.reader().arrival(BLOCKS / 4, java.time.Duration.ofSeconds(30)).join();
      server.crash();
      all.join();
      log.requireAllIn(database);
    }
  }
}
