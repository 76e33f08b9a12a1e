package io.hotshot4j.state.internal.backend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.Backend;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteDataSource;

class SqliteBackendTest extends JdbcContractTest {
  @TempDir private Path directory = Path.of(".");

  @Override
  String url() {
    return "jdbc:sqlite:" + directory.resolve("state.db") + "?busy_timeout=0&synchronous=OFF";
  }

  @ParameterizedTest
  @CsvSource({"DEFERRED, DEFERRED", "EXCLUSIVE, DEFERRED", "IMMEDIATE, IMMEDIATE"})
  void waitsAMinuteForALockOfTheHost(String hostMode, String ownMode) throws Exception {
    try (Connection host = connect();
        Connection own = DriverManager.getConnection(url() + "&transaction_mode=" + ownMode);
        StateBackend backend =
            Updates.afterFirstStep(on(() -> replacing("close", own, () -> {})))) {
      SqlTables.execute(host, List.of("BEGIN " + hostMode, "SELECT * FROM hotshot_state_head"));
      Updates.assertFails(
          "still failing after 60 s: [SQLITE_BUSY]", () -> backend.write(Updates.step(2)));
      assertEquals(60, pausedMillis / 1000);
      inPause = () -> SqlTables.execute(host, List.of("COMMIT"));
      backend.write(Updates.step(2));
      Updates.assertAt(2, backend);
      assertTrue(own.getAutoCommit());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"DEFERRED", "IMMEDIATE"})
  void aReadOnlyFileGivesItsHead(String mode) throws Exception {
    Updates.afterFirstStep(Backend.jdbc(url())).close();
    try (StateBackend backend = Backend.jdbc(url() + "&open_mode=1&transaction_mode=" + mode)) {
      Updates.assertAt(1, backend);
      Updates.assertFails("SQLITE_READONLY", () -> backend.write(Updates.step(2)));
    }
  }

  /** As with Spring's SingleConnectionDataSource. */
  @Test
  void aReadOnTheSameConnectionDoesNotUndoAWrite() throws Exception {
    AtomicReference<Executable> beforeCommit = new AtomicReference<>(() -> {});
    try (Connection real = DriverManager.getConnection(url() + "&journal_mode=WAL")) {
      Executable commit =
          () -> {
            Objects.requireNonNull(beforeCommit.get()).execute();
            real.commit();
          };
      Connection only = replacing("close", replacing("commit", real, commit), () -> {});
      StateBackend backend = Updates.afterFirstStep(on(() -> only));
      FutureTask<?> read = new FutureTask<>(() -> backend.read(List.of(1L)));
      Thread reader = new Thread(read);
      beforeCommit.set(() -> {
        reader.start();
        while (reader.getState() == Thread.State.RUNNABLE) {
          Thread.onSpinWait();
        }
      });
      backend.write(Updates.step(2));
      read.get();
      Updates.assertAt(2, backend);
    }
  }

  @ParameterizedTest
  @CsvSource({"WAL, NORMAL, 12", "WAL, EXCLUSIVE, 1", "DELETE, NORMAL, 1"})
  void usesFurtherConnectionsOnlyIfTheyCanRead(String journal, String locking, int connections)
      throws Exception {
    String modes = "&journal_mode=" + journal + "&locking_mode=" + locking;
    try (Connection connection = DriverManager.getConnection(url() + modes)) {
      assertEquals(connections, SqlDialect.SQLITE.connections(connection));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "WAL, 1, true, true",
    "WAL, 1, false, true",
    "DELETE, 2, true, true",
    "TRUNCATE, 1, false, true",
    "WAL, 0, true, false",
    "MEMORY, 2, true, false",
    "OFF, 2, true, false"
  })
  void syncsACommitUnlessTheFileIsUnprotected(
      String journal, String level, boolean autoCommit, boolean isDurable) throws Exception {
    try (Connection host = DriverManager.getConnection(url() + "&journal_mode=" + journal)) {
      List<String> levels = new ArrayList<>();
      Executable commit =
          () -> {
            levels.add(0, value(host, "PRAGMA fullfsync"));
            levels.add(0, value(host, "PRAGMA synchronous"));
            host.commit();
          };
      Connection lent = replacing("close", replacing("commit", host, commit), () -> {});
      StateBackend backend = Updates.afterFirstStep(on(() -> lent));
      SqlTables.execute(host, List.of("PRAGMA synchronous = " + level));
      host.setAutoCommit(autoCommit);
      assertEquals(isDurable, backend.writeDurably(Updates.step(2)));
      assertEquals(isDurable ? List.of("3", "1") : List.of(level, "0"), levels.subList(0, 2));
      assertEquals("0", value(host, "PRAGMA fullfsync"));
      Updates.assertFails("is not the one", () -> backend.writeDurably(Updates.step(2)));
      assertEquals(level, value(host, "PRAGMA synchronous"));
      assertEquals(autoCommit, host.getAutoCommit());
      Updates.assertAt(2, backend);
    }
  }

