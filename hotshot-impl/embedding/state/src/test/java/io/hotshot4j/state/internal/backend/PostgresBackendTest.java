package io.hotshot4j.state.internal.backend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.query.PgBouncer;
import io.hotshot4j.query.PostgresServer;
import io.hotshot4j.state.Backend;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.ds.PGSimpleDataSource;

@Tag("slow")
class PostgresBackendTest extends JdbcContractTest {
  private final String schema = "state_" + UUID.randomUUID().toString().replace("-", "");
  private String url = "";

  @BeforeEach
  void createSchema() {
    url = PostgresServer.shared().schema(schema);
  }

  @Override
  String url() {
    return url;
  }

  @Test
  void continuesAfterTheServerHasCrashed() throws Exception {
    try (PostgresServer server = PostgresServer.own()) {
      url = server.schema(schema);
      try (StateBackend unpooled = Updates.afterFirstStep(Backend.jdbc(url));
          StateBackend pooled = open()) {
        Updates.assertAt(1, pooled);
        server.crash();
        unpooled.write(Updates.step(2));
        pooled.write(Updates.step(3));
        Updates.assertAt(3, unpooled);
      }
    }
  }

  @Test
  void syncsACommitUnlessTheServerMayLoseIt() throws Exception {
    try (PostgresServer server = PostgresServer.own()) {
      url = server.schema(schema) + "&options=-csynchronous_commit%3Doff";
      try (Connection host = connect()) {
        List<String> levels = new ArrayList<>();
        Executable commit =
            () -> {
              levels.add(0, value(host, "SHOW synchronous_commit"));
              host.commit();
            };
        Connection lent = replacing("close", replacing("commit", host, commit), () -> {});
        StateBackend backend = Updates.afterFirstStep(on(() -> lent));
        assertFalse(backend.writeDurably(Updates.step(2)), "without fsync");
        server.set("fsync", true);
        server.set("full_page_writes", true);
        assertTrue(backend.writeDurably(Updates.step(3)));
        assertEquals(List.of("local", "local", "off"), levels.subList(0, 3));
        assertEquals("off", value(host, "SHOW synchronous_commit"));
        server.execute("SELECT pg_create_physical_replication_slot('standby')");
        assertFalse(backend.writeDurably(Updates.step(4)), "with an asynchronous standby");
        server.execute("SELECT pg_drop_replication_slot('standby')");
        server.execute("ALTER TABLE " + schema + ".hotshot_state_records SET UNLOGGED");
        assertFalse(backend.writeDurably(Updates.step(5)), "with an unlogged table");
        server.execute("ALTER TABLE " + schema + ".hotshot_state_records SET LOGGED");
        server.set("full_page_writes", false);
        assertFalse(backend.writeDurably(Updates.step(6)), "with pages that can tear");
      }
    }
  }

  @Test
  void aHostsOnlyConnectionOutlastsAReadOnlySpell() throws Exception {
    try (Connection host = connect()) {
      Connection lent = replacing("close", host, () -> {});
      JdbcBackend backend = (JdbcBackend) Updates.afterFirstStep(on(() -> lent));
      SqlTables.execute(host, List.of("SET default_transaction_read_only = on"));
      assertThrows(IOException.class, () -> backend.withoutRetries().write(Updates.step(2)));

      SqlTables.execute(host, List.of("SET default_transaction_read_only = off"));
      backend.write(Updates.step(2));

      Updates.assertAt(2, backend);
    }
  }

  @Test
  void warnsOnceIfAPoolerIgnoresTheSchema(@TempDir Path directory) throws Exception {
    PostgresServer.shared()
        .execute("CREATE ROLE %s LOGIN; ALTER SCHEMA %1$s OWNER TO %1$s".formatted(schema));
    String[] settings = {"pool_mode = transaction", "ignore_startup_parameters = search_path"};
    try (PgBouncer pooler = new PgBouncer(directory, url, schema, settings)) {
      PGSimpleDataSource source = new PGSimpleDataSource();
      source.setUrl(pooler.url());
      source.setCurrentSchema("other");
      assertEquals(1, schemaWarnings(Backend.jdbc(source)));
      assertEquals(1, schemaWarnings(Backend.jdbc(pooler.url() + "&currentSchema=other")));
      assertEquals(0, schemaWarnings(Backend.jdbc(pooler.url() + "&currentSchema=" + schema)));
      assertEquals(0, schemaWarnings(Backend.jdbc(pooler.url())));
    }
  }

  private static long schemaWarnings(StateBackend backend) throws IOException {
    PrintStream original = System.err;
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    System.setErr(new PrintStream(log, true, UTF_8));
    try (backend) {
      backend.head();
    } finally {
      System.setErr(original);
    }
    return log.toString(UTF_8).lines().filter(it -> it.contains("ignores currentSchema")).count();
  }

  @Test
  void aLongerSocketTimeoutAllowsLongerStatements() throws Exception {
    url += "&socketTimeout=600";
    try (Connection host = connect()) {
      host.setAutoCommit(false);
      SqlDialect.POSTGRESQL.beforeWrite(host);
      assertEquals("595s", value(host, "SHOW statement_timeout"));
    }
  }

  @Test
  void aStartThatFreezesDoesNotKeepTheHeadLocked() throws Exception {
    Updates.afterFirstStep(open()).close();
    try (Connection host = connect()) {
      host.setAutoCommit(false);
      new SqlTables("hotshot_state_").awaitHead(host, SqlDialect.POSTGRESQL);
      assertEquals("30s", value(host, "SHOW idle_in_transaction_session_timeout"));
    }
  }

  @Test
  void settingsEndWithTheTransaction() throws Exception {
    Updates.afterFirstStep(open()).close();
    try (Connection host = pool.getConnection()) {
      assertEquals("on", value(host, "SHOW enable_seqscan"));
      assertEquals("0", value(host, "SHOW idle_in_transaction_session_timeout"));
    }
  }

  @Test
  void needsNoRightToCreateTablesThatExist() throws Exception {
    PostgresServer server = PostgresServer.shared();
    server.execute("CREATE ROLE %s LOGIN; GRANT USAGE ON SCHEMA %1$s TO %1$s".formatted(schema));
    try (StateBackend backend = Backend.jdbc(url + "&user=" + schema)) {
      Updates.assertFails("the right to create", backend::head);
      Updates.afterFirstStep(open()).close();
      server.execute(
          "GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA %s TO %1$s"
              .formatted(schema));
      Updates.assertAt(1, backend);
      backend.write(Updates.step(2));
      backend.writeDurably(Updates.step(3));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "&user=guarded&password=wrong, check the user and the password",
    "&user=guarded, check the user and the password",
    "&currentSchema=missing, create the schema",
    "&readOnly=true, accepts writes"
  })
  void failsAtOnceIfItIsMisconfigured(String parameters, String remedy) {
    url += parameters;
    try (StateBackend backend = on(this::connect)) {
      Updates.assertFails(remedy, backend::head);
      assertEquals(0, pausedMillis);
    }
  }
}
