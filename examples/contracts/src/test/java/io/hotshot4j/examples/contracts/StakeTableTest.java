package io.hotshot4j.examples.contracts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.ProxyProvider;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.settlement.LightClient;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.StakeTable;
import io.hotshot4j.settlement.StakeTerms;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.BridgeKind;
import io.hotshot4j.settlement.internal.l1.Committees;
import io.hotshot4j.settlement.internal.l1.LightClientContract;
import io.hotshot4j.settlement.internal.l1.Registration;
import io.hotshot4j.settlement.internal.l1.StakeTableContract;
import io.hotshot4j.settlement.internal.signing.StateCertificate;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import tools.jackson.databind.node.ArrayNode;

/** The published client with the committed stake table, on a real EVM. */
@Tag("slow")
class StakeTableTest {
  private static final String PAYER = "test ".repeat(11) + "junk";
  private static final String ACCOUNT = StakeTable.accountOf(PAYER);
  private static final StakeTerms OPEN = StakeTerms.open(10, 40);
  private static final List<KeyPair> KEYS =
      IntStream.range(0, 4).mapToObj(Ed25519::insecureKeyPair).toList();
  private static final Genesis GENESIS = Settlement.genesisWithoutL1(seats(0, 1));

  private final Anvil l1 = Anvil.manual(Tools.anvil(Program.tools()), Anvil.FINAL_AT_ONCE);
  private final List<AutoCloseable> opened = new ArrayList<>(List.of(l1));
  private String lightClient;
  private String address = "";
  private long height;

  StakeTableTest() throws Exception {
    l1.rpc().call("evm_setAutomine", true);
    lightClient = LightClient.deploy(l1.url(), PAYER, GENESIS);
  }

