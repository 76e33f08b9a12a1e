package io.hotshot4j.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.NamespacedTransaction;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Submissions over HTTP: batching, failover, retries and the limit on memory. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SubmissionsTest {
  private static final long NAMESPACE = 7;
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final Duration SHORT = Duration.ofMillis(1);

  /** With its namespace and overhead, this takes 1 MiB of the limit. */
  private static final Bytes LARGE =
      Bytes.wrap(new byte[(1 << 20) - Long.BYTES - AsyncSubmissions.OVERHEAD_BYTES]);

  private final TestChain chain = new TestChain();
  private final ScriptedNode first = new ScriptedNode(chain);
  private final ScriptedNode second = new ScriptedNode(chain);
  private final List<String> told = new CopyOnWriteArrayList<>();
  private final CountDownLatch paused = new CountDownLatch(1);
  private final List<HotShotClient> clients = new ArrayList<>();

  @AfterEach
  void close() {
    clients.forEach(HotShotClient::close);
    first.close();
    second.close();
  }

  private HotShotClient client(Duration pause, ScriptedNode... nodes) {
    List<URI> uris = List.of(nodes).stream().map(ScriptedNode::uri).toList();
    HotShotClient client =
        HotShotClient.of(chain.genesis(), uris, new ClientTimeouts(LONG, LONG, LONG, pause, LONG));
    clients.add(client);
    return client.withListener(
        new ClientListener() {
          @Override
          public void nodeLeft(URI node, String reason) {
            told.add(reason);
          }

          @Override
          public void allFailed(Duration length) {
            paused.countDown();
          }
        });
  }

  private static Bytes payload(int number) {
    return Bytes.wrap(new byte[] {(byte) number});
  }

  private static Transaction transaction(int number) {
    return new NamespacedTransaction(NAMESPACE, payload(number)).toTransaction();
  }

  /** Submits transactions while the first node holds back its responses. */
  private List<CompletableFuture<Hash>> submitAtOnce(HotShotClient client, int count) {
    first.gate = new CountDownLatch(1);
    List<CompletableFuture<Hash>> results =
        IntStream.range(0, count).mapToObj(i -> client.submitAsync(NAMESPACE, payload(i))).toList();
    first.gate.countDown();
    return results;
  }

  private static void assertAccepted(List<CompletableFuture<Hash>> results) {
    for (int i = 0; i < results.size(); i++) {
      assertEquals(transaction(i).hash(), results.get(i).join());
    }
  }

  private static void assertFails(String problem, CompletableFuture<Hash> result) {
    Throwable cause = assertThrows(CompletionException.class, result::join).getCause();
    assertTrue(
        assertInstanceOf(ClientException.class, cause).toString().contains(problem),
        String.valueOf(cause));
  }

  private static void awaitWaiting(Thread thread) {
    while (thread.getState() != Thread.State.WAITING) {
      assertTrue(thread.isAlive(), "the thread did not wait");
      Thread.yield();
    }
  }

  @Test
  void furtherNodesTakeOverWithoutTheToken() {
    AtomicReference<List<URI>> further = new AtomicReference<>(List.of());
    HotShotClient client = client(SHORT, first).withFurtherNodes(further::get).withToken("secret");
    client.submit(NAMESPACE, payload(0));
    first.fails = true;
    assertThrows(ClientException.class, () -> client.submit(NAMESPACE, payload(1)));

    further.set(List.of(URI.create("file:/none"), first.uri(), second.uri()));
    client.submit(NAMESPACE, payload(2));

    assertEquals(List.of(transaction(2)), second.offered);
    assertTrue(first.hasSeenToken);
    assertFalse(second.hasSeenToken);

    further.set(List.of());
    first.fails = false;
    client.submit(NAMESPACE, payload(3));
    assertEquals(List.of(transaction(0), transaction(3)), first.offered);
  }

  @Test
  void aRotatedListReplacesOnlyAFurtherNode() {
    try (ScriptedNode third = new ScriptedNode(chain)) {
      AtomicReference<List<URI>> further = new AtomicReference<>(List.of(third.uri()));
      HotShotClient client = client(SHORT, first).withFurtherNodes(further::get);
      client.submit(NAMESPACE, payload(0));
      further.set(List.of(second.uri(), third.uri()));
      client.submit(NAMESPACE, payload(1));
      first.fails = true;
      client.submit(NAMESPACE, payload(2));
      further.set(List.of(third.uri(), second.uri()));
      client.submit(NAMESPACE, payload(3));

      assertEquals(List.of(transaction(0), transaction(1)), first.offered);
      assertEquals(List.of(transaction(2)), second.offered);
      assertEquals(List.of(transaction(3)), third.offered);
    }
  }

  @Test
  void pendingSubmissionsShareRequests() {
    HotShotClient client = client(SHORT, first);
    List<Bytes> payloads = IntStream.range(0, 200).mapToObj(SubmissionsTest::payload).toList();
    first.gate = new CountDownLatch(1);
    // snippet:batch
    List<CompletableFuture<Hash>> results = new ArrayList<>();
    for (Bytes payload : payloads) {
      results.add(client.submitAsync(NAMESPACE, payload));
    }
    // end:batch
    first.gate.countDown();
    assertAccepted(results);
    assertEquals(SubmitQueue.BATCHES_IN_FLIGHT + 1, first.batches.get());
  }

  @Test
  void blockingSubmissionsShareRequests() throws InterruptedException {
    HotShotClient client = client(SHORT, first);
    first.gate = new CountDownLatch(1);
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      Bytes payload = payload(i);
      threads.add(new Thread(() -> client.submit(NAMESPACE, payload)));
      threads.get(i).start();
      awaitWaiting(threads.get(i));
    }
    first.gate.countDown();
    for (Thread thread : threads) {
      thread.join();
    }
    assertEquals(20, first.offered.size());
    assertTrue(first.batches.get() < 10, first.batches::toString);
  }

  @Test
  void onlyRefusedTransactionsGoToTheNextNode() {
    Set<Transaction> full = Set.of(transaction(10), transaction(11), transaction(30));
    first.verdict = each -> full.contains(each) ? 2 : each.equals(transaction(20)) ? 3 : 1;
    assertAccepted(submitAtOnce(client(SHORT, first, second), 40));
    assertEquals(
        Set.of(transaction(10), transaction(11), transaction(20), transaction(30)),
        Set.copyOf(second.offered));
    assertEquals(4, second.offered.size());
    assertEquals(40, first.offered.size());
  }

  @Test
  void aNodeThatGarblesItsResponsesIsLeft() {
    first.garble = _ -> new byte[1 << 20];
    assertAccepted(submitAtOnce(client(SHORT, first, second), 40));
    assertEquals(40, second.offered.size());
    assertEquals(List.of("the response exceeds the limit of 65536 bytes"), told);
  }

  @Test
  void aFailedBatchIsReportedOnce() {
    first.garble = _ -> new byte[0];
    submitAtOnce(client(SHORT, first), 40).forEach(result -> assertFails("malformed", result));
    assertEquals(first.batches.get(), told.size());
    assertEquals(40, first.offered.size(), "no pool was full, so nothing is retried");
  }

  @Test
  void onlyTheNodeOfAnEarlierReleaseGetsSingleSubmissions() {
    first.hasBatchRoute = false;
    HotShotClient client = client(SHORT, first, second);
    assertAccepted(submitAtOnce(client, 20));
    assertEquals(20, first.offered.size());
    assertEquals(List.of(), told);
    first.close();
    assertEquals(transaction(99).hash(), client.submit(NAMESPACE, payload(99)));
    assertEquals(1, second.batches.get());
  }

  @Test
  void aFullPoolIsRetriedOnlyForAsynchronousSubmissions() {
    HotShotClient client = client(SHORT, first);
    first.verdict = _ -> 2;
    assertThrows(ClientException.class, () -> client.submit(NAMESPACE, payload(0)));
    assertEquals(1, first.offered.size());
    assertFails("pool_full", client.submitAsync(NAMESPACE, payload(0)));
    assertEquals(2 + AsyncSubmissions.RETRIES, first.offered.size());

    first.offered.clear();
    AtomicInteger refusals = new AtomicInteger(2);
    first.verdict = each -> each.equals(transaction(9)) && refusals.getAndDecrement() > 0 ? 2 : 0;
    assertAccepted(submitAtOnce(client, 20));
    assertEquals(22, first.offered.size());
  }

  @Test
  void aCancelledSubmissionGoesNoFurther() {
    HotShotClient client = client(SHORT, first, second);
    first.verdict = each -> each.equals(transaction(0)) ? 2 : 3;
    first.gate = new CountDownLatch(1);
    IntStream.range(0, SubmitQueue.BATCHES_IN_FLIGHT)
        .forEach(i -> client.submitAsync(1, payload(i)));
    client.submitAsync(NAMESPACE, payload(0)).cancel(true);
    CompletableFuture<Hash> later = client.submitAsync(NAMESPACE, payload(1));
    first.gate.countDown();
    later.join();
    assertFalse(second.offered.contains(transaction(0)));
  }

  @Test
  void pendingBytesAreLimitedAndClosingFailsThem() throws InterruptedException {
    HotShotClient client = client(SHORT, first);
    client.submitAsync(NAMESPACE, LARGE).join();
    first.verdict = _ -> 3;
    assertFails("too_large", client.submitAsync(NAMESPACE, LARGE));
    first.gate = new CountDownLatch(1);
    List<CompletableFuture<Hash>> results = new CopyOnWriteArrayList<>();
    IntStream.range(0, 32).forEach(_ -> results.add(client.submitAsync(NAMESPACE, LARGE)));
    Runnable oneMore = () -> results.add(client.submitAsync(NAMESPACE, payload(0)));

    Thread interrupted = new Thread(oneMore);
    interrupted.start();
    awaitWaiting(interrupted);
    interrupted.interrupt();
    interrupted.join();
    assertFails("interrupted", results.remove(32));

    Thread waiting = new Thread(oneMore);
    waiting.start();
    awaitWaiting(waiting);
    client.close();
    waiting.join();
    assertEquals(33, results.size());
    results.forEach(result -> assertFails("the client was closed", result));
    assertThrows(IllegalStateException.class, oneMore::run);
  }

  @Test
  void aCallbackDoesNotWaitForRoom() {
    HotShotClient client = client(SHORT, first);
    first.gate = new CountDownLatch(1);
    CountDownLatch gate = first.gate;
    CompletableFuture<Hash> last =
        client
            .submitAsync(NAMESPACE, payload(0))
            .thenCompose(_ -> {
              first.gate = new CountDownLatch(1);
              client.submitAsync(NAMESPACE, payload(1));
              return client.submitAsync(NAMESPACE, Bytes.wrap(new byte[32 << 20]));
            });
    gate.countDown();
    assertFails("32 MiB of submissions are pending", last);
  }

  @Test
  void closingEndsThePauseBeforeARetry() throws InterruptedException {
    HotShotClient client = client(LONG, first);
    first.verdict = _ -> 2;
    CompletableFuture<Hash> result = client.submitAsync(NAMESPACE, payload(0));
    paused.await();
    client.close();
    assertFails("the client was closed", result);
  }

  @Test
  void aListenerThatThrowsFailsTheSubmission() {
    first.fails = true;
    HotShotClient client =
        client(SHORT, first)
            .withListener((_, _) -> {
              throw new ArithmeticException();
            });
    CompletableFuture<Hash> result = client.submitAsync(NAMESPACE, payload(0));
    assertInstanceOf(
        ArithmeticException.class,
        assertThrows(CompletionException.class, result::join).getCause());
  }

  @Test
  void reachesAHostWhoseNameIsNoUriHost() {
    URI node = URI.create("http://127.1:" + first.uri().getPort());
    try (HotShotClient client =
        HotShotClient.of(
            chain.genesis(), List.of(node), new ClientTimeouts(LONG, LONG, LONG, LONG, LONG))) {
      assertAccepted(submitAtOnce(client, 1));
    }
  }
}
