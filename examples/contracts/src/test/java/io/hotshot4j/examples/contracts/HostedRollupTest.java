package io.hotshot4j.examples.contracts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.HostedProvider;
import io.hotshot4j.harness.Program;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.rollup.L1Wallet;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.settlement.StakeTable;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateBuilder;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A state machine's rollup and its user reach L1 only through one {@link HostedProvider}. */
@Tag("slow")
class HostedRollupTest {
  private static final String USER = "11".repeat(32);
  private static final String BOB = "0x" + "b0".repeat(20);

  /** Adds up deposits. Each transaction withdraws 300 gwei. */
  private static final class Till implements StateMachine<Long> {
    @Override
    public void onL1Message(Store state, L1Message message, BlockInfo block) {
      state.add("deposited", message.gwei());
    }

    @Override
    public Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
      return Outcome.done(state.withdraw(Bytes.ofHex(BOB), 300));
    }
  }

  @Test
  void aDepositArrivesAndAWithdrawalIsPaidOnce(@TempDir Path home) throws Exception {
    assumeTrue(Program.isInstalled("npm"), "npm is not on the PATH; install Node.js 26 or later");
    Genesis genesis =
        Rollup.genesis(List.of(Seat.of(NodeHome.of(home).key())), new Till(), Anvil.CHAIN_ID);
    MemoryNetwork network = MemoryNetwork.create();
    try (HostedProvider l1 = HostedProvider.start(Tools.anvil(Program.tools()))) {
      l1.anvil().fund(StakeTable.accountOf(USER));
      String bridge = Rollup.deployment(genesis).withoutExit().deploy(l1.url(), Anvil.MNEMONIC);
      StateBuilder<Long> node =
          ReplicatedState.builder(new Till(), Backend.memory())
              .home(home)
              .genesis(genesis)
              .transport(self -> network.endpoint(self.id()));
      l1.spikeAfterNextTransaction();
      try (Rollup<Long> rollup =
              Rollup.builder(node, bridge, l1.url())
                  .payer(Anvil.MNEMONIC)
                  .interval(Duration.ofSeconds(3))
                  .start();
          L1Wallet wallet = L1Wallet.connect(l1.url(), bridge, USER);
          L1Wallet direct = L1Wallet.connect(l1.anvil().url(), bridge, USER)) {
        l1.await("the bridge opens", () -> direct.isOpen() && wallet.isOpen());
        assertEquals(0, wallet.deposit(1_000, Bytes.ofUtf8("alice")));
        l1.await(
            "the deposit arrives",
            () ->
                rollup.state().read(Consistency.LOCAL, it -> it.getLong("deposited")).join()
                    == 1_000);

        long height = rollup.state().execute(Transaction.ofUtf8("out")).join().height().value();
        l1.await("the withdrawal is final", () -> rollup.settledHeight() >= height);
        Claim claim =
            Eventually.retry(
                "a claim",
                () -> {
                  Eventually.pause(2_000); // Each attempt counts against the rate limit.
                  return rollup.claims(BOB, 0).stream().findFirst();
                });
        l1.finalizeBeyondStates();
        l1.finalizeTransactionsOf(wallet.address());
        assertTrue(wallet.claim(claim));
        assertFalse(wallet.claim(claim));

        JsonRpc truth = l1.anvil().rpc();
        assertEquals(300_000_000_000L, truth.call("eth_getBalance", BOB, "latest").counter());
        assertEquals(700, direct.bridgeGwei());
        assertEquals(
            2, truth.call("eth_getTransactionCount", wallet.address(), "latest").counter());
        l1.awaitAllTroubles();
      }
    }
  }
}
