package io.hotshot4j.examples.sequencer.node;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.examples.sequencer.http.ApiServer;
import io.hotshot4j.examples.sequencer.node.Submissions.Stored;
import io.hotshot4j.program.internal.http.Access;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.program.internal.http.PageOrigins;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.query.internal.db.QueryDatabase;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only submissions wait for the accepted log's disk. The test is the queue's clock. */
class StalledDiskTest {
  private static final String ONE = "{\"namespace\":1,\"payload\":\"YQ==\"}";

  private final FaultyDisk disk = new FaultyDisk();
  private final CompletableFuture<Boolean> thaw = new CompletableFuture<>();
  private final SequencerGateway gateway =
      new SequencerGateway(
          new RunState("waiting", () -> 0),
          PoolLimits.defaults(),
          true,
          EthereumKey.ofMember(Ed25519.insecureKeyPair(0)::deriveSecret));
  private final Path file;
  private final AcceptedLog log;
  private final SubmitQueue queue;

  StalledDiskTest(@TempDir Path directory) {
    file = directory.resolve("accepted.log");
    log = AcceptedLog.open(file, disk, PoolLimits.defaults(), _ -> false);
    gateway.learned(GENESIS, GENESIS.committee().member(0).key());
    gateway.submissions().keepIn(log, _ -> Stored.WHOLE);
    queue = gateway.submissions().startQueue();
  }

  @AfterEach
  void close() {
    thaw.complete(true);
    queue.close();
    log.close();
  }

  private CompletableFuture<List<SubmitResult>> submit(Transaction transaction) {
    return gateway.submit(List.of(transaction));
  }

  /** Returns the submission whose write has stalled. */
  private CompletableFuture<List<SubmitResult>> stall() throws InterruptedException {
    submit(transaction(1, "before")).join();
    disk.moving = thaw;
    CompletableFuture<List<SubmitResult>> first = submit(transaction(1, "stalled"));
    assertTrue(disk.stalled.tryAcquire(30, TimeUnit.SECONDS));
    return first;
  }

  private List<Transaction> stored() throws IOException {
    List<Transaction> all = new ArrayList<>();
    AcceptedLog.read(file, PoolLimits.defaults(), all::add);
    return all;
  }

  @Test
  @Tag("slow")
  void everyRouteAnswersAndSubmissionsAreRefusedInTime() throws Exception {
    HttpClient client = HttpClient.newHttpClient();
    ApiSettings settings =
        new ApiSettings("127.0.0.1", 0, TrustedProxies.NONE, PageOrigins.OWN, Access.OPEN, "test");
    try (QueryDatabase database = QueryDatabase.inMemory();
        ApiServer server =
            ApiServer.start(settings, database.reader(), gateway, Optional.empty())) {
      database.bind(GENESIS);
      disk.threads.clear();
      disk.moving = thaw;
      List<CompletableFuture<HttpResponse<String>>> submissions = new ArrayList<>();
      List<String> routes =
          List.of(
              "/v0/submit/submit",
              "/espresso/v0/submit/submit",
              "/v0/submit/wait",
              "/v0/submit/batch");
      // More than the server has threads.
      for (int i = 0; i < 64; i++) {
        String route = routes.get(i % routes.size());
        String body = route.endsWith("batch") ? "[" + ONE + "]" : ONE;
        HttpRequest post = request(server, route).POST(BodyPublishers.ofString(body)).build();
        submissions.add(client.sendAsync(post, BodyHandlers.ofString()));
      }
      assertTrue(disk.stalled.tryAcquire(30, TimeUnit.SECONDS));
      // An engine that starts meanwhile waits for the log, and must hold no other lock.
      FakeNode node = new FakeNode();
      Thread starting = new Thread(() -> gateway.started(node, Timing.defaults()));
      starting.start();
      while (starting.isAlive() && gateway.status().isEmpty()) {
        Thread.yield();
      }
      String status = "/v0/submit/status/" + transaction(1, "a").hash();
      for (String route :
          List.of(
              "/healthz",
              "/readyz",
              "/metrics",
              "/live/state",
              "/v0/status/block-height",
              status)) {
        int answer =
            client.send(request(server, route).build(), BodyHandlers.ofString()).statusCode();
        assertTrue(answer == 200 || List.of("/readyz", status).contains(route), route);
      }
      assertFalse(submissions.stream().anyMatch(CompletableFuture::isDone));
      for (int i = 0; i <= SubmitQueue.STALL_TICKS; i++) {
        queue.tick();
      }
      for (CompletableFuture<HttpResponse<String>> each : submissions) {
        assertEquals(503, each.get().statusCode());
        assertTrue(each.get().body().contains("disk is not taking writes"), each.get().body());
        assertEquals(Optional.of("1"), each.get().headers().firstValue("Retry-After"));
      }
      thaw.complete(true);
      starting.join();
      HttpRequest retry =
          request(server, routes.getFirst()).POST(BodyPublishers.ofString(ONE)).build();
      int answer = 503;
      for (int i = 0; i < 100_000 && answer == 503; i++) {
        answer = client.send(retry, BodyHandlers.ofString()).statusCode();
      }
      assertEquals(200, answer);
      assertEquals(List.of(transaction(1, "a")), stored());
      assertEquals(Set.of("http-submit"), disk.threads);
    }
  }

  private static HttpRequest.Builder request(ApiServer server, String route) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + route))
        .timeout(Duration.ofSeconds(60));
  }

  @Test
  void submissionsThatWaitAreStoredWithOneWriteAndAnsweredAfterIt() throws Exception {
    List<CompletableFuture<List<SubmitResult>>> all = new ArrayList<>(List.of(stall()));
    int before = disk.writes.get();
    for (int i = 0; i < 100; i++) {
      all.add(submit(transaction(i, "waiting")));
    }
    CompletableFuture<List<SubmitResult>> retry = submit(transaction(1, "stalled"));
    assertFalse(retry.isDone() || all.stream().anyMatch(CompletableFuture::isDone));
    thaw.complete(true);
    all.forEach(each -> assertEquals(List.of(SubmitResult.ACCEPTED), each.join()));
    assertEquals(List.of(SubmitResult.DUPLICATE), retry.join());
    assertEquals(before + 2, disk.writes.get());
    assertEquals(102, stored().size());
  }

  @Test
  void memoryIsLimitedWhileTheDiskStalls() throws Exception {
    var _ = stall();
    Transaction large = Transaction.of(Bytes.wrap(new byte[1 << 20]));
    for (long bytes = 2 << 20; bytes <= SubmitQueue.MEMORY_BYTES; bytes += 1 << 20) {
      assertFalse(submit(large).isDone());
    }
    assertEquals(List.of(SubmitResult.POOL_FULL), submit(large).getNow(List.of()));
  }

  @Test
  void aFailedWriteConfirmsNothing() {
    submit(transaction(1, "before")).join();
    disk.capacity = 0;
    assertEquals(List.of(SubmitResult.POOL_FULL), submit(transaction(1, "a")).join());
    assertEquals(List.of(SubmitResult.POOL_FULL), submit(transaction(1, "a")).join(), "a retry");
  }
}
