package io.hotshot4j.examples.evmnode.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.examples.evmnode.bridge.Ether;
import io.hotshot4j.examples.evmnode.cli.Command;
import io.hotshot4j.examples.evmnode.cli.EvmDemoProgram;
import io.hotshot4j.examples.evmnode.demo.BridgeDemo;
import io.hotshot4j.examples.evmnode.demo.Ledger;
import io.hotshot4j.examples.evmnode.demo.Workspace;
import io.hotshot4j.examples.sequencer.demo.Demo;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The path of {@code demo --evm --bridge}, with one member on EthereumJS and anvil as L1. */
@Tag("slow")
class BridgeTest {
  private static final String GHOST = "0x" + "9b".repeat(20);

  @TempDir private Path directory;

  private final StringWriter out = new StringWriter();

  @Test
  void etherMovesInAndOutOnceAndTheBridgeAlwaysCoversTheCoins() throws Exception {
    assumeTrue(
        Program.isInstalled("npm"),
        "npm is not on the PATH; install Node.js 26 or later for this test");
    Path bin = Path.of("..", "bin").toAbsolutePath();
    Demo processes = new Demo(bin, directory, new PrintWriter(out));
    try {
      Workspace space =
          Workspace.prepare(
              processes,
              bin,
              Path.of("target", "evm-tools"),
              directory.resolve("chain"),
              Optional.of(ProcessNetwork.firstOfFreePorts(Workspace.PORT_COUNT)));
      BridgeDemo demo = new BridgeDemo(space, 1, EvmDemoProgram::evmNode);
      demo.prepare(Tools.anvil(Program.tools()));
      anUncoveredBridgeIsRefused(demo);
      demo.deploy();
      aReorganizationRemovesADeposit(demo);
      // It fails if the bridge does not cover the coins after a step.
      demo.show();
      assertEquals("0x0", demo.chain().member(1).call("eth_getBalance", GHOST, "latest"));
      anInterruptedWithdrawalIsPaidOnce(demo);
      mistakesAreRefused(demo);
    } finally {
      processes.down();
      System.out.print(out);
    }
    for (String line :
        List.of(
            " +delivered as message 1",
            " +Bob +10.000000 on L1, 2.000000 on the EVM chain",
            " +Bob +10.9\\d+ on L1, 0.9\\d+ on the EVM chain",
            " +bridge +4.000000 covers [34].\\d+ spendable . 0.000000 undelivered . 0.000000 unpaid")) {
      assertTrue(out.toString().lines().anyMatch(each -> each.matches(line)), line + "\n" + out);
    }
  }

  private static void anUncoveredBridgeIsRefused(BridgeDemo demo) throws IOException {
    String payer = demo.l1().call("eth_accounts").items().getFirst().text();
    String balance = demo.l1().call("eth_getBalance", payer, "latest").text();
    demo.l1().call("anvil_setBalance", payer, "0x1");
    Command refused = Command.run(Map.of(), demo.deployment());
    assertEquals(1, refused.exitCode());
    assertTrue(refused.err().contains("would not cover the chain's coins"), refused.err());
    assertEquals(0, demo.l1().call("eth_getTransactionCount", payer, "pending").counter());
    demo.l1().call("anvil_setBalance", payer, balance);
  }

  /** The deposit is in L1's latest block for longer than the member's poll interval. */
  private static void aReorganizationRemovesADeposit(BridgeDemo demo) throws IOException {
    JsonRpc l1 = demo.l1();
    MessageQueue bridge = new MessageQueue(l1, demo.bridge());
    Eventually.retry("the bridge opens", () -> Optional.of(bridge.next()).filter(next -> next > 0));
    l1.call("evm_setIntervalMining", 0);
    // The writer's pending transactions must not be lost with the snapshot.
    l1.call("evm_mine");
    String snapshot = l1.call("evm_snapshot").text();
    l1.call(
        "eth_sendTransaction",
        Map.of(
            "from",
            l1.call("eth_accounts").items().get(5).text(),
            "to",
            demo.bridge().toString(),
            "value",
            "0x" + Ether.parse("3").toString(16),
            "data",
            "0x"
                + new AbiWriter()
                    .address(EthereumAddress.parse(GHOST))
                    .call("deposit(address)")
                    .toHex()));
    l1.call("evm_mine");
    assertEquals(Ether.parse("3"), covered(demo).undelivered());
    demo.chain().awaitEverywhere(demo.chain().member(1).finalized() + 6);
    l1.call("evm_revert", snapshot);
    l1.call("evm_setIntervalMining", 1);
    assertEquals(1, bridge.count());
    assertEquals(BigInteger.ZERO, covered(demo).spendable());
  }

  private static void anInterruptedWithdrawalIsPaidOnce(BridgeDemo demo) throws IOException {
    List<String> impatient = new ArrayList<>(demo.command("Alice", "withdraw", "0.5"));
    impatient.replaceAll(option -> option.startsWith("--timeout") ? "--timeout=0s" : option);
    // The command would claim a transfer that was settled while it waited for the receipt.
    demo.l1().call("evm_setIntervalMining", 0);
    String hash =
        Eventually.retry(
            "the transfer",
            () -> Command.run(Map.of(), impatient).out().lines().findFirst().map(BridgeTest::last));
    BigInteger half = Ether.parse("0.5");
    Eventually.retry(
        "it is decided", () -> Optional.of(covered(demo).unpaid()).filter(half::equals));
    demo.l1().call("evm_setIntervalMining", 1);

    BigInteger before = balanceOfAlice(demo);
    List<String> claim = demo.command("Bob", "withdraw", hash);
    String payment = last(Command.run(Map.of(), claim).output().strip());
    assertEquals("already paid", Command.run(Map.of(), claim).output().strip());
    String call = demo.l1().call("eth_getTransactionByHash", payment).field("input").text();
    Map<String, String> again = Map.of("to", demo.bridge().toString(), "data", call);
    String error =
        assertThrows(RpcErrorException.class, () -> demo.l1().call("eth_call", again, "latest"))
            .data()
            .text();
    assertEquals(
        "0x" + AbiWriter.selector("AlreadyPaid(bytes32)").toHex() + hash.substring(2), error);
    assertEquals(before.add(half), balanceOfAlice(demo));
    assertEquals(BigInteger.ZERO, covered(demo).unpaid());
  }

  private static void mistakesAreRefused(BridgeDemo demo) {
    List<String> deposit = new ArrayList<>(demo.command("Alice", "deposit", "1"));
    deposit.add("--to=" + EthereumAddress.ZERO);
    String error = Command.run(Map.of(), deposit).err();
    assertTrue(error.contains("nobody could spend"), error);
    List<String> deployment = new ArrayList<>(demo.deployment());
    deployment.add("--sequencer-url=" + demo.chain().member(1).api().base());
    Command.run(Map.of(), deployment).assertFails(1, "follows " + demo.bridge() + " for good");
  }

  private static Ledger.Sums covered(BridgeDemo demo) {
    Ledger.Sums sums = demo.sums();
    assertTrue(sums.isCovered(), sums::toString);
    return sums;
  }

  private static BigInteger balanceOfAlice(BridgeDemo demo) throws IOException {
    return demo.l1().call("eth_getBalance", demo.user("Alice").toString(), "latest").quantity();
  }

  private static String last(String line) {
    return line.substring(line.lastIndexOf(' ') + 1);
  }
}
