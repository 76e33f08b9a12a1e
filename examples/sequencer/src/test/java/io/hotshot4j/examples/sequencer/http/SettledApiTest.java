package io.hotshot4j.examples.sequencer.http;

import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.client.NamespaceStream;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.client.TransactionStatus;
import io.hotshot4j.ethereum.internal.types.TreeCertificate;
import io.hotshot4j.examples.sequencer.verify.ProofChecker;
import io.hotshot4j.examples.sequencer.verify.ProofDocument;
import io.hotshot4j.examples.sequencer.verify.Verdict;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.PayloadVerifier;
import io.hotshot4j.light.SettlementProof;
import io.hotshot4j.query.SampleChain;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** The routes, the client and the checker together, on a DA committee with void blocks. */
@Timeout(60)
class SettledApiTest {
  private static final String BASE = "/v0/availability/";
  private static final String SETTLED = BASE + "settled/";
  private static final String SIGN = "/v0/state-signature/block/";
  private static final Transaction GOOD = transaction(7, "good");
  private static final Transaction PHANTOM = transaction(7, "phantom");

  private static Block header(ApiFixture api, Transaction transaction) {
    DecidedBlock block = api.chain.next(transaction);
    api.database.addHeader(block.block(), block.proof()).toCompletableFuture().join();
    return block.block();
  }

  private static Block fill(ApiFixture api, Block block, Transaction... transactions) {
    api.database
        .addPayload(block.height().value(), Payload.of(List.of(transactions)))
        .toCompletableFuture()
        .join();
    return block;
  }

  private static HotShotClient client(ApiFixture api) {
    return HotShotClient.of(
        api.chain.genesis(), List.of(URI.create("http://127.0.0.1:" + api.port())));
  }

  private static void requireError(
      ApiFixture api, String path, int status, String code, String text) throws Exception {
    String message = api.error(status, code, api.send(api.request(path)));
    assertTrue(message.contains(text), message);
  }

  private static Future<JsonNode> begin(ApiFixture api, String path) {
    FutureTask<JsonNode> answer = new FutureTask<>(() -> api.get(path));
    new Thread(answer).start();
    return answer;
  }

  @Test
  void clientsAndContractsContinueThroughAVoidBlock() throws Exception {
    try (ApiFixture api = new ApiFixture(FakeTree.GENESIS);
        HotShotClient client = client(api);
        NamespaceStream stream = client.stream(7, 0)) {
      FakeTree.attachTo(api);
      Block bad = fill(api, header(api, PHANTOM));
      Block good = fill(api, header(api, GOOD), GOOD);
      api.decide(api.chain.next(transaction(8, "foreign")));
      assertEquals(TransactionStatus.UNKNOWN, client.status(PHANTOM.hash()));
      assertEquals(TransactionStatus.decided(2), client.status(GOOD.hash()));
      header(api, transaction(7, "not retrieved"));

      NamespaceBlocks blocks = stream.next();
      assertEquals(4, blocks.until());
      assertEquals(
          List.of(GOOD.hash()),
          blocks.transactions().stream().map(OrderedTransaction::hash).toList());
      assertEquals("[1]", api.get(SETTLED + "0/9/namespace/7").path("void_heights").toString());
      assertEquals("0x", api.get(SETTLED + "2/9/namespace/9").path("certificate").asString());
      requireError(api, BASE + "block/1/9/namespace/7", 404, "no_payload", "block 1");

      Block standIn = PayloadVerifier.standIn(bad);
      assertEquals(bad, client.block(1));
      assertEquals(standIn.commitment().toString(), api.get(SIGN + 1).at("/state/leaf").asString());
      Hash root = Hash.parse(api.get(SIGN + 2).at("/state/blocks").asString(""));
      assertTrue(new BlockProof(client.auditPath(bad, good)).verify(standIn.leaf(), 2, root));
      JsonNode settled = api.get(SETTLED + "1/at/2");
      assertEquals(root.toString(), settled.path("blocks").asString());
      assertEquals(
          standIn,
          Block.read(new CanonicalReader(Bytes.ofHex(settled.path("encoded").asString()))));
      requireError(api, SETTLED + "2/at/1", 400, "invalid_range", "must not be above");
    }
  }

  @Test
  void aVoidBlockDoesNotInheritTheTransactionsOfACopiedCommitment() throws Exception {
    try (ApiFixture api = new ApiFixture(FakeTree.GENESIS)) {
      api.decide(api.chain.next(GOOD));
      fill(api, header(api, GOOD));
      api.get(BASE + "transaction/1/0");
      for (String path : List.of("transaction/2/0", "block/2/namespace/7")) {
        requireError(api, BASE + path, 404, "no_payload", "block 2");
      }
      assertEquals(
          0, api.get("/espresso/availability/block/2/namespace/7").path("transactions").size());
    }
  }

  @Test
  void aVoidBlockThatCommitsToTheEmptyPayloadCountsNoTransactions() throws Exception {
    try (ApiFixture api = new ApiFixture(FakeTree.GENESIS)) {
      FakeTree.attachTo(api);
      Leaf parent = FakeTree.GENESIS.block().leaf();
      Block block =
          Block.extending(
              parent,
              parent.view().next(),
              Epoch.FIRST,
              new BlockHeader(
                  Payload.EMPTY.merkleRoot(), 100, 3, GOOD.hash(), 1, Hash.ZERO, Bytes.EMPTY));
      api.database
          .addHeader(block, api.chain.committed(List.of(block.leaf())))
          .toCompletableFuture()
          .join();
      fill(api, block);
      assertEquals("0", api.get(BASE + "block/summary/1").path("num_transactions").asString());
      try (HotShotClient client = client(api);
          NamespaceStream stream = client.stream(7, 1)) {
        assertEquals(new NamespaceBlocks(1, 2, List.of()), stream.next());
      }
    }
  }

