package io.hotshot4j.examples.exchange;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.PaymentOptions;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Mining;
import io.hotshot4j.harness.Program;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.program.internal.http.Access;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.program.internal.http.PageOrigins;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.rollup.L1Wallet;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.rollup.RollupClient;
import io.hotshot4j.server.internal.api.RollupApi;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateBuilder;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.receipt.BlockReceipt;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java client with the real API and bridge. The first node that it asks is faulty. */
@Tag("slow")
class JavaClientTest {
  private static final Duration POLL = Duration.ofMillis(100);
  private static final String PAYER = "11".repeat(32);
  private static final String SECRET = "22".repeat(32);

  @TempDir private Path home;
  private final Deque<AutoCloseable> started = new ArrayDeque<>();
  private volatile List<Claim> lies = List.of();

  /** A call withdraws an amount to an address. */
  private static final class Bank implements StateMachine<Long> {
    @Override
    public void onL1Message(Store state, L1Message message, BlockInfo block) {
      state.add(message.data().toHex(), message.gwei());
    }

    @Override
    public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
      String[] words = call.utf8().split(" ", -1);
      long gwei = Long.parseLong(words[0]);
      state.emit("out", Bytes.ofLong(gwei));
      return state.add(block.client().toString(), -gwei) < 0
          ? Outcome.never("overdrawn")
          : Outcome.done(state.withdraw(Bytes.ofHex(words[1]), gwei));
    }
  }

  private record WrongKey(PublicKey publicKey) implements Signer {
    @Override
    public CompletionStage<Signature> sign(Statement statement) {
      return Ed25519.signer(Ed25519.insecureKeyPair(3)).sign(statement);
    }
  }

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable each : started) {
      each.close();
    }
  }

  private <T extends AutoCloseable> T own(T resource) {
    started.push(resource);
    return resource;
  }

  @Test
  void bothKindsOfKeyGoFromDepositToClaim() throws Exception {
    assumeTrue(Program.isInstalled("npm"), "npm is not on the PATH; install Node.js 26 or later");
    Anvil l1 = own(new Anvil(Tools.anvil(Program.tools()), "--slots-in-an-epoch=1"));
    String address = Payer.of(SECRET).requireKey().address().toString();
    l1.fund(address);
    l1.fund(Payer.of(PAYER).requireKey().address().toString());
    Genesis genesis =
        Rollup.genesis(List.of(Seat.of(NodeHome.of(home).key())), new Bank(), Anvil.CHAIN_ID);
    String bridge =
        Rollup.deployment(secondEpoch(genesis))
            .withoutExit()
            .step(1)
            .window(Duration.ofHours(1))
            .deploy(l1.url(), PAYER);
    Rollup<Long> rollup =
        own(
            Rollup.builder(node(genesis), bridge, l1.url())
                .payer(PAYER)
                .interval(POLL)
                .pollInterval(POLL)
                .start());
    var settings =
        new ApiSettings("127.0.0.1", 0, TrustedProxies.NONE, PageOrigins.OWN, Access.OPEN, "test");
    RollupApi api = own(RollupApi.of(rollup.state()).bridge(rollup, bridge).start(settings));
    List<URI> nodes = List.of(faulty(rollup), URI.create("http://127.0.0.1:" + api.port()));
    List<URI> providers = List.of(l1.url());
    l1.mine(4);
    L1Wallet observer = own(L1Wallet.connect(providers, bridge, SECRET));
    Eventually.retryUntil("the bridge opens", observer::isOpen);
    own(new Mining(l1.rpc()));

    // snippet:connect
    var builder = RollupClient.builder(genesis, nodes).account(SECRET).bridge(bridge, providers);
    RollupClient wallet = builder.build();
    long deposit = wallet.deposit(1_000);
    // end:connect
    own(wallet);
    assertThrows(IllegalArgumentException.class, () -> wallet.deposit(0));
    String safe = "0x" + "5a".repeat(20);
    l1.call("anvil_setCode", safe, "0x6001");
    for (String lost : List.of(bridge, safe, "00".repeat(20), address + "00".repeat(12))) {
      assertThrows(
          IllegalArgumentException.class, () -> wallet.deposit(1, Bytes.ofHex(lost)), lost);
    }
    assertEquals(safe, wallet.checkRecipient(safe));
    // They revert, hit an invalid opcode, run out of gas, and revert only with ether.
    for (String code : List.of("0x5f5ffd", "0xfe", "0x5b5f56", "0x34600557005b5f5ffd")) {
      l1.call("anvil_setCode", safe, code);
      String refusal =
          assertThrows(IllegalArgumentException.class, () -> wallet.checkRecipient(safe), code)
              .toString();
      assertTrue(refusal.contains("refuses ether"), refusal);
    }
    RollupClient misconfigured =
        own(builder.signer(new WrongKey(Ed25519.insecureKeyPair(2).publicKey())).build());
    assertThrows(IllegalStateException.class, () -> misconfigured.deposit(1));
    assertFalse(wallet.isDelivered(deposit + 1));
    long second =
        own(builder.signer(Ed25519.signer(Ed25519.insecureKeyPair(1))).build()).deposit(50);
    // A new client resumes by the journal alone, although it reaches no node.
    var journal = PaymentOptions.defaults().withJournal(home.resolve("journal"));
    Bytes order = Ed25519.insecureKeyPair(3).publicKey().encoded();
    long paid =
        depositOnce(RollupClient.builder(genesis, nodes), bridge, providers, journal, order);
    long funds = observer.bridgeGwei();
    var cutOff = RollupClient.builder(genesis, List.of(URI.create(nodes.get(1) + "/none")));
    assertEquals(paid, depositOnce(cutOff, bridge, providers, journal, order));
    assertEquals(funds, observer.bridgeGwei());
    Eventually.retryUntil("delivered", () -> wallet.isDelivered(second));
    String call = "300 " + address;
    Bytes key = Bytes.ofUtf8(wallet.client().toString());
    // snippet:call
    Request request = wallet.sign(call);
    Applied<String> done = wallet.execute(request);
    Optional<Bytes> balance = wallet.prove(key, done.height()).value();
    // end:call
    assertEquals(Optional.of(Bytes.ofLong(700)), balance);

    RollupClient other = own(builder.build()); // It begins with the faulty node.
    assertEquals("1", other.execute(other.sign("20 " + address)).result());
    assertEquals(
        30, other.prove(Bytes.ofUtf8(other.client().toString())).value().orElseThrow().toLong());
    assertEquals(done, other.execute(request));
    var receipt = new CompletableFuture<BlockReceipt>();
    own(rollup.state().subscribe(done.height(), receipt::complete));
    assertEquals(wallet.client(), receipt.get(60, TimeUnit.SECONDS).calls().getFirst().client());
    RollupClient trusting = own(builder.agreeingNodes(1).build());
    assertFalse(
        assertThrows(RequestException.class, () -> trusting.execute(other.sign(call))).isInDoubt());
    other.execute(other.sign("1 " + "b0".repeat(20)));
    List<Long> amounts = new ArrayList<>();
    wallet.follow(
        done.height(),
        (_, events) -> amounts.add(events.getFirst().data().toLong()) && amounts.size() < 2);
    assertEquals(List.of(300L, 20L), amounts);

    Claim foreign =
        Eventually.retry(
            "confirmed", () -> rollup.claims("0x" + "b0".repeat(20), 0).stream().findAny());
    List<Claim> real = rollup.claims(address, 0);
    Claim forged = new Claim(real.get(0).withdrawal(), real.get(0).count(), real.get(1).path());
    for (Claim lie : List.of(forged, foreign, real.get(1))) {
      lies = List.of(lie);
      assertEquals(real, wallet.unpaidClaims(0));
    }
    for (Claim claim : wallet.unpaidClaims(0)) {
      wallet.claim(claim);
    }
    assertEquals(List.of(), wallet.unpaidClaims(0));
    assertEquals(737, observer.bridgeGwei());
  }

  private StateBuilder<Long> node(Genesis genesis) {
    return ReplicatedState.builder(new Bank(), Backend.memory())
        .home(home)
        .genesis(genesis)
        .transport(self -> MemoryNetwork.create().endpoint(self.id()));
  }

  /** A bridge from a later epoch does not verify with the genesis alone. */
  private Membership secondEpoch(Genesis genesis) {
    KeyPair key = NodeHome.of(home).key();
    Members members = Members.create();
    try (var state =
        node(genesis).with(members).with(Settlement.builder().members(members).build()).start()) {
      state.read(Consistency.LINEARIZABLE, _ -> true).join();
      Change change =
          members.propose(Duration.ofHours(1), next -> next.stake(new Member(key.publicKey(), 2)));
      assertTrue(members.submit(change.approvedBy(Ed25519.signer(key))));
      return Eventually.value(
          "the second epoch", () -> state.engine().epochs().membership(Epoch.FIRST.next()));
    }
  }

  /** Starts a node that executes requests but never responds to them, and lies about claims. */
  private URI faulty(Rollup<Long> rollup) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/v0/requests",
        exchange -> {
          try (exchange) {
            rollup
                .state()
                .execute(Request.decode(Bytes.wrap(exchange.getRequestBody().readAllBytes())))
                .join();
          } catch (DecodeException e) {
            throw new IOException(e);
          }
        });
    server.createContext(
        "/v0/claims",
        exchange -> {
          try (exchange) {
            var claims = lies.stream().map(it -> Map.of("encoded", "0x" + it.encoded().toHex()));
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(Json.write(Map.of("claims", claims.toList())));
          }
        });
    server.start();
    started.push(() -> server.stop(0));
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  private static long depositOnce(
      RollupClient.Builder builder,
      String bridge,
      List<URI> providers,
      PaymentOptions options,
      Bytes data)
      throws IOException, InterruptedException {
    try (RollupClient client =
        builder.account(SECRET).bridge(bridge, providers).payments(options).build()) {
      return client.deposit(7, data, "order 1");
    }
  }
}
