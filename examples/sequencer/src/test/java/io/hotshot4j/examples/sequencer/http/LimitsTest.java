package io.hotshot4j.examples.sequencer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.program.internal.http.HttpBounds;
import io.hotshot4j.query.SampleChain;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With several limits reached at once, every request gets a response and streams stay open. */
@Tag("slow")
class LimitsTest {
  private static final String ONE = "{\"namespace\":1,\"payload\":\"YQ==\"}";
  private static final String WAIT = post("/v0/submit/wait?timeout=300") + ONE;
  private static final String SUBMIT = post("/v0/submit/submit") + ONE;
  private static final String READ = "GET /version HTTP/1.1\r\nHost: localhost\r\n\r\n";

  private final ApiFixture api = new ApiFixture();
  private final List<RawClient> clients = new ArrayList<>();

  @AfterEach
  void close() throws IOException {
    for (RawClient client : clients) {
      client.close();
    }
    api.close();
  }

  private static String post(String route) {
    return "POST %s HTTP/1.1\r\nHost: localhost\r\nContent-Length: %s\r\n\r\n"
        .formatted(route, ONE.length());
  }

  private RawClient client(int number) throws IOException {
    RawClient client = new RawClient(api.port(), "127.0.0." + number);
    clients.add(client);
    return client;
  }

  private static void assertRefused(int status, RawClient client) throws IOException {
    String head = client.head();
    assertTrue(head.startsWith("HTTP/1.1 " + status) && head.contains("Retry-After: 1"), head);
  }

  @Test
  void waitersPushOutNeitherEachOtherNorStreamsNorRequests() throws Exception {
    Semaphore arrived = new Semaphore(0);
    api.node.pool =
        _ -> {
          arrived.release();
          return SubmitResult.ACCEPTED;
        };
    try (StreamClient stream = new StreamClient(api, "leaves/1000").admitted()) {
      List<RawClient> waiting = new ArrayList<>();
      for (int client : List.of(2, 3)) {
        for (int i = 0; i < Waiters.MAX_WAITERS / 2; i++) {
          waiting.add(client(client).send(WAIT));
          assertTrue(arrived.tryAcquire(30, TimeUnit.SECONDS));
        }
        assertRefused(429, client(client).send(WAIT));
      }
      assertRefused(429, client(4).send(WAIT));
      assertEquals(200, client(2).send(SUBMIT).status());
      assertEquals(200, client(2).send(READ).status());

      // More than all clients may have, and more than the second may have.
      RawClient oldest = client(2);
      for (int i = Waiters.MAX_WAITERS; i < ApiFixture.CONNECTIONS.total() + 100; i++) {
        client(2 + i % 2);
      }
      assertRefused(429, oldest);
      assertEquals(200, client(2).send(READ).status());

      assertFalse(stream.hasMore());
      api.decide(api.chain.next(SampleChain.transaction(1, "a")));
      for (RawClient each : waiting) {
        assertEquals(200, each.status());
      }
    }
  }

  @Test
  void submissionsBeyondTheirQuotaAreRefusedAndReadsAreNot() throws Exception {
    List<RawClient> sending = new ArrayList<>();
    int perClient = HttpBounds.POSTS.perClient();
    api.node.holdsSubmissions();
    for (int i = 0; i < HttpBounds.POSTS.total(); i++) {
      sending.add(client(2 + i / perClient).send(SUBMIT));
    }
    assertTrue(api.node.held.tryAcquire(sending.size(), 30, TimeUnit.SECONDS));
    assertRefused(429, client(2).send(SUBMIT));
    assertRefused(503, client(100).send(SUBMIT));
    assertEquals(200, client(2).send(READ).status());
    api.node.stored.complete(true);
    for (RawClient each : sending) {
      assertEquals(200, each.status());
    }
    assertEquals(200, client(2).send(SUBMIT).status());
  }
}
