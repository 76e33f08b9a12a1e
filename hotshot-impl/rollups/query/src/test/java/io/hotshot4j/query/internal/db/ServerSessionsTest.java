package io.hotshot4j.query.internal.db;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static io.hotshot4j.query.SampleChain.transaction;
import static io.hotshot4j.query.internal.db.DatabaseServerTest.address;
import static io.hotshot4j.query.internal.db.DatabaseServerTest.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.query.PostgresServer;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.Relay;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.support.internal.jdbc.DatabaseAddress;
import io.hotshot4j.support.internal.jdbc.PostgresErrors;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers as administrators configure them, and servers that fail. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class ServerSessionsTest {
  private static final Dialect DIALECT = new PostgresDialect("here");

  private final PostgresServer server = PostgresServer.shared();

  /** Creates a role that owns a schema of the same name, and returns a URL without the schema. */
  static String role(String name, String... settings) {
    PostgresServer server = PostgresServer.shared();
    server.execute(
        ("DROP SCHEMA IF EXISTS %s CASCADE; DROP ROLE IF EXISTS %1$s; CREATE ROLE %1$s LOGIN;"
                + " CREATE SCHEMA %1$s AUTHORIZATION %1$s")
            .formatted(name));
    for (String setting : settings) {
      server.execute("ALTER ROLE " + name + " SET " + setting);
    }
    return server.schema(name).replace("&currentSchema=", "&user=");
  }

  /** Two sequencers write the same blocks at once, and each reads them back. */
  static void writeAndRead(String url) {
    try (QueryDatabase first = QueryDatabase.onServer(address(url));
        QueryDatabase second = QueryDatabase.onServer(address(url))) {
      first.bind(GENESIS);
      second.bind(GENESIS);
      SampleChain chain = new SampleChain();
      for (int i = 1; i <= 8; i++) {
        DecidedBlock block = chain.next(transaction(1, "\\\0é" + i));
        CompletableFuture<Void> other = second.add(block).toCompletableFuture();
        first.add(block).toCompletableFuture().join();
        other.join();
        assertEquals(block.payload(), first.reader().blockAt(i).orElseThrow().payload().get());
        assertEquals(i, second.reader().totals(i).transactions());
        assertEquals(
            i + 1,
            second
                .reader()
                .some("SELECT height FROM blocks", row -> row.getLong(1), _ -> true)
                .size());
      }
    }
  }

  static String value(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      row.next();
      return row.getString(1);
    }
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static void assertWaits(String url, String part) {
    QueryException e =
        assertThrows(QueryException.class, () -> DatabaseServer.prepare(address(url), DIALECT));
    assertTrue(e.isTransient() && e.toString().contains(part), e::toString);
  }

  @Test
  void overridesTheDefaultsThatWouldBreakIt() throws SQLException {
    String url =
        role(
            "t_defaults",
            "default_transaction_isolation = serializable",
            "statement_timeout = '2s'",
            "lock_timeout = 1",
            "idle_in_transaction_session_timeout = '2s'",
            "idle_session_timeout = '2s'",
            "synchronous_commit = off",
            "bytea_output = escape",
            "standard_conforming_strings = off");
    writeAndRead(url);
    try (Connection connection = new ServerSessions(address(url)).getConnection()) {
      assertEquals("read committed", value(connection, "SHOW transaction_isolation"));
      assertEquals("30s", value(connection, "SHOW statement_timeout"));
      assertEquals("0", value(connection, "SHOW lock_timeout"));
      assertEquals("20s", value(connection, "SHOW idle_in_transaction_session_timeout"));
      assertEquals("0", value(connection, "SHOW idle_session_timeout"));
      assertEquals("off", value(connection, "SHOW synchronous_commit"));
      assertEquals(35_000, connection.getNetworkTimeout());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"SQL_ASCII", "LATIN1"})
  void worksWithAnyEncoding(String encoding) {
    String drop = "DROP DATABASE IF EXISTS t_encoding WITH (FORCE)";
    server.execute(drop);
    server.execute("CREATE DATABASE t_encoding TEMPLATE template0 LOCALE 'C' ENCODING " + encoding);
    writeAndRead(server.schema("public").replaceFirst("/\\w+\\?", "/t_encoding?"));
  }

  @Test
  void waitsForAReadOnlyServerAndForAFreeConnection() {
    String url = role("t_fenced");
    DatabaseServer.prepare(address(url), DIALECT);
    server.execute("ALTER ROLE t_fenced SET default_transaction_read_only = on");
    assertWaits(url, "default_transaction_read_only must be off");
    assertWaits(url.replaceFirst("//([^/]+)", "//$1,$1"), "every host is read-only");
    server.execute("ALTER ROLE t_fenced RESET ALL; ALTER ROLE t_fenced CONNECTION LIMIT 0");
    assertWaits(url, "CONNECTION LIMIT");
  }

  @Test
  void leavesAServerThatBecameReadOnly() throws SQLException {
    DatabaseAddress address = address(role("t_demoted"));
    DatabaseServer.prepare(address, DIALECT);
    try (HikariDataSource pool = DatabaseServer.pool(address)) {
      try (Connection writer = pool.getConnection();
          Connection reader = pool.getConnection()) {
        execute(writer, "SET default_transaction_read_only = on");
        execute(reader, "SET default_transaction_read_only = on");
        assertThrows(SQLException.class, () -> Schema.putSetting(writer, "a", "b"));
      }
      try (Connection first = pool.getConnection();
          Connection second = pool.getConnection()) {
        Schema.putSetting(first, "a", "b");
        Schema.putSetting(second, "a", "c");
      }
    }
  }

  /** The payload exceeds the buffers of the sockets, so the driver blocks while it sends. */
  @Test
  void aFrozenServerTimesOutWhileReadingWritingAndConnecting() throws SQLException {
    try (Relay relay = server.relay()) {
      String url = relay.instead(server.schema("t_frozen")) + "&socketTimeout=1&sslmode=disable";
      ServerSessions sessions = new ServerSessions(address(url));
      try (Connection reader = sessions.getConnection();
          Connection writer = sessions.getConnection();
          PreparedStatement large = writer.prepareStatement("SELECT length(?::bytea)")) {
        large.setBytes(1, new byte[32 << 20]);
        relay.freeze();
        CompletableFuture.allOf(
                timesOut("Read", () -> value(reader, "SELECT 1")),
                timesOut("Write", large::execute),
                timesOut("Read", sessions::getConnection))
            .join();
      }
    }
  }

  private static CompletableFuture<Void> timesOut(String operation, Executable call) {
    return CompletableFuture.runAsync(
        () -> {
          SQLException e = assertThrows(SQLException.class, call);
          assertTrue(PostgresErrors.isPrimaryLost(e), e::toString);
          assertTrue(ServerFault.describe(e).contains(operation + " timed out"), e::toString);
        },
        task -> new Thread(task).start());
  }

  /** ACCESS EXCLUSIVE conflicts with every lock, and SHARE with every write. */
  @Test
  void preparingCurrentTablesTakesNoLockThatAWriterNeeds() throws SQLException {
    DatabaseAddress address = address(role("t_locks"));
    DatabaseServer.prepare(address, DIALECT);
    try (Connection other = address.connect()) {
      other.setAutoCommit(false);
      DIALECT.lock(other);
      execute(other, "LOCK settings IN SHARE MODE");
      for (String table : Schema.tables().subList(1, Schema.tables().size())) {
        execute(other, "LOCK " + table + " IN ACCESS EXCLUSIVE MODE");
      }
      DatabaseServer.prepare(address, DIALECT);
      other.rollback();

      // A missing table is created beside the lock of a VACUUM.
      execute(other, "DROP TABLE namespaces");
      other.commit();
      execute(other, "LOCK blocks IN SHARE UPDATE EXCLUSIVE MODE");
      DatabaseServer.prepare(address, DIALECT);
      assertTrue(Schema.isCurrent(other, DIALECT));

      // A migration gives up instead of making the writers wait behind it.
      execute(other, "DELETE FROM settings");
      other.commit();
      execute(other, "LOCK blocks IN SHARE UPDATE EXCLUSIVE MODE");
      assertWaits(server.schema("t_locks"), "lock timeout");
      assertFalse(Schema.isCurrent(other, DIALECT));
    }
  }

  @Test
  void aRoleNeedsOnlyToReadAndWriteRows() {
    DatabaseServer.prepare(address(role("t_owner")), DIALECT);
    String url = role("t_rows") + "&currentSchema=t_owner";
    refused(address(url), "GRANT USAGE ON SCHEMA t_owner TO t_rows");
    server.execute("GRANT USAGE ON SCHEMA t_owner TO t_rows");
    server.execute("GRANT SELECT, INSERT, UPDATE ON ALL TABLES IN SCHEMA t_owner TO t_rows");
    refused(address(url), "no DELETE privilege", "ON ALL TABLES IN SCHEMA t_owner TO t_rows");
    server.execute("GRANT DELETE ON ALL TABLES IN SCHEMA t_owner TO t_rows");
    writeAndRead(url);
  }

  @Test
  void namesWhatIsWrongWithTheSchema() {
    refused(address(role("t_path", "search_path = ''")), "search_path", "currentSchema=");
    refused(address(role("t_path", "search_path = public")), "CREATE ON SCHEMA public TO t_path");
    String url = role("t_path");
    server.execute(
        "CREATE TABLE t_path.settings (x int); ALTER TABLE t_path.settings OWNER TO t_path");
    refused(address(url), "tables of another application");
  }

  @Test
  void keepsItsSchemaWhenTheSearchPathChanges() throws SQLException {
    DatabaseAddress address = address(role("t_pinned"));
    DatabaseServer.prepare(address, DIALECT);
    server.execute("ALTER ROLE t_pinned SET search_path = public");
    try (Connection connection = new ServerSessions(address).getConnection()) {
      assertEquals("t_pinned", connection.getSchema());
    }
  }

  @Test
  void namesAServerWithoutTls() {
    assertWaits(server.schema("public") + "&sslmode=verify-full", "sslrootcert");
  }
}
