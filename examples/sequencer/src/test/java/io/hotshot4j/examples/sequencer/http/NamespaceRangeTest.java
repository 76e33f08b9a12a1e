package io.hotshot4j.examples.sequencer.http;

import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.light.FinalityVerifier;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.light.RangeProof;
import io.hotshot4j.query.Retention;
import io.hotshot4j.query.SampleChain;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** What a namespace has in a range of blocks, by one certificate. */
@Timeout(60)
class NamespaceRangeTest {
  private final ApiFixture api = new ApiFixture();
  private final FinalityVerifier finality =
      new FinalityVerifier(SampleChain.GENESIS, Ed25519.quorumScheme());

  @AfterEach
  void close() {
    api.close();
  }

  @Test
  void aRangeIsProvenByOneCertificate() throws Exception {
    Transaction mine = transaction(2, "b");
    api.decide(api.chain.next(transaction(1, "a"), mine, transaction(3, "c")));
    api.decide(api.chain.next());
    api.decide(api.chain.next(transaction(1, "d"), transaction(3, "e")));
    RangeProof range = range("0/100/namespace/2");
    assertEquals(Optional.empty(), range.objection(2, 0, finality));
    assertEquals(4, range.until());
    assertEquals(
        List.of(List.of(), List.of(mine), List.of(), List.of()),
        range.blocks().stream().map(RangeProof.Content::transactions).toList());
    assertEquals(Optional.empty(), range("2/3/namespace/2").objection(2, 2, finality));
    assertEquals(Optional.empty(), range("0/1/namespace/2").objection(2, 0, finality));

    JsonNode json = api.get(path("1/4/namespace/2"));
    assertEquals(3, json.path("blocks").size());
    assertEquals("b", new String(json.at("/blocks/0/transactions/0/payload").binaryValue()));
    assertTrue(json.at("/commit_proof/child_qc").isObject());
  }

  @Test
  void anAnswerEndsOnceItIsLong() throws Exception {
    Bytes half = Bytes.wrap(new byte[NamespaceRange.ENOUGH_BYTES / 2]);
    for (int i = 0; i < 4; i++) {
      api.decide(
          api.chain.next(
              new NamespacedTransaction(i, half).toTransaction(),
              new NamespacedTransaction(7, half).toTransaction()));
    }
    assertEquals(3, range("1/5/namespace/7").until());
    assertEquals(5, range("3/5/namespace/7").until());
    assertEquals(5, range("1/5/namespace/9").until(), "without their payloads they are short");
  }

  @Test
  void aBlockWithoutAProofOfItsOwnHasThatOfADescendant() throws Exception {
    List<DecidedBlock> blocks = List.of(api.chain.next(), api.chain.next(), api.chain.next());
    for (DecidedBlock block : blocks) {
      api.decide(new DecidedBlock(block.block(), block.payload(), blocks.get(2).proof()));
    }
    RangeProof range = range("1/2/namespace/7");
    assertEquals(2, range.above().size());
    assertEquals(Optional.empty(), range.objection(7, 1, finality));
    assertEquals(Optional.empty(), range("1/9/namespace/7").objection(7, 1, finality));
    assertEquals(List.of(), range("3/4/namespace/7").above());
  }

  @Test
  void forgottenBlocksAreNamedAndThoseAboveAreAnswered() throws Exception {
    api.database.housekeeping().retain(Retention.ofBlocks(10));
    for (int i = 1; i <= 64; i++) {
      api.decide(api.chain.next(transaction(7, "block " + i)));
    }
    long oldest = api.database.oldest();
    assertTrue(oldest > 1);
    api.error(404, "pruned", api.send(api.request(path("1/99/namespace/7"))));
    assertEquals(
        Optional.empty(), range(oldest + "/99/namespace/7").objection(7, oldest, finality));
  }

  @Test
  void whoWaitsGetsTheNextBlockAtOnce() throws Exception {
    api.decide(api.chain.next());
    CompletableFuture<RangeProof> answer =
        CompletableFuture.supplyAsync(() -> range("2/9/namespace/7?wait=10000"));
    while (api.database.waiting() == 0) {
      Thread.onSpinWait();
    }
    assertFalse(answer.isDone());
    api.decide(api.chain.next(transaction(7, "late")));
    assertEquals(3, answer.get().until());
    assertEquals(0, api.database.waiting());
  }

  @Test
  void whoWaitsInVainIsToldSo() throws Exception {
    api.decide(api.chain.next());
    String message =
        api.error(404, "unknown_height", api.send(api.request(path("2/9/namespace/7?wait=1"))));
    assertTrue(message.contains("try again later"), message);
    api.error(404, "unknown_height", api.send(api.request(path("2/9/namespace/7"))));
    assertEquals(0, api.database.waiting());
  }

  @Test
  void badRangesAreRefused() throws Exception {
    api.error(400, "invalid_range", api.send(api.request(path("2/2/namespace/7"))));
    api.error(400, "invalid_number", api.send(api.request(path("2/x/namespace/7"))));
    api.error(400, "invalid_number", api.send(api.request(path("2/3/namespace/-7"))));
    String message =
        api.error(400, "invalid_number", api.send(api.request(path("2/3/namespace/7?wait=10001"))));
    assertTrue(message.contains("wait") && message.contains("10000"), message);
  }

  private static String path(String range) {
    return "/v0/availability/block/" + range;
  }

  private RangeProof range(String range) {
    try {
      HttpResponse<byte[]> response =
          api.send(api.request(path(range)).header("Accept", "application/octet-stream"));
      assertEquals(200, response.statusCode(), new String(response.body()));
      CanonicalReader reader = new CanonicalReader(Bytes.wrap(response.body()));
      RangeProof read = RangeProof.read(reader);
      reader.end();
      return read;
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }
}
