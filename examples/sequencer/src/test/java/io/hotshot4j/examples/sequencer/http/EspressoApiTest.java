package io.hotshot4j.examples.sequencer.http;

import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.NamespacedTransaction;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The routes under the prefix, as Espresso's clients use them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EspressoApiTest {
  private static final String BASE = "/espresso/v1/";
  private static final String AVAILABILITY = BASE + "availability/";
  private static final String BINARY = "application/octet-stream";
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /**
   * Namespace, payload and hash of the last entry of data/v1/transaction_query_data.json in
   * Espresso's repository EspressoSystems/espresso-network, at commit 357bd442fdf9.
   */
  private static final long NAMESPACE = 2718281828L;

  private static final String PAYLOAD =
      "YLxQP/9Q3NGiV1QtxGUMdu1bGVTvjcvmNx6sezGBjleuHUBYlF9+y8yVWc3dOyQ9EqEMomqZ4fkeBvNgElGjPTH2SA9n"
          + "l0ZVKM4EgQ1cvRUYwBWtFYkrfcZquK/G6+/REOOB4Q+xIIcxbsrzCI0DYsFLllEVKIfWLbdJH2WwWINsP96r"
          + "Bhh3aLnTeM0srC3IuZfjI+wgpXnEyMqdWJ1rqjrkMBZHvjecJmWaUhFFmBE22RGJ544P1PsMp/pVEFPGMdb+"
          + "sSuqhuA88XnuYKI8ENxLXXTHE/to1mQ9khDnpntjARASxeSAFmEddAmrfSoh9JV3P49YR8QBlWAyVPt/aw==";
  private static final String PUBLISHED = "TX~O8Zciw_V-sXzPfi0BgHYwhZRtRBbMnZs2QNCbvPZqn6A";

  private static final String JSON =
      "{\"namespace\":" + NAMESPACE + ",\"payload\":\"" + PAYLOAD + "\"}";
  private static final byte[] BYTES = Base64.getDecoder().decode(PAYLOAD);
  private static final Transaction KNOWN =
      new NamespacedTransaction(NAMESPACE, Bytes.wrap(BYTES)).toTransaction();

  /** More than a stream sends at once. */
  private static final int MANY = 70;

  private final ApiFixture api = new ApiFixture();

  @BeforeAll
  void decide() {
    api.decide(
        api.chain.next(transaction(1, "a"), transaction(7, "hi"), transaction(7, "you"), KNOWN));
    api.decide(api.chain.next());
    api.decide(
        api.chain.next(
            IntStream.range(0, MANY)
                .mapToObj(i -> transaction(7, "n" + i))
                .toArray(Transaction[]::new)));
    api.decide(api.chain.next(transaction(-1, "wide")));
    // Together more than our own range answers at once.
    for (String letter : List.of("x", "y", "z")) {
      api.decide(api.chain.next(transaction(9, letter.repeat(600_000))));
    }
  }

  @BeforeEach
  void reset() {
    api.node.reset();
  }

  @AfterAll
  void close() {
    api.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/espresso/", "/espresso/v0/", "/espresso/v1/"})
  void aSubmissionIsAnsweredAndFoundByTheHashThatEspressoPublished(String base) throws Exception {
    HttpResponse<byte[]> answer = api.post(base + "submit/submit", JSON);
    assertEquals("application/json", answer.headers().firstValue("Content-Type").orElseThrow());
    assertEquals(PUBLISHED, MAPPER.readTree(answer.body()).stringValue());
    assertEquals(List.of(KNOWN), api.node.submitted);
    for (String suffix : List.of("", "/proof", "/noproof")) {
      JsonNode found = indexed(base + "availability/transaction/hash/" + PUBLISHED + suffix);
      assertEquals(JSON, found.path("transaction").toString());
      assertEquals(PUBLISHED, found.path("hash").stringValue());
      assertEquals(found, api.get(base + "availability/transaction/1/3" + suffix));
    }
    assertEquals(8, api.get(base + "status/block-height").intValue());
    assertEquals(8, api.get(base + "node/block-height").intValue());
  }

  /** Retries as clients do while the index is being built; the server waits between tries. */
  private JsonNode indexed(String path) throws Exception {
    JsonNode answer;
    int tries = 0;
    do {
      answer = MAPPER.readTree(api.send(api.request(path)).body());
    } while (answer.path("code").asString("").equals("indexing") && ++tries < 60);
    return answer;
  }

  private static byte[] binary(int version, long length, byte[] payload) {
    return ByteBuffer.allocate(20 + payload.length)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putShort((short) 0)
        .putShort((short) version)
        .putLong(NAMESPACE)
        .putLong(length)
        .put(payload)
        .array();
  }

  private HttpResponse<byte[]> submit(byte[] body, String accept) throws Exception {
    return api.send(
        api.request(BASE + "submit/submit")
            .header("Content-Type", BINARY)
            .header("Accept", accept)
            .POST(BodyPublishers.ofByteArray(body)));
  }

  @Test
  void theRustClientSubmitsAndIsAnsweredInBinary() throws Exception {
    HttpResponse<byte[]> answer = submit(binary(1, BYTES.length, BYTES), BINARY);
    assertEquals(List.of(KNOWN), api.node.submitted);
    assertEquals(BINARY, answer.headers().firstValue("Content-Type").orElseThrow());
    String head =
        "00000100" + "3300000000000000" + "0200000000000000" + "5458" + "2000000000000000";
    assertEquals(
        head + HexFormat.of().formatHex(Base64.getUrlDecoder().decode(PUBLISHED.substring(3))),
        HexFormat.of().formatHex(answer.body()));
    assertEquals(
        PUBLISHED, MAPPER.readTree(submit(binary(1, 256, BYTES), "*/*").body()).stringValue());
  }

  @Test
  void aBadSubmissionIsRefused() throws Exception {
    for (byte[] body :
        List.of(
            new byte[0],
            new byte[19],
            binary(2, 256, BYTES),
            binary(1, 255, BYTES),
            binary(1, 257, BYTES),
            binary(1, 256 + (1L << 32), BYTES),
            KNOWN.bytes().toByteArray())) {
      api.error(400, "malformed_transaction", submit(body, BINARY));
    }
    int most = SubmitRoutes.MAX_TRANSACTION - NamespacedTransaction.PREFIX_LENGTH;
    api.error(413, "too_large", submit(binary(1, most + 1, new byte[most + 1]), BINARY));
    assertEquals(List.of(), api.node.submitted);
    assertEquals(200, submit(binary(1, most, new byte[most]), BINARY).statusCode());
    api.node.result = SubmitResult.POOL_FULL;
    api.error(429, "pool_full", api.post(BASE + "submit/submit", JSON));
  }

  @Test
  void aTransactionNamesItsPlace() throws Exception {
    JsonNode found = api.get(AVAILABILITY + "transaction/1/2");
    assertEquals(
        List.of("1", "2", "7", "1", "null"),
        texts(found, "/block_height", "/index", "/namespace", "/pos_in_namespace", "/proof"));
    assertEquals(api.get(AVAILABILITY + "block/1").path("hash"), found.path("block_hash"));
    JsonNode detail =
        indexed(BASE + "explorer/transaction/hash/" + PUBLISHED).path("transaction_detail");
    assertEquals(
        List.of(PUBLISHED, "1", "3", "4", "256", "2023-11-14T22:13:20Z"),
        texts(
            detail.path("details"),
            "/hash",
            "/height",
            "/offset",
            "/num_transactions",
            "/size",
            "/time"));
    assertEquals("[" + JSON + "]", detail.path("data").toString());
    JsonNode unknown =
        indexed(AVAILABILITY + "transaction/hash/" + TaggedBase64.TX.text(Hash.ZERO));
    assertEquals(List.of("404", "unknown_transaction"), texts(unknown, "/status", "/code"));
  }

  private static List<String> texts(JsonNode object, String... paths) {
    return List.of(paths).stream().map(path -> object.at(path).asString("null")).toList();
  }

  @Test
  void aHeaderHasEveryFieldOfVersionOne() throws Exception {
    JsonNode own = api.get("/v0/availability/header/2");
    String zero = "0x" + "0".repeat(40);
    byte[] root =
        HexFormat.of()
            .parseHex(
                own.path("block_merkle_tree_root").asString("").substring(2)
                    + "2000000000000000"
                    + "0200000000000000");
    // The empty fee tree is the one in data/v1/block_query_data.json of the same repository.
    String expected =
        """
        {"chain_config": {"chain_config": {"Left": {"chain_id": "%s", "max_block_size": "4194304",
          "base_fee": "0", "fee_contract": null, "fee_recipient": "%s"}}},
         "height": 2, "timestamp": 1700000000, "l1_head": 0, "l1_finalized": null,
         "payload_commitment": "%s", "builder_commitment": "%s", "ns_table": {"bytes": "AAAAAA=="},
         "block_merkle_tree_root": "%s", "fee_merkle_tree_root":
          "MERKLE_COMM~AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAUAAAAAAAAAAAAAAAAAAAAKA",
         "fee_info": {"account": "%s", "amount": "0"}, "builder_signature": null}
        """
            .formatted(
                own.at("/chain_config/chain_id"),
                zero,
                TaggedBase64.HASH.text(Hash.parse(own.path("payload_commitment").asString(""))),
                TaggedBase64.BUILDER_COMMITMENT.text(Hash.ZERO),
                TaggedBase64.MERKLE_COMM.text(root),
                zero);
    assertEquals(MAPPER.readTree(expected), api.get(AVAILABILITY + "header/2"));
  }

  @Test
  void aPayloadIsLaidOutByNamespace() throws Exception {
    JsonNode data = api.get(AVAILABILITY + "payload/1").path("data");
    HexFormat hex = HexFormat.of();
    assertEquals(
        "03000000 01000000 09000000 07000000 1a000000 64b005a2 22010000".replace(" ", ""),
        hex.formatHex(data.at("/ns_table/bytes").binaryValue()));
    assertEquals(
        "01000000 01000000 61 02000000 02000000 05000000 6869 796f75 01000000 00010000"
                .replace(" ", "")
            + hex.formatHex(BYTES),
        hex.formatHex(data.path("raw_payload").binaryValue()));
    // A namespace of more than 32 bits has no place in a table, but its transactions are served.
    assertEquals(
        List.of("AAAAAA==", "0", "0"),
        texts(
            api.get(AVAILABILITY + "block/4"),
            "/payload/ns_table/bytes",
            "/size",
            "/num_transactions"));
    assertEquals(
        "18446744073709551615",
        api.get(AVAILABILITY + "transaction/4/0").at("/namespace").asString());
  }

  @Test
  void everyWayToABlockGivesTheSame() throws Exception {
    JsonNode headers = api.get(AVAILABILITY + "header/0/5");
    JsonNode blocks = api.get(AVAILABILITY + "block/0/5");
    assertEquals(5, headers.size());
    for (int height = 0; height < 5; height++) {
      assertEquals(blocks.get(height).path("header"), headers.get(height));
    }
    JsonNode payload = api.get(AVAILABILITY + "payload/3");
    String block = payload.path("block_hash").stringValue(null);
    String hash = payload.path("hash").stringValue(null);
    assertEquals(headers.get(3), api.get(AVAILABILITY + "header/hash/" + block));
    assertEquals(blocks.get(3), api.get(AVAILABILITY + "block/payload-hash/" + hash));
    assertEquals(payload, api.get(AVAILABILITY + "payload/block-hash/" + block));
    assertEquals(payload, api.get(AVAILABILITY + "payload/hash/" + hash));
    JsonNode common = api.get(AVAILABILITY + "vid/common/3");
    assertEquals(
        List.of("3", block, hash), texts(common, "/height", "/block_hash", "/payload_hash"));
  }

  @Test
  void aRangeHasOneEntryForEachHeight() throws Exception {
    JsonNode range = api.get(AVAILABILITY + "block/0/8/namespace/7");
    assertEquals(
        List.of(0, 2, 0, MANY, 0, 0, 0, 0),
        range.valueStream().map(entry -> entry.path("transactions").size()).toList());
    JsonNode large = api.get(AVAILABILITY + "block/5/8/namespace/9");
    assertEquals(600_000, large.at("/2/transactions/0/payload").binaryValue().length);
    JsonNode one = api.get(AVAILABILITY + "block/1/namespace/7");
    assertEquals(
        "[{\"namespace\":7,\"payload\":\"aGk=\"},{\"namespace\":7,\"payload\":\"eW91\"}]",
        one.path("transactions").toString());
    assertEquals(one.path("transactions"), range.at("/1/transactions"));
    assertFalse(one.required("proof").isNull());
    assertTrue(api.get(AVAILABILITY + "block/1/namespace/8").required("proof").isNull());
  }

  @Test
  void streamsSendOneMessageForEachTransaction() throws Exception {
    try (StreamClient all = new StreamClient(api, AVAILABILITY + "stream/transactions/0");
        StreamClient seven =
            new StreamClient(api, "/espresso/availability/stream/transactions/1/namespace/7")) {
      for (int index = 0; index < 4; index++) {
        JsonNode expected = api.get(AVAILABILITY + "transaction/1/" + index);
        assertEquals(expected, all.json());
        if (expected.path("namespace").longValue(0) == 7) {
          assertEquals(expected, seven.json());
        }
      }
      for (int index = 0; index < MANY; index++) {
        JsonNode next = seven.json();
        assertEquals(List.of("3", "" + index), texts(next, "/block_height", "/index"));
        assertEquals(next, all.json());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"header", "block", "payload"})
  void streamsOfBlocksAreNotMixedUpWithOurs(String kind) throws Exception {
    try (StreamClient own = new StreamClient(api, kind + "s/2")) {
      own.json();
    }
    try (StreamClient stream = new StreamClient(api, AVAILABILITY + "stream/" + kind + "s/2")) {
      assertEquals(api.get(AVAILABILITY + kind + "/2"), stream.json());
      assertEquals(api.get(AVAILABILITY + kind + "/3"), stream.json());
    }
  }

  @Test
  void theRustClientConnectsAndReadsJson() throws Exception {
    assertEquals("available", api.get("/healthcheck").path("status").stringValue());
    assertEquals(api.get("/healthcheck"), api.get(BASE + "healthcheck"));
    HttpResponse<byte[]> block =
        api.send(api.request(AVAILABILITY + "block/1").header("Accept", BINARY));
    assertEquals("application/json", block.headers().firstValue("Content-Type").orElseThrow());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "availability/limits",
        "node/limits",
        "status/success-rate",
        "submit/healthcheck",
        "node/transactions/count/1",
        "block-state/2/1"
      })
  void routesWithoutADifferenceAreOurs(String path) throws Exception {
    assertEquals(api.get("/v0/" + path), api.get(BASE + path));
  }

  @ParameterizedTest
  @CsvSource({
    "block/0/9/namespace/7, 404, unknown_height",
    "block/0/101/namespace/7, 400, invalid_range",
    "block/2/1/namespace/7, 400, invalid_range",
    "block/0/0/namespace/x, 400, invalid_number",
    "header/8, 404, unknown_height",
    "vid/common/8, 404, unknown_height",
    "transaction/1/4, 404, no_such_transaction",
    "transaction/hash/TX~O8Zciw_V-sXzPfi0BgHYwhZRtRBbMnZs2QNCbvPZqn6B, 400, invalid_hash",
    "transaction/hash/TX~, 400, invalid_hash",
    "header/hash/" + PUBLISHED + ", 400, invalid_hash",
    "header/hash/BLOCK~dh1KpdvvxSvnnPpOi2yI3DOg8h6ltr2Kv13iRzbQvtN2, 404, unknown_hash",
    "stream/transactions/0, 426, not_a_websocket",
    "leaf/1, 404, unknown_route"
  })
  void errorsAreAsOnOurRoutes(String path, int status, String code) throws Exception {
    api.error(status, code, api.send(api.request(AVAILABILITY + path)));
  }
}
