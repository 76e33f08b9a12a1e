package io.hotshot4j.query.internal.db;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.PostgresServer;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.Relay;
import io.hotshot4j.query.SampleChain;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What only a server has: several who write, and times when it is away. */
@Timeout(60)
@Tag("slow")
class SharedDatabaseTest {
  private static final int BLOCKS = 200;

  private final SampleChain chain = new SampleChain();
  private final List<DecidedBlock> blocks = new ArrayList<>();

  private static QueryDatabase open(DatabaseAddress address) {
    QueryDatabase database = QueryDatabase.onServer(address);
    database.bind(GENESIS);
    return database;
  }

  private void decide(int count) {
    for (int i = 0; i < count; i++) {
      int number = blocks.size();
      // Each transaction stands in two blocks: the first one counts, whoever writes it.
      Transaction[] some = {transaction(1, "t" + number / 2), transaction(2, "u" + number)};
      blocks.add(chain.next(some));
    }
  }

  private CompletableFuture<Void> addAll(QueryDatabase database, int from) {
    return CompletableFuture.allOf(
        blocks.subList(from, blocks.size()).stream()
            .map(block -> database.add(block).toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new));
  }

  /** Every height once, and the same answers as of a database that one has written alone. */
  private void requireAll(QueryDatabase database) {
    try (QueryDatabase alone = QueryDatabase.inMemory()) {
      alone.bind(GENESIS);
      addAll(alone, 0).join();
      assertEquals(blocks.size(), database.reader().height());
      for (DecidedBlock block : blocks) {
        long height = block.height().value();
        ArchivedBlock kept = database.reader().blockAt(height).orElseThrow();
        assertEquals(block.block(), kept.block());
        assertEquals(block.payload(), kept.payload().orElseThrow());
        assertEquals(alone.reader().totals(height), database.reader().totals(height));
        for (Transaction each : block.transactions()) {
          assertEquals(
              alone.reader().transaction(each.hash()), database.reader().transaction(each.hash()));
        }
      }
      long top = blocks.size();
      assertEquals(alone.reader().treeBelow(top).root(), database.reader().treeBelow(top).root());
      assertEquals(0, database.reader().syncState().missing());
    }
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
      requireAll(first);
      assertEquals(BLOCKS + 20, first.height());
    }
  }

  /** Who comes later goes on from what others wrote, though its own log is not as far. */
  @Test
  void whoWasAwayFindsWhatOthersWrote() {
    DatabaseAddress address = Kind.address("t_away");
    decide(BLOCKS);
    try (QueryDatabase first = open(address);
        QueryDatabase late = open(address)) {
      first.retain(Retention.ofBlocks(50));
      late.retain(Retention.ofBlocks(50));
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
      first.add(chain.next()).toCompletableFuture().join();
      DecidedBlock fork = new SampleChain().next(transaction(1, "fork"));
      CompletableFuture<Void> refused = second.add(fork).toCompletableFuture();
      assertThrows(CompletionException.class, refused::join);
    }
  }

  /** Blocks wait for the server, those who ask do not. */
  @Test
  void aServerThatIsAwayIsWaitedFor() {
    PostgresServer server = PostgresServer.shared();
    try (Relay relay = server.relay()) {
      String url = relay.instead(server.schema("t_cut"));
      decide(BLOCKS);
      try (QueryDatabase database = open(DatabaseAddress.parse(url, Optional.empty()))) {
        blocks.subList(0, 20).forEach(each -> database.add(each).toCompletableFuture().join());
        relay.cut();
        CompletableFuture<Void> rest = addAll(database, 20);
        QueryException e = assertThrows(QueryException.class, () -> database.reader().blockAt(1));
        assertTrue(e.isTransient());
        while (database.trouble().isEmpty()) {
          Thread.onSpinWait();
        }
        assertFalse(rest.isDone());
        relay.mend();
        rest.join();
        assertEquals(Optional.empty(), database.trouble());
        requireAll(database);
      }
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
      requireAll(database);
    }
  }
}
