package io.hotshot4j.examples.sequencer.http;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.program.internal.http.AddressRange;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.query.SampleChain;
import java.io.IOException;
import java.net.InetAddress;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Batches, waiting for a decision, and what the routes do when the node is overloaded. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SubmitRoutesTest {
  private static final String SUBMIT = "/v0/submit/submit";
  private static final String BATCH = "/v0/submit/batch";
  private static final String WAIT = "/v0/submit/wait";
  private static final String BINARY = "application/octet-stream";
  private static final String ONE = "{\"namespace\":1,\"payload\":\"YQ==\"}";
  private static final String RUST = "00000100" + "0700000000000000" + "0200000000000000" + "6869";

  private static final int LARGE = 2 << 20;
  private static final long LARGE_PER_CLIENT =
      Math.min(64L << 20, Runtime.getRuntime().maxMemory() / 8) / 2 / (LARGE - 16 * 1024);

  private final ApiFixture api = new ApiFixture();

  @BeforeEach
  void reset() {
    api.node.reset();
  }

  @AfterAll
  void close() {
    api.close();
  }

  @Test
  void aBatchHasAResultForEachTransactionInBothForms() throws Exception {
    List<Transaction> batch =
        IntStream.range(0, 4).mapToObj(i -> SampleChain.transaction(i, "a")).toList();
    api.node.pool = each -> SubmitResult.values()[batch.indexOf(each)];
    String json = "[%s,%s,\n%s, %s]".formatted(object(0), object(1), object(2), object(3));
    for (HttpResponse<byte[]> response :
        List.of(
            api.post(BATCH, json),
            api.post("/submit/batch/", "\uFEFF" + json),
            api.send(binary("/v1/submit/batch", framed(batch))))) {
      JsonNode results = new ObjectMapper().readTree(response.body()).path("results");
      assertEquals(
          List.of("accepted", "duplicate", "pool_full", "too_large"),
          results.findValuesAsString("status"));
      assertEquals(
          batch.stream().map(each -> each.hash().toString()).toList(),
          results.findValuesAsString("hash"));
    }
    HttpResponse<byte[]> codes = api.send(binary(BATCH, framed(batch)).header("Accept", BINARY));
    assertArrayEquals(new byte[] {0, 1, 2, 3}, codes.body());
    assertEquals(BINARY, codes.headers().firstValue("Content-Type").orElse(""));
    assertEquals("no-store", codes.headers().firstValue("Cache-Control").orElse(""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "[] | malformed_batch | empty",
        "ONE | malformed_json | expected an array",
        "[ONE | malformed_json | end of input",
        "[ONE,] | malformed_json | syntax error",
        "[ONE] 1 | malformed_json | after the array",
        "[ONE,[ONE]] | malformed_json | index 1",
        "[ONE,{\"namespace\":01,\"payload\":\"\"}] | malformed_json | syntax error",
        "[ONE,{\"namespace\":1}] | missing_field | index 1",
        "[ONE,ONE,{\"namespace\":1,\"payload\":\"YQ==YQ==\"}] | invalid_field | index 2",
      })
  void nothingOfAMalformedJsonBatchIsSubmitted(String body, String code, String what)
      throws Exception {
    String message = api.error(400, code, api.post(BATCH, body.replace("ONE", ONE)));
    assertTrue(message.contains(what), message);
    assertEquals(List.of(), api.node.submitted);
  }

  @ParameterizedTest
  @ValueSource(strings = {"00", "0000000700000000000000", "000000090000000000000000", "ffffffff00"})
  void nothingOfAMalformedBinaryBatchIsSubmitted(String rest) throws Exception {
    byte[] body = HexFormat.of().parseHex("000000080000000000000001" + rest);
    String message = api.error(400, "malformed_batch", api.send(binary(BATCH, body)));
    assertTrue(message.contains("index 1"), message);
    assertEquals(List.of(), api.node.submitted);
  }

  @Test
  void aBatchMayReachItsLimitsButNotExceedThem() throws Exception {
    List<Transaction> full =
        Collections.nCopies(4096, SampleChain.transaction(1, "x".repeat(1012)));
    assertEquals(200, api.send(binary(BATCH, framed(full))).statusCode());
    String most = "[" + String.join(",", Collections.nCopies(4096, ONE));
    assertEquals(200, api.post(BATCH, most + "]").statusCode());
    assertEquals(2 * 4096, api.node.submitted.size());
    api.node.reset();
    api.error(413, "too_large", api.post(BATCH, most + "," + ONE + "]"));
    api.error(413, "too_large", api.post(BATCH, " ".repeat((6 << 20) + 1)));
    api.error(413, "too_large", api.send(binary(BATCH, new byte[(4 << 20) + 1])));
    byte[] many = framed(Collections.nCopies(4097, SampleChain.transaction(1, "")));
    api.error(413, "too_large", api.send(binary(BATCH, many)));
    assertEquals(List.of(), api.node.submitted);
  }

  @ParameterizedTest
  @ValueSource(strings = {SUBMIT, BATCH, WAIT})
  void aFullPoolAndABacklogAskTheClientToComeBack(String route) throws Exception {
    String body = route.equals(BATCH) ? "[" + ONE + "," + ONE + "]" : ONE;
    api.node.backlogged = true;
    assertTrue(comeBack(api.post(route, body)).contains("query database"));
    assertEquals(List.of(), api.node.submitted);
    api.node.backlogged = false;
    api.node.result = SubmitResult.POOL_FULL;
    assertTrue(comeBack(api.post(route, body)).contains("pool is full"));
  }

  private String comeBack(HttpResponse<byte[]> response) throws IOException {
    assertEquals("1", response.headers().firstValue("Retry-After").orElse(""));
    return api.error(429, "pool_full", response);
  }

  @Test
  void theBinaryFormOfEspressoIsRefusedExceptInABatch() throws Exception {
    byte[] rust = HexFormat.of().parseHex(RUST);
    for (String route : List.of(SUBMIT, "/v1/submit/submit", "/api/submit", WAIT)) {
      String message = api.error(400, "espresso_format", api.send(binary(route, rust)));
      assertTrue(message.contains("/espresso/v0/submit/submit"), message);
    }
    assertEquals(List.of(), api.node.submitted);
    List<Transaction> meant = List.of(Transaction.of(Bytes.wrap(rust)));
    assertEquals(200, api.send(binary(BATCH, framed(meant))).statusCode());
    assertEquals(meant, api.node.submitted);
    for (String similar : List.of(RUST + "00", "00000000" + RUST.substring(8))) {
      assertEquals(200, api.send(binary(SUBMIT, HexFormat.of().parseHex(similar))).statusCode());
    }
  }

  /** The client may have 16 requests in the thread pool, and 32 MiB of bodies. */
  @Test
  void bodiesThatAreOnlyAnnouncedTakeNeitherThreadsNorMemory() throws Exception {
    List<RawClient> silent = new ArrayList<>();
    try {
      for (int i = 0; i < 40; i++) {
        silent.add(
            new RawClient(api.port()).send(head(BATCH, 6 << 20, "Expect: 100-continue\r\n")));
        assertEquals(100, silent.get(i).status());
        silent.get(i).send("[");
      }
      assertEquals(200, api.post(BATCH, "[" + ONE + " ".repeat(5 << 20) + "]").statusCode());
    } finally {
      for (RawClient each : silent) {
        each.close();
      }
    }
  }

  @Test
  void theMemoryForBodiesIsLimitedForEachClientAndComesBack() throws Exception {
    Semaphore arrived = new Semaphore(0);
    CompletableFuture<SubmitResult> held = new CompletableFuture<>();
    api.node.pool =
        each -> {
          if (!each.equals(SampleChain.transaction(77, "a"))) {
            return SubmitResult.ACCEPTED;
          }
          arrived.release();
          return held.join();
        };
    String request = head(SUBMIT, LARGE, "") + padded(77);
    List<RawClient> waiting = new ArrayList<>();
    try (RawClient same = new RawClient(api.port(), "127.0.0.4")) {
      while (waiting.size() < LARGE_PER_CLIENT) {
        waiting.add(new RawClient(api.port(), "127.0.0.4").send(request));
        assertTrue(arrived.tryAcquire(20, TimeUnit.SECONDS));
      }
      assertEquals(429, same.send(request).status());
      assertEquals(200, same.send(head(SUBMIT, ONE.length(), "") + ONE).status(), "a small one");
      assertEquals(200, api.post(SUBMIT, padded(78)).statusCode(), "another client");
      held.complete(SubmitResult.ACCEPTED);
      for (RawClient each : waiting) {
        assertEquals(200, each.status());
      }
      assertEquals(200, same.send(request).status());
    } finally {
      held.complete(SubmitResult.ACCEPTED);
      for (RawClient each : waiting) {
        each.close();
      }
    }
  }

  @Test
  void aRequestThatWaitsHoldsNoMemory() throws Exception {
    Semaphore arrived = arrivals();
    for (int i = 0; i <= LARGE_PER_CLIENT; i++) {
      try (RawClient client = new RawClient(api.port(), "127.0.0.5")) {
        client.send(head(WAIT, LARGE, "") + padded(79));
        assertTrue(arrived.tryAcquire(20, TimeUnit.SECONDS), "request " + i);
      }
    }
    api.decide(api.chain.next(SampleChain.transaction(79, "a")));
  }

  private static String padded(int namespace) {
    return object(namespace) + " ".repeat(LARGE - object(namespace).length());
  }

  @Test
  void waitingEndsWithTheHeightAndARepeatSubmitsNothing() throws Exception {
    Semaphore arrived = arrivals();
    Transaction awaited = SampleChain.transaction(5, "a");
    try (RawClient client = new RawClient(api.port())) {
      client.send(head(WAIT, object(5).length(), "Connection: close\r\n") + object(5));
      assertTrue(arrived.tryAcquire(20, TimeUnit.SECONDS));
      api.decide(api.chain.next(SampleChain.transaction(4, "before")));
      api.decide(api.chain.next(SampleChain.transaction(4, "beside"), awaited));
      String expected =
          "{\"hash\":\"%s\",\"block_height\":%s,\"index\":1}"
              .formatted(awaited.hash(), api.database.reader().height());
      assertTrue(client.head().startsWith("HTTP/1.1 200"));
      assertEquals(expected, client.rest());
      byte[] again = api.send(binary(WAIT, awaited.bytes().toByteArray())).body();
      assertEquals(expected, new String(again, StandardCharsets.UTF_8));
      assertEquals(List.of(awaited), api.node.submitted);
    }
  }

  @Test
  void waitingEndsWithAnErrorThatSaysWhatToDo() throws Exception {
    String message = api.error(504, "not_decided", api.post(WAIT + "?timeout=0.001", ONE));
    assertTrue(
        message.contains(SampleChain.transaction(1, "a").hash() + " decided within 0.001 s"));
    for (String query : List.of("timeout=0", "timeout=301", "timeout=-1", "timeout=", "wait=1")) {
      assertTrue(
          api.error(400, "invalid_query", api.post(WAIT + "?" + query, ONE)).contains("300"));
    }
    api.node.running = false;
    api.error(503, "not_running", api.post(WAIT, ONE));
  }

  @Test
  void waitersAreLimitedAndAreToldOfAShutdown() throws Exception {
    Waiters waiters = new Waiters(api.database.reader(), api.node, 4);
    CompletableFuture<?> first = await(waiters, 1, "first");
    CompletableFuture<?> second = await(waiters, 1, "second");
    assertEquals(429, assertThrows(ApiError.class, () -> await(waiters, 1, "a")).body().status());
    CompletableFuture<?> third = await(waiters, 2, "second");
    CompletableFuture<?> fourth = await(waiters, 2, "fourth");
    assertEquals(429, assertThrows(ApiError.class, () -> await(waiters, 3, "a")).body().status());
    fourth.cancel(false);
    CompletableFuture<?> fifth = await(waiters, 3, "fifth");
    api.decide(api.chain.next(SampleChain.transaction(9, "second")));
    assertEquals(second.get(20, TimeUnit.SECONDS), third.get(20, TimeUnit.SECONDS));
    waiters.close();
    for (CompletableFuture<?> left : List.of(first, fifth)) {
      Throwable refusal = assertThrows(CompletionException.class, left::join).getCause();
      assertTrue(refusal instanceof ApiError error && error.body().code().equals("not_running"));
    }
  }

  private static CompletableFuture<?> await(Waiters waiters, int client, String payload)
      throws IOException {
    InetAddress address = InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) client});
    return waiters.await(
        AddressRange.ofClient(address),
        SampleChain.transaction(9, payload),
        Duration.ofSeconds(60),
        _ -> CompletableFuture.completedFuture(SubmitResult.ACCEPTED));
  }

  @Test
  void aBugCostsOneRequest() throws Exception {
    api.node.pool =
        _ -> {
          throw new StackOverflowError("expected by this test");
        };
    api.error(500, "internal", api.post(SUBMIT, ONE));
    api.node.reset();
    assertEquals(200, api.post(SUBMIT, ONE).statusCode());
  }

  @ParameterizedTest
  @CsvSource({SUBMIT + ",2", BATCH + ",128"})
  void smallSubmissionsAreNotHandedToAnotherThreadExceptToTakeTurns(String route, int handed)
      throws Exception {
    String body = route.equals(BATCH) ? "[" + ONE + "]" : ONE;
    List<Boolean> inline = Collections.synchronizedList(new ArrayList<>());
    api.node.pool =
        _ -> {
          inline.add(
              Arrays.stream(new Throwable().getStackTrace())
                  .anyMatch(frame -> frame.getMethodName().equals("onFillable")));
          return SubmitResult.ACCEPTED;
        };
    try (RawClient client = new RawClient(api.port())) {
      client.send((head(route, body.length(), "") + body).repeat(128));
      for (int i = 0; i < 128; i++) {
        assertEquals(200, client.status());
      }
    }
    assertEquals(handed, Collections.frequency(inline, false), "handed to the pool");
  }

  private Semaphore arrivals() {
    Semaphore arrived = new Semaphore(0);
    api.node.pool =
        _ -> {
          arrived.release();
          return SubmitResult.ACCEPTED;
        };
    return arrived;
  }

  private static String head(String route, int length, String more) {
    return "POST %s HTTP/1.1\r\nHost: localhost\r\n%sContent-Length: %s\r\n\r\n"
        .formatted(route, more, length);
  }

  private static String object(int namespace) {
    return ONE.replace("1", String.valueOf(namespace));
  }

  private HttpRequest.Builder binary(String route, byte[] body) {
    return api.request(route).header("Content-Type", BINARY).POST(BodyPublishers.ofByteArray(body));
  }

  private static byte[] framed(List<Transaction> batch) {
    ByteBuffer body =
        ByteBuffer.allocate(batch.stream().mapToInt(each -> 4 + each.bytes().length()).sum());
    batch.forEach(each -> each.bytes().putInto(body.putInt(each.bytes().length())));
    return body.array();
  }
}
