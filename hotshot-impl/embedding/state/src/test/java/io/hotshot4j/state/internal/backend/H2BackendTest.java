package io.hotshot4j.state.internal.backend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.state.Backend;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import org.h2.jdbcx.JdbcConnectionPool;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class H2BackendTest extends JdbcContractTest {
  @TempDir private Path directory = Path.of(".");

  @Override
  String url() {
    return "jdbc:h2:" + directory.resolve("state") + ";MAX_COMPACT_TIME=0;WRITE_DELAY=0";
  }

  @Test
  void aReadOnlyFileGivesItsHead() throws Exception {
    Updates.afterFirstStep(Backend.jdbc(url())).close();
    try (StateBackend backend = Backend.jdbc(url() + ";ACCESS_MODE_DATA=r")) {
      Updates.assertAt(1, backend);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE", ";MODE=MySQL"})
  void keepsAnInMemoryDatabase(String settings) throws Exception {
    JdbcDataSource source = new JdbcDataSource();
    source.setURL("jdbc:h2:mem:" + settings);
    source.setPassword("hunter2");
    try (StateBackend backend = Backend.jdbc(source)) {
      assertFalse(backend.toString().contains("hunter2"));
      Updates.assertAt(1, Updates.afterFirstStep(backend));
      assertEquals("the database jdbc:h2:mem: (tables hotshot_state_*)", backend.toString());
    }
  }

  @Test
  void noticesTheWriteDelayOfAFile() throws Exception {
    try (Connection delayed = DriverManager.getConnection("jdbc:h2:" + directory.resolve("other"));
        Connection immediate = connect();
        Connection memory = DriverManager.getConnection("jdbc:h2:mem:")) {
      assertTrue(SqlDialect.H2.savesPartialTransactions(delayed));
      assertFalse(SqlDialect.H2.savesPartialTransactions(immediate));
      assertFalse(SqlDialect.H2.savesPartialTransactions(memory));
    }
  }

  @Test
  void returnsConnectionsToThePoolOfH2() throws Exception {
    JdbcConnectionPool own = JdbcConnectionPool.create(url(), "", "");
    try (StateBackend backend = Updates.afterFirstStep(Backend.jdbc(own))) {
      Updates.assertAt(1, backend);
      assertEquals(0, own.getActiveConnections());
    } finally {
      own.dispose();
    }
  }
}
