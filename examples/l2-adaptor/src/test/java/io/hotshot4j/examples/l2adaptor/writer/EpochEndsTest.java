package io.hotshot4j.examples.l2adaptor.writer;

import static io.hotshot4j.examples.l2adaptor.writer.ScriptedL1.ROLLUP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.adaptor.internal.RollupTransactionScan;
import io.hotshot4j.adaptor.internal.StateBatches;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.l1.Batches;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.L1AdviceNames;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.MemberAddress;
import io.hotshot4j.examples.l2adaptor.Envelope;
import io.hotshot4j.examples.l2adaptor.SignedStates;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.examples.l2adaptor.chain.RollupId;
import io.hotshot4j.examples.l2adaptor.chain.Stage;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.settlement.internal.shared.LightClientCalls;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.ObjectMapper;

/**
 * The calls that take a light client through three ends, from scripted nodes. Epoch 2 has no
 * founder, epoch 3 only raises the version, and epoch 4 has new members again. Epoch e ends at
 * height 10 e, and the rollup has one transaction at height 5.
 */
class EpochEndsTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final EthereumAddress LIGHT_CLIENT = EthereumAddress.parse("0x" + "22".repeat(20));
  private static final List<List<KeyPair>> MEMBERS = List.of(keys(0), keys(4), keys(4), keys(8));
  private static final List<EthereumCommittee> COMMITTEES =
      MEMBERS.stream().map(EpochEndsTest::committee).toList();
  private static final Bytes TRANSFER =
      new Envelope(0, new Wallet(3).transfer(0).encoded()).encoded();

  private final List<Membership> epochs = new ArrayList<>();
  private ScriptedL1 l1;
  private L1Client connection;
  private HttpServer nodes;
  private Genesis genesis;
  private volatile int signersOfEnds = 3;
  private long height = 35;

  /** The client's latest epoch, and how often it has asked a node for later ones. */
  private int known = 1;

  private int fetches;
  private long lowest;
  private long settledMillis;
  private final AtomicInteger silentRequests = new AtomicInteger();
  private volatile int copies = 1;

  private static List<KeyPair> keys(int first) {
    return IntStream.range(first, first + 4).mapToObj(Ed25519::insecureKeyPair).toList();
  }

  private static EthereumCommittee committee(List<KeyPair> members) {
    SortedMap<EthereumAddress, Long> stakes = new TreeMap<>();
    members.forEach(member -> stakes.put(EthereumKey.ofMember(member::deriveSecret).address(), 1L));
    return new EthereumCommittee(stakes);
  }

  @BeforeEach
  void begin() throws IOException, DecodeException {
    Committee founders = Committee.ofEqualStake(Ed25519.publicKeys(MEMBERS.get(0)));
    List<Optional<MemberAddress>> addresses =
        MEMBERS.get(0).stream()
            .map(pair -> MemberAddress.of(pair.publicKey(), pair::deriveSecret))
            .map(Optional::of)
            .toList();
    genesis =
        Genesis.of(founders)
            .withProtocolVersion(1)
            .withApplication(EthereumCommittee.genesisOf(founders, addresses));
    epochs.add(Membership.of(genesis));
    for (int next = 1; next < MEMBERS.size(); next++) {
      Membership last = epochs.get(next - 1);
      Bytes part = new CanonicalWriter(33).u8(2).hash(COMMITTEES.get(next).hash()).toBytes();
      BlockHeader header = new BlockHeader(Hash.ZERO, 0, 0, Hash.ZERO, 1, Hash.ZERO, part);
      NextEpoch end =
          NextEpoch.of(
              next < 2 ? 1 : 2, Committee.ofEqualStake(Ed25519.publicKeys(MEMBERS.get(next))));
      Block block = last.root();
      for (int i = 1; i <= 10; i++) {
        block =
            Block.extending(
                block.leaf(),
                block.view().next(),
                last.epoch(),
                i < 10 ? header : header.ending(end));
      }
      epochs.add(last.next(block));
    }
    l1 = new ScriptedL1();
    connection = L1Client.open(List.of(l1.url()));
    l1.view("latest", "lightClient()", new AbiWriter(), new AbiWriter().address(LIGHT_CLIENT));
    l1.view("latest", "sequencedUntil()", 1);
    nodes = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    nodes.createContext("/", this::serve);
    nodes.start();
  }

  @AfterEach
  void end() {
    connection.close();
    l1.close();
    nodes.stop(0);
  }

  /**
   * Paths are /NODE/v0/state-signature/ROUTE/NUMBER. A node is gone, lies or has a key's number.
   */
  private void serve(HttpExchange exchange) throws IOException {
    List<String> path = List.of(exchange.getRequestURI().getPath().split("/", -1));
    String node = path.get(1);
    int number = Integer.parseInt(path.get(5));
    Object body;
    if (node.startsWith("silent")) {
      silentRequests.incrementAndGet();
      return; // The connection stays open.
    } else if (node.equals("gone")) {
      body = Map.of("message", "this node is gone");
    } else if (path.get(4).equals("block")) {
      FinalizedState state = state(4, number, 4);
      KeyPair key = Ed25519.insecureKeyPair(node.equals("liar") ? 0 : Integer.parseInt(node));
      body = Map.of("state", json(state), "signature", sign(key, state));
    } else {
      body = epoch(number, node.equals("liar"));
    }
    byte[] bytes = JSON.writeValueAsBytes(body);
    exchange.getResponseHeaders().set("Connection", "close");
    exchange.sendResponseHeaders(node.equals("gone") ? 404 : 200, bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  /** The liar names the founders as the committee, and passes off a valid state as the end. */
  private Object epoch(int epoch, boolean lies) {
    FinalizedState state = lies ? state(epoch, 10L * epoch - 1, epoch) : end(epoch);
    return Map.of(
        "committee",
        COMMITTEES.get(lies ? 0 : epoch - 1).stakes().keySet().stream()
            .map(address -> Map.of("address", address.toString(), "stake", 1))
            .toList(),
        "end",
        Map.of(
            "state",
            json(state),
            "signatures",
            MEMBERS.get(epoch - 1).stream()
                .limit(signersOfEnds)
                .flatMap(key -> Collections.nCopies(copies, sign(key, state)).stream())
                .toList()));
  }

  private static FinalizedState end(int epoch) {
    return state(epoch, 10L * epoch, Math.min(4, epoch + 1));
  }

  private static FinalizedState state(int epoch, long height, int next) {
    return new FinalizedState(
        epoch, height, Hash.ZERO, Hash.ZERO, height, next, COMMITTEES.get(next - 1).hash());
  }

  private static Object json(FinalizedState state) {
    return Map.of(
        "epoch", state.epoch(),
        "height", state.height(),
        "leaf", state.leaf().toString(),
        "blocks", state.blocks().toString(),
        "timestamp_millis", state.timestampMillis(),
        "next_epoch", state.nextEpoch(),
        "next_committee", state.nextCommittee().toString());
  }

  private String sign(KeyPair key, FinalizedState state) {
    return "0x"
        + EthereumKey.ofMember(key::deriveSecret)
            .sign(state.signingHash(genesis.hash()))
            .encoded()
            .toHex();
  }

  private Bytes call(String function, FinalizedState state) {
    int epoch = (int) state.epoch() - 1;
    return SignedStates.call(
        function, genesis.hash(), state, COMMITTEES.get(epoch), MEMBERS.get(epoch).subList(0, 3));
  }

  private List<URI> urls(String... names) {
    String base = "http://127.0.0.1:" + nodes.getAddress().getPort() + "/";
    return Stream.of(names).map(it -> URI.create(base + it)).toList();
  }

  private StateBatches batches(String... names) {
    RollupId id = new RollupId(genesis.hash(), Wallet.CHAIN, Wallet.CHAIN, 1, Optional.of(ROLLUP));
    List<OrderedTransaction> transfer =
        List.of(new OrderedTransaction(5, 0, 5000, TRANSFER, Hash.ZERO));
    RollupTransactionScan.Source source =
        (from, more) -> {
          known = Math.max(known, Math.min(epochs.size(), (int) height / 10 + 1));
          assertFalse(
              more.test(new NamespaceBlocks(from, height + 1, from <= 5 ? transfer : List.of())));
        };
    return new StateBatches(
        () -> height,
        new RollupTransactionScan(source, new ValidTransactions(id, () -> Optional.of(Stage.USED))),
        new LightClientCalls(
                genesis,
                this::fetchEpochs,
                this::block,
                (_, _) -> List.of(),
                () -> urls(names),
                connection)
            ::update,
        Duration.ZERO);
  }

  private Block block(long at) {
    if (at < lowest) {
      throw new IllegalStateException("pruned");
    }
    return epochs.get(0).root();
  }

  /** Like the client's result, it stays current. */
  private EpochHistory fetchEpochs() {
    fetches++;
    known = epochs.size();
    return (EpochHistory)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {EpochHistory.class},
            (_, _, _) -> epochs.get(known - 1));
  }

  /** Returns batches that have had three rounds in epoch 1, with only that epoch in existence. */
  private StateBatches batchesBeforeTheChanges(long written) throws Exception {
    List<Membership> all = List.copyOf(epochs);
    epochs.subList(1, 4).clear();
    l1.view("latest", "sequencedUntil()", written);
    StateBatches batches = batches("8");
    for (height = 6; height < 9; height++) {
      next(batches, 1, 9);
    }
    assertEquals(1, fetches, "only at the start");
    epochs.addAll(all.subList(1, 4));
    height = 35;
    return batches;
  }

  private Optional<Batches.Batch> next(StateBatches batches, int epoch, long finalized)
      throws IOException, InterruptedException {
    l1.view("latest", "newest()", epoch, finalized, settledMillis, 0);
    Hash committee = COMMITTEES.get(epoch - 1).hash();
    l1.view("latest", "committee()", new AbiWriter(), new AbiWriter().word(committee));
    return batches.next(new Contract(new JsonRpc(l1.url(), Duration.ofSeconds(20)), ROLLUP));
  }

  private void assertProblem(StateBatches batches, int epoch, String... parts) {
    IOException problem = assertThrows(IOException.class, () -> next(batches, epoch, 0));
    for (String part : parts) {
      assertTrue(FailureText.text(problem).contains(part), problem::getMessage);
    }
  }

  @Test
  void everyEndIsBroughtInOrderAlsoWithoutABatch() throws Exception {
    l1.view("latest", "sequencedUntil()", 6);
    StateBatches batches = batches("gone", "liar", "8", "9", "10");
    for (int epoch = 1; epoch < 4; epoch++) {
      assertEquals(
          Optional.of(
              new Batches.Batch(call("update", end(epoch)), true, Optional.of(LIGHT_CLIENT))),
          next(batches, epoch, 10L * (epoch - 1)));
    }
    assertEquals(Optional.empty(), next(batches, 4, 30));

    l1.view("latest", "sequencedUntil()", 1);
    assertEquals(
        Optional.of(new Batches.Batch(call("sequence", state(4, 35, 4)), false)),
        next(batches, 4, 30));
  }

  @Test
  void nothingIsPostedOverAnotherChainButAPrunedHeightIsNoObstacle() throws Exception {
    settledMillis = 7;
    for (int[] at : new int[][] {{1, 9}, {4, 31}, {4, 35}}) { // An end, a state, and a batch alone.
      String problem =
          assertThrows(IOException.class, () -> next(batches("8", "9", "10"), at[0], at[1]))
              .toString();
      assertTrue(problem.contains("has another chain"), problem);
    }
    settledMillis = 0;
    lowest = 33;
    assertTrue(next(batches("8", "9", "10"), 4, 31).isPresent());
  }

  @Test
  void anIdleRollupLearnsOfAnEndFromTheBlocks() throws Exception {
    assertEquals(
        call("update", end(1)), next(batchesBeforeTheChanges(6), 1, 9).orElseThrow().call());
    assertEquals(1, fetches);
  }

  @Test
  void theEndsAreFetchedWhenTheCommitteeNoLongerSigns() throws Exception {
    assertEquals(
        call("update", end(1)), next(batchesBeforeTheChanges(1), 1, 9).orElseThrow().call());
    assertEquals(2, fetches);
  }

  @Test
  void theEndsAreFetchedWhenTheLightClientIsAhead() throws Exception {
    assertEquals(
        call("update", end(2)), next(batchesBeforeTheChanges(1), 2, 10).orElseThrow().call());
    assertEquals(2, fetches);
  }

  @Test
  void aBatchUpToAnEndNeedsNoSigners() throws Exception {
    height = 30;
    Bytes call = next(batches("gone"), 4, 30).orElseThrow().call();
    assertEquals(new AbiWriter().call("sequence" + SignedStates.ARGUMENTS), call.slice(0, 4));
    assertEquals(0, Contract.number(call.slice(4, call.length() - 4), 1), "the state's height");
    assertEquals(
        Optional.empty(), next(batches("gone"), 4, 0), "deployed in an epoch without blocks");
  }

  /** One after the other, the silent nodes would take 30 s. */
  @Test
  @Tag("slow")
  @Timeout(25)
  void silentNodesHoldUpNeitherThisRequestNorTheNext() throws Exception {
    StateBatches batches =
        batches("silent1", "silent2", "silent3", "silent4", "silent5", "silent6", "8");
    assertEquals(call("update", end(1)), next(batches, 1, 0).orElseThrow().call());
    silentRequests.set(0);
    assertEquals(call("update", end(1)), next(batches, 1, 0).orElseThrow().call());
    assertTrue(silentRequests.get() < 6, "the node that answered is asked first");
  }

  @Test
  void aNodeCannotMakeTheWriterCheckMoreSignaturesThanThereAreMembers() {
    copies = 2;
    assertProblem(batches("8"), 1, "more signatures than there are members");
  }

  @Test
  void problemsSayWhatToDo() {
    String missing = EthereumKey.ofMember(MEMBERS.get(3).get(2)::deriveSecret).address().toString();
    assertProblem(
        batches("liar", "4", "8", "9", "gone"),
        4,
        "block 35 of epoch 4 (stake 2 of the required 3",
        missing,
        "add the new ones' URLs to " + L1AdviceNames.NODE_URLS,
        "this node is gone");
    assertProblem(batches("liar", "gone"), 2, "returns the committee of epoch 2", "another hash");
    signersOfEnds = 2;
    assertProblem(batches("8"), 1, "epoch 1 has ended", "stake 2 of", "start those members again");
    epochs.remove(3);
    assertProblem(batches("8"), 4, "knows only epoch 3");
  }

  @Test
  void aDeploymentTakesOnlyTheCommitteeThatTheChainNames() throws Exception {
    try (L1Contracts contracts =
        L1Contracts.connect(List.of(l1.url()), "%064x".formatted(1), _ -> {})) {
      for (int epoch = 0; epoch < 4; epoch++) {
        contracts.deployLightClient(epochs.get(epoch), urls("liar", "8"));
        Bytes creation = l1.mined.get(epoch).transaction().data();
        assertEquals(
            COMMITTEES.get(epoch).hash(),
            Hash.of(creation.slice(creation.length() - 32, 32).toByteArray()));
      }
      assertThrows(
          IOException.class, () -> contracts.deployLightClient(epochs.get(3), urls("liar")));
      assertEquals(4, l1.mined.size());
    }
  }
}
