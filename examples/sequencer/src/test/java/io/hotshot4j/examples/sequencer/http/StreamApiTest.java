package io.hotshot4j.examples.sequencer.http;

import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.query.Retention;
import io.hotshot4j.query.SampleChain;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class StreamApiTest {
  private static final String BASE = "/v0/availability/";

  private final ApiFixture api = new ApiFixture();

  @BeforeEach
  void decide() {
    api.decide(api.chain.next(transaction(1, "a"), transaction(2, "b")));
    api.decide(api.chain.next());
  }

  @AfterEach
  void close() {
    api.close();
  }

  @ParameterizedTest
  @CsvSource({
    "leaves/, leaf/, ''",
    "headers/, header/, ''",
    "blocks/, block/, ''",
    "payloads/, payload/, ''",
    "namespace/2/, block/, /namespace/2"
  })
  void sendsWhatIsThereAndThenWhatComes(String stream, String route, String rest) throws Exception {
    try (StreamClient client = new StreamClient(api, stream + 0)) {
      for (int height = 0; height < 5; height++) {
        if (height > 2) {
          assertFalse(client.hasMore());
          api.decide(api.chain.next(transaction(2, "c" + height)));
        }
        assertEquals(api.get(BASE + route + height + rest), client.json());
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "leaves/, leaf/, ''",
    "blocks/, block/, ''",
    "payloads/, payload/, ''",
    "namespace/2/, block/, /namespace/2"
  })
  void sendsBytesIfAsked(String stream, String route, String rest) throws Exception {
    try (StreamClient client = new StreamClient(api, stream + "1?binary=true")) {
      for (int height = 1; height < 3; height++) {
        HttpResponse<byte[]> answer =
            api.send(
                api.request(BASE + route + height + rest)
                    .header("Accept", "application/octet-stream"));
        assertEquals(200, answer.statusCode());
        assertArrayEquals(answer.body(), client.bytes());
      }
    }
  }

  /** More than fit into one turn, for readers who begin at different heights. */
  @Test
  @Tag("slow")
  void everyReaderGetsEachHeightOnceAndInOrder() throws Exception {
    int blocks = 3 * StreamHub.TURN_MESSAGES;
    List<StreamClient> clients = new ArrayList<>();
    for (int from = 0; from < 8; from++) {
      clients.add(new StreamClient(api, "headers/" + 5 * from));
    }
    for (int height = 3; height <= blocks; height++) {
      api.decide(api.chain.next());
    }
    for (int from = 0; from < 8; from++) {
      try (StreamClient client = clients.get(from)) {
        for (int height = 5 * from; height <= blocks; height++) {
          assertEquals(height, client.json().path("height").intValue());
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "leaves/x, 4400, invalid_number",
    "leaves/-1, 4400, invalid_number",
    "namespace/18446744073709551616/0, 4400, invalid_number",
    "leaves/1?binary=yes, 4400, invalid_field",
    "headers/1?binary=true, 4400, invalid_field"
  })
  void h11_brokenParametersEndTheStreamWithWords(String path, int code, String word)
      throws Exception {
    try (StreamClient client = new StreamClient(api, path)) {
      String reason = client.end(code);
      assertTrue(reason.startsWith(word + ": "), reason);
    }
  }

  @Test
  void whatIsForgottenIsSaidToBe() throws Exception {
    api.database.housekeeping().retain(Retention.ofBlocks(5));
    for (int height = 3; height <= 64; height++) {
      api.decide(api.chain.next());
    }
    api.decide(api.chain.next());
    assertTrue(api.database.oldest() > 2);
    try (StreamClient client = new StreamClient(api, "leaves/2")) {
      String reason = client.end(4404);
      assertTrue(reason.startsWith("pruned: block 2 has been pruned"), reason);
    }
  }

  @Test
  void h11_pagesOfOtherOriginsDoNotRead() throws Exception {
    try (StreamClient foreign =
            new StreamClient(api, "leaves/0", "Origin", "http://elsewhere.example");
        StreamClient own =
            new StreamClient(api, "leaves/0", "Origin", "http://127.0.0.1:" + api.port())) {
      assertTrue(foreign.end(4403).startsWith("foreign_page: "));
      assertEquals(0, own.json().at("/leaf/height").intValue(0));
    }
  }

  /** As many as one client may have; when they have left, others get in. */
  @Test
  @Tag("slow")
  void h13_whoWaitsForAFutureBlockAndLeavesMakesRoom() throws Exception {
    List<StreamClient> waiting = new ArrayList<>();
    List<RawClient> idle = new ArrayList<>();
    try {
      for (int i = 0; i < Streams.QUOTA.perClient(); i++) {
        waiting.add(new StreamClient(api, "leaves/1000").admitted());
      }
      try (StreamClient oneMore = new StreamClient(api, "leaves/0")) {
        assertTrue(oneMore.end(4429).startsWith("too_many_streams: "));
      }
      assertEquals(200, api.send(api.request("/healthz")).statusCode());
      // More connections than one client may have: those that are idle make room, not the streams.
      while (idle.size() + waiting.size() < ApiFixture.CONNECTIONS.perClient() + 14) {
        idle.add(new RawClient(api.port()));
      }
      // On a new connection, because the one of the last request is among those that make room.
      try (RawClient probe = new RawClient(api.port())) {
        assertEquals(200, probe.send("GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n").status());
      }
      waiting.forEach(stream -> assertFalse(stream.hasMore()));
    } finally {
      for (RawClient each : idle) {
        each.close();
      }
      waiting.forEach(StreamClient::close);
    }
    boolean isServed = false;
    for (int i = 0; i < 1000 && !isServed; i++) {
      try (StreamClient later = new StreamClient(api, "leaves/0")) {
        isServed = later.event() instanceof String;
      }
    }
    assertTrue(isServed);
  }

  @Test
  void h11_whoSendsALotIsSentAway() throws Exception {
    try (StreamClient client = new StreamClient(api, "leaves/1000")) {
      client.send("x".repeat(100));
      client.send("x".repeat(2000));
      client.end(1009);
    }
  }

  /** What is shared by many would be compressed for each. */
  @Test
  void messagesAreNotCompressed() throws Exception {
    try (RawClient client = new RawClient(api.port())) {
      client.send(
          "GET /v0/availability/stream/leaves/0 HTTP/1.1\r\nHost: localhost\r\n"
              + "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
              + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n"
              + "Sec-WebSocket-Extensions: permessage-deflate\r\n\r\n");
      String head = client.head();
      assertTrue(head.startsWith("HTTP/1.1 101 "), head);
      assertFalse(head.toLowerCase(Locale.ROOT).contains("sec-websocket-extensions"), head);
      assertFalse(head.toLowerCase(Locale.ROOT).contains("set-cookie"), head);
    }
  }

  @Test
  void whoAsksWithoutAWebSocketIsToldSo() throws Exception {
    String message =
        api.error(426, "not_a_websocket", api.send(api.request(BASE + "stream/leaves/0")));
    assertTrue(message.contains("WebSocket"), message);
  }

  @Test
  void aPayloadThatIsMissingIsWaitedFor() throws Exception {
    try (ApiFixture dispersed = new ApiFixture(SampleChain.DISPERSED);
        ApiFixture without = new ApiFixture(SampleChain.DISPERSED, false)) {
      DecidedBlock block = dispersed.chain.next(transaction(1, "a"));
      for (ApiFixture each : List.of(dispersed, without)) {
        each.database.addHeader(block.block(), block.proof()).toCompletableFuture().join();
      }
      try (StreamClient leaves = new StreamClient(dispersed, "leaves/1");
          StreamClient blocks = new StreamClient(dispersed, "blocks/1");
          StreamClient never = new StreamClient(without, "blocks/1")) {
        assertEquals(1, leaves.json().at("/leaf/height").intValue());
        assertTrue(never.end(4404).startsWith("missing_payload: "));
        assertFalse(blocks.hasMore());
        dispersed.database.addPayload(1, block.payload()).toCompletableFuture().join();
        JsonNode answer = blocks.json();
        assertEquals(dispersed.get(BASE + "block/1"), answer);
      }
    }
  }

  @Test
  void closingTheServerEndsStreams() throws Exception {
    ApiFixture closed = new ApiFixture();
    try (StreamClient client = new StreamClient(closed, "leaves/0")) {
      assertEquals(0, client.json().at("/leaf/height").intValue(0));
      closed.close();
      assertEquals("the node is shutting down", client.end(1001));
    }
  }
}
