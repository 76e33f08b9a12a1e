package io.hotshot4j.state.internal.backend;

import static io.hotshot4j.state.internal.backend.Updates.afterFirstStep;
import static io.hotshot4j.state.internal.backend.Updates.assertAt;
import static io.hotshot4j.state.internal.backend.Updates.assertFails;
import static io.hotshot4j.state.internal.backend.Updates.step;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.storage.StateBackend.Range;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.receipt.BlockReceipt;
import io.hotshot4j.state.receipt.ReceiptUnavailableException;
import io.hotshot4j.testkit.StateBackendTck;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The kit on a pool of one connection without autocommit, and what else each database must do. */
abstract class JdbcContractTest extends StateBackendTck {
  final HikariDataSource pool = new HikariDataSource();
  long pausedMillis;
  Executable inPause = () -> {};

  /** Returns the URL of this test's database. */
  abstract String url();

  @Override
  protected StateBackend open() {
    if (!pool.isRunning()) {
      pool.setJdbcUrl(url());
      pool.setMaximumPoolSize(1);
      pool.setAutoCommit(false);
    }
    return Backend.jdbc(pool);
  }

  @AfterEach
  void closePool() {
    pool.close();
  }

  Connection connect() throws SQLException {
    return DriverManager.getConnection(url());
  }

  /** Returns a backend that retries in virtual time. */
  StateBackend on(JdbcConnections.Source source) {
    TransientFailureRetries retries =
        new TransientFailureRetries(
            () -> pausedMillis * 1_000_000,
            millis -> {
              pausedMillis += millis;
              assertDoesNotThrow(inPause);
            });
    return new JdbcBackend(new JdbcConnections(source, "test", 60_000), "hotshot_state_", retries);
  }

