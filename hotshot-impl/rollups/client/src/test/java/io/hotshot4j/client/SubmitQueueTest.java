package io.hotshot4j.client;

import static io.hotshot4j.client.SubmitQueue.BATCHES_IN_FLIGHT;
import static io.hotshot4j.client.SubmitQueue.SINGLES_IN_FLIGHT;
import static io.hotshot4j.client.SubmitRoutes.BATCH;
import static io.hotshot4j.client.SubmitRoutes.SINGLE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.support.internal.thread.FutureFailures;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which requests a node gets, with a fake transport and clock. */
class SubmitQueueTest {
  private static final Duration FALLBACK = Duration.ofSeconds(5);

  private record Sent(String route, byte[] body, CompletableFuture<Answer> answer) {
    void reply(int status, byte... bytes) {
      answer.complete(new Answer(status, bytes));
    }

    int count() {
      return ScriptedNode.unframe(body).size();
    }

    void accept() {
      String hash = "\"" + Transaction.of(Bytes.wrap(body)).hash() + "\"";
      reply(200, route.equals(BATCH) ? new byte[count()] : hash.getBytes(StandardCharsets.UTF_8));
    }
  }

  private final Deque<Sent> sent = new ArrayDeque<>();
  private long nanos;
  private final SubmitQueue queue =
      new SubmitQueue(
          new SubmitRoutes((route, body) -> {
            sent.add(new Sent(route, body, new CompletableFuture<>()));
            return sent.getLast().answer();
          }),
          Runnable::run,
          () -> nanos,
          FALLBACK);

  private CompletableFuture<Hash> submit(String text) {
    return queue.submit(Transaction.ofUtf8(text));
  }

  private CompletableFuture<Hash> submitBytes(int length) {
    return queue.submit(Transaction.of(Bytes.wrap(new byte[length])));
  }

  private List<CompletableFuture<Hash>> submitMany(int count) {
    return IntStream.range(0, count).mapToObj(i -> submit("t" + i)).toList();
  }

  private Sent next(String route) {
    assertEquals(route, sent.getFirst().route());
    return sent.remove();
  }

  /** Fills all slots with requests that are not in {@link #sent}, and returns one of them. */
  private Sent occupy() {
    submitMany(BATCHES_IN_FLIGHT);
    assertEquals(BATCHES_IN_FLIGHT, sent.size());
    Sent first = next(BATCH);
    sent.clear();
    return first;
  }

  private static NodeFault fault(CompletableFuture<Hash> result) {
    return (NodeFault)
        FutureFailures.cause(
            assertThrows(CompletionException.class, () -> result.getNow(Hash.ZERO)));
  }

  private static void assertAccepted(String text, CompletableFuture<Hash> result) {
    assertEquals(Transaction.ofUtf8(text).hash(), result.getNow(Hash.ZERO));
  }

  @Test
  void aLoneTransactionIsSentAtOnce() {
    CompletableFuture<Hash> result = submit("ab");
    Sent request = next(BATCH);
    assertEquals("000000026162", HexFormat.of().formatHex(request.body()));
    assertFalse(result.isDone());
    request.accept();
    assertAccepted("ab", result);
  }

  @Test
  void waitingTransactionsShareARequestAndGetTheirOwnResults() {
    Sent first = occupy();
    submit("withdrawn").cancel(true);
    List<CompletableFuture<Hash>> results = submitMany(4);
    assertEquals(0, sent.size());
    first.accept();
    next(BATCH).reply(200, new byte[] {2, 0, 3, 1});
    assertTrue(fault(results.get(0)).isFull());
    assertAccepted("t1", results.get(1));
    assertTrue(fault(results.get(2)).isRefusal());
    assertAccepted("t3", results.get(3));
    assertEquals(0, sent.size());
  }

