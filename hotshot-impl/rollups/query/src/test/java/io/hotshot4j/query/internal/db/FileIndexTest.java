package io.hotshot4j.query.internal.db;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.query.PayloadLog;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.Retention;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.query.TransactionPlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A database in files must answer like one that has everything in tables. */
class FileIndexTest {
  private static final List<Transaction> ALL =
      IntStream.range(0, 300).mapToObj(i -> transaction(1, "x".repeat(400) + i)).toList();

  @TempDir private Path temporary = Path.of(".");

  private final SampleChain chain = new SampleChain();
  private final Map<Long, Bytes> log = new HashMap<>();

  private QueryDatabase open(String name) {
    PayloadLog payloads = (height, _) -> Optional.ofNullable(log.get(height));
    QueryDatabase database =
        QueryDatabase.inDirectory(
            temporary.resolve(name),
            Optional.of(payloads),
            new FileIndex.Tuning(25, Runnable::run));
    database.bind(GENESIS);
    return database;
  }

  private static QueryDatabase inTables() {
    QueryDatabase database = QueryDatabase.inMemory();
    database.bind(GENESIS);
    return database;
  }

  private DecidedBlock decide(List<Transaction> transactions) {
    DecidedBlock block = chain.next(transactions.toArray(Transaction[]::new));
    log.put(block.height().value(), block.payload().encoded());
    return block;
  }

  private static void apply(
      Function<QueryDatabase, CompletionStage<Void>> change, QueryDatabase... databases) {
    Stream.of(databases).forEach(database -> change.apply(database).toCompletableFuture().join());
  }

  private static void requireSame(QueryDatabase expected, QueryDatabase actual) {
    assertEquals(expected.height(), actual.height());
    assertEquals(expected.oldest(), actual.oldest());
    for (Transaction each : ALL) {
      assertEquals(
          expected.reader().transaction(each.hash()), actual.reader().transaction(each.hash()));
    }
    for (long height = expected.oldest(); height <= expected.height(); height++) {
      assertEquals(expected.reader().totals(height), actual.reader().totals(height));
      assertEquals(expected.reader().payloadAt(height), actual.reader().payloadAt(height));
    }
  }

  private static void requireFindsWhatIsRetained(QueryDatabase database) {
    Map<Hash, List<TransactionPlace>> places = new HashMap<>();
    for (long height = database.oldest(); height <= database.height(); height++) {
      List<Transaction> all =
          database
              .reader()
              .blockAt(height)
              .orElseThrow()
              .payload()
              .orElse(Payload.EMPTY)
              .transactions();
      for (int i = 0; i < all.size(); i++) {
        places
            .computeIfAbsent(all.get(i).hash(), _ -> new ArrayList<>())
            .add(new TransactionPlace(height, i));
      }
    }
    for (Transaction each : ALL) {
      List<TransactionPlace> retained = places.getOrDefault(each.hash(), List.of());
      Optional<TransactionPlace> found = database.reader().transaction(each.hash());
      assertTrue(
          found.map(retained::contains).orElse(retained.isEmpty()), found + " of " + retained);
    }
  }

  private List<Path> files(String name) throws IOException {
    try (Stream<Path> files = Files.list(temporary.resolve(name))) {
      return files.toList();
    }
  }

