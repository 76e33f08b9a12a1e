package io.hotshot4j.state;

import static io.hotshot4j.state.internal.app.Driver.mentions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.query.PostgresServer;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real node whose database fails. */
@Tag("slow")
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DatabaseOutageTest {
  private static final StateMachine<Long> COUNTER =
      (state, _, _) -> Outcome.done(state.add("n", 1));

  private final Semaphore starts = new Semaphore(0);
  private final Path home;
  private final String sqlite;

  DatabaseOutageTest(@TempDir Path directory) {
    home = directory.resolve("home");
    sqlite = "jdbc:sqlite:" + directory.resolve("state.db") + "?synchronous=OFF";
  }

  private StateBuilder<Long> builder(StateBackend backend) {
    return ReplicatedState.builder(COUNTER, backend)
        .home(home)
        .genesis(
            Driver.withNewestRules(
                Genesis.of(Committee.ofEqualStake(List.of(NodeHome.of(home).publicKey())))))
        .cacheBytes(0)
        .transport(node -> MemoryNetwork.create().endpoint(node.id()))
        .with(
            new NodeExtension() {
              @Override
              public void attach(NodeRun run, HotShotNode engine) {
                starts.release();
              }
            });
  }

  private static CompletableFuture<Long> tick(ReplicatedState<Long> node) {
    return node.execute(Transaction.ofUtf8("tick")).thenApply(Applied::result);
  }

  private static String awaitOutage(ReplicatedState<Long> node) {
    while (true) {
      NodeReadiness readiness = node.readiness();
      if (readiness.reason() == NodeReadiness.Reason.APPLICATION_NOT_READY) {
        return readiness.detail();
      }
      assertFalse(node.ended().toCompletableFuture().isDone(), readiness::detail);
      LockSupport.parkNanos(5_000_000);
    }
  }

  /** Waits until the head table shows the node's height. */
  private static void awaitFlush(ReplicatedState<Long> node, Connection host) throws SQLException {
    while (!hasHeight(host, node.summary().height().value())) {
      LockSupport.parkNanos(20_000_000);
    }
  }

  private static boolean hasHeight(Connection host, long height) throws SQLException {
    try (Statement select = host.createStatement();
        var rows =
            select.executeQuery("SELECT 1 FROM hotshot_state_head WHERE height = " + height)) {
      return rows.next();
    }
  }

  private static void execute(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  @Test
  void aCallOutlastsAReadOnlyPostgresql() {
    try (PostgresServer server = PostgresServer.own();
        ReplicatedState<Long> node =
            builder(Backend.jdbc(server.schema("outage")))
                .storage(MemoryStorage.create())
                .start()) {
      assertEquals(1, tick(node).join());
      HotShotNode engine = node.engine();
      server.set("default_transaction_read_only", true);
      CompletableFuture<Long> waiting = tick(node);
      mentions(awaitOutage(node), "waiting for the database", "read-only");
      server.set("default_transaction_read_only", false);
      assertEquals(2, waiting.join());
      assertSame(engine, node.engine());
    }
  }

  @Test
  void aNodeThatWaitsForItsDatabaseCanBeClosed() throws SQLException {
    try (Connection host = DriverManager.getConnection(sqlite)) {
      ReplicatedState<Long> node = builder(Backend.jdbc(sqlite + "&busy_timeout=200")).start();
      try (node) {
        assertEquals(1, tick(node).join());
        execute(host, "BEGIN IMMEDIATE");
        assertEquals(2, tick(node).join());
        mentions(awaitOutage(node), "SQLITE_BUSY");
      }
      assertEquals(NodeReadiness.Reason.NOT_RUNNING, node.readiness().reason());
      node.ended().toCompletableFuture().join();
    }
    // The second call is only in the log.
    try (ReplicatedState<Long> node = builder(Backend.jdbc(sqlite)).start()) {
      assertEquals(2, node.read(Consistency.LOCAL, state -> state.getLong("n")).join());
    }
  }

  @Test
  void lostCommitsAreReplayed() throws Exception {
    try (Connection host = DriverManager.getConnection(sqlite);
        ReplicatedState<Long> node = builder(Backend.jdbc(sqlite)).start()) {
      assertEquals(1, tick(node).join());
      awaitFlush(node, host);
      execute(
          host,
          "BEGIN IMMEDIATE",
          "CREATE TABLE old_head AS SELECT * FROM hotshot_state_head",
          "CREATE TABLE old_records AS SELECT * FROM hotshot_state_records",
          "COMMIT");
      assertEquals(2, tick(node).join());
      HotShotNode engine = node.engine();
      awaitFlush(node, host);
      execute(
          host,
          "BEGIN IMMEDIATE",
          "DELETE FROM hotshot_state_head",
          "DELETE FROM hotshot_state_records",
          "INSERT INTO hotshot_state_head SELECT * FROM old_head",
          "INSERT INTO hotshot_state_records SELECT * FROM old_records",
          "COMMIT");
      node.read(Consistency.LOCAL, state -> state.getLong("n"))
          .handle((_, failure) -> failure)
          .thenAccept(failure -> assertFalse(String.valueOf(failure).contains("damaged")))
          .join();
      starts.acquire(2);
      assertEquals(3, tick(node).join());
      assertNotSame(engine, node.engine());
      assertFalse(node.ended().toCompletableFuture().isDone());
    }
  }

  @Test
  void aSignedRequestWaitsForTheRecordsOfItsLookUp() throws InterruptedException {
    StateBackend records = Backend.memory();
    AtomicBoolean isDown = new AtomicBoolean();
    Semaphore failures = new Semaphore(0);
    StateBackend remote =
        new StateBackend() {
          @Override
          public Optional<Bytes> head() throws IOException {
            return records.head();
          }

          @Override
          public Map<Long, Bytes> read(List<Long> ids) throws IOException {
            if (isDown.get()) {
              failures.release();
              throw new IOException("connection refused");
            }
            return records.read(ids);
          }

          @Override
          public void write(Update update) throws IOException {
            records.write(update);
          }
        };
    try (ReplicatedState<Long> node = builder(remote).start()) {
      assertEquals(1, tick(node).join());
    }
    try (ReplicatedState<Long> node = builder(remote).cacheBytes(1 << 20).start()) {
      isDown.set(true);
      var call = node.execute(node.prepare(Transaction.ofUtf8("tick")));
      var _ = call.whenComplete((_, _) -> failures.release(8));
      failures.acquire(8);
      isDown.set(false);
      assertEquals(2, call.join().result());
    }
  }

  @Test
  void damageEndsTheNode() throws SQLException {
    try (Connection host = DriverManager.getConnection(sqlite);
        ReplicatedState<Long> node = builder(Backend.jdbc(sqlite)).start()) {
      assertEquals(1, tick(node).join());
      execute(host, "UPDATE hotshot_state_head SET head = x'00'");
      var _ = tick(node);
      mentions(
          assertThrows(CompletionException.class, node.ended().toCompletableFuture()::join),
          "its head is not the one");
    }
  }
}
