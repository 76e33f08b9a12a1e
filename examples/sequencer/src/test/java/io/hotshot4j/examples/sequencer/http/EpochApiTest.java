package io.hotshot4j.examples.sequencer.http;

import static io.hotshot4j.query.SampleChain.keys;
import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.NamespaceStream;
import io.hotshot4j.client.TransactionStatus;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.query.SampleChain;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tools.jackson.databind.JsonNode;

/** The founders hand over to keys 3 to 7 at height 2, and those to keys 4 to 7 at height 4. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EpochApiTest {
  private final ApiFixture api = new ApiFixture();

  @BeforeAll
  void decide() {
    api.decide(api.chain.next(transaction(1, "a")));
    api.decide(api.chain.ending(keys(3, 8), transaction(1, "b")));
    api.decide(api.chain.next(transaction(1, "c")));
    api.decide(api.chain.ending(keys(4, 8)));
    api.decide(api.chain.next(transaction(1, "d")));
  }

  @AfterEach
  void reset() {
    api.node.reset();
    api.node.change = Optional.empty();
  }

  @AfterAll
  void close() {
    api.close();
  }

  private static String key(int number) {
    return "0x" + Ed25519.insecureKeyPair(number).publicKey();
  }

  private Checkpoint checkpoint(long epoch) {
    return Checkpoint.of(api.chain.epochs().end(new Epoch(epoch)).orElseThrow());
  }

  private String firstMember(String path) throws Exception {
    return api.get("/v0/" + path).at("/0/stake_table_entry/stake_key").stringValue(null);
  }

  @Test
  void stakeTablesAndProposersAreThoseOfTheEpoch() throws Exception {
    assertEquals(key(4), firstMember("node/stake-table/current"));
    assertEquals(key(0), firstMember("node/stake-table/1"));
    assertEquals(key(3), firstMember("node/stake-table/2"));
    assertEquals(key(0), firstMember("availability/stake-table/2"));
    assertEquals(key(3), firstMember("availability/stake-table/3"));
    api.error(404, "unknown_epoch", api.send(api.request("/v0/node/stake-table/4")));
    assertEquals(key(6), api.get("/v0/availability/header/3").at("/proposer/key").stringValue());
    assertEquals(
        key(5),
        api.get("/v0/explorer/blocks/latest/1")
            .at("/block_summaries/0/proposer/key")
            .stringValue());
  }

  @Test
  void onlyAnEndingHeaderHasNewFields() throws Exception {
    assertEquals(13, api.get("/v0/availability/header/3").size());
    JsonNode next = api.get("/v0/availability/header/2").path("next_epoch");
    assertEquals(5, next.path("members").size());
    assertEquals(key(3), next.at("/members/0/key").stringValue());
  }

  @Test
  void endsComeInPagesAlsoWhileTheEngineIsStopped() throws Exception {
    JsonNode ends = api.get("/v0/node/epoch-ends/2");
    assertEquals(3, ends.path("latest_epoch").intValue());
    assertEquals(1, ends.path("ends").size());
    assertEquals(checkpoint(2).toString(), ends.at("/ends/0/checkpoint").stringValue());
    assertEquals(0, api.get("/v0/node/epoch-ends/99").path("ends").size());
    api.error(400, "invalid_number", api.send(api.request("/v0/node/epoch-ends/0")));

    try (ApiFixture stopped = new ApiFixture()) {
      stopped.node.running = false;
      for (int i = 0; i < 66; i++) {
        stopped.decide(stopped.chain.ending(keys(i % 2, i % 2 + 1)));
      }
      assertEquals(
          key(0), stopped.get("/v0/availability/header/66").at("/proposer/key").asString());
      assertEquals(64, stopped.get("/v0/node/epoch-ends/1").path("ends").size());
      assertEquals(2, stopped.get("/v0/node/epoch-ends/65").path("ends").size());
    }
  }

  @Test
  void theStatusAndThePageShowAPendingChange() throws Exception {
    api.node.change = FakeGateway.change(keys(4, 9), keys(8, 9));
    JsonNode status = api.get("/v0/status/epoch");
    assertEquals(3, status.path("epoch").intValue());
    assertEquals(5, status.path("first_height").intValue());
    assertEquals(checkpoint(2).toString(), status.path("checkpoint").stringValue());
    assertEquals(key(8), status.at("/change/missing/0").stringValue());
    assertTrue(status.path("former_member").booleanValue(false));
    assertFalse(status.path("may_leave").booleanValue(false));

    JsonNode page = api.get("/live/state");
    assertEquals(status, page.path("epoch"));
    assertEquals(key(4), "0x" + page.at("/members/0/key").stringValue());
    assertTrue(page.path("member").isNull());
  }

  @Test
  void aClientFollowsOneEpochAtATime() throws Exception {
    List<URI> nodes = List.of(URI.create("http://127.0.0.1:" + api.port()));
    try (HotShotClient plain = HotShotClient.of(SampleChain.GENESIS, nodes)) {
      for (HotShotClient client : List.of(plain, plain.withCheckpoint(checkpoint(2)))) {
        try (NamespaceStream stream = client.stream(1, 0)) {
          for (long until : List.of(3L, 5L, 6L)) {
            assertEquals(until, stream.next(Duration.ofSeconds(20)).orElseThrow().until());
          }
        }
        assertEquals(TransactionStatus.decided(1), client.status(transaction(1, "a").hash()));
      }
    }
  }
}
