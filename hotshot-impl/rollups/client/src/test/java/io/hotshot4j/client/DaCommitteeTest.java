package io.hotshot4j.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.types.TreeCertificate;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.PayloadVerifier;
import io.hotshot4j.light.SettlementProof;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Property D1: no node can make the client take a void block for a good one, or the reverse. */
@Timeout(60)
class DaCommitteeTest {
  private static final long MINE = 7;
  private static final long VOID = 2;
  private static final Duration NEVER = Duration.ofMinutes(1);
  private static final ClientTimeouts TIMEOUTS =
      new ClientTimeouts(Duration.ZERO, NEVER, NEVER, Duration.ofMillis(1), Duration.ofMillis(20));

  private final TestChain chain =
      new TestChain(ScriptedTree.GENESIS, height -> height != 3).grow(6, MINE);
  private final ScriptedTree lies = new ScriptedTree(chain, Set.of(VOID));
  private final ScriptedTree truth = new ScriptedTree(chain, Set.of(VOID));
  private final ScriptedNode first = new ScriptedNode(chain);
  private final ScriptedNode second = new ScriptedNode(chain);
  private final List<String> told = new CopyOnWriteArrayList<>();
  private final HotShotClient client =
      HotShotClient.of(chain.genesis(), List.of(first.uri(), second.uri()), TIMEOUTS)
          .withListener(
              new ClientListener() {
                @Override
                public void nodeLeft(URI node, String reason) {
                  told.add(reason);
                }
              });

  DaCommitteeTest() {
    first.other = lies;
    second.other = truth;
  }

  @AfterEach
  void close() {
    client.close();
    first.close();
    second.close();
  }

  private void requireTruth(HotShotClient reader) throws InterruptedException {
    List<OrderedTransaction> got = new ArrayList<>();
    try (NamespaceStream stream = reader.stream(MINE, 0)) {
      for (long next = 0; next <= chain.height(); ) {
        NamespaceBlocks blocks = stream.next();
        got.addAll(blocks.transactions());
        next = blocks.until();
      }
    }
    assertEquals(chain.expected(0, MINE).stream().filter(it -> it.height() != VOID).toList(), got);
  }

  private void requireRefusal(String reason) throws InterruptedException {
    requireTruth(client);
    assertTrue(told.size() == 1 && told.get(0).contains(reason), told::toString);
  }

  /** Makes the first node consistent about a tree that hides block 4 and has the void block. */
  private void forgeTree() {
    lies.claimedVoid = Set.of(4L);
    lies.certifiedVoid = Set.of(4L);
  }

  @Test
  void followsAnHonestNodeThroughVoidBlocksEpochsAndCheckpoints() throws Exception {
    ScriptedTree.endFirstEpoch(chain);
    chain.grow(2, MINE);
    requireTruth(client);
    requireTruth(client.withCheckpoint(client.checkpoint().orElseThrow()));
    assertEquals(List.of(), told);
  }

  @Test
  void refusesAVoidBlocksTransactionWithAValidNamespaceProof() throws Exception {
    lies.claimedVoid = Set.of();
    requireRefusal("block 2 is not void");
  }

  @Test
  void refusesAGoodBlockPassedOffAsVoid() throws Exception {
    lies.claimedVoid = Set.of(VOID, 4L);
    requireRefusal("block 4 is void");
  }

  @Test
  void refusesTheCertificatesOwnBlockPassedOffAsVoid() throws Exception {
    lies.claimedVoid = Set.of(VOID, 6L);
    requireRefusal("block 6 is void");
  }

  @Test
  void refusesARangeWithoutACertificate() throws Exception {
    forgeTree();
    lies.lie = _ -> SettlementProof.NONE;
    requireRefusal("no certificate shows");
  }

  @Test
  void refusesTooFewPaths() throws Exception {
    lies.claimedVoid = Set.of();
    lies.lie = proof -> new SettlementProof(proof.certificate(), proof.paths().subList(0, 1));
    requireRefusal("block 2 is not void");
  }

  @Test
  void refusesTooLittleStake() throws Exception {
    forgeTree();
    lies.signers = List.of(1);
    requireRefusal("more than a third");
  }

  @Test
  void refusesARepeatedSigner() throws Exception {
    forgeTree();
    lies.signers = List.of(1, 1);
    requireRefusal("repeated");
  }

  @Test
  void refusesACertificateOfAnotherNetwork() throws Exception {
    forgeTree();
    lies.network = chain.genesis().withChainId(9).hash();
    requireRefusal("not a member's");
  }

  @Test
  void refusesACertificateOfALowerHeight() throws Exception {
    lies.claimedVoid = Set.of();
    lies.stateHeight = _ -> 1;
    requireRefusal("block 2 is not void");
  }

  @Test
  void refusesAllMembersOfAFormerEpoch() throws Exception {
    ScriptedTree.endFirstEpoch(chain);
    forgeTree();
    lies.signers = List.of(0, 1, 2, 3);
    lies.epoch = _ -> Epoch.FIRST;
    requireRefusal("not from the members of epoch 2");
  }

  @Test
  void refusesAnEpochThatDoesNotExist() throws Exception {
    forgeTree();
    lies.epoch = Epoch::next;
    requireRefusal("does not prove the end of epoch 1");
  }

  @Test
  void refusesAFalseClaimOfAnEarlierVersion() throws Exception {
    first.other =
        path -> path.contains("/settled/") ? ScriptedNode.notFound("dispersed") : truth.apply(path);
    requireRefusal("falsely claims");
  }

