package io.hotshot4j.client;

import static io.hotshot4j.client.TestChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.light.FinalityVerifier;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.light.RangeProof;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The client follows changes of members, whatever one node or a former committee says. */
@Timeout(60)
class EpochsClientTest {
  private static final long MINE = 7;
  private static final ClientTimeouts TIMEOUTS =
      new ClientTimeouts(
          Duration.ofMillis(50),
          Duration.ofSeconds(20),
          Duration.ofSeconds(20),
          Duration.ofMillis(1),
          Duration.ofMillis(20));

  /** Epochs end at heights 3 and 6. */
  private final TestChain chain =
      new TestChain().grow(2, MINE).end(4).grow(2, MINE).end(8).grow(2, MINE);

  private final List<ScriptedNode> nodes = new ArrayList<>();
  private final List<String> told = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    nodes.forEach(ScriptedNode::close);
  }

  private ScriptedNode node(TestChain served) {
    ScriptedNode node = new ScriptedNode(served);
    nodes.add(node);
    return node;
  }

  private HotShotClient client(ScriptedNode... used) {
    told.clear();
    return HotShotClient.of(
            chain.genesis(), List.of(used).stream().map(ScriptedNode::uri).toList(), TIMEOUTS)
        .withListener((_, reason) -> told.add(reason));
  }

  private static Checkpoint checkpoint(TestChain of, long epoch) {
    return Checkpoint.of(of.epochs().end(new Epoch(epoch)).orElseThrow());
  }

  private static void requireTruth(HotShotClient client, TestChain truth, long from)
      throws InterruptedException {
    List<OrderedTransaction> got = new ArrayList<>();
    try (NamespaceStream stream = client.stream(MINE, from)) {
      for (long next = from; next <= truth.height(); ) {
        NamespaceBlocks blocks = stream.next();
        got.addAll(blocks.transactions());
        next = blocks.until();
      }
    }
    assertEquals(truth.expected(from, MINE), got);
  }

  private void requireTold(String reason) {
    assertTrue(told.size() == 1 && told.get(0).contains(reason), told::toString);
  }

  private static Hash hash(String text) {
    return transaction(MINE, text).toTransaction().hash();
  }

  @Test
  void followsFromTheGenesisAlone() throws Exception {
    ScriptedNode node = node(chain);
    node.most = 2;
    try (HotShotClient client = client(node)) {
      assertEquals(Optional.empty(), client.checkpoint());
      assertEquals(TransactionStatus.decided(8), client.status(hash("of block 8")));
      assertEquals(TransactionStatus.decided(1), client.status(hash("of block 1")));
      requireTruth(client, chain, 0);
      assertEquals(Optional.of(checkpoint(chain, 2)), client.checkpoint());
      assertEquals(1, node.askedForEnds.get());
      chain.end(0);
      assertEquals(chain.epochs().latest(), client.epochs().latest());
    }
    assertEquals(List.of(), told);
  }

  @Test
  @Tag("slow")
  void readsABlockThatOnlyRaisedLimitsAllow() throws Exception {
    Genesis small = chain.genesis().withMaxBlockBytes(1024);
    NamespacedTransaction[] large =
        IntStream.range(0, 7)
            .mapToObj(i -> transaction(MINE, ("" + i).repeat(1_000_000)))
            .toArray(NamespacedTransaction[]::new);
    TestChain raised =
        new TestChain(small, _ -> true)
            .grow(1, MINE)
            .raise(new BlockLimits(8 << 20, 10_000))
            .add(large);
    try (HotShotClient client = HotShotClient.of(small, List.of(node(raised).uri()), TIMEOUTS)) {
      assertEquals(1024 - 16, client.maxPayloadBytes(), "it asks no node");
      requireTruth(client, raised, 3);
      requireTruth(client, raised, 0);
      assertEquals((8 << 20) - 16, client.maxPayloadBytes());
    }
  }

  @Test
  void refusesABlockAboveTheLimitsOfItsOwnEpoch() throws Exception {
    Genesis small = chain.genesis().withMaxTransactions(1);
    TestChain forged =
        new TestChain(small, _ -> true).grow(1, MINE).raise(small.limits().withMaxTransactions(2));
    try (HotShotClient client = HotShotClient.of(small, List.of(node(forged).uri()), TIMEOUTS)) {
      Exception refusal =
          assertThrows(ClientException.class, () -> client.status(hash("of block 1")));
      assertTrue(refusal.toString().contains("its epoch's limits"), refusal::toString);
    }
    TestChain honest = new TestChain(small, _ -> true).add(transaction(MINE, "alone"));
    List<URI> both =
        List.of(node(new TestChain(small, _ -> true).grow(1, MINE)).uri(), node(honest).uri());
    try (HotShotClient client =
        HotShotClient.of(small, both, TIMEOUTS).withListener((_, reason) -> told.add(reason))) {
      requireTruth(client, honest, 1);
      requireTold("its epoch's limits");
    }
  }

  @Test
  void fetchesMoreEndsThanAPageHas() throws Exception {
    for (int i = 0; i < 70; i++) {
      chain.end(i % 2);
    }
    ScriptedNode node = node(chain.grow(1, MINE));
    try (HotShotClient client = client(node)) {
      requireTruth(client, chain, chain.height());
    }
    assertEquals(2, node.askedForEnds.get());
  }

  @Test
  void leavesANodeThatWithholdsRepeatsOrForgesEnds() throws Exception {
    EpochEnd first = chain.epochs().end(Epoch.FIRST).orElseThrow();
    EpochEnd weak =
        EpochEnd.of(first.block(), chain.proof(first.block().leaf(), 0, 1)).orElseThrow();
    requireFoundOut(_ -> List.of(), "does not prove the end of epoch 1");
    requireFoundOut(_ -> List.of(first), "the end of epoch 1 at height 3 for epoch 2");
    requireFoundOut(_ -> List.of(weak), "not from a quorum of epoch 1");
  }

  @Test
  void givesUpOnANodeThatSendsEndsOneByOneAndSlowly() {
    for (int i = 0; i < 10; i++) {
      chain.end(i % 2);
    }
    AtomicLong nanos = new AtomicLong();
    ScriptedNode slow = node(chain);
    slow.ends =
        page -> {
          nanos.addAndGet(Duration.ofSeconds(19).toNanos());
          return page.subList(0, 1);
        };
    FinalityVerifier verifier = new FinalityVerifier(chain.genesis(), Ed25519.quorumScheme());
    try (Connections connections = new Connections()) {
      EndsFetch fetch =
          new EndsFetch(slow.uri(), connections, verifier, EndsFetch.ALL, TIMEOUTS, nanos::get);
      NodeFault fault = assertThrows(NodeFault.class, fetch::run);
      assertEquals("the ends of epochs took more than 120000 ms", fault.reason());
    }
    assertEquals(new Epoch(8), verifier.epochs().latest().epoch(), "the valid ends are kept");
  }

  private void requireFoundOut(UnaryOperator<List<EpochEnd>> lie, String reason) throws Exception {
    ScriptedNode bad = node(chain);
    bad.ends = lie;
    try (HotShotClient client = client(bad, node(chain))) {
      requireTruth(client, chain, 7);
    }
    requireTold(reason);
  }

  @Test
  void aFormerCommitteeCannotContinueAfterAnEndThatWasDelivered() throws Exception {
    ScriptedNode first = node(chain);
    first.last = 3;
    try (HotShotClient client = client(first, node(new TestChain().grow(9, MINE)), node(chain));
        NamespaceStream stream = client.stream(MINE, 1)) {
      assertEquals(4, stream.next().until());
      first.fails = true;
      assertEquals(chain.expected(4, MINE).subList(0, 2), stream.next().transactions());
    }
    assertTrue(told.get(1).contains("epoch 1 ended with another block"), told::toString);
  }

  @Test
  void aFormerCommitteeCannotReplaceItsOwnBlocks() throws Exception {
    // The forger has the real ends, and the founders certify another block 1.
    TestChain forged = new TestChain().add(transaction(MINE, "forged")).grow(6, MINE);
    for (boolean asStream : List.of(true, false)) {
      ScriptedNode bad = node(forged);
      bad.most = 1;
      bad.ends = _ -> chain.epochs().ends(Epoch.FIRST, 64);
      try (HotShotClient client = client(bad, node(chain)).withCheckpoint(checkpoint(chain, 2))) {
        if (asStream) {
          requireTruth(client, chain, 1);
          requireTold("block 1 is not an ancestor of the final block 6");
        } else {
          assertEquals(TransactionStatus.UNKNOWN, client.status(hash("forged")));
          requireTold("failed to prove");
        }
      }
    }
  }

  @Test
  void aFormerCommitteeCannotPassOffABlockAsOneOfTheLatestEpoch() throws Exception {
    TestChain forged = new TestChain().grow(2, MINE).add(transaction(MINE, "forged"));
    RangeProof.Content content = forged.range(3, 4, MINE).blocks().getFirst();
    // Below the first end, and in its place.
    for (int height : List.of(1, 3)) {
      Leaf parent = chain.range(height - 1, height, MINE).last();
      Block block =
          Block.extending(parent, parent.view().next(), new Epoch(3), content.block().header());
      Epoch former = chain.epochs().at(block.height().next()).epoch();
      Leaf above =
          Block.extending(block.leaf(), block.view().next(), former, block.header()).leaf();
      ScriptedNode bad = node(chain);
      bad.lie =
          _ ->
              new RangeProof(
                  List.of(new RangeProof.Content(block, content.proof(), content.transactions())),
                  List.of(above),
                  Optional.of(chain.proof(above, 0, 1, 2)));
      try (HotShotClient client = client(bad, node(chain))) {
        client.epochs();
        requireTruth(client, chain, height);
      }
      requireTold("block " + height + " is not an ancestor of the final block");
    }
  }

  @Test
  void aCheckpointExcludesAnotherChainOfEnds() throws Exception {
    TestChain forged = new TestChain().grow(1, MINE).end(1).grow(6, MINE);
    try (HotShotClient client = client(node(forged))) {
      requireTruth(client, forged, 1); // A newcomer cannot tell.
    }
    try (HotShotClient client =
        client(node(forged), node(chain))
            .withCheckpoint(checkpoint(chain, 2))
            .withQuorumScheme(Ed25519.quorumScheme())) {
      requireTruth(client, chain, 1);
    }
    requireTold("do not reach the checkpoint");
  }

  @Test
  void deliversEverythingBeforeAnUnknownVersionAndThenAsksForAnUpgrade() throws Exception {
    chain.end(8, 5).grow(1, MINE).end(0, 5).grow(1, MINE);
    try (HotShotClient client = client(node(chain));
        NamespaceStream stream = client.stream(MINE, 7)) {
      assertEquals(10, stream.next().until());
      String message = assertThrows(UpgradeRequiredException.class, stream::next).getMessage();
      assertTrue(String.valueOf(message).contains("version 5, which this release cannot verify"));
    }
    try (HotShotClient client = client(node(chain))) {
      assertThrows(UpgradeRequiredException.class, () -> client.status(hash("of block 12")));
    }
    assertEquals(List.of(), told);
  }

  @Test
  void oneHonestNodeGivesAVerifierAllEnds() {
    ScriptedNode silent = node(chain);
    silent.ends = _ -> List.of();
    ScriptedNode failing = node(chain);
    failing.fails = true;
    FinalityVerifier verifier = new FinalityVerifier(chain.genesis(), Ed25519.quorumScheme());
    List<String> problems =
        EpochEnds.fetch(verifier, List.of(silent.uri(), failing.uri(), node(chain).uri()));
    assertEquals(chain.epochs().latest(), verifier.epochs().latest());
    assertEquals(1, problems.size(), problems::toString);
  }
}