  @Test
  void aDurableWriteReachesTheMainFile() throws Exception {
    String wal = url() + "&journal_mode=WAL&synchronous=NORMAL";
    try (StateBackend backend = Updates.afterFirstStep(Backend.jdbc(wal))) {
      assertTrue(backend.writeDurably(Updates.step(2)));
      Path copy = Files.copy(directory.resolve("state.db"), directory.resolve("copy.db"));
      try (StateBackend survivor = Backend.jdbc("jdbc:sqlite:" + copy)) {
        Updates.assertAt(2, survivor);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ":memory:"})
  void aDatabaseWithoutAFileIsNotDurable(String name) throws Exception {
    try (StateBackend backend = Updates.afterFirstStep(Backend.jdbc("jdbc:sqlite:" + name))) {
      assertFalse(backend.writeDurably(Updates.step(2)));
    }
  }

  /** SQLite rolls back by itself then, and a pool hands the connection out again. */
  @Test
  void staysAtomicAfterAFullDisk() throws Exception {
    try (Connection host = DriverManager.getConnection(url() + "&max_page_count=20")) {
      StateBackend backend = Updates.afterFirstStep(on(() -> replacing("close", host, () -> {})));
      Map<Long, Bytes> large = Map.of(2L, Bytes.wrap(new byte[1 << 20]));
      for (int i = 0; i < 2; i++) {
        Updates.assertFails("is full", () -> backend.write(Updates.of(2, large)));
        Updates.assertAt(1, backend);
      }
      assertTrue(host.getAutoCommit());
    }
  }

  @Test
  void closingEndsTheRetries() {
    StateBackend backend =
        on(() -> {
          throw new SQLException("refused", "08001");
        });
    inPause = backend::close;
    Updates.assertFails("is closed", backend::head);
  }

  @Test
  void aFullDatabaseFailsAtOnceAndIsUnchanged() throws Exception {
    try (StateBackend backend =
        Updates.afterFirstStep(
            on(() -> DriverManager.getConnection(url() + "&max_page_count=20")))) {
      Map<Long, Bytes> large = Map.of(2L, Bytes.wrap(new byte[1 << 20]));
      Updates.assertFails("is full", () -> backend.write(Updates.of(2, large)));
      assertEquals(0, pausedMillis);
      Updates.assertAt(1, backend);
    }
  }

  @Test
  void aCorruptFileIsAPermanentFailure() throws Exception {
    Files.writeString(directory.resolve("state.db"), "not a database".repeat(100));
    try (StateBackend backend = on(this::connect)) {
      assertThrows(NonRetryableException.class, backend::head);
    }
  }

  @Test
  void keepsAnInMemoryDatabase() throws Exception {
    try (StateBackend backend = Updates.afterFirstStep(Backend.jdbc(new SQLiteDataSource()))) {
      Updates.assertFails("is not the one", () -> backend.write(Updates.step(3)));
      Updates.assertAt(1, backend);
    }
  }
}
