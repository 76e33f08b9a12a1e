package io.hotshot4j.examples.contracts;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Founders;
import io.hotshot4j.harness.Program;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.rollup.L1Wallet;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.settlement.LightClient;
import io.hotshot4j.settlement.StakeTable;
import io.hotshot4j.settlement.StakeTerms;
import io.hotshot4j.settlement.StakedMembers;
import io.hotshot4j.settlement.internal.l1.InboxContract;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateBuilder;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.support.internal.lifecycle.CloseableStack;
import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.testkit.FreePorts;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** State machines take their members from a stake table on anvil, as in doc/rollups/staking.md. */
@Tag("slow")
class StakedStateTest {
  private static final Duration POLL = Duration.ofMillis(200);
  private static final long ETHER = 1_000_000_000;
  private static final String WRITER = "11".repeat(32);
  private static final String STAKER = "22".repeat(32);

  private final CloseableStack parts = new CloseableStack(Assertions::fail);
  private final MemoryNetwork network = MemoryNetwork.create();
  private final List<KeyPair> keys =
      IntStream.range(0, 5).mapToObj(Ed25519::insecureKeyPair).toList();
  private final Genesis genesis =
      Rollup.genesis(keys.stream().limit(4).map(Seat::of).toList(), new Faucet(), Anvil.CHAIN_ID);
  private final int port = FreePorts.next();
  private final URI provider = URI.create("http://127.0.0.1:" + port);
  private final JsonRpc l1 = new JsonRpc(provider, Duration.ofSeconds(20));
  private Path directory;

  /** Any transaction withdraws 1 gwei to the address that it holds. */
  private static final class Faucet implements StateMachine<Long> {
    @Override
    public void onL1Message(Store state, L1Message message, BlockInfo block) {}

    @Override
    public Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
      return Outcome.done(state.withdraw(transaction.bytes(), 1));
    }
  }

  @BeforeEach
  void startAnvil(@TempDir Path temporary) throws Exception {
    assumeTrue(Program.isInstalled("npm"), "npm is not on the PATH; install Node.js 26 or later");
    directory = temporary;
    List<String> command =
        List.of(
            Tools.anvil(Program.tools()).toString(),
            "--host=127.0.0.1",
            "--port=" + port,
            "--silent",
            "--slots-in-an-epoch=1",
            "--block-time=1",
            "--mixed-mining");
    parts.add(new Program("anvil", directory.resolve("anvil.log"), command)).start();
    Eventually.retryUntil("anvil answers", () -> l1.call("eth_chainId").isText());
    for (String secret : List.of(WRITER, STAKER)) {
      l1.call("anvil_setBalance", StakeTable.accountOf(secret), "0x" + "f".repeat(20));
    }
  }

  @AfterEach
  void stop() {
    parts.close();
  }

  private StateBuilder<Long> node(int index) {
    return ReplicatedState.builder(new Faucet(), Backend.memory())
        .home(Founders.home(directory.resolve("node" + index), keys.get(index).publicKey()))
        .crypto(Ed25519.suite(keys.get(index)))
        .genesis(genesis)
        .transport(self -> network.endpoint(self.id()));
  }

  private Rollup.Builder<Long> rollup(int index, String bridge, String table) {
    return Rollup.builder(node(index), bridge, provider)
        .key(keys.get(index))
        .stakeTable(table)
        .pollInterval(POLL)
        .interval(POLL);
  }

  private void registerAll(StakeTable table) throws Exception {
    for (KeyPair key : keys) {
      table.register(key, ETHER, "");
    }
    table.seal();
  }

  private static int size(Members members) {
    return members.status().map(it -> it.membership().committee().size()).orElse(0);
  }

  @Test
  void aRollupPaysAWithdrawalAfterAnAdmittedSeatHasJoined() throws Exception {
    String bridge = Rollup.deployment(genesis).withoutExit().deploy(provider, WRITER);
    String open = StakeTable.deploy(provider, STAKER, bridge, StakeTerms.open(ETHER, ETHER));
    String refusal =
        assertThrows(HotShotException.class, rollup(4, bridge, open)::start).toString();
    assertTrue(refusal.contains("is open to anyone"), refusal);

    String account = StakeTable.accountOf(STAKER);
    String address =
        StakeTable.deploy(provider, STAKER, bridge, StakeTerms.admittedBy(account, ETHER, ETHER));
    StakeTable table = parts.add(StakeTable.builder(address, provider).payer(STAKER).connect());
    table.admitAcceptingTakeover(account, 5 * ETHER);
    parts.add(rollup(0, bridge, address).payer(WRITER).start());
    for (int i = 1; i < 4; i++) {
      parts.add(rollup(i, bridge, address).start());
    }
    Rollup<Long> newcomer = parts.add(rollup(4, bridge, address).start());
    L1Wallet wallet = parts.add(L1Wallet.connect(provider, bridge, STAKER));
    Eventually.retryUntil("the bridge opens", wallet::isOpen);
    wallet.deposit(5, Bytes.ofUtf8("faucet"));
    registerAll(table);
    Eventually.until("five members", () -> size(newcomer.members()) == 5, newcomer::problem);

    newcomer.state().execute(Transaction.of(Bytes.ofHex(account))).join();
    Eventually.retryUntil("a claim", () -> !newcomer.claims(account, 0).isEmpty());
    assertTrue(wallet.claim(newcomer.claims(account, 0).getFirst()));
  }

  @Test
  void aMachineWithAPlainInboxFollowsAnOpenTable() throws Exception {
    String client = LightClient.deploy(provider, WRITER, genesis);
    Bytes code = InboxContract.inbox(genesis.hash(), EthereumAddress.ZERO, 4, InboxContract.WINDOW);
    String inbox =
        Sender.wallet(new L1Client(List.of(l1), Scheduler.SYSTEM), Payer.of(WRITER))
            .pay(payment -> payment.create(code, BigInteger.ZERO))
            .toString();
    String table = StakeTable.deploy(provider, STAKER, client, StakeTerms.open(ETHER, ETHER));
    registerAll(parts.add(StakeTable.builder(table, provider).payer(STAKER).connect()));
    List<StakedMembers> all = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      StateBuilder<Long> node = node(i);
      assertThrows(IllegalStateException.class, node::l1Follower);
      // snippet:plain
      Members members = Members.create();
      node.followL1(inbox, provider).with(members);
      StakedMembers staked =
          StakedMembers.builder(table, provider, members, node.l1Follower()).build();
      node.with(staked);
      // end:plain
      parts.add(node.start());
      all.add(staked);
    }
    Eventually.until(
        "the members are those of the seal",
        () -> all.stream().allMatch(it -> it.status().isCurrent()),
        () -> all.stream().map(StakedMembers::status).toList());
  }
}
