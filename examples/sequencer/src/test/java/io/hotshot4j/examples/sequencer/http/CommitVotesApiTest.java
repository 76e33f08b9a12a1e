package io.hotshot4j.examples.sequencer.http;

import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.NamespaceStream;
import io.hotshot4j.client.TransactionStatus;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.examples.sequencer.verify.DocumentException;
import io.hotshot4j.examples.sequencer.verify.Evidence;
import io.hotshot4j.examples.sequencer.verify.ProofChecker;
import io.hotshot4j.examples.sequencer.verify.ProofDocument;
import io.hotshot4j.examples.sequencer.verify.Verdict;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.FinalityVerifier;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.light.RangeProof;
import io.hotshot4j.query.SampleChain;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Protocol version 2 from the query store through the API to each verifier. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CommitVotesApiTest {
  private static final Genesis VERSION_1 = SampleChain.GENESIS.withProtocolVersion(1);
  private static final Genesis VERSION_2 = SampleChain.GENESIS.withProtocolVersion(2);

  /** Block 2 switches to version 2. Blocks 3 and 5 have commit certificates. */
  @AutoClose private final ApiFixture switched = new ApiFixture(VERSION_1);

  /** Has version 2 from its genesis. Only block 1 has a valid proof. */
  @AutoClose private final ApiFixture lying = new ApiFixture(VERSION_2);

  @BeforeAll
  void decide() {
    SampleChain chain = switched.chain;
    switched.decide(chain.next(in(1)));
    switched.decide(chain.upgrading());
    switched.decide(chain.committed(chain.next(in(3))));
    switched.decide(chain.next(in(4)));
    switched.decide(chain.committed(chain.next(in(5))));

    chain = lying.chain;
    lying.decide(chain.committed(chain.next(in(1))));
    DecidedBlock second = chain.next(in(2));
    lie(second, second.block().leaf(), chain.certify(second.block().leaf()));
    DecidedBlock third = chain.next(in(3));
    Leaf child = third.proof().child();
    lie(third, child, chain.committed(List.of(child)).childQc());
  }

  private void lie(DecidedBlock block, Leaf certified, QuorumCertificate certificate) {
    CommitProof proof = new CommitProof(block.proof().path(), certified, certificate);
    lying.decide(new DecidedBlock(block.block(), block.payload(), proof));
  }

  private static Transaction in(int height) {
    return transaction(1, "in block " + height);
  }

  @Test
  void jsonNamesEachCertificate() throws Exception {
    assertEquals(List.of("path", "child", "child_qc"), proofFields("leaf/1"));
    assertEquals(List.of("path", "child", "child_qc"), proofFields("leaf/4"));
    assertEquals(List.of("path", "commit_certificate"), proofFields("leaf/3"));
    assertEquals(List.of("path", "commit_certificate"), proofFields("block/3/6/namespace/1"));
    assertEquals(2, lying.get("/v0/config/genesis").path("protocolVersion").intValue());
    assertEquals(1, switched.get("/v0/config/genesis").path("protocolVersion").intValue());
  }

  private List<String> proofFields(String route) throws Exception {
    return switched.get("/v0/availability/" + route).path("commit_proof").properties().stream()
        .map(Map.Entry::getKey)
        .toList();
  }

  @Test
  void espressoRoutesServeSuchBlocks() throws Exception {
    String route = EspressoRoutes.PREFIX + "/availability/block/5/namespace/1";
    assertEquals(1, switched.get(route).path("transactions").size());
  }

  @Test
  void theClientFollowsTheSwitch() throws Exception {
    try (HotShotClient client = client(switched);
        NamespaceStream stream = client.stream(1, 1)) {
      assertEquals(TransactionStatus.decided(3), client.status(in(3).hash()));
      assertEquals(3, stream.next().until());
      assertEquals(3, stream.next().transactions().size());
    }
  }

  @Test
  void verifyAcceptsEveryDocumentWithCommitVotes() throws Exception {
    FinalityVerifier verifier = verifier(VERSION_1);
    verifier.follow().add(switched.chain.epochs().end(Epoch.FIRST).orElseThrow());
    for (String route :
        List.of(
            "availability/leaf/3",
            "availability/transaction/3/0",
            "availability/block/5/namespace/1",
            "block-state/5/1")) {
      Verdict verdict =
          new ProofChecker(VERSION_1, verifier)
              .check(parse(switched.get("/v0/" + route)), Optional.empty(), Optional.empty());
      assertTrue(
          verdict.proven() && verdict.text().contains("commit votes signed by 3 of 4"),
          verdict.text());
    }
  }

  @Test
  void neitherCertificatePassesForTheOther() throws Exception {
    try (HotShotClient client = client(lying)) {
      assertEquals(TransactionStatus.decided(1), client.status(in(1).hash()));
      for (int height : new int[] {2, 3}) {
        assertThrows(ClientException.class, () -> client.status(in(height).hash()));
        assertUnproven("a quorum", VERSION_2, parse(lying.get("/v0/availability/leaf/" + height)));
      }
    }
  }

  @Test
  void aDocumentMustNameItsForm() throws Exception {
    JsonNode leaf = lying.get("/v0/availability/leaf/1");
    ObjectNode proof = leaf.withObjectProperty("commit_proof");
    proof.set("child", leaf.get("leaf"));
    proof.set("child_qc", proof.get("commit_certificate"));
    assertThrows(DocumentException.class, () -> parse(leaf));
    proof.remove("commit_certificate");
    assertThrows(DocumentException.class, () -> parse(leaf));
  }

  @Test
  void commitVotesProveNothingInVersion1() {
    SampleChain chain = new SampleChain(VERSION_1);
    assertOnlyTheFirstFormProves("uses protocol version 1", chain, chain.next());
  }

  @Test
  void commitVotesDoNotProveAnEndThatTheVerifierLacks() {
    SampleChain chain = new SampleChain(VERSION_2);
    assertOnlyTheFirstFormProves("end of an epoch", chain, chain.ending(SampleChain.keys(0, 5)));
  }

  private static void assertOnlyTheFirstFormProves(
      String why, SampleChain chain, DecidedBlock first) {
    Block block = first.block();
    CommitProof commits = chain.committed(first).proof();
    FinalityVerifier verifier = verifier(chain.genesis());
    RangeProof.Content content =
        new RangeProof.Content(block, NamespaceTree.of(first.payload()).prove(1), List.of());
    for (CommitProof proof : List.of(first.proof(), commits)) {
      boolean valid = !proof.equals(commits);
      RangeProof range = new RangeProof(List.of(content), List.of(), Optional.of(proof));
      assertEquals(valid, range.objection(1, 1, verifier).isEmpty());
      assertEquals(
          valid,
          verifier.isFinal(
              chain.genesis().block().leaf(), new BlockProof(List.of()), block, proof));
    }
    assertUnproven(
        why,
        chain.genesis(),
        new ProofDocument.OfLeaf(
            new Evidence(block.leaf(), block.header(), Optional.of(commits), Optional.empty())));
  }

  /** The JDK's default user agent once identified clients that could not verify these. */
  @Test
  void anyJavaProgramGetsBinaryProofsAfterTheSwitch() throws Exception {
    for (String route :
        List.of(
            "config/genesis",
            "availability/block/4/10004/namespace/1?wait=0",
            "availability/transaction/hash/" + in(3).hash())) {
      var request = switched.request("/v0/" + route).header("Accept", "application/octet-stream");
      assertEquals(200, switched.send(request).statusCode(), route);
    }
  }

  private static void assertUnproven(String why, Genesis genesis, ProofDocument document) {
    Verdict verdict = new ProofChecker(genesis).check(document, Optional.empty(), Optional.empty());
    assertTrue(!verdict.proven() && verdict.text().contains(why), verdict.text());
  }

  private static ProofDocument parse(JsonNode json) throws DocumentException {
    return ProofDocument.parse(Bytes.ofUtf8(json.toString()).toByteArray());
  }

  private static FinalityVerifier verifier(Genesis genesis) {
    return new FinalityVerifier(genesis, Ed25519.quorumScheme());
  }

  private static HotShotClient client(ApiFixture api) {
    return HotShotClient.connect(
        api.chain.genesis().hash(), List.of(URI.create("http://127.0.0.1:" + api.port())));
  }
}