  static Connection replacing(String name, Connection real, Executable instead) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          if (method.getName().equals(name)) {
            instead.execute();
            return null;
          }
          try {
            return method.invoke(real, arguments);
          } catch (InvocationTargetException e) {
            throw Objects.requireNonNull(e.getCause());
          }
        };
    return (Connection)
        Proxy.newProxyInstance(
            JdbcContractTest.class.getClassLoader(), new Class<?>[] {Connection.class}, handler);
  }

  static String value(Connection connection, String sql) throws SQLException {
    try (Statement select = connection.createStatement();
        ResultSet rows = select.executeQuery(sql)) {
      assertTrue(rows.next(), sql);
      return rows.getString(1);
    }
  }

  @Test
  void sharesThePoolAndShowsItsHead() throws Exception {
    try (StateBackend first = afterFirstStep(open());
        StateBackend second = afterFirstStep(Backend.jdbc(pool, "node2_"))) {
      second.write(step(2));
      assertAt(1, first);
      try (Connection host = pool.getConnection()) {
        assertEquals("2", value(host, "SELECT height FROM node2_head"));
        assertEquals(Hash.ZERO.toString(), value(host, "SELECT commitment FROM node2_head"));
      }
    }
    assertFalse(pool.isClosed());
  }

  @Test
  void keepsAnUnpooledConnectionUntilItIsClosed() throws Exception {
    List<Connection> opened = new ArrayList<>();
    StateBackend backend =
        on(() -> {
          opened.add(0, connect());
          return opened.getFirst();
        });
    assertAt(1, afterFirstStep(backend));
    assertEquals(1, opened.size());
    backend.close();
    assertTrue(opened.getFirst().isClosed());
    assertFails("is closed", backend::head);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void rollsBackAPermanentFailureAndRestoresTheConnection(boolean autoCommit) throws Exception {
    try (Connection host = connect();
        StateBackend backend = on(() -> replacing("close", host, () -> {}))) {
      host.setAutoCommit(autoCommit);
      afterFirstStep(backend);
      assertThrows(IOException.class, () -> backend.write(Updates.of(2, step(1).added())));
      assertAt(1, backend);
      assertEquals(0, pausedMillis);
      assertEquals(autoCommit, host.getAutoCommit());
      assertEquals(0, host.getNetworkTimeout());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void resolvesAnAmbiguousCommit(boolean arrives) throws Exception {
    AtomicBoolean breaks = new AtomicBoolean();
    JdbcConnections.Source source =
        () -> {
          Connection real = connect();
          Executable lost =
              () -> {
                if (arrives) {
                  real.commit();
                }
                real.close();
                throw new SQLException("connection reset", "08006");
              };
          return replacing("commit", real, breaks.getAndSet(false) ? lost : real::commit);
        };
    try (StateBackend direct = afterFirstStep(open());
        StateBackend backend = on(source)) {
      breaks.set(true);
      backend.write(step(2));
      assertAt(2, direct);
      // A second node with the same key writes equal heads.
      assertFails("at height 2, is not the one", () -> direct.write(step(2)));
    }
  }

  @Test
  void aWriteThatOutlastsTheCloseIsRolledBack() throws Exception {
    try (StateBackend next = afterFirstStep(open())) {
      StateBackend closed = on(this::connect);
      Map<Long, Bytes> slow =
          new TreeMap<>(step(2).added()) {
            @Override
            public Set<Map.Entry<Long, Bytes>> entrySet() {
              closed.close();
              return super.entrySet();
            }
          };
      assertFails("is closed", () -> closed.write(Updates.of(2, slow)));
      assertAt(1, next);
    }
  }

  /** The commit takes place once the start has failed to get the lock. */
  @Test
  void aStartWaitsForACommitThatIsRunning() throws Exception {
    afterFirstStep(open()).close();
    JdbcConnections.Source impatient =
        () -> {
          Connection connection = connect();
          if (!url().startsWith("jdbc:sqlite")) {
            String limit = url().startsWith("jdbc:h2") ? "LOCK_TIMEOUT 1" : "lock_timeout = 1";
            SqlTables.execute(connection, List.of("SET " + limit));
          }
          return connection;
        };
    try (Connection slow = connect();
        StateBackend next = on(impatient)) {
      slow.setAutoCommit(false);
      assertTrue(new SqlTables("hotshot_state_").swapHead(slow, step(2)));
      inPause = slow::commit;
      assertEquals(Updates.head(2), next.head());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "hotshot_state_head, name, belongs to another application",
    "hotshot_state_records, name, belongs to another application",
    "hotshot_state_records, content, has no head"
  })
  void leavesATableOfTheHostAlone(String table, String column, String error) throws Exception {
    try (Connection host = connect();
        StateBackend backend = on(this::connect)) {
      SqlTables.execute(
          host,
          List.of(
              "CREATE TABLE " + table + " (id INT, " + column + " INT)",
              "INSERT INTO " + table + " VALUES (1, 7)"));
      assertFails(error, backend::head);
      assertEquals("7", value(host, "SELECT " + column + " FROM " + table));
    }
  }

  private ReplicatedState<Long> startNode(NodeHome home) {
    StateMachine<Long> counter = (state, _, _) -> Outcome.done(state.add("n", 1));
    return ReplicatedState.builder(counter, open())
        .home(home)
        .genesis(
            Driver.withNewestRules(Genesis.of(Committee.ofEqualStake(List.of(home.publicKey())))))
        .transport(node -> MemoryNetwork.create().endpoint(node.id()))
        .retainedReceiptBytes(250_000)
        .start();
  }

  /** Their records have ids far below zero, and a large receipt has several. */
  @Test
  @Timeout(60)
  void keepsReceiptsAndPastHeightsThroughPruningAndARestart(@TempDir Path directory) {
    Transaction large = Transaction.of(Bytes.wrap(new byte[100_000]));
    List<BlockHeight> heights = new ArrayList<>();
    try (ReplicatedState<Long> node = startNode(NodeHome.of(directory))) {
      IntStream.range(0, 5).forEach(_ -> heights.add(node.execute(large).join().height()));
    }
    try (ReplicatedState<Long> node = startNode(NodeHome.of(directory))) {
      assertEquals(6, node.execute(large).join().result());
      assertEquals(2, node.read(Consistency.at(heights.get(1)), it -> it.getLong("n")).join());
      CompletableFuture<BlockReceipt> first = new CompletableFuture<>();
      node.subscribe(heights.get(4), first::complete);
      assertEquals(large, first.join().calls().getFirst().transaction());
      assertThrows(
          ReceiptUnavailableException.class, () -> node.subscribe(heights.get(0), first::complete));
    }
  }

  @Test
  void writesAndDeletesManyScatteredRecords() throws Exception {
    Map<Long, Bytes> records = new TreeMap<>();
    LongStream.range(-1_500, 1_500).forEach(id -> records.put(id, Bytes.ofLong(id)));
    List<Long> ids = List.copyOf(records.keySet());
    List<Range> ranges =
        LongStream.range(-75, 75)
            .mapToObj(i -> new Range(20 * i, 20 * i + Math.abs(i) % 18))
            .toList();
    try (StateBackend backend = open()) {
      Bytes first = Bytes.ofLong(1);
      backend.write(
          new StateBackend.Update(
              backend.head(), first, BlockHeight.GENESIS, Hash.ZERO, List.of(), records));
      backend.write(
          new StateBackend.Update(
              Optional.of(first),
              Bytes.ofLong(2),
              BlockHeight.GENESIS,
              Hash.ZERO,
              ranges,
              Map.of()));
      ranges.forEach(it -> LongStream.rangeClosed(it.first(), it.last()).forEach(records::remove));
      assertEquals(records, backend.read(ids));
    }
  }

  @Test
  void servesAnInterruptedThread() throws Exception {
    try (StateBackend backend = afterFirstStep(on(this::connect))) {
      Thread.currentThread().interrupt();
      try {
        assertAt(1, backend);
      } finally {
        assertTrue(Thread.interrupted());
      }
    }
  }
}
