package io.hotshot4j.examples.l2adaptor.process;

import static io.hotshot4j.examples.l2adaptor.process.RulesOneHistory.BLOCK_HASHES;
import static io.hotshot4j.examples.l2adaptor.process.RulesOneHistory.START_SECONDS;
import static io.hotshot4j.examples.l2adaptor.process.RulesOneHistory.signed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction.Type;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.examples.l2adaptor.chain.Activation;
import io.hotshot4j.examples.l2adaptor.chain.Inputs;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import io.hotshot4j.examples.l2adaptor.feed.AnvilNode;
import io.hotshot4j.examples.l2adaptor.feed.ChainBuilder;
import io.hotshot4j.examples.l2adaptor.feed.Position;
import io.hotshot4j.examples.l2adaptor.process.FaultyNode.Fault;
import io.hotshot4j.harness.Anvil;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The blocks that a real anvil makes of given inputs, with and without faults. */
@Tag("slow")
class AnvilBlocksTest {
  private static final long FEE = 2_000_000_000L;
  private static final long T = START_SECONDS + 10;
  private static final Terms TERMS = new Terms(new Wallet(20).address(), 2);
  private static final int ACTIVATION = BLOCK_HASHES.size() + 1;
  private static final EthereumAddress SYSTEM =
      EthereumAddress.parse("0x686f7473686f74346a2f726f6c6c75702f737973");

  /** Rules 1, an upgrade, and rules 2. */
  private static final List<Inputs> INPUTS = new ArrayList<>();

  /** The blocks of an undisturbed node. */
  private static final List<JsonNode> BLOCKS = new ArrayList<>();

  @BeforeAll
  static void buildUndisturbed() throws Exception {
    assumeTrue(Programs.present(), Programs.MISSING);
    List<SignedTransaction> old = RulesOneHistory.transactions();
    for (int i = 0; i < old.size(); i++) {
      Position at = RulesOneHistory.position(i);
      List<Inputs.Entry> entry = List.of(new Inputs.Entry(at, old.get(i)));
      long time = RulesOneHistory.seconds(i);
      INPUTS.add(new Inputs(at.height(), time, Optional.empty(), entry, Optional.empty()));
    }
    Optional<Activation> activation = Optional.of(new Activation(20, T, TERMS));
    INPUTS.add(new Inputs(20, T, Optional.empty(), List.of(), activation));
    EthereumAddress recorder = new Wallet(0).address().created(0);
    INPUTS.add(
        inputs(21, T, call(4, 0, FEE, SYSTEM), call(5, 0, FEE, recorder), call(4, 1, FEE, SYSTEM)));
    // The second and third are below their block's base fee, but not below later ones.
    INPUTS.add(inputs(22, T + 3, call(5, 1, FEE, SYSTEM), call(6, 0, 330_000_000, SYSTEM)));
    INPUTS.add(inputs(23, T + 3, call(7, 0, 100_000_000, SYSTEM)));
    INPUTS.add(inputs(24, T + 6));
    INPUTS.add(inputs(25, T + 150));
    INPUTS.add(inputs(26, T + 152, call(6, 0, FEE, recorder), call(7, 0, FEE + 1, recorder)));
    try (Anvil anvil = Anvils.rollup(Wallet.CHAIN)) {
      ChainBuilder builder = build(anvil.rpc(), INPUTS);
      for (long number = 0; number <= builder.head(); number++) {
        BLOCKS.add(anvil.block(number));
      }
    }
  }

  @Test
  void rulesOneKeepTheHashesOfReleaseTwo() {
    assertEquals(
        BLOCK_HASHES,
        BLOCKS.subList(1, ACTIVATION).stream().map(it -> it.path("hash").asString("")).toList());
  }

  @Test
  void blocksFollowRulesTwo() {
    List<String> expected = new ArrayList<>(List.of("0:0", "0:3", "2:0", "3:1"));
    for (int second = 5; second < 152; second += 2) {
      expected.add(second + ":0");
    }
    expected.addAll(List.of("152:1", "152:1"));
    List<String> actual = new ArrayList<>();
    for (JsonNode block : BLOCKS.subList(ACTIVATION, BLOCKS.size())) {
      long time = Long.decode(block.path("timestamp").asString(""));
      actual.add((time - T) + ":" + block.path("transactions").size());
      assertEquals(TERMS.feeRecipient(), EthereumAddress.parse(block.path("miner").asString()));
    }
    assertEquals(expected, actual);
    assertTrue(baseFee(ACTIVATION + 3) > 330_000_000 && baseFee(ACTIVATION + 4) < 330_000_000);
  }

