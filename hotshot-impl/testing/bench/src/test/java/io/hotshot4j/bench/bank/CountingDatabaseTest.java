package io.hotshot4j.bench.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

class CountingDatabaseTest {
  @Test
  void countsEachEntryOfABatchAndEachRowOfARange() throws SQLException {
    Counts counts = new Counts();
    DataSource pool = new CountingDatabase("jdbc:sqlite::memory:", counts).source();
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (id INTEGER)");
      statement.execute("INSERT INTO t VALUES (1), (2), (3)");
    }
    try (Connection connection = pool.getConnection();
        PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?)");
        PreparedStatement delete = connection.prepareStatement("DELETE FROM t WHERE id > 1");
        PreparedStatement select = connection.prepareStatement("SELECT id FROM t")) {
      for (int id = 4; id <= 5; id++) {
        insert.setInt(1, id);
        insert.addBatch();
      }
      insert.executeBatch();
      delete.executeUpdate();
      select.executeQuery().close();
    }
    assertEquals(6, counts.get(Count.STATEMENTS));
    assertEquals(5, counts.get(Count.ROWS_INSERTED));
    assertEquals(4, counts.get(Count.ROWS_DELETED));
  }
}