  @Test
  void refusesAnotherNamespacesContent() throws Exception {
    first.other = path -> lies.apply(path.replace("namespace/7", "namespace/8"));
    requireRefusal("do not match");
  }

  @Test
  void refusesARangeThatSkipsBlocks() throws Exception {
    first.other = path -> lies.apply(path.replace("settled/0", "settled/3"));
    requireRefusal("starts at block 3");
  }

  @Test
  void doesNotBlameANodeThatWaitsOrWhoseCertificateWasOvertaken() throws Exception {
    AtomicInteger asked = new AtomicInteger();
    first.other =
        path -> {
          int count = asked.incrementAndGet();
          Answer answer = count == 1 ? ScriptedNode.notFound("not_settled") : truth.apply(path);
          if (count == 2) {
            ScriptedTree.endFirstEpoch(chain);
            client.epochs();
          }
          return answer;
        };
    requireTruth(client);
    assertEquals(List.of(), told);
  }

  @Test
  void aNodeThatHidesTheSwitchToVersion3CannotEndAStream() throws Exception {
    TestChain upgraded = new TestChain(ScriptedTree.GENESIS.withProtocolVersion(2), _ -> true);
    ScriptedTree.endFirstEpoch(upgraded);
    ScriptedTree tree = new ScriptedTree(upgraded.grow(1, MINE), Set.of());
    try (ScriptedNode node = new ScriptedNode(upgraded);
        HotShotClient reader = HotShotClient.of(upgraded.genesis(), List.of(node.uri()), TIMEOUTS);
        NamespaceStream stream = reader.stream(MINE, 2)) {
      node.ends = all -> node.askedForEnds.get() == 1 ? List.of() : all;
      node.other =
          path ->
              path.contains("/settled/") && node.askedForEnds.get() == 0
                  ? ScriptedNode.notFound("dispersed")
                  : tree.apply(path);
      assertEquals(upgraded.expected(2, MINE), stream.next().transactions());
    }
  }

  @Test
  void aVoidBlocksTransactionIsNeverDecided() {
    assertEquals(
        TransactionStatus.decided(1), client.status(chain.expected(1, MINE).getFirst().hash()));
    forgeTree();
    lies.signers = List.of(1);
    assertThrows(
        ClientException.class, () -> client.status(chain.expected(VOID, MINE).getFirst().hash()));
    assertTrue(
        told.get(0).contains("more than a third") && told.get(1).contains("failed to prove"),
        told::toString);
  }

  @Test
  void givesContractsTheSettledFormsAndRefusesAFalsePath() {
    for (long height = 0; height <= chain.height(); height++) {
      Block block = client.block(height);
      assertEquals(chain.block(height), block);
      assertEquals(height == VOID ? PayloadVerifier.standIn(block) : block, client.settled(block));
      assertEquals(truth.rootBelow(height), client.rootBelow(block));
    }
    forgeTree();
    first.other = path -> (path.contains("/at/") ? lies : truth).apply(path);
    BlockProof path = new BlockProof(client.auditPath(chain.block(VOID), chain.block(5)));
    assertTrue(
        path.verify(PayloadVerifier.standIn(chain.block(VOID)).leaf(), 5, truth.rootBelow(5)));
    assertEquals(List.of("the audit path is false"), told);
  }

  @Test
  void refusesABlockOfAnotherHeightOrChain() {
    first.other = path -> truth.apply(path.replace("leaf/4", "leaf/5"));
    second.other = new ScriptedTree(new TestChain().grow(6, MINE), Set.of());
    assertThrows(ClientException.class, () -> client.block(4));
    assertTrue(
        told.get(0).contains("instead of 4") && told.get(1).contains("no proof"), told::toString);
  }

  @Test
  void verifiesACertificateOnceAndOnlyForItsEpoch() {
    TreeCertificates certificates = new TreeCertificates();
    TreeCertificate certificate = truth.certificate();
    Membership epoch = chain.epochs().latest();
    var tree = certificates.verify(certificate, epoch);
    assertSame(tree, certificates.verify(truth.certificate(), epoch));
    for (int i = 0; i < TreeCertificates.REMEMBERED; i++) {
      chain.add();
      certificates.verify(truth.certificate(), epoch);
    }
    assertNotSame(tree, certificates.verify(certificate, epoch));
    ScriptedTree.endFirstEpoch(chain);
    assertThrows(NodeFault.class, () -> certificates.verify(certificate, chain.epochs().latest()));
  }

  @Test
  void takesOnlyAnnouncedL1Entries() throws Exception {
    L1Batch real = L1MessagesTest.batch(0, 2);
    L1Position position = real.position();
    chain.add(position.announcingPrefix(), L1MessagesTest.entry(real));
    chain.add(position.headerPrefix(), L1MessagesTest.entry(real));
    chain.add(position.headerPrefix(), TestChain.transaction(L1Entry.NAMESPACE, "junk"));
    chain.add(position.announcingPrefix());
    for (long from : List.of(0L, 8L)) {
      try (L1MessageStream stream = client.l1Messages(from)) {
        L1Blocks blocks = stream.next();
        assertEquals(
            from == 0 ? real.messages() : List.of(),
            blocks.messages().stream().map(OrderedL1Message::message).toList());
        assertEquals(10, blocks.until());
        assertTrue(
            assertThrows(ClientException.class, stream::next)
                .toString()
                .contains("it has 0 entries"));
      }
    }
  }
}
