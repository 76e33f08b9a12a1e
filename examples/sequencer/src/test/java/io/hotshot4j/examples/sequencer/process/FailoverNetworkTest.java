package io.hotshot4j.examples.sequencer.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.examples.sequencer.demo.NodeClient;
import io.hotshot4j.query.PostgresServer;
import io.hotshot4j.query.Relay;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Four members share a PostgreSQL primary that has a streaming replica. */
@Timeout(180)
@Tag("slow")
class FailoverNetworkTest {
  private static final int MEMBERS = 4;
  private static final int LAG = 20;
  private static final String HEIGHT = "SELECT MAX(height) FROM t.blocks";

  private final List<String> submitted = new CopyOnWriteArrayList<>();
  private final AtomicBoolean isOver = new AtomicBoolean();

  @Test
  void aLaggingReplicaIsPromotedAndRefilled(@TempDir Path directory) {
    try (PostgresServer primary = PostgresServer.own();
        Relay replication = primary.relay();
        Relay access = primary.relay();
        PostgresServer replica = primary.replica(replication);
        ProcessNetwork network =
            new ProcessNetwork(
                directory,
                "--start-delay=1s",
                "--next-view-timeout=5s",
                "--min-propose-time=50ms",
                "--max-propose-time=200ms")) {
      String url =
          access
              .instead(primary.schema("t"))
              .replace("/postgres?", "," + replica.host() + "/postgres?");

      // The network starts without its database.
      access.cut();
      network.startCdn(MEMBERS);
      for (int node = 1; node <= MEMBERS; node++) {
        network.startSequencer(node, "--query-db=" + url);
      }
      requireRunningWithoutDatabase(network);
      CompletableFuture<Void> load = CompletableFuture.runAsync(() -> submit(network));
      awaitDecisions(network);
      access.mend();
      awaitReady(network);
      Eventually.until("the replica has blocks", () -> hasBlocks(replica));

      replication.cut();
      Eventually.until(
          "the replica lags", () -> primary.number(HEIGHT) > replica.number(HEIGHT) + LAG);
      long lost = primary.number(HEIGHT);
      primary.kill();
      requireRunningWithoutDatabase(network);
      awaitDecisions(network);
      long kept = replica.number(HEIGHT);
      assertTrue(kept + LAG / 2 < lost, kept + " of " + lost);
      replica.promote();
      awaitReady(network);

      isOver.set(true);
      load.join();
      String rows = "SELECT COUNT(*) FROM t.transactions";
      Eventually.until("all are stored", () -> replica.number(rows) == submitted.size());
      requireWhole(network, replica);
      System.out.printf(
          "the replica had %d of %d blocks; now %d blocks and all %d transactions%n",
          kept, lost, replica.number(HEIGHT), submitted.size());
    } finally {
      isOver.set(true);
    }
  }

  private static boolean hasBlocks(PostgresServer server) {
    return server.number("SELECT COUNT(to_regclass('t.blocks'))") > 0 && server.number(HEIGHT) > 0;
  }

  private void submit(ProcessNetwork network) {
    while (!isOver.get()) {
      int number = submitted.size();
      submitted.add(network.node(1 + number % MEMBERS).submit(1, "number " + number));
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
  }

  private static void awaitReady(ProcessNetwork network) {
    for (int node = 1; node <= MEMBERS; node++) {
      try {
        network.awaitReady(node);
      } catch (AssertionError e) {
        throw new AssertionError("/readyz: " + network.node(node).get("/readyz"), e);
      }
    }
  }

  private static void requireRunningWithoutDatabase(ProcessNetwork network) {
    for (int number = 1; number <= MEMBERS; number++) {
      NodeClient node = network.node(number);
      Eventually.until(
          "node " + number + " runs and reports its database",
          () ->
              node.get("/readyz")
                  .filter(answer -> answer.status() == 503)
                  .map(answer -> answer.body().toString())
                  .filter(body -> body.matches(".*query database.*still running as.*"))
                  .isPresent());
      assertEquals(200, node.get("/healthz").orElseThrow().status());
    }
  }

  private static void awaitDecisions(ProcessNetwork network) {
    long before = decided(network);
    Eventually.until("blocks are decided", () -> decided(network) > before + 2);
  }

  /** Counts the blocks with transactions in a log, which needs no database. */
  private static long decided(ProcessNetwork network) {
    return network
        .log(ProcessNetwork.name(1))
        .lines()
        .filter(l -> l.contains("decided block"))
        .count();
  }

  private void requireWhole(ProcessNetwork network, PostgresServer server) {
    for (String table : List.of("blocks", "payloads")) {
      assertEquals(1, server.number("SELECT COUNT(*) - MAX(height) FROM t." + table), table);
    }
    assertEquals(0, server.number("SELECT COUNT(*) FROM t.missing_payloads"));
    assertEquals(
        submitted.size(), server.number("SELECT SUM(transactions) FROM t.totals WHERE level = 0"));
    for (int i = 0; i < submitted.size(); i += 10) {
      network.awaitTransaction(1 + i / 10 % MEMBERS, submitted.get(i));
    }
  }
}
