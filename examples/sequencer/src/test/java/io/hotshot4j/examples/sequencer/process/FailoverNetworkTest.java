package io.hotshot4j.examples.sequencer.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.query.PostgresServer;
import io.hotshot4j.query.Relay;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Sequencers share a PostgreSQL primary that has a streaming replica. */
@Timeout(180)
@Tag("slow")
class FailoverNetworkTest {
  private static final int MEMBERS = 4;
  private static final int OWN = 4;
  private static final int AT_ONCE = 100;
  private static final int LAG = 20;
  private static final String LOST = "a transaction that the replica lacks";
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
                MEMBERS,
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
      network.cdn().start();
      network.members().forEach(node -> network.start(node, "--query-db=" + url));
      requireRunningWithoutDatabase(network);
      CompletableFuture<Void> load = CompletableFuture.runAsync(() -> submit(network));
      awaitDecisions(network);
      access.restore();
      network.members().forEach(network::awaitReady);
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
      network.members().forEach(network::awaitReady);

      // Kill -9 under load. One member returns with a database of its own, filled from its log.
      network.sequencer(1).kill();
      network.sequencer(OWN).kill();
      network.start(1, "--query-db=" + url);
      network.start(OWN);
      isOver.set(true);
      load.join();
      network.members().forEach(network::awaitReady);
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

  @Test
  void aLostPayloadThatIsNotInTheLogIsRetrieved(@TempDir Path directory) {
    requireRefillFromPeer(directory, _ -> {}, network -> network.useProtocolVersion(1, 1));
  }

  @Test
  void aLostBlockThatIsDamagedInTheLogIsFetched(@TempDir Path directory) {
    requireRefillFromPeer(directory, FailoverNetworkTest::damageLog, _ -> {});
  }

  private static void damageLog(Path state) {
    int damaged = 0;
    try (var logs = Files.newDirectoryStream(state.resolve("consensus"), "log-*")) {
      for (Path log : logs) {
        int at = Files.readString(log, StandardCharsets.ISO_8859_1).lastIndexOf(LOST);
        if (at >= 0) {
          try (var file = new RandomAccessFile(log.toFile(), "rw")) {
            file.seek(at);
            file.write(0);
            damaged++;
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    assertEquals(1, damaged);
  }

  /**
   * Loses a transaction in a failover, and requires that a running observer stores it again. The
   * member that first stored it knows only the old primary.
   *
   * @param beforeFailover gets the observer's directory
   */
  private static void requireRefillFromPeer(
      Path directory, Consumer<Path> beforeFailover, Consumer<ProcessNetwork> setUp) {
    try (PostgresServer primary = PostgresServer.own();
        Relay replication = primary.relay();
        PostgresServer replica = primary.replica(replication);
        ProcessNetwork network =
            new ProcessNetwork(directory, 1, ProcessNetwork.quick().toArray(String[]::new))) {
      setUp.accept(network);
      String first = "--query-db=" + primary.schema("t");
      String both = first.replace("/postgres?", "," + replica.host() + "/postgres?");
      network.configure(1, List.of(first));
      network.start();
      Eventually.until("the replica has blocks", () -> hasBlocks(replica));
      replication.cut();
      String hash = network.api(1).submit(1, LOST);
      long height = network.api(1).awaitTransaction(hash).path("block_height").longValue(0);
      network.awaitHeight(1, height + LAG);

      // After the restart, the observer has the block only on disk, without a dispersed payload.
      int observer = network.add();
      network.start(observer, both, "--retrieval=false");
      network.awaitReady(observer);
      network.sequencer(observer).kill();
      network.start(observer, both);
      network.awaitReady(observer);

      beforeFailover.accept(network.state(observer));
      primary.kill();
      assertTrue(replica.number(HEIGHT) < height);
      replica.promote();
      Eventually.until(
          "the transaction is stored again",
          () -> replica.number("SELECT COUNT(*) FROM t.transactions") == 1,
          () -> network.api(observer).get("/readyz"));
      network.awaitReady(observer);
    }
  }

  private static boolean hasBlocks(PostgresServer server) {
    return server.number("SELECT COUNT(to_regclass('t.blocks'))") > 0 && server.number(HEIGHT) > 0;
  }

  private void submit(ProcessNetwork network) {
    while (!isOver.get()) {
      int number = submitted.size();
      submitted.add(network.api(2 + number % 2).submit(1, "number " + number));
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
  }

  private static void requireRunningWithoutDatabase(ProcessNetwork network) {
    for (int number = 1; number <= MEMBERS; number++) {
      NodeApi node = network.api(number);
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
    assertEquals(503, network.api(1).get("/v0/availability/header/1").orElseThrow().status());
  }

  private static void awaitDecisions(ProcessNetwork network) {
    long before = decided(network);
    Eventually.until("blocks are decided", () -> decided(network) > before + 2);
  }

  /** Counts the blocks with transactions in a log, which needs no database. */
  private static long decided(ProcessNetwork network) {
    return network.sequencer(1).log().lines().filter(l -> l.contains("decided block")).count();
  }

  private void requireWhole(ProcessNetwork network, PostgresServer server) {
    for (String table : List.of("blocks", "payloads")) {
      assertEquals(1, server.number("SELECT COUNT(*) - MAX(height) FROM t." + table), table);
    }
    assertEquals(0, server.number("SELECT COUNT(*) FROM t.missing_payloads"));
    assertEquals(
        submitted.size(), server.number("SELECT SUM(transactions) FROM t.totals WHERE level = 0"));
    submitted.forEach(hash -> network.api(1).awaitTransaction(hash));
    long top = server.number(HEIGHT);
    for (long height = 0; height <= top; height += AT_ONCE) {
      String range = height + "/" + Math.min(height + AT_ONCE, top + 1);
      for (String what : List.of("/v0/availability/header/", "/v0/availability/payload/")) {
        JsonNode expected = network.api(OWN).required(what + range);
        assertEquals(expected, network.api(1).required(what + range));
        assertEquals(expected, network.api(2).required(what + range));
      }
    }
  }
}