  /** A copy of the files is what a start after kill -9 finds. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  @Tag("slow")
  void duplicatesLatePayloadsPruningAndKills(long seed) throws IOException {
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    List<DecidedBlock> late = new ArrayList<>();
    try (QueryDatabase tables = inTables();
        QueryDatabase files = open("live")) {
      for (int step = 1; step <= 60; step++) {
        DecidedBlock block =
            decide(random.ints(random.nextInt(25), 0, ALL.size()).mapToObj(ALL::get).toList());
        if (step == 20 * seed) {
          var below = tables.treeBelow(step - 1).append(block.block().leaf().parent());
          apply(it -> it.begin(block.block(), below), tables, files);
        } else if (random.nextInt(3) == 0) {
          apply(it -> it.addHeader(block.block(), block.proof()), tables, files);
          late.add(block);
        } else {
          apply(it -> it.add(block), tables, files);
        }
        if (!late.isEmpty() && random.nextInt(4) == 0) {
          DecidedBlock old = late.remove(random.nextInt(late.size()));
          apply(it -> it.addPayload(old.height().value(), old.payload()), tables, files);
        }
        if (step % 17 == 0) {
          for (QueryDatabase each : List.of(tables, files)) {
            each.housekeeping().retain(Retention.ofBlocks(10));
            each.housekeeping().prune();
          }
        }
        if (step % 12 == 0) {
          requireSame(tables, files);
          requireFindsWhatIsRetained(files);
          Path copy = Files.createDirectory(temporary.resolve("copy" + step));
          for (Path file : files("live")) {
            Files.copy(file, copy.resolve(file.getFileName()));
          }
          try (QueryDatabase found = open("copy" + step)) {
            requireSame(tables, found);
          }
        }
      }
    }
  }

  @Test
  void aBlockThatFailsLeavesNoTrace() throws SQLException {
    try (QueryDatabase database = open("live")) {
      DecidedBlock block = decide(ALL.subList(0, 2));
      execute(database, "ALTER TABLE totals RENAME TO gone");
      assertThrows(CompletionException.class, () -> apply(it -> it.add(block), database));
      database.refresh();
      assertEquals(Optional.empty(), database.reader().transaction(ALL.get(0).hash()));
      execute(database, "ALTER TABLE gone RENAME TO totals");
      apply(it -> it.add(block), database);
      assertEquals(2, database.reader().totals(1).transactions());
    }
  }

  /** Tables in memory have schema 4. The rows take more than one step (DB-15). */
  @Test
  void aPrunedDatabaseOfSchema4IsConverted() throws IOException, SQLException {
    try (QueryDatabase old = inTables()) {
      for (int i = 0; i < 10; i++) {
        DecidedBlock block = decide(ALL.subList(20 * i, 20 * i + 30));
        apply(it -> it.add(block), old);
      }
      old.housekeeping().retain(Retention.ofBlocks(7));
      old.housekeeping().prune();
      execute(
          old,
          "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 17000)"
              + " INSERT INTO transactions SELECT CAST(printf('a%31d', i) AS BLOB), 5, i FROM n");
      Path file = Files.createDirectory(temporary.resolve("old")).resolve("chain.sqlite");
      execute(old, "VACUUM INTO '" + file + "'");
      try (Connection copy = DriverManager.getConnection("jdbc:sqlite:" + file)) {
        // Earlier releases knew only the first place of a transaction.
        Sql.update(copy, "DELETE FROM transactions WHERE length(hash) > 32");
        Sql.update(copy, "DELETE FROM settings WHERE name = 'repeats_from'");
      }
      log.clear();
      DecidedBlock next = decide(ALL.subList(190, 230));
      for (int start = 0; start < 2; start++) {
        try (QueryDatabase converted = open("old")) {
          assertEquals(start == 0, converted.served().incompleteness().isPresent());
          while (converted.served().incompleteness().isPresent()) {
            Thread.yield();
          }
          requireSame(old, converted);
          assertEquals(0, count(converted, "transactions"));
          apply(it -> it.add(next), old, converted);
          requireSame(old, converted);
        }
      }
    }
  }

  @Test
  void aDatabaseWithoutItsIndexFilesIsRebuilt() throws IOException {
    try (QueryDatabase database = open("live")) {
      apply(it -> it.add(decide(ALL)), database);
      apply(it -> it.add(decide(List.of())), database);
    }
    Files.delete(
        files("live").stream()
            .filter(it -> it.toString().endsWith(".run"))
            .findAny()
            .orElseThrow());
    try (QueryDatabase database = open("live")) {
      assertEquals(0, database.height());
      assertEquals(Optional.empty(), database.reader().transaction(ALL.get(0).hash()));
    }
  }

  @Test
  void largePayloadsAreOnlyInTheLog() throws SQLException {
    try (QueryDatabase database = open("live")) {
      for (List<Transaction> each : List.of(ALL.subList(0, 1), ALL, ALL, ALL.subList(0, 2))) {
        apply(it -> it.add(decide(each)), database);
      }
      assertEquals(3, count(database, "payloads"));
      assertEquals(Optional.of(Payload.of(ALL).encoded()), database.reader().payloadAt(2));
      log.remove(2L);
      assertTrue(
          assertThrows(QueryException.class, () -> database.reader().payloadAt(2)).isTransient());
      assertEquals(
          Optional.of(new TransactionPlace(2, 9)),
          database.reader().transaction(ALL.get(9).hash()));

      database.housekeeping().logStartsAt(2);
      assertFalse(database.housekeeping().prune());
      assertEquals(1, database.oldest());
      database.housekeeping().logStartsAt(3);
      database.housekeeping().prune();
      assertEquals(3, database.oldest());
    }
  }

  /** The latest block cannot be pruned until there is another. */
  @Test
  void aLogThatStartsAfterTheLatestBlockPrunesThatToo() {
    try (QueryDatabase database = open("live")) {
      apply(it -> it.add(decide(ALL)), database);
      apply(it -> it.add(decide(ALL)), database);
      database.housekeeping().logStartsAt(3);
      database.housekeeping().prune();
      assertEquals(2, database.oldest());
      apply(it -> it.add(decide(ALL)), database);
      database.housekeeping().prune();
      assertEquals(3, database.oldest());
    }
  }

  private static void execute(QueryDatabase database, String sql) throws SQLException {
    try (Connection connection = database.pool.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  static long count(QueryDatabase database, String table) throws SQLException {
    try (Connection connection = database.pool.getConnection();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT COUNT(*) FROM " + table)) {
      rows.next();
      return rows.getLong(1);
    }
  }
}
