package io.hotshot4j.engine.internal.relay;

import static io.hotshot4j.engine.Expect.assertFails;
import static io.hotshot4j.engine.internal.relay.RelayQueueTest.hashed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeRemovedException;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.engine.Expect;
import io.hotshot4j.engine.scripted.Answer;
import io.hotshot4j.engine.scripted.Hook;
import io.hotshot4j.engine.scripted.ScriptedClient;
import io.hotshot4j.engine.scripted.Transactions;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The relay and its view of the client's pool. The test runs every poll and sets the clock. */
class RelayTest {
  private static final Bytes A = Transactions.transfer(1);
  private static final Bytes B = Transactions.transfer(2);
  private static final Bytes C = Transactions.transfer(3);

  private final ScriptedClient client = ScriptedClient.start();
  private final Http http = new Http("relay-test", JsonRpc.MAX_RESPONSE_BYTES);
  private final JsonRpc rpc = new JsonRpc(http, client.ethUrl(), Duration.ofMinutes(1));
  private final AtomicLong nanos = new AtomicLong();
  private final ManualThread thread = new ManualThread();
  private final Relay relay = new Relay(rpc, thread, nanos::get, Duration.ofSeconds(1));
  private final List<Bytes> taken = new ArrayList<>();
  private SubmitResult answer = SubmitResult.ACCEPTED;
  private boolean leads = true;
  private boolean isRemoved;

  private static final class ManualThread extends ScheduledThreadPoolExecutor {
    final List<Runnable> tasks = new ArrayList<>();
    Runnable poll = () -> {};

    ManualThread() {
      super(0);
    }

    @Override
    public void execute(Runnable task) {
      tasks.add(task);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(
        Runnable task, long first, long delay, TimeUnit unit) {
      poll = task;
      return schedule(() -> {}, 0, unit);
    }

    void runTasks() {
      while (!tasks.isEmpty()) {
        tasks.removeFirst().run();
      }
    }
  }

  RelayTest() {
    relay.start(this::submit, () -> leads);
  }

  private CompletionStage<SubmitResult> submit(Bytes raw) {
    if (isRemoved) {
      return CompletableFuture.<SubmitResult>failedStage(new NodeRemovedException("removed"))
          .thenApply(result -> result);
    }
    if (answer == SubmitResult.ACCEPTED) {
      taken.add(raw);
    }
    return CompletableFuture.completedFuture(answer);
  }

  @AfterEach
  void close() {
    thread.shutdownNow();
    http.close();
    client.close();
  }

  /** Polls once in each of so many seconds. */
  private void poll(int seconds) {
    for (int i = 0; i < seconds; i++) {
      nanos.addAndGet(1_000_000_000);
      thread.poll.run();
    }
  }

  private static Hook error(String message) {
    return (call, _) -> Answer.error(call, -32000, message);
  }

