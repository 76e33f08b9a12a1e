package io.hotshot4j.query.internal.db;

import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.query.NamespaceReader;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.Retention;
import io.hotshot4j.query.SampleChain;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;

/** The namespaces of blocks, which are kept beside their payloads. */
@ParameterizedClass
@OnEachDatabase
class NamespaceReaderTest {
  @Parameter Kind kind = Kind.SQLITE;

  private static final int BLOCKS = 70;

  private QueryDatabase database = QueryDatabase.inMemory();
  private final SampleChain chain = new SampleChain();
  private final List<DecidedBlock> decided = new ArrayList<>();

  @BeforeEach
  void decide() {
    database.close();
    database = kind.fresh();
    database.bind(SampleChain.GENESIS);
    for (int i = 1; i <= BLOCKS; i++) {
      add(i);
    }
  }

  private void add(int i) {
    DecidedBlock block = chain.next(transaction(1, "a" + i), transaction(5, "b" + i));
    decided.add(block);
    database.add(block).toCompletableFuture().join();
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void requireAll() {
    List<NamespaceReader.Indexed> blocks = database.reader().namespaces().read(1, BLOCKS + 1);
    assertEquals(BLOCKS, blocks.size());
    for (int i = 0; i < BLOCKS; i++) {
      DecidedBlock block = decided.get(i);
      assertEquals(block.block(), blocks.get(i).block());
      assertEquals(NamespaceTree.of(block.payload()).table(), blocks.get(i).table().orElseThrow());
    }
  }

  @Test
  void whatABlockLacksIsKnownWithoutItsPayload() throws SQLException {
    execute("DELETE FROM payloads");
    requireAll();
    SqlNamespaceReader reader = database.reader().namespaces();
    NamespaceReader.Indexed first = reader.read(1, 2).getFirst();
    assertEquals(List.of(), reader.transactions(first, 3));
    assertThrows(QueryException.class, () -> reader.transactions(first, 5));
  }

  @Test
  void blocksOfAnEarlierVersionAreCompletedWhenTheyAreRead() throws SQLException {
    execute("DELETE FROM namespaces WHERE height > 3");
    requireAll();
    assertEquals(BLOCKS + 1, count());
    execute("DELETE FROM payloads");
    requireAll();
  }

  @Test
  void theyAreForgottenWithTheirBlocks() throws SQLException {
    database.housekeeping().retain(Retention.ofBlocks(10));
    for (int i = BLOCKS + 1; i <= 128; i++) {
      add(i);
    }
    database.addPayload(128, decided.get(127).payload()).toCompletableFuture().join();
    assertTrue(database.oldest() > 1);
    assertEquals(1 + 128 - database.oldest() + 1, count());
  }

  private void execute(String sql) throws SQLException {
    try (Connection connection = database.pool.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private long count() throws SQLException {
    try (Connection connection = database.pool.getConnection();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT COUNT(*) FROM namespaces")) {
      rows.next();
      return rows.getLong(1);
    }
  }
}
