package io.hotshot4j.query.internal.db;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.query.TransactionPlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueryDatabaseTest {
  @TempDir Path directory;

  private final SampleChain chain = new SampleChain();

  @ParameterizedTest
  @OnEachDatabase
  void keepsBlocksAsTheyWereDecided(Kind kind) {
    try (QueryDatabase database = open(kind)) {
      DecidedBlock block = chain.next(transaction(1, "a"), transaction(2, "b"));
      add(database, block);
      ArchivedBlock kept = database.reader().blockAt(1).orElseThrow();
      assertEquals(block.block(), kept.block());
      assertEquals(block.payload(), kept.payload().orElseThrow());
      assertEquals(block.proof(), kept.proof().orElseThrow());
      assertEquals(Optional.of(1L), database.reader().heightOfBlock(block.block().commitment()));
      assertEquals(
          Optional.of(1L),
          database.reader().heightOfPayload(block.block().header().payloadCommitment()));
      assertEquals(
          Optional.of(new TransactionPlace(1, 1)),
          database.reader().transaction(transaction(2, "b").hash()));
      assertEquals(Optional.empty(), database.reader().blockAt(2));
    }
  }

  /** Any block under any later header, after a restart too. */
  @ParameterizedTest
  @OnEachDatabase
  void provesThatBlocksLieBelowOthers(Kind kind) {
    List<DecidedBlock> blocks = new ArrayList<>();
    try (QueryDatabase database = open(kind)) {
      for (int i = 0; i < 9; i++) {
        blocks.add(chain.next());
        add(database, blocks.get(i));
      }
    }
    try (QueryDatabase database = open(kind)) {
      for (int i = 9; i < 18; i++) {
        blocks.add(chain.next());
        add(database, blocks.get(i));
      }
      for (DecidedBlock newer : blocks) {
        long height = newer.height().value();
        assertEquals(
            newer.block().header().stateCommitment(), database.reader().treeBelow(height).root());
        for (long key = 0; key < height; key++) {
          Block older = database.reader().headerAt(key).orElseThrow();
          BlockProof proof = database.reader().proofOf(key, height);
          assertTrue(proof.verify(older.leaf(), newer.block()), key + " below " + height);
        }
      }
    }
  }

  @ParameterizedTest
  @OnEachDatabase
  void genesisIsBlockZero(Kind kind) {
    try (QueryDatabase database = open(kind)) {
      ArchivedBlock genesis = database.reader().blockAt(0).orElseThrow();
      assertEquals(GENESIS.block(), genesis.block());
      assertEquals(Optional.empty(), genesis.proof());
      assertEquals(0, database.height());
    }
  }

  /** SQLite ends the transaction by itself then. */
  @Test
  void aFullDiskCostsNothingButTheBlockOfTheMoment() throws SQLException {
    try (QueryDatabase database = open()) {
      add(database, chain.next(transaction(1, "a")));
      try (Connection connection = database.pool.getConnection();
          Statement statement = connection.createStatement()) {
        statement.execute("PRAGMA max_page_count = 1");
      }
      DecidedBlock large = chain.next(transaction(1, "b".repeat(100_000)));
      assertThrows(CompletionException.class, () -> add(database, large));
      add(database, large);
      add(database, chain.next());
      assertEquals(3, database.height());
      assertEquals(2, database.reader().totals(3).transactions());
    }
  }

  /** C-24: a block that is told again is kept once. */
  @ParameterizedTest
  @OnEachDatabase
  void c24_aRepeatedBlockChangesNothing(Kind kind) {
    // S-28.
    try (QueryDatabase database = open(kind)) {
      DecidedBlock block = chain.next(transaction(1, "a"));
      add(database, block);
      add(database, block);
      assertEquals(1, database.height());
      assertEquals(1, database.reader().totals(1).transactions());
    }
  }

  /** I-16, C-02: the copy has what a process would find that starts after a kill at this moment. */
  @Test
  void i16_whatIsAnsweredIsInTheFiles(@TempDir Path copy) throws IOException {
    try (QueryDatabase database = open()) {
      for (int height = 1; height <= 5; height++) {
        add(database, chain.next(transaction(1, "block " + height)));
        for (String name : List.of("chain.sqlite", "chain.sqlite-wal")) {
          Files.copy(
              directory.resolve(name), copy.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
        try (QueryDatabase found = QueryDatabase.inDirectory(copy)) {
          assertEquals(height, found.height());
        }
      }
    }
  }

  @ParameterizedTest
  @OnEachDatabase
  void anotherBlockAtAKnownHeightIsRefused(Kind kind) {
    try (QueryDatabase database = open(kind)) {
      add(database, chain.next());
      DecidedBlock fork = new SampleChain().next(transaction(1, "fork"));
      refused(database, fork, "Keep it, and give the node an empty one");
    }
  }

  @ParameterizedTest
  @OnEachDatabase
  void aGapIsRefused(Kind kind) {
    try (QueryDatabase database = open(kind)) {
      chain.next();
      refused(database, chain.next(), "blocks are missing");
    }
  }

  @ParameterizedTest
  @OnEachDatabase
  void theFirstOccurrenceOfATransactionWins(Kind kind) {
    // B-47, P-14, I-14.
    Transaction repeated = transaction(1, "again");
    try (QueryDatabase database = open(kind)) {
      add(database, chain.next(repeated));
      add(database, chain.next(transaction(1, "other"), repeated, repeated));
      assertEquals(
          Optional.of(new TransactionPlace(1, 0)), database.reader().transaction(repeated.hash()));
      assertEquals(2, database.reader().totals(2).transactions());
      assertEquals(1, database.reader().totals(1).transactions());
    }
  }

  @ParameterizedTest
  @OnEachDatabase
  void survivesAndResumes(Kind kind) {
    // S-33.
    DecidedBlock first = chain.next(transaction(5, "kept"));
    try (QueryDatabase database = open(kind)) {
      add(database, first);
    }
    try (QueryDatabase database = open(kind)) {
      assertEquals(1, database.height());
      assertEquals(
          first.payload(), database.reader().blockAt(1).orElseThrow().payload().orElseThrow());
      add(database, chain.next());
      assertEquals(2, database.height());
    }
  }

  @ParameterizedTest
  @OnEachDatabase
  void holdsTheLargestPayload(Kind kind) {
    Transaction large =
        new NamespacedTransaction(1, Bytes.wrap(new byte[(1 << 20) - 8])).toTransaction();
    Transaction other =
        new NamespacedTransaction(2, Bytes.wrap(new byte[(1 << 20) - 8])).toTransaction();
    try (QueryDatabase database = open(kind)) {
      DecidedBlock block = chain.next(large, large, other);
      add(database, block);
      assertEquals(
          block.payload(), database.reader().blockAt(1).orElseThrow().payload().orElseThrow());
      assertEquals(block.payload().encoded().length(), database.reader().totals(1).payloadBytes());
    }
  }

  @ParameterizedTest
  @OnEachDatabase
  void belongsToOneNetwork(Kind kind) {
    open(kind).close();
    try (QueryDatabase database = kind.open(directory)) {
      QueryException e =
          assertThrows(QueryException.class, () -> database.bind(GENESIS.withChainId(7)));
      String place = kind == Kind.SQLITE ? directory.toString() : "?currentSchema=of_";
      assertTrue(e.toString().contains(place), e.getMessage());
      assertTrue(e.toString().contains("another network"), e.getMessage());
    }
  }

  @Test
  void c09_aPlaceThatCannotBeUsedIsNamed() throws Exception {
    Path file = Files.writeString(directory.resolve("file"), "no directory");
    QueryException e =
        assertThrows(QueryException.class, () -> QueryDatabase.inDirectory(file.resolve("sub")));
    assertTrue(e.toString().contains("file/sub"), e.getMessage());
  }

  /** C-05: all it holds is in the chain too. */
  @Test
  void c05_aDamagedFileIsMadeAgain() throws Exception {
    open().close();
    Files.write(directory.resolve("chain.sqlite"), new byte[8192]);
    assertMadeAgain();
  }

  /** C-05: found by a query, mended by the next start. */
  @Test
  void c05_damageThatAQueryMeetsIsMended() throws Exception {
    try (QueryDatabase database = open()) {
      for (int i = 0; i < 200; i++) {
        add(database, chain.next(transaction(1, "a".repeat(2000) + i)));
      }
    }
    Path file = directory.resolve("chain.sqlite");
    byte[] content = Files.readAllBytes(file);
    // Whole pages behind the schema's; no page begins with this byte.
    Arrays.fill(content, 16 * 4096, content.length, (byte) 0x5a);
    Files.write(file, content);
    try (QueryDatabase database = open()) {
      for (long height = 0; height <= 200; height++) {
        database.reader().blockAt(height).ifPresent(ArchivedBlock::payload);
      }
    } catch (QueryException expected) {
      assertTrue(expected.toString().contains("query database"), expected.getMessage());
    }
    assertMadeAgain();
  }

  @Test
  void aDatabaseOfAnotherVersionIsMadeAgain() throws Exception {
    open().close();
    String url = "jdbc:sqlite:" + directory.resolve("chain.sqlite");
    try (Connection connection = DriverManager.getConnection(url)) {
      connection.createStatement().execute("UPDATE settings SET content = '2' WHERE name='schema'");
    }
    assertMadeAgain();
  }

  private void assertMadeAgain() {
    SampleChain again = new SampleChain();
    for (int opened = 0; opened < 2; opened++) {
      try (QueryDatabase database = open()) {
        assertEquals(opened, database.height());
        add(database, again.next());
      }
    }
  }

  /** The file of the released version: nothing of it is lost before all of it is here again. */
  @Test
  void theFormerDatabaseStaysUntilThisOneHoldsAll() throws Exception {
    Path former = Files.writeString(directory.resolve("chain.mv.db"), "an earlier version's");
    try (QueryDatabase database = open()) {
      database.expect(2);
      DecidedBlock first = chain.next(transaction(1, "a"));
      database.addHeader(first.block(), first.proof()).toCompletableFuture().join();
      add(database, chain.next());
      assertTrue(Files.exists(former), "a payload is missing");
      database.addPayload(1, first.payload()).toCompletableFuture().join();
      assertFalse(Files.exists(former));
    }
  }

  /** Names that mean something to databases and addresses. */
  @ParameterizedTest
  @ValueSource(strings = {"with space", "a;b", "a?mode=memory", "50%25", "#1", "[x]", "a&b=c'\""})
  void anyPathWillDo(String name) {
    Path odd = directory.resolve(name);
    try (QueryDatabase database = QueryDatabase.inDirectory(odd)) {
      database.bind(GENESIS);
      assertTrue(Files.isRegularFile(odd.resolve("chain.sqlite")));
    }
  }

  /** Live data is what was told; the files may take twice as much at any time. */
  @Test
  @Tag("slow")
  void neitherReadingNorSmallBlocksMakeItGrow() throws Exception {
    try (QueryDatabase database = open()) {
      long told = 0;
      for (int i = 0; i < 2000; i++) {
        DecidedBlock block = chain.next(transaction(1, "x".repeat(800) + i));
        told += block.payload().encoded().length() + 800;
        add(database, block);
      }
      long size = size();
      // The journal beside the file is kept for the next writes: 16 MiB at most.
      assertTrue(Files.size(directory.resolve("chain.sqlite")) < 2 * told, "size " + size);
      for (int i = 0; i < 10_000; i++) {
        database.reader().blockAt(i % 2000).orElseThrow().payload();
      }
      assertEquals(size, size());
    }
  }

  private long size() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
  }

  private QueryDatabase open() {
    return open(Kind.SQLITE);
  }

  private QueryDatabase open(Kind kind) {
    QueryDatabase database = kind.open(directory);
    database.bind(GENESIS);
    return database;
  }

  private static void add(QueryDatabase database, DecidedBlock block) {
    database.add(block).toCompletableFuture().join();
  }

  private static void refused(QueryDatabase database, DecidedBlock block, String reason) {
    CompletionException e =
        assertThrows(
            CompletionException.class, () -> database.add(block).toCompletableFuture().join());
    assertTrue(e.toString().contains(reason), e.getMessage());
  }
}
