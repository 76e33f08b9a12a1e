package io.hotshot4j.examples.contracts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Mining;
import io.hotshot4j.harness.Program;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.light.StateProof;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.rollup.L1Wallet;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.rollup.RollupClient;
import io.hotshot4j.rollup.SettledProof;
import io.hotshot4j.settlement.LightClient;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.StakeTable;
import io.hotshot4j.settlement.StakeTerms;
import io.hotshot4j.settlement.internal.l1.LightClientContract;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateBuilder;
import io.hotshot4j.state.StateSummary;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.support.internal.thread.RepeatingTaskThread;
import io.hotshot4j.testkit.FreePorts;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A state machine runs as a rollup on anvil with the published API alone, as in the guide. */
@Tag("slow")
class StateRollupTest {
  private static final Duration POLL = Duration.ofMillis(200);
  private static final Bytes ALICE = Bytes.ofHex("a1".repeat(20));
  private static final Counters<Account> CASH = Counters.of("cash", Account.class);

  /** L1 finalizes a block when twice as many have followed, so only when a test mines them. */
  private static final int SLOTS = 64;

  private final MemoryNetwork network = MemoryNetwork.create();
  private final List<AutoCloseable> started = new ArrayList<>();
  private final List<KeyPair> keys = new ArrayList<>();
  private Path directory;
  private URI l1;
  private JsonRpc rpc;

  /** Credits a deposit to the account in its data. A withdrawal is an address and an amount. */
  private static final class Bank implements StateMachine<Long> {
    @Override
    public void onL1Message(Store state, L1Message message, BlockInfo block) {
      if (!message.data().equals(ALICE)) {
        throw new IllegalArgumentException("no such account"); // The sender gets a refund.
      }
      add(state, message.data(), message.gwei());
    }

    private static Outcome<Long> withdraw(Store state, Bytes account, Bytes to, long gwei) {
      if (gwei < 1 || balance(state, account) < gwei) {
        return Outcome.never("the balance is too low");
      }
      add(state, account, -gwei);
      return Outcome.done(state.withdraw(to, gwei));
    }

    @Override
    public Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
      Bytes call = transaction.bytes();
      if (call.length() != 28) {
        state.add("load", 1);
        return Outcome.done(0L);
      }
      return withdraw(state, ALICE, call.slice(0, 20), call.asReadOnlyBuffer().getLong(20));
    }

    static long balance(StateView state, Bytes account) {
      return CASH.value(state, new Account(account));
    }