  private void disable(String method) {
    client.always(
        call -> call.is(method), (call, _) -> Answer.error(call, -32601, "no such method"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void oldAndNewTransactionsReachTheNodeOnceAndForwardedOnesDoNotReturn(boolean hasFilters) {
    if (!hasFilters) {
      disable("Filter");
    }
    client.send(A);
    poll(1);
    client.send(Transactions.withBlob(9, Hash.ZERO));
    client.send(B);
    relay.offer(hashed(C));
    thread.runTasks();
    poll(2);

    assertEquals(List.of(A, B), taken);
    assertEquals(2, relay.relayed());
    assertTrue(client.pool().contains(C));
    assertEquals(hasFilters ? 1 : 3, client.log("txpool_content").size());
  }

  @Test
  void aForcedTransactionIsSentUntilTheClientAnswers() {
    client.always(call -> call.is("eth_sendRawTransaction"), (_, _) -> Answer.http(502, ""));
    relay.force(hashed(A));
    relay.force(hashed(B)); // It falls into the pause after the first failure.
    thread.runTasks();
    client.send(C);
    poll(12);
    assertEquals(List.of(C), client.pool());
    assertEquals(List.of(C), taken);

    client.clearHooks();
    poll(5);
    assertEquals(Set.of(A, B, C), Set.copyOf(client.pool()));
    int calls = client.log("eth_sendRawTransaction").size();
    poll(20);
    assertEquals(calls, client.log("eth_sendRawTransaction").size());
  }

  @Test
  void aForcedTransactionThatTheClientRejectsIsNotSentAgain() {
    client.always(call -> call.is("eth_sendRawTransaction"), error("nonce too low"));
    relay.force(hashed(A));
    thread.runTasks();
    poll(20);
    assertEquals(1, client.log("eth_sendRawTransaction").size());
  }

  @Test
  void whatARemovedNodeRefusesIsRelayedOnceItsKeyIsNamedAgain() {
    isRemoved = true;
    client.send(A);
    poll(10);
    isRemoved = false;
    poll(10);

    assertEquals(List.of(A), taken);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anObserverOffersAnExpiredTransactionAgainWhileItsClientHasIt(boolean isMember) {
    leads = isMember;
    client.send(A);
    poll(61);
    assertEquals(List.of(A), taken);

    assertTrue(relay.expire(RawTransactions.hash(A)));
    poll(15);

    assertEquals(isMember ? List.of(A) : List.of(A, A), taken);
  }

  @Test
  void anObserverWarnsOnceAMinuteOfWhatItCannotRelay() {
    leads = false;
    answer = SubmitResult.TOO_LARGE;
    PrintStream original = System.err;
    var log = new ByteArrayOutputStream();
    System.setErr(new PrintStream(log, true, UTF_8));
    try {
      client.send(Transactions.withBlob(9, Hash.ZERO));
      client.send(A);
      poll(1);
      thread.runTasks();
      poll(60);
      client.send(B);
      poll(1);
      thread.runTasks();
    } finally {
      System.setErr(original);
    }

    List<String> lines =
        log.toString(UTF_8).lines().filter(line -> line.contains("observer cannot relay")).toList();
    assertEquals(2, lines.size(), lines::toString);
    Expect.assertContains("type 3", lines.get(0));
    Expect.assertContains(Transactions.hash(B) + " (and 1 since", lines.get(1));
    Expect.assertContains("too large", lines.get(1));
    assertEquals(0, relay.relayed());
  }

  @Test
  void aFilterIsEnough() {
    disable("txpool");
    poll(1);
    client.send(A);
    poll(1);

    assertEquals(List.of(A), taken);
  }

  @Test
  void besusPoolIsListedByHash() {
    disable("txpool_content");
    var listed = Transactions.toJson(A).arrayNode();
    listed.addObject().put("hash", client.send(A).toString());
    client.once("txpool_besuTransactions", (call, _) -> Answer.result(call, listed));
    poll(2);

    assertEquals(List.of(A), taken);
  }

  @Test
  void aClientWithNeitherMethodIsReported() {
    disable("txpool");
    disable("Filter");
    var receiver =
        new ClientPool.Receiver() {
          @Override
          public boolean knows(Hash hash) {
            return false;
          }

          @Override
          public void accept(Hash hash, Bytes raw) {}

          @Override
          public void skip(Hash hash, String reason) {}
        };

    assertFails(RpcException.class, "offers neither", () -> new ClientPool(rpc).poll(receiver));
  }

  @ParameterizedTest
  @CsvSource({
    "getFilterChanges, true",
    "getFilterChanges, false",
    "getTransactionByHash, true",
    "getTransactionByHash, false"
  })
  void aFailedCallLosesNoTransaction(String method, boolean isAnswered) {
    poll(1);
    client.send(A);
    client.once(
        method,
        (call, usual) -> {
          usual.get();
          return isAnswered ? Answer.error(call, -32000, "not found") : Answer.none();
        });
    poll(2);
    client.send(B);
    poll(1);

    assertEquals(List.of(A, B), taken);
  }

  @Test
  void aTransactionThatHasLeftThePoolIsSkipped() {
    poll(1);
    List.of(A, B, C).forEach(client::send);
    client.once("ByHash", (call, _) -> Answer.result(call, Transactions.toJson(A).nullNode()));
    client.once(
        "ByHash",
        (call, _) -> Answer.result(call, Transactions.toJson(B).put("blockNumber", "0x1")));
    poll(1);

    assertEquals(List.of(C), taken);
  }

  @Test
  void whatAFullNodeRefusedIsListedAgainEveryFiveSeconds() {
    answer = SubmitResult.POOL_FULL;
    client.send(A);
    poll(2);
    answer = SubmitResult.ACCEPTED;
    poll(4);
    assertEquals(List.of(), taken);

    poll(1);

    assertEquals(List.of(A), taken);
    assertEquals(1, relay.relayed());
  }

  @Test
  void listingThePoolAgainKeepsTheFilterAndWhatItHasCollected() {
    disable("txpool");
    poll(1);
    client.send(A);
    client.once("ByHash", error("indexing is in progress"));
    poll(1);
    client.send(B);
    poll(2);

    assertTrue(taken.contains(B));
    assertEquals(1, client.log("newPendingTransactionFilter").size());
  }

  @Test
  void aBlocksTransactionsGoFirstAndARejectedOneDoesNotStopTheRest() {
    relay.offer(hashed(A));
    CompletableFuture<Void> sent = relay.offerAll(List.of(hashed(B), hashed(C)));
    client.once("sendRaw", error("nonce too low"));
    assertFalse(sent.isDone());

    thread.runTasks();

    assertTrue(sent.isDone());
    assertEquals(List.of(C, A), client.pool());
  }

  @Test
  void anUnreachableClientCostsOneCallAndGetsTheTransactionsForTheNextBlock() {
    client.once("sendRaw", (_, _) -> Answer.none());
    CompletableFuture<Void> sent = relay.offerAll(List.of(hashed(A), hashed(B)));
    thread.runTasks();
    assertTrue(sent.isDone());
    assertEquals(1, client.log("sendRaw").size());

    poll(1);
    relay.offerAll(List.of(hashed(A), hashed(B)));
    thread.runTasks();

    assertEquals(List.of(A, B), client.pool());
  }
}
