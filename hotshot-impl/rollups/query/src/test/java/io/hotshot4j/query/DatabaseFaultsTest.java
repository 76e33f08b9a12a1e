package io.hotshot4j.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.harness.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The faults that every user of a database must outlast. Clients repeat whatever times out, so a
 * slow machine only adds faults.
 */
@Tag("slow")
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class DatabaseFaultsTest {
  private static final int PATIENT = 30;
  private static final int STEPS_AT_ONCE = 16;

  /** Uses a database as a running node does. */
  public interface Client extends AutoCloseable {
    /** Makes the next write, of about this size, and repeats it until it succeeds. */
    CompletableFuture<?> append(int bytes);

    /** Returns why it waits for the database, if it does. */
    Optional<String> trouble();

    /** Returns whether the database has exactly the writes; false if it cannot be read now. */
    boolean isComplete();

    @Override
    void close();
  }

  /** A way to connect. */
  public interface Kind {
    /** Opens a client that gives up a server after so many seconds of silence. */
    Client open(String url, int seconds) throws Exception;
  }

  /** Returns the ways to connect. */
  protected abstract List<Named<Kind>> kinds();

  /** Returns a program that fills, changes and prunes an SQLite database in a given directory. */
  protected abstract Class<?> embeddedWorkload();

  private static String newName() {
    return "f" + UUID.randomUUID().toString().replace("-", "");
  }

  private static void awaitTrouble(Client client, Future<?> write, String part) throws Exception {
    Eventually.until(part, () -> write.isDone() || client.trouble().orElse("").contains(part));
    if (write.isDone()) {
      write.get();
    }
    assertFalse(write.isDone(), "the write has succeeded");
  }

  private static void complete(Client client, Future<?> write) throws Exception {
    write.get();
    Eventually.until("complete", client::isComplete);
  }

  /** With one session in the pool, any statement that was named is found there. */
  @ParameterizedTest
  @MethodSource("kinds")
  void leavesNothingInTheSessionsOfAPooler(Kind kind, @TempDir Path directory) throws Exception {
    PostgresServer server = PostgresServer.shared();
    String role = newName();
    server.execute("CREATE ROLE %s LOGIN; CREATE SCHEMA AUTHORIZATION %1$s".formatted(role));
    String[] settings = {"pool_mode = transaction", "default_pool_size = 1"};
    try (PgBouncer pooler = new PgBouncer(directory, server.schema(role), role, settings);
        Client client = kind.open(pooler.url(), PATIENT);
        Connection other = DriverManager.getConnection(pooler.url());
        Statement select = other.createStatement()) {
      for (int i = 0; i < 8; i++) {
        complete(client, client.append(100));
      }
      try (ResultSet row =
          select.executeQuery(
              "SELECT count(*), current_setting('statement_timeout') FROM pg_prepared_statements")) {
        assertTrue(row.next());
        assertEquals(List.of("0", "0"), List.of(row.getString(1), row.getString(2)));
      }
    }
  }

  /** The address changes last, and the connections to the read-only server stay open. */
  @Test
  void followsASwitchover() throws Exception {
    List<Client> clients = new ArrayList<>();
    try (PostgresServer old = PostgresServer.own();
        Relay toOld = old.relay();
        PostgresServer next = old.replica(toOld);
        Relay toNext = next.relay();
        Relay address = old.relay()) {
      try {
        for (Named<Kind> kind : kinds()) {
          clients.add(kind.getPayload().open(address.instead(old.schema(newName())), PATIENT));
        }
        appendAfter(clients, "", () -> {});

        address.redirect(toNext);
        address.cut();
        address.restore();
        appendAfter(clients, "read-only", () -> address.redirect(toOld));

        old.set("default_transaction_read_only", true);
        long written = old.number("SELECT pg_current_wal_flush_lsn() - '0/0'");
        Eventually.until(
            "replicated", () -> next.number("SELECT pg_last_wal_replay_lsn() - '0/0'") >= written);
        next.promote();
        appendAfter(clients, "read-only", () -> address.redirect(toNext));
      } finally {
        clients.forEach(Client::close);
      }
    }
  }

  /** All clients write. If trouble is expected, they must report it until the remedy. */
  private static void appendAfter(List<Client> clients, String trouble, Runnable remedy)
      throws Exception {
    List<Future<?>> writes = new ArrayList<>();
    clients.forEach(client -> writes.add(client.append(100)));
    for (int i = 0; i < clients.size() && !trouble.isEmpty(); i++) {
      awaitTrouble(clients.get(i), writes.get(i), trouble);
    }
    remedy.run();
    for (int i = 0; i < clients.size(); i++) {
      complete(clients.get(i), writes.get(i));
    }
  }

  /** The steps are the server's replies, from the handshake of a new connection to the commit. */
  @ParameterizedTest
  @MethodSource("kinds")
  void outlastsSilenceAtAnyStep(Kind kind) throws Exception {
    PostgresServer server = PostgresServer.shared();
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<Callable<Integer>> lanes = new ArrayList<>();
      for (int lane = 0; lane < STEPS_AT_ONCE; lane++) {
        int first = lane;
        String url = server.schema(newName());
        lanes.add(() -> silenceFrom(first, kind, server, url));
      }
      int silenced = 0;
      for (Future<Integer> lane : threads.invokeAll(lanes)) {
        silenced += lane.get();
      }
      assertTrue(silenced >= 6, "only " + silenced + " steps");
    } finally {
      threads.shutdownNow();
    }
  }

  private static int silenceFrom(int first, Kind kind, PostgresServer server, String url)
      throws Exception {
    try (Relay relay = server.relay();
        Client client = kind.open(relay.instead(url), 1)) {
      complete(client, client.append(100));
      for (int silenced = 0; ; silenced++) {
        relay.cut();
        relay.silenceAfter(first + (long) silenced * STEPS_AT_ONCE);
        relay.restore();
        Future<?> write = client.append(100);
        write.get();
        boolean wasSilent = relay.endSilence();
        complete(client, write);
        if (!wasSilent) {
          return silenced;
        }
      }
    }
  }

  /** The write exceeds the buffers of the sockets, so the driver blocks while it sends. */
  @ParameterizedTest
  @MethodSource("kinds")
  void leavesAServerThatFreezesDuringAWrite(Kind kind) throws Exception {
    PostgresServer server = PostgresServer.shared();
    try (Relay relay = server.relay();
        Client client = kind.open(relay.instead(server.schema(newName())), 2)) {
      complete(client, client.append(100));
      relay.freezeAfter(64 << 10);
      Future<?> write = client.append(6_000_000);
      Eventually.until("frozen", () -> relay.isFrozen() || write.isDone());
      int before = relay.accepted();
      Eventually.until("reconnected", () -> relay.accepted() > before || write.isDone());
      relay.cut();
      relay.restore();
      complete(client, write);
    }
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void waitsForSpaceOnTheServer(Kind kind) throws Exception {
    PostgresServer server = PostgresServer.shared();
    String schema = newName();
    try (Client client = kind.open(server.schema(schema), PATIENT)) {
      complete(client, client.append(100));
      server.execute(
          """
          CREATE SEQUENCE %s.freed MINVALUE 0 START 0;
          CREATE FUNCTION %1$s.fail() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            IF (SELECT last_value FROM %1$s.freed) = 0 THEN
              RAISE disk_full USING MESSAGE = 'No space left on device';
            END IF;
            RETURN NULL;
          END $$\
          """
              .formatted(schema));
      server.execute(
          """
          DO $$ DECLARE name text; BEGIN
            FOR name IN SELECT tablename FROM pg_tables WHERE schemaname = '%s' LOOP
              EXECUTE 'CREATE TRIGGER fail AFTER INSERT ON %1$s.' || name
                || ' FOR EACH ROW EXECUTE FUNCTION %1$s.fail()';
              COMMIT;
            END LOOP;
          END $$\
          """
              .formatted(schema));
      appendAfter(
          List.of(client),
          "No space left",
          () -> server.execute("SELECT setval('" + schema + ".freed', 1)"));
    }
  }

  /** A read-only root has none. SQLite unlinks its files at once, but the directory shows them. */
  @Test
  void sqliteNeedsNoTemporaryDirectory(@TempDir Path directory) throws Exception {
    Path temporary = Files.createDirectory(directory.resolve("tmp"));
    FileTime untouched = FileTime.fromMillis(1_000_000_000_000L);
    Files.setLastModifiedTime(temporary, untouched);
    Path log = directory.resolve("log");
    ProcessBuilder workload =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            embeddedWorkload().getName(),
            directory.toString());
    workload.environment().put("SQLITE_TMPDIR", temporary.toString());
    Process process = workload.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      assertEquals(0, process.waitFor(), Files.readString(log));
    } finally {
      process.destroyForcibly();
    }
    assertEquals(untouched, Files.getLastModifiedTime(temporary));
  }
}