    private static void add(Store state, Bytes account, long gwei) {
      CASH.put(state, new Account(account), balance(state, account) + gwei);
    }
  }

  @BeforeEach
  void startAnvil(@TempDir Path temporary) throws Exception {
    assumeTrue(Program.isInstalled("npm"), "npm is not on the PATH; install Node.js 26 or later");
    directory = temporary;
    IntStream.range(0, 4).forEach(i -> keys.add(NodeHome.of(directory.resolve("node" + i)).key()));
    int port = FreePorts.next();
    l1 = URI.create("http://127.0.0.1:" + port);
    String program = Tools.anvil(Program.tools()).toString();
    List<String> command =
        List.of(
            program,
            "--host=127.0.0.1",
            "--port=" + port,
            "--silent",
            "--slots-in-an-epoch=" + SLOTS);
    own(new Program("anvil", directory.resolve("anvil.log"), command)).start();
    rpc = new JsonRpc(l1, Duration.ofSeconds(20));
    Eventually.retryUntil("anvil answers", () -> rpc.call("eth_chainId").isText());
  }

  @AfterEach
  void stop() throws Exception {
    Collections.reverse(started);
    for (AutoCloseable each : started) {
      each.close();
    }
  }

  private <T extends AutoCloseable> T own(T resource) {
    started.add(resource);
    return resource;
  }

  /** Returns the secret of an account that has 100 ether. */
  private String funded(int number) throws IOException {
    String secret = "%064x".formatted(number);
    rpc.call(
        "anvil_setBalance",
        Payer.of(secret).requireKey().address().toString(),
        "0x56bc75e2d63100000");
    return secret;
  }

  private StateBuilder<Long> node(int index, Genesis genesis) {
    return ReplicatedState.builder(new Bank(), Backend.memory())
        .home(directory.resolve("node" + index))
        .genesis(genesis)
        .history(0, 0)
        .options(it -> it.withSnapshotEvery(10).withRetainedBlocks(10))
        .transport(self -> network.endpoint(self.id()));
  }

  private Rollup.Builder<Long> rollup(int index, Genesis genesis, String bridge) {
    return Rollup.builder(node(index, genesis), bridge, l1)
        .balances(CASH)
        .pollInterval(POLL)
        .interval(POLL);
  }

  private Genesis genesis(int members) {
    return Rollup.genesis(
        keys.subList(0, members).stream().map(Seat::of).toList(), new Bank(), Anvil.CHAIN_ID);
  }

  private void finalizeL1() throws IOException {
    rpc.call("anvil_mine", 2 * SLOTS + 4);
  }

  private void awaitOpen(L1Wallet wallet, Rollup<?> writer) throws IOException {
    finalizeL1();
    Eventually.retryUntil("the bridge opens", wallet::isOpen);
    Eventually.until("no problem", () -> writer.problem().isEmpty(), writer::problem);
  }

  private void credit(L1Wallet wallet, Rollup<Long> node, long gwei) throws Exception {
    try (var _ = new Mining(rpc)) {
      wallet.deposit(gwei, ALICE);
    }
    finalizeL1();
    Eventually.until(
        "credited",
        () -> node.state().read(Consistency.LOCAL, it -> Bank.balance(it, ALICE)).join() == gwei,
        node::problem);
  }

  private static void withdraw(Rollup<Long> node, String to, long gwei) {
    Bytes call = new CanonicalWriter(28).raw(Bytes.ofHex(to)).i64(gwei).toBytes();
    node.state().execute(Transaction.of(call)).join();
  }

  private static List<Claim> awaitClaims(Rollup<?> node, String to, int count) {
    Eventually.retryUntil(count + " claims", () -> node.claims(to, 0).size() == count);
    return node.claims(to, 0);
  }

  private long gweiOf(String address) throws IOException {
    BigInteger wei = rpc.call("eth_getBalance", address, "latest").quantity();
    return wei.divide(BigInteger.TEN.pow(9)).longValueExact();
  }

  /** Keeps the nodes, which have no history, past every height that a writer has posted. */
  private AutoCloseable load(Rollup<Long> node) {
    RepeatingTaskThread load =
        new RepeatingTaskThread(
            "load",
            () -> {
              node.state().execute(Transaction.ofUtf8("load")).join();
              return Duration.ofMillis(30);
            },
            _ -> POLL);
    load.start();
    return own(load);
  }

  @Test
  void aNewMemberClaimsARefundAndAWithdrawalFromItsSnapshot() throws Exception {
    String payer = funded(1);
    String secret = funded(2);
    List<Seat> seats = keys.subList(0, 3).stream().map(Seat::of).toList();
    Bank machine = new Bank();
    long l1ChainId = Anvil.CHAIN_ID;
    // snippet:deploy
    Genesis genesis = Rollup.genesis(seats, machine, l1ChainId);
    String bridge = Rollup.deployment(genesis).balances(CASH).deploy(l1, payer);
    // end:deploy
    long deployedIn = rpc.call("eth_blockNumber").counter();
    assertEquals(bridge, Rollup.deployment(genesis).balances(CASH).deploy(l1, payer));
    assertEquals(deployedIn, rpc.call("eth_blockNumber").counter());
    L1Wallet wallet = own(L1Wallet.connect(l1, bridge, secret));
    wallet.verify(genesis);
    assertRefused("belongs to the genesis", () -> wallet.verify(genesis(3)));
    assertRefused("not open yet", () -> wallet.deposit(1, ALICE));

    Rollup<Long> first = own(rollup(0, genesis, bridge).payer(payer).start());
    Rollup<Long> second = own(rollup(1, genesis, bridge).payer(funded(3)).start());
    Rollup<Long> third = own(rollup(2, genesis, bridge).start());
    AutoCloseable load = load(third);
    awaitOpen(wallet, first);
    own(new Mining(rpc));
    long failed = wallet.deposit(7, Bytes.ofUtf8("nobody"));
    credit(wallet, third, 1_000);
    String bob = "0x" + "b0".repeat(20);
    withdraw(third, bob, 300);
    Claim early = awaitClaims(third, bob, 1).getFirst();

    Change change =
        third
            .members()
            .propose(
                Duration.ofHours(1),
                next -> next.remove(keys.get(0).publicKey()).add(Seat.of(keys.get(3))));
    for (KeyPair key : keys.subList(0, 3)) {
      change = change.approvedBy(Ed25519.signer(key));
    }
    Eventually.until("pruned", () -> third.state().engine().decided(new BlockHeight(2)).isEmpty());
    // As with an HSM, this node does not have its private key.
    StateBuilder<Long> keyless = node(3, genesis).crypto(Ed25519.suite(keys.get(3)));
    Rollup<Long> joined =
        own(
            Rollup.builder(keyless, bridge, l1)
                .balances(CASH)
                .key(keys.get(3))
                .pollInterval(POLL)
                .start());
    assertTrue(third.members().submit(change));
    Eventually.until(
        "the first member may leave",
        () ->
            !first.state().engine().epochs().latest().epoch().equals(Epoch.FIRST)
                && first.reasonToStay().isEmpty(),
        first::reasonToStay);
    first.close();
    withdraw(second, bob, 200);
    List<Claim> claims = awaitClaims(joined, bob, 2);
    load.close();
    assertEquals(Optional.empty(), joined.state().engine().decided(new BlockHeight(2)));

    Claim last = claims.get(1);
    Withdrawal more =
        new Withdrawal(last.withdrawal().index(), Bytes.ofHex(bob), 201, OptionalLong.empty());
    assertRefused("does not prove", () -> wallet.claim(new Claim(more, last.count(), last.path())));
    assertRefused(
        "has not stored", () -> wallet.claim(new Claim(last.withdrawal(), 99, last.path())));
    assertTrue(wallet.claim(early));
    assertFalse(wallet.claim(claims.get(0)));
    assertTrue(wallet.claim(last));
    assertEquals(500, gweiOf(bob));
    assertEquals(List.of(last), joined.claims(bob, last.withdrawal().index()));

    Rollup<Long> rollup = joined;
    // snippet:claim
    for (Claim claim : rollup.claims(wallet.address(), 0)) {
      wallet.claim(claim);
    }
    // end:claim
    Claim refund = rollup.claims(wallet.address(), 0).getFirst();
    assertEquals(OptionalLong.of(failed), refund.withdrawal().refundOf());
    assertTrue(wallet.isPaid(refund));
    assertEquals(500, gweiOf(bridge));
  }

  /** Both limits allow the light client. The second lacks only the margin above the estimate. */
  @Test
  void deployPaysNothingIfTheBridgeNeedsTooMuchGas() throws Exception {
    String payer = funded(1);
    Genesis genesis = genesis(1);
    for (String limit : List.of("0x200000", "0x420000")) {
      rpc.call("evm_setBlockGasLimit", limit);
      rpc.call("evm_mine");
      long before = rpc.call("eth_blockNumber").counter();

      String message =
          assertThrows(
                  IOException.class,
                  () -> Rollup.deployment(genesis).balances(CASH).deploy(l1, payer))
              .toString();

      assertTrue(message.matches(".*cannot create StateBridge: .* gas cap .*"), message);
      assertEquals(limit.equals("0x420000"), message.contains("but blocks allow"), message);
      assertEquals(before, rpc.call("eth_blockNumber").counter());
    }
  }

  @Test
  void aSettledNetworkGetsABridgeInItsSecondEpoch() throws Exception {
    String payer = funded(1);
    Genesis genesis = genesis(1);
    Membership second = settleWithoutABridge(genesis, payer);
    String bridge =
        Rollup.deployment(second)
            .balances(CASH)
            .step(1)
            .window(Duration.ofHours(1))
            .deploy(l1, payer);
    L1Wallet wallet = own(L1Wallet.connect(l1, bridge, funded(2)));
    wallet.verify(second);
    assertRefused("members of epoch 1", () -> wallet.verify(genesis));
    StateBuilder<Long> node = node(0, genesis).history(1_000, 1 << 20);
    Duration interval = POLL;
    // snippet:start
    Rollup<Long> rollup =
        Rollup.builder(node, bridge, l1)
            .balances(CASH)
            .payer(payer)
            .interval(interval)
            .pollInterval(interval)
            .start();
    // end:start
    own(rollup);
    awaitOpen(wallet, rollup);
    credit(wallet, rollup, 1_000);
    long credited = rollup.state().summary().height().value();
    Bytes key = CASH.storeKey(new Account(ALICE));
    Eventually.retryUntil("posted", () -> rollup.proveSettled(key).state().height() >= credited);
    SettledProof settled = rollup.proveSettled(key);
    LightClientContract lightClient =
        LightClientContract.usedBy(rpc, EthereumAddress.parse(bridge));
    AbiWriter arguments = new AbiWriter();
    settled.state().words().forEach(arguments::word);
    String function = "isFinalized(" + LightClientContract.STATE + ",uint256)";
    assertEquals(
        1,
        Contract.number(
            lightClient.contract().read(function, arguments.number(settled.slot()), 1), 0));
    BlockHeight height = new BlockHeight(settled.state().height());
    Block block = rollup.state().prove(Consistency.at(height), key).join().block();
    assertEquals(block.header().stateCommitment(), settled.state().blocks());
    StateProof proof = StateProof.read(new CanonicalReader(settled.proof()));
    assertEquals(Optional.of(CASH.values().encode(1_000L)), proof.verify(block.header(), key));
    finalizeL1();
    Eventually.until("settled", () -> rollup.settledHeight() >= credited, rollup::problem);
  }

  @Test
  void aClientRefusesRecipientsAtWhichAWithdrawalWouldBeLost() throws Exception {
    String payer = funded(1);
    Genesis genesis = genesis(1);
    String bridge = Rollup.deployment(genesis).balances(CASH).deploy(l1, payer);
    Bytes light = new Contract(rpc, EthereumAddress.parse(bridge)).read("lightClient()", 1);
    RollupClient client =
        own(
            RollupClient.builder(genesis, List.of(l1))
                .account(payer)
                .bridge(bridge, List.of(l1))
                .build());
    Map<String, String> refused =
        Map.of(
            "zero address", "0x%040x".formatted(0),
            "precompiled", "0x%040x".formatted(65_535),
            "is the bridge", bridge,
            "is the light client", Contract.addressAt(light, 0).toString(),
            "is the stake table", StakeTable.deploy(l1, payer, bridge, StakeTerms.open(1, 1)),
            "40 hex digits", "0x12");
    refused.forEach((reason, to) -> {
      String message =
          assertThrows(IllegalArgumentException.class, () -> client.checkRecipient(to)).toString();
      assertTrue(message.contains(reason), message);
    });
    String contract = "0x" + "c0".repeat(20);
    // It takes ether, and reverts on any call data, so it has no getters.
    rpc.call("anvil_setCode", contract, "0x36600557005b600080fd");
    for (String to : List.of(contract, "0x%040x".formatted(65_536))) {
      assertEquals(to, client.checkRecipient(to));
    }
  }

  @Test
  void refusesAnOpenStakeTableAndThatOfAnotherNetwork() throws Exception {
    String payer = funded(1);
    Genesis genesis = genesis(1);
    String bridge = Rollup.deployment(genesis).balances(CASH).deploy(l1, payer);
    StakeTerms admitted = StakeTerms.admittedBy("0x" + "ad".repeat(20), 1, 1);
    String foreign = Rollup.deployment(genesis(1)).balances(CASH).deploy(l1, payer);
    Map<String, String> tables =
        Map.of(
            "open", StakeTable.deploy(l1, payer, bridge, StakeTerms.open(1, 1)),
            "genesis", StakeTable.deploy(l1, payer, foreign, admitted));
    tables.forEach((reason, table) -> {
      Rollup.Builder<Long> builder = rollup(0, genesis, bridge).stakeTable(table);
      String message = assertThrows(HotShotException.class, builder::start).toString();
      assertTrue(message.contains(reason), message);
    });
    String table = StakeTable.deploy(l1, payer, bridge, admitted);
    Rollup<Long> rollup = own(rollup(0, genesis, bridge).stakeTable(table).payer(payer).start());
    L1Wallet wallet = own(L1Wallet.connect(l1, bridge, funded(2)));
    finalizeL1();
    Eventually.until(
        "followed", () -> rollup.state().l1Status().position().isPresent(), rollup::problem);
    Eventually.retryUntil("the bridge opens", wallet::isOpen);
  }

  /** Settles a state machine with the plain light client, and returns its second epoch. */
  private Membership settleWithoutABridge(Genesis genesis, String payer) throws Exception {
    Members members = Members.create();
    Settlement settlement = Settlement.builder().members(members).build();
    String address = LightClient.deploy(l1, payer, genesis);
    LightClient.Builder writer = LightClient.builder(address, List.of(l1)).payer(payer);
    try (ReplicatedState<Long> state = node(0, genesis).with(members).with(settlement).start();
        LightClient lightClient = writer.interval(POLL).start(settlement)) {
      state.execute(Transaction.ofUtf8("load")).join();
      Change change =
          members.propose(
              Duration.ofHours(1), next -> next.stake(new Member(keys.get(0).publicKey(), 2)));
      assertTrue(members.submit(change.approvedBy(Ed25519.signer(keys.get(0)))));
      LightClientContract contract = new LightClientContract(rpc, EthereumAddress.parse(address));
      Eventually.retryUntil("the end", () -> contract.newest("latest").orElseThrow().epoch() == 2);
      state.execute(Transaction.ofUtf8("load")).join();
      StateSummary now = state.summary();
      Eventually.retryUntil(
          "the state's commitment is on L1",
          () ->
              contract
                  .newest("latest")
                  .orElseThrow()
                  .blocks()
                  .equals(state.summary().commitment()));
      finalizeL1();
      Eventually.until(
          "settled",
          () -> lightClient.settledHeight() >= now.height().value(),
          lightClient::problem);
      return state.engine().epochs().latest();
    }
  }

  @Test
  void theWriterSurvivesAStuckTransactionAndAReorganization() throws Exception {
    String payer = funded(1);
    Genesis genesis = genesis(1);
    String bridge = Rollup.deployment(genesis).balances(CASH).deploy(l1, payer);
    L1Wallet wallet = own(L1Wallet.connect(l1, bridge, funded(2)));
    String bob = "0x" + "b0".repeat(20);
    try (Rollup<Long> before = rollup(0, genesis, bridge).payer(payer).start()) {
      awaitOpen(wallet, before);
      credit(wallet, before, 1_000);
      rpc.call("evm_setAutomine", false);
      withdraw(before, bob, 300);
      Eventually.retryUntil(
          "stuck", () -> rpc.call("txpool_status").field("pending").counter() > 0);
    }
    String snapshot = rpc.call("evm_snapshot").text();
    try (Rollup<Long> after = rollup(0, genesis, bridge).payer(payer).start()) {
      withdraw(after, bob, 200);
      Eventually.retryUntil(
          "confirmed",
          () -> {
            rpc.call("evm_mine");
            Eventually.pause(POLL.toMillis());
            return after.claims(bob, 0).size() == 2;
          });
    }
    assertTrue(rpc.call("evm_revert", snapshot).isTrue());
    rpc.call("evm_setAutomine", true);
    Rollup<Long> rollup = own(rollup(0, genesis, bridge).payer(payer).start());
    List<Claim> claims = awaitClaims(rollup, bob, 2);
    rpc.call("anvil_setCode", bob, "0x60006000fd"); // It reverts.
    assertRefused("refuses ether", () -> wallet.claim(claims.get(0)));
    rpc.call("anvil_setCode", bob, "0x");
    own(new Mining(rpc));
    assertTrue(wallet.claim(claims.get(0)) && wallet.claim(claims.get(1)));
    assertEquals(500, gweiOf(bob));
  }

  private static void assertRefused(String reason, Executable call) {
    String message = String.valueOf(assertThrows(IOException.class, call).getMessage());
    assertTrue(message.contains(reason), message);
  }
}