  @Test
  void heartbeatsDoNotChangeTheChain() throws Exception {
    try (Anvil anvil = Anvils.rollup(Wallet.CHAIN, "--hardfork", "bpo1", "--order", "fifo")) {
      build(
          anvil.rpc(),
          INPUTS.stream()
              .filter(it -> it.terms().isEmpty() || !it.transactions().isEmpty())
              .toList());
      assertSameChain(anvil);

      AnvilNode node = new AnvilNode(anvil.rpc());
      node.position();
      long last = BLOCKS.size() - 1;
      assertEquals(last, node.lastBlockBelow(27));
      assertEquals(last - 2, node.lastBlockBelow(26));
      assertEquals(ACTIVATION + 2, node.lastBlockBelow(22));
      assertEquals(last - 2, node.lastBlockBelow(23));
      assertEquals(ACTIVATION, node.lastBlockBelow(21));
      assertEquals(2, node.lastBlockBelow(11));
      assertEquals(0, node.lastBlockBelow(10));
      assertEquals(22, node.positionOf(ACTIVATION + 3).height());
    }
  }

  /** A new builder starts over after each request that changes the node, as after a kill. */
  @Test
  void aCrashAfterAnyWriteIsHarmless() throws Exception {
    Set<String> seen = new HashSet<>();
    try (Anvil anvil = Anvils.rollup(Wallet.CHAIN);
        FaultyNode faulty =
            new FaultyNode(
                anvil.rpc(),
                request -> isWrite(request) && isNew(seen, request) ? Fault.LOST : Fault.NONE)) {
      JsonRpc rpc = client(faulty);
      retry(() -> build(rpc, INPUTS));
      assertSameChain(anvil);
      assertTrue(faulty.faults() > 30, faulty.faults() + " faults only");
    }
  }

  @Test
  void errorsAndLateRequestsAreHarmless() throws Exception {
    long seed = Long.getLong("rollup.seed", System.nanoTime());
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    Set<String> seen = new HashSet<>();
    try (Anvil anvil = Anvils.rollup(Wallet.CHAIN);
        FaultyNode faulty = new FaultyNode(anvil.rpc(), request -> choose(request, seen, random))) {
      ChainBuilder builder = new ChainBuilder(new AnvilNode(client(faulty)), Wallet.CHAIN);
      for (Inputs inputs : INPUTS) {
        retry(() -> builder.execute(inputs));
      }
      assertEquals(BLOCKS.getLast().get("hash"), anvil.block(builder.head()).get("hash"));
    }
  }

  /** Each write fails once; batches of transactions arrive backwards whenever they get through. */
  private static Fault choose(JsonNode request, Set<String> seen, Random random) {
    if (isWrite(request) && isNew(seen, request)) {
      List<Fault> faults =
          List.of(Fault.ERROR, Fault.LOST, request.isArray() ? Fault.PARTIAL : Fault.LATE);
      return faults.get(random.nextInt(faults.size()));
    }
    return request.toString().contains("sendRaw") ? Fault.REVERSED : Fault.NONE;
  }

  @Test
  void foreignBlocksAreRemovedAndLostOnesAreMadeAgain() throws Exception {
    try (Anvil anvil = Anvils.rollup(Wallet.CHAIN)) {
      AnvilNode node = new AnvilNode(anvil.rpc());
      ChainBuilder builder = new ChainBuilder(node, Wallet.CHAIN);
      for (Inputs inputs : INPUTS) {
        retry(() -> builder.execute(inputs));
        if (inputs.height() % 2 == 1) {
          anvil.call("eth_sendRawTransaction", "0x" + call(8, 0, FEE, SYSTEM).encoded().toHex());
          anvil.call("evm_mine");
          assertRefused(anvil, "was not made by an adaptor alone");
        }
      }
      assertSameChain(anvil);

      anvil.call("anvil_rollback", BLOCKS.size() - 3);
      Inputs later = inputs(27, T + 200);
      assertThrows(IOException.class, () -> builder.execute(later));
      assertThrows(IOException.class, () -> builder.execute(later));
      assertThrows(IOException.class, () -> builder.execute(later));
      assertTrue(builder.rewound());
      build(anvil.rpc(), INPUTS);
      assertSameChain(anvil);

      anvil.restart();
      anvil.call("anvil_setBalance", TERMS.feeRecipient().toString(), "0x1");
      ChainBuilder again = new ChainBuilder(node, Wallet.CHAIN);
      IOException differs = assertThrows(IOException.class, () -> executeAll(again, INPUTS));
      assertTrue(differs.toString().contains("differs from the one it had"), differs.toString());
    }
  }

