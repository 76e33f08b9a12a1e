package io.hotshot4j.examples.sequencer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.examples.sequencer.verify.DocumentException;
import io.hotshot4j.examples.sequencer.verify.ProofChecker;
import io.hotshot4j.examples.sequencer.verify.ProofDocument;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.node.members.SampleEndings;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.settlement.StakeStatus;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Headers in JSON show the L1 position, and Espresso's also show an inherited one. */
class L1HeadersTest {
  private static final String ESPRESSO = "/espresso/v0/availability/";
  private static final String HASH = "0x" + "ab".repeat(32);
  private static final String INBOX = "0x" + "11".repeat(20);
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final ApiFixture api = new ApiFixture();

  @AfterEach
  void close() {
    api.close();
  }

  static L1Position position(long number) {
    L1Block block = new L1Block(number, Hash.of(Bytes.ofHex(HASH).toByteArray()), 1_700_000_000);
    return new L1Position(Bytes.ofHex(INBOX), block, 5);
  }

  @Test
  void headersShowThePositionInBothFormats() throws Exception {
    api.decide(api.chain.next());
    api.decide(api.chain.next(position(12).headerPrefix()));

    assertFalse(api.get("/v0/availability/header/1").has("l1_position"));
    assertEquals(
        MAPPER.readTree(
            """
            {"inbox": "%s", "number": 12, "hash": "%s", "timestamp": 1700000000, "next": 5}\
            """
                .formatted(INBOX, HASH)),
        api.get("/v0/availability/header/2").path("l1_position"));
    JsonNode header = api.get(ESPRESSO + "header/2");
    assertEquals(
        MAPPER.readTree(
            """
            {"number": 12, "timestamp": "0x6553f100", "hash": "%s"}\
            """
                .formatted(HASH)),
        header.path("l1_finalized"));
    assertEquals(header, api.get(ESPRESSO + "block/2").path("header"));
  }

  @Test
  void aProofDocumentCannotClaimAnotherPosition() throws Exception {
    api.decide(api.chain.next(position(12).headerPrefix()));
    String leaf = api.get("/v0/availability/leaf/1").toString();
    ProofChecker checker = new ProofChecker(api.chain.genesis());
    assertTrue(checker.check(document(leaf), Optional.empty(), Optional.empty()).proven());

    for (String altered :
        List.of(
            leaf.replace("\"number\":12", "\"number\":13"),
            leaf.replace("\"next\":5", "\"next\":6"),
            leaf.replace("1700000000,\"next", "1700000001,\"next"),
            leaf.replace(HASH, Hash.ZERO.toString()),
            leaf.replace(INBOX, INBOX.replace('1', '2')),
            leaf.replace(INBOX, "0x11"),
            leaf.replace("\"application\"", "\"other\""))) {
      assertThrows(DocumentException.class, () -> document(altered), altered);
    }
  }

  private static ProofDocument document(String json) throws DocumentException {
    return ProofDocument.parse(json.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void theStatusAndThePageShowTheDecidedPosition() throws Exception {
    assertEquals(
        MAPPER.readTree(
            """
            {"following": false, "position": null, "age_seconds": null, "undelivered": 0,
             "missing_signers": [], "dropped": 0, "problem": null, "stake_table": null,
             "settlement": null, "payer": null, "problems": []}\
            """),
        api.get("/v0/status/l1"));

    api.node.l1Position = Optional.of(position(12));

    assertEquals(12, api.get("/v0/status/l1").at("/position/number").longValue());
    assertEquals(INBOX, api.get("/live/state").at("/l1/position/inbox").stringValue());

    api.node.stakeStatus =
        Optional.of(
            new StakeStatus(OptionalLong.of(2), 5, List.of(), true, "done", Optional.empty()));

    assertEquals(
        MAPPER.readTree(
            """
            {"seal": 2, "seats": 5, "not_ready": [], "current": true, "detail": "done",
             "problem": null}\
            """),
        api.get("/v0/status/l1").path("stake_table"));
    assertEquals("done", api.get("/live/state").at("/l1/stake_table/detail").stringValue());
  }

  @Test
  void blocksWithoutAPrefixInheritThePosition() throws Exception {
    List<Long> expected = new ArrayList<>(List.of(0L));
    for (long number : new long[] {0, 12, 16}) {
      api.decide(api.chain.next(number == 0 ? Bytes.EMPTY : position(number).headerPrefix()));
      for (int ends = 0; ends < 3; ends++) {
        for (int i = 0; i < 11 * ends; i++) {
          api.decide(api.chain.fallback());
        }
        api.decide(api.chain.ending(SampleChain.KEYS, SampleChain.transaction(7, "last")));
      }
      api.decide(api.chain.fallback());
      expected.addAll(Collections.nCopies(38, number));
    }

    List<Long> shown = new ArrayList<>();
    for (JsonNode header : api.get(ESPRESSO + "header/0/" + expected.size())) {
      long head = header.path("l1_head").longValue(0);
      assertEquals(head == 0, header.path("l1_finalized").isNull());
      assertEquals(head, header.path("l1_finalized").path("number").longValue(0));
      shown.add(head);
    }
    assertEquals(expected, shown);
  }

  @Test
  void aPrunedSourceIsAnErrorOnlyOnAChainThatFollowsL1() {
    api.decide(api.chain.next());
    DecidedBlock early = api.chain.fallback();
    api.decide(early);
    api.decide(api.chain.next());
    assertEquals(Optional.empty(), keptFrom(2).after(early.block()));

    api.decide(api.chain.next(position(12).headerPrefix()));
    DecidedBlock late = api.chain.fallback();
    api.decide(late);
    api.decide(api.chain.next(position(16).headerPrefix()));
    assertEquals(Optional.of(position(12)), keptFrom(4).after(late.block()));
    assertThrows(ApiError.class, () -> keptFrom(5).after(late.block()));
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 180, 181})
  void anEndingHeaderShowsItsOwnPosition(int members) throws Exception {
    var next = IntStream.range(0, members).mapToObj(Ed25519::insecureKeyPair).toList();
    api.decide(api.chain.next(position(12).headerPrefix()));
    DecidedBlock ending =
        api.chain.ending(next, SampleEndings.withPosition(next, Optional.of(position(12))));
    api.decide(ending);
    DecidedBlock fallback = api.chain.fallback();
    api.decide(fallback);

    assertEquals(Optional.of(position(12)), keptFrom(2).after(ending.block()));
    assertEquals(Optional.of(position(12)), keptFrom(2).after(fallback.block()));
    assertEquals(12, api.get("/v0/availability/header/2").at("/l1_position/number").longValue());

    String leaf = api.get("/v0/availability/leaf/2").toString();
    ProofChecker checker = new ProofChecker(api.chain.genesis());
    assertTrue(checker.check(document(leaf), Optional.empty(), Optional.empty()).proven());
    assertThrows(DocumentException.class, () -> document(leaf.replace("\"next\":5", "\"next\":6")));

    api.decide(api.chain.ending(next, SampleEndings.withPosition(next, Optional.empty())));
    assertFalse(api.get("/v0/availability/header/4").has("l1_position"));
  }

  private L1Positions keptFrom(long oldest) {
    InvocationHandler pruned =
        (_, method, arguments) ->
            method.getName().equals("headerAt") && (Long) arguments[0] < oldest
                ? Optional.empty()
                : method.invoke(api.database.reader(), arguments);
    Class<?>[] types = {ChainReader.class};
    return new L1Positions(
        (ChainReader) Proxy.newProxyInstance(types[0].getClassLoader(), types, pruned));
  }
}
