package io.hotshot4j.query.internal.db;

import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.query.LatestReader;
import io.hotshot4j.query.Retention;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.query.TransactionPlace;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;

@ParameterizedClass
@OnEachDatabase
class LatestReaderTest {
  @Parameter Kind kind = Kind.SQLITE;

  private static final int BLOCKS = 200;
  private static final TransactionPlace END = new TransactionPlace(BLOCKS, Integer.MAX_VALUE);

  @TempDir Path directory;

  private final SampleChain chain = new SampleChain();

  /** In the order of the chain. */
  private final List<Transaction> all = new ArrayList<>();

  private QueryDatabase open() {
    QueryDatabase database = kind.open(directory);
    database.bind(SampleChain.GENESIS);
    return database;
  }

  /** Every third block is empty, every tenth one has something of namespace 9. */
  private void grow(QueryDatabase database) {
    for (int height = 1; height <= BLOCKS; height++) {
      List<Transaction> transactions = new ArrayList<>();
      for (int i = 0; i < height % 3; i++) {
        transactions.add(transaction(1 + i, height + "/" + i));
      }
      if (height % 10 == 0) {
        transactions.add(transaction(9, "rare " + height));
      }
      all.addAll(transactions);
      database
          .add(chain.next(transactions.toArray(new Transaction[0])))
          .toCompletableFuture()
          .join();
    }
  }

  /** All pages of so many, one behind the other. */
  private static List<Hash> pages(QueryDatabase database, int size, LatestReader.Which which) {
    List<Hash> found = new ArrayList<>();
    Optional<TransactionPlace> next = Optional.of(END);
    while (next.isPresent()) {
      LatestReader.Page page = database.reader().latest().transactions(next.get(), size, which);
      assertTrue(page.transactions().size() <= size);
      page.transactions().forEach(listed -> found.add(listed.hash()));
      next = page.next();
    }
    return found;
  }

  private List<Hash> expected(long namespace) {
    List<Hash> expected =
        new ArrayList<>(
            all.stream()
                .filter(
                    each -> namespace == 0 || each.bytes().get(Long.BYTES - 1) == (byte) namespace)
                .map(Transaction::hash)
                .toList());
    Collections.reverse(expected);
    return expected;
  }

  @Test
  @Tag("slow")
  void pagesHoldEachTransactionOnceTheLatestFirst() {
    try (QueryDatabase database = open()) {
      grow(database);
      for (int size : new int[] {1, 2, 7, 1_000}) {
        assertEquals(expected(0), pages(database, size, new LatestReader.All()));
        for (long namespace : new long[] {1, 2, 9}) {
          assertEquals(
              expected(namespace), pages(database, size, new LatestReader.OfNamespace(namespace)));
        }
        assertEquals(List.of(), pages(database, size, new LatestReader.OfNamespace(5)));
        assertEquals(3, pages(database, size, new LatestReader.OfBlock(20)).size());
        assertEquals(List.of(), pages(database, size, new LatestReader.OfBlock(21)));
      }
      assertEquals(3, database.reader().latest().namespaces(10));
      assertEquals(2, database.reader().latest().namespaces(2));
      assertEquals(Optional.of(200L), database.reader().latest().latestOf(9));
    }
  }

  @Test
  void blocksOfAnEarlierVersionAreIndexedBesideTheWork() throws Exception {
    try (QueryDatabase database = open()) {
      grow(database);
      try (Connection connection = database.pool.getConnection();
          Statement statement = connection.createStatement()) {
        statement.execute("DELETE FROM namespace_blocks");
        statement.execute("DELETE FROM namespaces WHERE height < 150");
        statement.execute("DELETE FROM settings WHERE name = 'namespaces_from'");
      }
    }
    try (QueryDatabase database = open()) {
      assertTimeoutPreemptively(
          Duration.ofSeconds(20),
          () -> {
            while (!database.reader().latest().isIndexed()) {
              Thread.onSpinWait();
            }
          });
      assertEquals(expected(9), pages(database, 7, new LatestReader.OfNamespace(9)));
    }
    try (QueryDatabase database = open()) {
      assertTrue(database.reader().latest().isIndexed());
    }
  }

  @Test
  void whatIsForgottenLeavesTheIndex() throws Exception {
    try (QueryDatabase database = open()) {
      database.housekeeping().retain(Retention.ofBlocks(20));
      grow(database);
      assertTrue(database.oldest() > 100);
      List<Hash> left = pages(database, 7, new LatestReader.OfNamespace(9));
      assertEquals(expected(9).subList(0, left.size()), left);
      assertFalse(left.isEmpty());
      try (Connection connection = database.pool.getConnection();
          Statement statement = connection.createStatement();
          var rows = statement.executeQuery("SELECT MIN(height) FROM namespace_blocks")) {
        rows.next();
        assertTrue(rows.getLong(1) >= database.oldest());
      }
    }
  }
}