  @Test
  void aBlockMayBeLargerThanARequest() throws Exception {
    Wallet wallet = new Wallet(4);
    Bytes data = Bytes.wrap(new byte[98_000]);
    SignedTransaction[] large =
        IntStream.range(0, 12)
            .mapToObj(nonce -> wallet.transfer(Wallet.CHAIN, nonce, FEE, 1_100_000, data))
            .toArray(SignedTransaction[]::new);
    try (Anvil anvil = Anvils.rollup(Wallet.CHAIN)) {
      build(anvil.rpc(), List.of(INPUTS.get(RulesOneHistory.transactions().size())))
          .execute(inputs(21, T, large));
      assertEquals(large.length, anvil.block(2).path("transactions").size());
    }
  }

  @Test
  void aNodeFedPastTheActivationIsRefused() throws Exception {
    try (Anvil anvil = Anvils.rollup(Wallet.CHAIN)) {
      new AnvilNode(anvil.rpc()).execute(call(4, 0, FEE, SYSTEM), new Position(21, 0), T);
      assertRefused(anvil, "under rules 1 after the activation");
    }
  }

  @Test
  void onlyRulesOneAllowAnotherGenesisTimestamp() throws Exception {
    try (Anvil anvil = Anvils.with("--no-mining", "--chain-id", "901", "--timestamp", "1000")) {
      Inputs activation = INPUTS.get(RulesOneHistory.transactions().size());
      assertThrows(IOException.class, () -> build(anvil.rpc(), List.of(activation)));
      AnvilNode node = new AnvilNode(anvil.rpc());
      SignedTransaction any = call(4, 0, FEE, SYSTEM);
      assertThrows(IOException.class, () -> node.execute(any, new Position(1, 0), 999));
      assertEquals(2, build(anvil.rpc(), List.of(INPUTS.getFirst(), activation)).head());
    }
  }

  @Test
  void aWrongSetupIsRefused() throws Exception {
    try (Anvil anvil = Anvils.with("--hardfork", "cancun")) {
      for (String fault : List.of("id is 31337", "Cancun", "at once")) {
        assertRefused(anvil, fault);
      }
      assertThrows(
          IllegalArgumentException.class,
          () -> new AnvilNode(anvil.rpc()).requireSetup(Wallet.CHAIN));
      anvil.call("evm_setIntervalMining", 1000);
      assertRefused(anvil, "at intervals");
    }
  }

  private static void assertRefused(Anvil anvil, String reason) {
    IOException refusal = assertThrows(IOException.class, () -> build(anvil.rpc(), INPUTS));
    assertTrue(refusal.toString().contains(reason), refusal.toString());
  }

  private static void assertSameChain(Anvil anvil) throws IOException {
    assertEquals(BLOCKS.getLast().get("hash"), anvil.block("latest").get("hash"));
  }

  private static boolean isWrite(JsonNode request) {
    return request.toString().matches(".*(sendRaw|evm_mine|setCoinbase|setNonce).*");
  }

  private static boolean isNew(Set<String> seen, JsonNode request) {
    return seen.add(request.findValues("params").toString());
  }

  private static JsonRpc client(FaultyNode node) {
    return new JsonRpc(node.address(), Duration.ofSeconds(20));
  }

  private interface Attempt {
    void run() throws IOException;
  }

  private static void retry(Attempt attempt) throws IOException {
    for (int left = 100; ; left--) {
      try {
        attempt.run();
        return;
      } catch (IOException e) {
        if (left == 0) {
          throw e;
        }
      }
    }
  }

  private static ChainBuilder build(JsonRpc rpc, List<Inputs> all) throws IOException {
    return executeAll(new ChainBuilder(new AnvilNode(rpc), Wallet.CHAIN), all);
  }

  private static ChainBuilder executeAll(ChainBuilder builder, List<Inputs> all)
      throws IOException {
    for (Inputs inputs : all) {
      builder.execute(inputs);
    }
    return builder;
  }

  private static long baseFee(int block) {
    return Long.decode(BLOCKS.get(block).path("baseFeePerGas").asString(""));
  }

  private static SignedTransaction call(int account, long nonce, long fee, EthereumAddress to) {
    return signed(account, Type.DYNAMIC_FEE, nonce, fee, 100_000, Optional.of(to), Bytes.EMPTY);
  }

  private static Inputs inputs(long height, long time, SignedTransaction... transactions) {
    List<Inputs.Entry> entries = new ArrayList<>();
    for (SignedTransaction transaction : transactions) {
      entries.add(new Inputs.Entry(new Position(height, entries.size()), transaction));
    }
    return new Inputs(height, time, Optional.of(TERMS), entries, Optional.empty());
  }
}