  @BeforeAll
  static void needsNpm() throws Exception {
    NodeJs.assumeNpm();
  }

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable it : opened) {
      it.close();
    }
  }

  @Test
  void aFounderIsToldEachStepUntilItIsPaid() throws Exception {
    StakeTerms terms = StakeTerms.admittedBy(ACCOUNT, 10, 40);
    StakeTable table = deploy(terms);
    assertEquals(terms, table.terms());
    KeyPair key = KEYS.get(0);
    String member = StakeTable.addressOf(key);
    refused("ask the admitter", () -> table.register(key, 10, ""));
    table.admit(ACCOUNT, 13);
    assertThrows(IllegalArgumentException.class, () -> table.admit(ACCOUNT, 14));
    refused("ask the admitter", () -> table.register(key, 14, ""));
    table.admitAcceptingTakeover(ACCOUNT, 15);
    table.register(key, 10, "");
    StakeTable lagging = withLateSeats();
    table.register(key, 14, "http://node.example");
    lagging.register(key, 15);
    assertEquals("http://node.example", table.list().getFirst().url());
    table.register(key, 15, "http://node.example");
    assertEquals(15, balanceGwei());
    assertEquals(
        List.of(
            new StakeTable.Entry(
                key.publicKey(), member, ACCOUNT, 15, "http://node.example", true)),
        table.list());
    refused("cannot be lowered", () -> table.register(key, 14, ""));
    assertThrows(IllegalArgumentException.class, () -> table.register(key, 15, "node.example"));
    assertThrows(IllegalArgumentException.class, () -> table.register(KEYS.get(1), 9, ""));

    StakeTable outsider = connect(builder -> builder.payer("22".repeat(32)));
    refused("only the admitter", () -> outsider.admit(ACCOUNT, 1));
    refused("belongs to the account", () -> outsider.leave(member));
    refused("belongs to the account", () -> outsider.register(key, 20, ""));

    assertEquals(List.of(new Member(key.publicKey(), 15)), table.seal().members());
    refused("leave first", () -> table.claim(member));
    table.leave(member);
    table.leave(member);
    refused("which anyone can do from", () -> table.claim(member));
    refused("can be sealed again from", table::seal);
    pass(terms.period());
    refused("which anyone can do now", () -> table.claim(member));
    var due = table.seal().time().plus(terms.claimDelay());
    assertEquals(
        Optional.of(new StakeTable.Stake(ACCOUNT, 15, false, Optional.of(due))),
        table.stake(member));
    refused("can be claimed from " + due, () -> table.claim(member));
    pass(terms.claimDelay());
    refused("give the genesis", () -> table.claim(member));
    refused("still a member", () -> connect(builder -> builder.genesis(GENESIS)).claim(member));

    post(1, seats(0, 1), seats(1, 1));
    post(2, seats(1, 1), seats(1, 1));
    l1.rpc().call("anvil_mine", "0x2");
    assertEquals(15, table.claim(member)); // The committee is in the latest update.
    assertEquals(0, balanceGwei());
    refused("has no stake", () -> table.claim(member));
  }

  /** A back end that stays at the current block answers requests for the latest seats. */
  private StakeTable withLateSeats() throws IOException {
    Map<String, String> seats =
        Map.of("to", address, "data", "0x" + AbiWriter.selector("seats()").toHex());
    Json late = l1.rpc().call("eth_call", seats, "latest");
    Rpc provider =
        new Rpc() {
          @Override
          public Json call(String method, @Nullable Object... parameters) throws RpcException {
            return Arrays.asList(parameters).equals(List.of(seats, "latest"))
                ? late
                : l1.rpc().call(method, parameters);
          }

          @Override
          public URI server() {
            return l1.url();
          }
        };
    L1Client client = new L1Client(List.of(provider), Scheduler.SYSTEM);
    StakeTable table = StakeTable.builder(address, client).payer(PAYER).connect();
    opened.add(table);
    return table;
  }

  @Test
  void aHaltedNetworkReleasesWhatItsCommitteeLacksAndLaterEverything() throws Exception {
    StakeTable table = deploy(OPEN);
    for (KeyPair key : KEYS) {
      table.register(key, 10, "");
    }
    table.seal();
    for (int i = 1; i < 4; i++) {
      table.leave(member(i));
    }
    pass(OPEN.period());
    table.seal();
    pass(OPEN.period());
    table.seal();
    pass(OPEN.claimDelay());
    assertEquals(10, connect(builder -> builder.genesis(GENESIS)).claim(member(1)));

    // No state of these epochs is posted. The first committee is the earliest seal's.
    List<Seat> sealed = new ArrayList<>();
    IntStream.range(0, 4).forEach(i -> sealed.addAll(seats(i, 10)));
    post(1, seats(0, 1), sealed);
    refused("still a member", () -> table.claim(member(2)));
    post(2, sealed, seats(3, 7));
    refused("give the URL of a node", () -> table.claim(member(2)));
    List<URI> nodes = List.of(node(seats(0, 1)), node(seats(3, 7)));
    assertEquals(10, connect(builder -> builder.nodes(nodes)).claim(member(2)));

    pass(StakeTableContract.MAX_HOLD);
    assertEquals(10, table.claim(member(3)));
  }

  @Test
  void aStakerLearnsWhatCannotBeVerified() throws Exception {
    assertTrue(doubt(deploy(OPEN)).contains("true members of epoch 1"));
    String known = doubt(connect(builder -> builder.genesis(GENESIS)));
    assertTrue(known.contains("was created") && !known.contains("; nor"), known);
    Genesis other = Settlement.genesisWithoutL1(seats(1, 1));
    refused("belongs to the network", () -> connect(builder -> builder.genesis(other)));
    List<URI> differing = List.of(node(seats(1, 1)));
    refused("other members", () -> connect(it -> it.nodes(differing)).verifyLightClient());

    String code = l1.rpc().call("eth_getCode", lightClient, "latest").text();
    l1.rpc().call("anvil_setCode", lightClient, code + "00");
    assertTrue(doubt(connect(builder -> builder.genesis(GENESIS))).contains("release's code"));

    // The same code and terms, created in a way that could have written any storage.
    EthereumAddress light = EthereumAddress.parse(lightClient);
    Duration day = Duration.ofDays(1);
    address = l1.deploy(StakeTableContract.creation(light, day, 10, 40, light, day));
    refused("not a genuine stake table", () -> connect(builder -> builder));
    address = lightClient;
    refused("did not answer like a stake table", () -> connect(builder -> builder));
    refused(
        "check the contract's address", () -> StakeTable.deploy(l1.url(), PAYER, ACCOUNT, OPEN));
  }

  @Test
  void theLightClientOfABridgeIsProvenByItsAddress() throws Exception {
    for (int epoch = 1; epoch <= 2; epoch++) {
      Hash committee = committee(seats(0, 1)).hash();
      var bridge =
          new BridgeCreation(
              BridgeKind.EVM, GENESIS.hash(), new Epoch(epoch), committee, 1, Duration.ofHours(1));
      Sender.wallet(new L1Client(List.of(l1.rpc()), Scheduler.SYSTEM), Payer.of(PAYER))
          .pay(payment -> {
            bridge.create(payment);
            return bridge;
          });
      lightClient = bridge.bridge().toString();
      assertEquals(bridge.lightClient().toString(), deploy(OPEN).lightClient());
      List<URI> nodes = epoch == 1 ? List.of() : List.of(node(seats(0, 1)));
      assertEquals(
          Optional.empty(), connect(it -> it.genesis(GENESIS).nodes(nodes)).verifyLightClient());
      assertTrue(doubt(connect(it -> it.nodes(nodes))).contains("give the genesis"));
    }
    assertEquals(address, StakeTable.deploy(l1.url(), PAYER, lightClient, OPEN));
  }

  @Test
  void aFullTableCostsWhatTheSpecificationSays() throws Exception {
    StakeTable table = deploy(OPEN);
    StringBuilder rows = new StringBuilder();
    for (int i = 0; i < 99; i++) {
      register(i, 10 + i);
    }
    row(rows, "`register`", register(99, 200));
    refused("the table is full", () -> table.register(Ed25519.insecureKeyPair(100), 10, ""));
    row(rows, "`register` that outbids the first seat", register(100, 11));
    AbiWriter second = new AbiWriter().address(EthereumAddress.parse(member(1)));
    row(rows, "`seal`", l1.transact(address, AbiWriter.selector("seal()")));
    long head = l1.rpc().call("eth_blockNumber").counter();
    row(
        rows,
        "`sealAt`",
        l1.transact(address, new AbiWriter().number(head).call("sealAt(uint64)")));
    row(rows, "`resign` of the first seat", l1.transact(address, second.call("resign(address)")));
    assertEquals(100, table.lastSeal().orElseThrow().members().size());
    assertFalse(table.stake(member(0)).orElseThrow().isSeated());
    assertTrue(
        Files.readString(Path.of("../../doc/spec/staking.md")).replace("\r\n", "\n").contains(rows),
        () -> "the table in staking.md is not what was measured:\n" + rows);
  }

  private static void row(StringBuilder rows, String call, Json receipt) throws IOException {
    long gas = Math.round(receipt.field("gasUsed").counter() / 1e4) * 10_000;
    rows.append(String.format(Locale.ROOT, "| %s | %,d |\n", call, gas));
  }

  /** Registers with the longest URL, without the client's checks. */
  private Json register(int seed, long gwei) throws IOException {
    KeyPair key = Ed25519.insecureKeyPair(seed);
    var scope =
        new Registration.Scope(
            GENESIS.hash(),
            31_337,
            EthereumAddress.parse(address),
            EthereumAddress.parse(ACCOUNT),
            0);
    Bytes data =
        Registration.sign(scope, Ed25519.signer(key), key::deriveSecret, gwei, "u".repeat(128))
            .call(EthereumKey.ofMember(key::deriveSecret));
    return l1.send(l1.request(address, data, gwei * 1_000_000_000));
  }

  private StakeTable deploy(StakeTerms terms) throws Exception {
    address = StakeTable.deploy(l1.url(), PAYER, lightClient, terms);
    return connect(builder -> builder);
  }

  private StakeTable connect(UnaryOperator<StakeTable.Builder> options) throws IOException {
    StakeTable table = options.apply(StakeTable.builder(address, l1.url()).payer(PAYER)).connect();
    opened.add(table);
    return table;
  }

  /** Posts a state of an epoch, which ends the epoch if the next seats differ. */
  private void post(long epoch, List<Seat> seats, List<Seat> next) throws IOException {
    long nextEpoch = seats.equals(next) ? epoch : epoch + 1;
    FinalizedState state =
        new FinalizedState(
            epoch, ++height, Hash.ZERO, Hash.ZERO, 1, nextEpoch, committee(next).hash());
    StateCertificate certificate = new StateCertificate(GENESIS.hash(), state, committee(seats));
    for (KeyPair key : KEYS) {
      certificate.add(
          EthereumKey.ofMember(key::deriveSecret).sign(state.signingHash(GENESIS.hash())));
    }
    l1.transact(
        lightClient, certificate.arguments().call("update" + LightClientContract.ARGUMENTS));
  }

  /** Starts a node's API that reports one seat for every epoch. */
  private URI node(List<Seat> one) throws IOException {
    String seat = new EthereumAddress(one.getFirst().address().orElseThrow()).toString();
    byte[] body =
        Json.write(
            Map.of(
                "committee",
                List.of(Map.of("address", seat, "stake", one.getFirst().member().stake()))));
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    server.createContext(
        "/v0/state-signature/epoch/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    opened.add(() -> server.stop(0));
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  private void pass(Duration time) throws IOException {
    l1.rpc().call("evm_increaseTime", time.toSeconds() + 1);
    l1.rpc().call("evm_mine");
  }

  private long balanceGwei() throws IOException {
    BigInteger wei = l1.rpc().call("eth_getBalance", address, "latest").quantity();
    return wei.divide(BigInteger.TEN.pow(9)).longValueExact();
  }

  private static List<Seat> seats(int key, long stake) {
    return List.of(Settlement.seat(new Member(KEYS.get(key).publicKey(), stake), KEYS.get(key)));
  }

  private static EthereumCommittee committee(List<Seat> seats) {
    return Committees.of(new Roster(seats));
  }

  private static String member(int key) {
    return StakeTable.addressOf(KEYS.get(key));
  }

  private static String doubt(StakeTable table) throws IOException {
    return table.verifyLightClient().orElseThrow();
  }

  private static void refused(String expected, Executable call) {
    String message = String.valueOf(assertThrows(IOException.class, call).getMessage());
    assertTrue(message.contains(expected), message);
  }

  @Test
  void aBlockThatIsMinedDuringTheCheckOfTheParentChainRefusesNoStake() throws Exception {
    deploy(OPEN);
    try (ProxyProvider provider = new ProxyProvider(l1);
        StakeTable table = StakeTable.builder(address, provider.url()).payer(PAYER).connect()) {
      AtomicBoolean hasRaced = new AtomicBoolean();
      provider.set((request, next) -> {
        if (ProxyProvider.method(request).equals("eth_call")
            && !request.at("/params/0").has("to")
            && !hasRaced.getAndSet(true)) {
          ((ArrayNode) request.get("params")).set(1, "pending");
        }
        return next.answer(request);
      });
      table.register(KEYS.get(0), 10, "");
      assertTrue(hasRaced.get());
      assertEquals(10, balanceGwei());
    }
  }

  @Test
  void noStakeIsPaidOnAParentChainThatMembersCannotFollow() throws Exception {
    deploy(OPEN);
    try (ProxyProvider provider = new ProxyProvider(l1);
        StakeTable table = StakeTable.builder(address, provider.url()).payer(PAYER).connect()) {
      provider.set((request, next) ->
          request.toString().contains("finalized")
              ? ProxyProvider.result(null)
              : next.answer(request));
      refused("a finalized block", () -> table.register(KEYS.get(0), 10, ""));
      assertEquals(0, balanceGwei());
    }
  }
}
