package io.hotshot4j.client;

import static io.hotshot4j.client.TestChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.crypto.SignatureList;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.RangeProof;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Whatever the node in use does, the stream goes on with the truth, and says what happened. */
@Timeout(60)
class LyingNodesTest {
  private static final long MINE = 7;

  private final TestChain chain = new TestChain().grow(9, MINE);
  private final ScriptedNode bad = new ScriptedNode(chain);
  private final ScriptedNode good = new ScriptedNode(chain);
  private final List<String> told = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    bad.close();
    good.close();
  }

  private static ClientTimeouts timeouts(long answerMillis, long lagMillis) {
    return new ClientTimeouts(
        Duration.ofMillis(50),
        Duration.ofMillis(answerMillis),
        Duration.ofMillis(lagMillis),
        Duration.ofMillis(1),
        Duration.ofMillis(20));
  }

  private HotShotClient client(ClientTimeouts timeouts) {
    return HotShotClient.of(chain.genesis(), List.of(bad.uri(), good.uri()), timeouts)
        .withListener(
            new ClientListener() {
              @Override
              public void nodeLeft(URI node, String reason) {
                told.add((node.equals(bad.uri()) ? "bad: " : "good: ") + reason);
              }

              @Override
              public void allFailed(Duration pause) {
                told.add("all: " + pause.toMillis());
              }
            });
  }

  /** Reads the whole chain from a height on. */
  private void requireTruth(HotShotClient client, long from) throws InterruptedException {
    List<OrderedTransaction> got = new ArrayList<>();
    try (NamespaceStream stream = client.stream(MINE, from)) {
      for (long next = from; next <= chain.height(); ) {
        NamespaceBlocks blocks = stream.next();
        assertEquals(next, blocks.from());
        got.addAll(blocks.transactions());
        next = blocks.until();
      }
    }
    assertEquals(chain.expected(from, MINE), got);
  }

  private void requireFoundOut(String reason) throws InterruptedException {
    try (HotShotClient client = client(timeouts(20_000, 20_000))) {
      requireTruth(client, 1);
    }
    assertTrue(
        told.size() == 1 && told.get(0).startsWith("bad: ") && told.get(0).contains(reason),
        told::toString);
  }

  @Test
  void aFalseBlockOrAuditPathIsNotReturned() {
    bad.lie = _ -> chain.range(1, 2, 0);
    try (HotShotClient client = client(timeouts(20_000, 20_000))) {
      Block older = client.block(3);
      Block newer = client.block(8);
      assertEquals(3, older.height().value());
      assertTrue(new BlockProof(client.auditPath(older, newer)).verify(older.leaf(), newer));
      Block foreign = new TestChain().grow(9, MINE + 1).range(8, 9, 0).blocks().getFirst().block();
      assertThrows(ClientException.class, () -> client.auditPath(older, foreign));
    }
  }

  /** Alters the block at index 4 of an answer. */
  private static UnaryOperator<RangeProof> inOneBlock(UnaryOperator<List<Transaction>> change) {
    return truth -> {
      List<RangeProof.Content> blocks = new ArrayList<>(truth.blocks());
      blocks.replaceAll(each ->
          each.block().height().value() == 4
              ? new RangeProof.Content(
                  each.block(), each.proof(), change.apply(each.transactions()))
              : each);
      return new RangeProof(blocks, truth.above(), truth.finality());
    };
  }

  private static UnaryOperator<RangeProof> blocks(UnaryOperator<List<RangeProof.Content>> change) {
    return truth ->
        new RangeProof(
            change.apply(new ArrayList<>(truth.blocks())), truth.above(), truth.finality());
  }

  @Test
  void oneThatLeavesOutATransaction() throws Exception {
    bad.lie = inOneBlock(_ -> List.of());
    requireFoundOut("the 0 transactions of block 4 do not match");
  }

  @Test
  void oneThatAltersATransaction() throws Exception {
    bad.lie = inOneBlock(_ -> List.of(transaction(MINE, "of block 5").toTransaction()));
    requireFoundOut("the 1 transactions of block 4 do not match");
  }

  @Test
  void oneThatProvesAnotherNamespace() throws Exception {
    bad.lie = truth -> chain.range(1, truth.until(), MINE + 1);
    requireFoundOut("for namespace 7");
  }

  @Test
  void oneThatSkipsABlock() throws Exception {
    bad.lie =
        blocks(all -> {
          all.remove(3);
          return all;
        });
    requireFoundOut("block 5 follows block 3 but is not its child");
  }

  @Test
  void oneThatSkipsTheFirstBlock() throws Exception {
    bad.lie = blocks(all -> all.subList(1, all.size()));
    requireFoundOut("the range starts at block 2 instead of block 1");
  }

  @Test
  void oneThatRepeatsABlock() throws Exception {
    bad.lie =
        blocks(all -> {
          all.add(3, all.get(3));
          return all;
        });
    requireFoundOut("block 4 follows block 4 but is not its child");
  }

  @Test
  void oneOfAnotherNetwork() throws Exception {
    bad.genesis = chain.genesis().withChainId(5);
    requireFoundOut("the node belongs to another network: its genesis is " + bad.genesis.hash());
  }

  @Test
  void oneThatSaysTheGenesisAndTellsAnotherNetworksBlocks() throws Exception {
    TestChain other = new TestChain(5, _ -> true).grow(9, MINE);
    bad.lie = truth -> other.range(1, truth.until(), MINE);
    requireFoundOut("no proof that a quorum decided block 9");
  }

  @Test
  void oneWithBlocksThatTooFewHaveSigned() throws Exception {
    bad.lie =
        truth -> {
          Leaf last = truth.blocks().getLast().block().leaf();
          return new RangeProof(
              truth.blocks(), truth.above(), Optional.of(chain.proof(last, 1, 2)));
        };
    requireFoundOut("no proof that a quorum decided block 9");
  }

  @Test
  void theConfiguredSchemeVerifiesCertificates() throws Exception {
    QuorumScheme rejectsAll = new SignatureList(64, (_, _, _) -> false);
    try (HotShotClient client = client(timeouts(20_000, 20_000));
        NamespaceStream stream = client.withQuorumScheme(rejectsAll).stream(MINE, 1)) {
      while (!told.contains("all: 1")) {
        assertEquals(Optional.empty(), stream.next(Duration.ofMillis(10)));
      }
      assertTrue(
          told.get(1).matches("good: .*no proof that a quorum decided block 9"), told::toString);
      requireTruth(client, 1); // The original client still has the default scheme.
    }
  }

  @Test
  void oneThatCutsItsAnswersShort() throws Exception {
    bad.garble = bytes -> java.util.Arrays.copyOf(bytes, bytes.length - 5);
    requireFoundOut("the response is malformed");
  }

  @Test
  void oneThatAnswersWithoutEnd() throws Exception {
    bad.garble = _ -> new byte[23 << 20];
    requireFoundOut("the response exceeds the limit of 23068672 bytes");
  }

  @Test
  void oneThatDies() throws Exception {
    bad.most = 3;
    try (HotShotClient client = client(timeouts(20_000, 20_000));
        NamespaceStream stream = client.stream(MINE, 1)) {
      assertEquals(4, stream.next().until());
      bad.close();
      List<OrderedTransaction> got = new ArrayList<>();
      for (long next = 4; next <= chain.height(); ) {
        NamespaceBlocks blocks = stream.next();
        assertEquals(next, blocks.from());
        next = blocks.until();
        got.addAll(blocks.transactions());
      }
      assertEquals(chain.expected(4, MINE), got);
    }
    assertTrue(told.toString().contains("bad: "), told::toString);
  }

  @Test
  void oneThatIsSlow() throws Exception {
    bad.hangs = true;
    try (HotShotClient client = client(timeouts(500, 60_000))) {
      requireTruth(client, 1);
    }
    assertTrue(told.get(0).startsWith("bad: no complete response within"), told::toString);
  }

  @Test
  @Tag("slow")
  void oneThatLagsBehindAnother() throws Exception {
    bad.last = 5;
    try (HotShotClient client = client(timeouts(20_000, 100))) {
      requireTruth(client, 1);
    }
    assertTrue(told.get(0).startsWith("bad: the node is lagging"), told::toString);
    assertTrue(told.get(0).contains("has had block 6"), told::toString);
  }

  @Test
  @Tag("slow")
  void oneThatOnlyClaimsToHaveMoreIsNotFollowed() throws Exception {
    good.last = 5;
    bad.fails = false;
    bad.last = 9;
    bad.lie = _ -> new TestChain(5, _ -> true).grow(9, MINE).range(1, 2, MINE);
    try (HotShotClient client = client(timeouts(20_000, 20));
        NamespaceStream stream = client.stream(MINE, 1)) {
      assertEquals(6, stream.next().until());
      int before = bad.asked;
      while (bad.asked < before + 2) {
        assertEquals(Optional.empty(), stream.next(Duration.ofMillis(10)));
      }
      good.last = 9;
      assertEquals(10, stream.next().until());
    }
    assertEquals(1, told.size(), told::toString);
  }

  @Test
  void whenAllFailItKeepsTryingWithAGrowingPause() throws Exception {
    bad.fails = true;
    good.fails = true;
    try (HotShotClient client = client(timeouts(20_000, 20_000));
        NamespaceStream stream = client.stream(MINE, 1)) {
      while (!told.contains("all: 20")) {
        assertEquals(Optional.empty(), stream.next(Duration.ofMillis(5)));
      }
      good.fails = false;
      assertEquals(10, stream.next().until());
    }
    assertTrue(told.get(0).startsWith("bad: the node returned 503 busy: as told"), told::toString);
    assertTrue(told.get(1).startsWith("good: "), told::toString);
    List<String> pauses = told.stream().filter(each -> each.startsWith("all")).toList();
    assertEquals(List.of("all: 1", "all: 2", "all: 4", "all: 8", "all: 16"), pauses.subList(0, 5));
  }

  @Test
  void closingLeavesNoThread() throws InterruptedException {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    try (HotShotClient client = client(timeouts(10_000, 10_000))) {
      requireTruth(client, 1);
    }
    assertEquals(
        List.of(),
        Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> !before.contains(thread))
            .map(Thread::getName)
            .filter(name -> name.startsWith("hotshot-") || name.startsWith("HttpClient-"))
            .toList());
  }

  @Test
  void anInterruptedCallerGetsAnExceptionAndKeepsItsStatus() {
    try (HotShotClient client = client(timeouts(10_000, 10_000))) {
      for (Runnable call :
          List.<Runnable>of(client::height, client::epochs, () -> client.block(1))) {
        Thread.currentThread().interrupt();
        ClientException e = assertThrows(ClientException.class, call::run);
        assertTrue(Thread.interrupted());
        assertInstanceOf(InterruptedException.class, e.getCause());
      }
    }
  }
}