  @Test
  void batchesStayWithinTheLimits() {
    Sent request = occupy();
    submitMany(4_097);
    int half = (1 << 19) - Integer.BYTES;
    List.of(1 << 20, half, half, half + 1, half).forEach(this::submitBytes);
    for (int expected : List.of(4_096, 1, 1, 2, 1, 1)) {
      request.accept();
      request = next(BATCH);
      assertEquals(expected, request.count());
    }
  }

  @Test
  void anOversizedTransactionDoesNotAffectOthers() {
    Sent first = occupy();
    CompletableFuture<Hash> oversized = submitBytes((1 << 20) + 1);
    submitMany(2);
    first.accept();
    next(SINGLE).reply(413);
    assertTrue(fault(oversized).isRefusal());
    assertEquals(2, next(BATCH).count());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "00", "000000", "0004", "00ff", "7b7d"})
  void noPartOfAMalformedResponseIsBelieved(String hex) {
    Sent first = occupy();
    List<CompletableFuture<Hash>> results = submitMany(2);
    first.accept();
    next(BATCH).reply(200, HexFormat.of().parseHex(hex));
    for (CompletableFuture<Hash> result : results) {
      assertTrue(fault(result).reason().startsWith("the response is malformed"));
      assertFalse(fault(result).isRefusal());
    }
  }

  /** Status 0 stands for a lost connection. */
  @ParameterizedTest
  @ValueSource(ints = {0, 400, 403, 404, 405, 413})
  void aRejectedBatchGoesOneByOneUntilTheNextTry(int status) {
    Sent first = occupy();
    List<CompletableFuture<Hash>> results = submitMany(20);
    first.accept();
    if (status == 0) {
      next(BATCH).answer().completeExceptionally(NodeFault.undelivered("lost"));
    } else {
      next(BATCH).reply(status);
    }
    assertEquals(SINGLES_IN_FLIGHT - (BATCHES_IN_FLIGHT - 1), sent.size());
    for (int i = 0; i < results.size(); i++) {
      next(SINGLE).accept();
      assertAccepted("t" + i, results.get(i));
    }
    nanos += FALLBACK.toNanos() - 1;
    submit("before");
    next(SINGLE).accept();
    nanos++;
    submit("after");
    next(BATCH);
  }

  @ParameterizedTest
  @ValueSource(ints = {401, 429, 503})
  void otherErrorsFailOnlyTheirOwnBatch(int status) {
    CompletableFuture<Hash> result = submit("first");
    submitMany(BATCHES_IN_FLIGHT + 1);
    next(BATCH).reply(status);
    assertEquals(status == 429, fault(result).isFull());
    assertEquals(BATCH, sent.getLast().route());
    assertEquals(2, sent.getLast().count());
  }

  @Test
  void aRefusedSingleSubmissionIsTriedOnceAsABatch() {
    CompletableFuture<Hash> refused = submit("a");
    next(BATCH).reply(404);
    next(SINGLE).reply(400);
    next(BATCH).reply(404);
    assertTrue(fault(refused).isRefusal());
    CompletableFuture<Hash> upgraded = submit("b");
    next(SINGLE).reply(400);
    next(BATCH).accept();
    assertAccepted("b", upgraded);
  }

  @Test
  void aSingleSubmissionIsNotRepeatedAndNeedsItsHash() {
    List<CompletableFuture<Hash>> results = submitMany(2);
    next(BATCH).reply(404);
    next(BATCH).reply(404);
    next(SINGLE).answer().completeExceptionally(NodeFault.undelivered("lost"));
    next(SINGLE).reply(200);
    assertEquals("lost", fault(results.get(0)).reason());
    assertTrue(fault(results.get(1)).reason().startsWith("the node did not acknowledge"));
    assertEquals(0, sent.size());
  }

  @Test
  void aSilentNodeCostsWaitingTransactionsOneTimeout() {
    Sent first = occupy();
    CompletableFuture<Hash> waiting = submit("waiting");
    first.answer().completeExceptionally(NodeFault.silence("timeout"));
    assertEquals("timeout", fault(waiting).reason());
    assertEquals(0, sent.size());
  }
}