  @Test
  void requestsWaitForTheVerdictAndACertificateOfTheLatestEpoch() throws Exception {
    try (ApiFixture api = new ApiFixture(FakeTree.GENESIS)) {
      FakeTree tree = FakeTree.attachTo(api);
      tree.signed = new CompletableFuture<>();
      Block late = header(api, PHANTOM);
      api.decide(api.chain.next(GOOD));
      Future<JsonNode> signature = begin(api, SIGN + 2);
      tree.missed.acquire();
      Future<JsonNode> range = begin(api, SETTLED + "1/3/namespace/7?wait=10000");
      fill(api, late);
      assertEquals(2, signature.get().at("/state/height").intValue());
      tree.requested.acquire();
      api.decide(api.chain.upgrading(3));
      assertFalse(range.isDone());
      tree.signed.complete(true);
      assertEquals(
          new Epoch(2),
          TreeCertificate.decode(Bytes.ofHex(range.get().path("certificate").asString()))
              .signers());
    }
  }

  @Test
  void aNodeSaysWhyItCannotAnswer() throws Exception {
    try (ApiFixture api = new ApiFixture(FakeTree.GENESIS, false)) {
      api.decide(api.chain.next(GOOD));
      requireError(api, SETTLED + 1, 503, "not_running", "/readyz");
      FakeTree tree = FakeTree.attachTo(api);
      tree.first = 2;
      api.decide(api.chain.next(GOOD));
      header(api, PHANTOM);
      api.decide(api.chain.next(GOOD));
      for (String path :
          List.of(SIGN + "%d", SETTLED + "%d", SETTLED + "%d/at/4", SETTLED + "%d/9/namespace/7")) {
        requireError(api, path.formatted(1), 404, "pruned", "starts at height 2");
        requireError(api, path.formatted(4), 404, "missing_payload", "does not retrieve");
      }
      requireError(api, SETTLED + "5/9/namespace/7?wait=1", 404, "unknown_height", "height 5");
      tree.signed = CompletableFuture.failedFuture(new IOException("too few have signed"));
      requireError(api, SETTLED + 2, 503, "no_certificate", "too few have signed");
    }
    try (ApiFixture api = new ApiFixture(FakeTree.GENESIS)) {
      FakeTree.attachTo(api).first = 2;
      header(api, GOOD);
      requireError(api, SETTLED + "1/9/namespace/7", 404, "pruned", "starts at height 2");
    }
    try (ApiFixture api = new ApiFixture()) {
      requireError(api, SETTLED + 0, 404, "not_dispersed", "no DA committee");
    }
  }

  @Test
  void heightsBeforeVersion3NameTheFirstReadableOne() throws Exception {
    try (ApiFixture api = new ApiFixture(FakeTree.GENESIS.withProtocolVersion(2));
        HotShotClient client = client(api);
        NamespaceStream stream = client.stream(7, 1)) {
      FakeTree.attachTo(api).first = 4;
      api.decide(api.chain.next(transaction(8, "foreign")));
      api.decide(api.chain.next(PHANTOM));
      requireError(api, SIGN + 1, 404, "dispersed", "--protocol-version 3");
      assertEquals(new NamespaceBlocks(1, 2, List.of()), stream.next());
      assertTrue(
          assertThrows(ClientException.class, stream::next)
              .toString()
              .contains("must raise the version"));

      api.decide(
          api.chain.end(
              3,
              SampleChain.KEYS,
              new CanonicalWriter(33).u8(2).hash(FakeTree.COMMITTEE.hash()).toBytes()));
      api.decide(api.chain.next(GOOD));
      requireError(api, SIGN + 1, 404, "dispersed", "begins at height 4");
      assertTrue(
          assertThrows(ClientException.class, stream::next)
              .toString()
              .contains("first readable height is 4"));
      assertEquals(TransactionStatus.decided(4), client.status(GOOD.hash()));
    }
  }

  @Test
  void theCheckerTakesACertificateInPlaceOfThePayload() throws Exception {
    try (ApiFixture api = new ApiFixture(FakeTree.GENESIS);
        ApiFixture liar = new ApiFixture(FakeTree.GENESIS)) {
      FakeTree.attachTo(api);
      api.decide(api.chain.next(GOOD));
      fill(api, header(api, PHANTOM));
      liar.decide(liar.chain.next(GOOD));
      liar.decide(liar.chain.next(PHANTOM));
      SettlementProof good =
          ProofDocument.parseSettlement(api.send(api.request(SETTLED + 1)).body());
      SettlementProof bad =
          ProofDocument.parseSettlement(api.send(api.request(SETTLED + 2)).body());
      assertTrue(check(liar, 1, good).proven());
      assertEquals(
          new Verdict(false, "block 2 is void, so it has no transactions"), check(liar, 2, bad));
      assertEquals(
          new Verdict(false, "the certificate does not cover block 2"), check(liar, 2, good));
      TreeCertificate full = TreeCertificate.decode(good.certificate());
      TreeCertificate weak =
          new TreeCertificate(
              full.state(), full.signers(), full.committee(), full.signatures().subList(0, 1));
      assertFalse(check(liar, 1, new SettlementProof(weak.encoded(), good.paths())).proven());
    }
  }

  private static Verdict check(ApiFixture api, long height, SettlementProof proof)
      throws Exception {
    ProofDocument document =
        ProofDocument.parse(api.send(api.request(BASE + "transaction/" + height + "/0")).body());
    return new ProofChecker(FakeTree.GENESIS)
        .check(document, Optional.empty(), Optional.empty(), Optional.of(proof));
  }
}
