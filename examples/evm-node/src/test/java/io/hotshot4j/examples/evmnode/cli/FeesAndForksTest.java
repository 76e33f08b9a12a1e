package io.hotshot4j.examples.evmnode.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.engine.FeeRecipients;
import io.hotshot4j.engine.scripted.Answer;
import io.hotshot4j.engine.scripted.Hook;
import io.hotshot4j.examples.evmnode.cli.LocalChain.Node;
import io.hotshot4j.examples.sequencer.node.Sequencer;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.StringNode;

/** What two members learn from each other's notices. */
@Timeout(120)
class FeesAndForksTest {
  private static final String COLD = "0x" + "c0".repeat(20);
  private static final String APPROVE = "--approve-fee-addresses";

  @TempDir private Path directory;

  private static boolean isPaid(Node node, Bytes address) {
    return node.client.chain().stream().anyMatch(block -> block.feeRecipient().equals(address));
  }

  private static boolean isSet(Sequencer node, String metric) {
    return node.gateway().meters().lines().anyMatch(("hotshot_evm_" + metric + " 1.0")::equals);
  }

  @Test
  @Tag("slow")
  void aNewChainPaysAFeeAddress() throws Exception {
    try (LocalChain chain = new LocalChain(directory, 1)) {
      Node node = chain.node(0);
      node.start("--fee-address=" + COLD);

      assertEquals(COLD, node.get("/v0/evm/block/1").path("fee_recipient").asString());
    }
  }

  @Test
  @Tag("slow")
  void aKeyThatHoldsFeesIsNotReleased() throws Exception {
    try (LocalChain chain = new LocalChain(directory, 1)) {
      chain.node(0).start("--peer-observers=1");
      Node former = chain.add(); // A former member is an observer.
      former.start();
      chain.await(
          "the node may leave",
          () -> former.get("/v0/members/status").at("/node/may_leave").asBoolean());
      String account = "0x" + former.address().toHex();
      String held = "no: its account " + account + " holds 42001 wei in fees";
      assertKeyStatus(former, (call, _) -> Answer.result(call, new StringNode("0xa411")), held);
      String asked = former.client.log("eth_getBalance").getLast().call().params().toString();
      assertTrue(asked.toLowerCase(Locale.ROOT).contains(account), asked);
      assertKeyStatus(former, (_, _) -> Answer.http(502, ""), "no: cannot check whether it holds");
      // Moving 42,000 wei would cost half of them. This node has no L1, hence the answer.
      assertKeyStatus(
          former, (call, _) -> Answer.result(call, new StringNode("0xa410")), "unknown");
    }
  }

  private static void assertKeyStatus(Node node, Hook balance, String expected) {
    node.client.clearHooks();
    node.client.always(call -> call.is("eth_getBalance"), balance);
    String status =
        Command.run("members", "status", "--url=http://127.0.0.1:" + node.port).output();
    assertTrue(status.toLowerCase(Locale.ROOT).contains("may destroy key:  " + expected), status);
  }

  @Test
  @Tag("slow")
  void aMemberWhoseEntryHasNoAddressStillGetsItsFees() throws Exception {
    try (LocalChain chain = new LocalChain(directory, 1)) {
      Node node = chain.node(0);
      GenesisFile.write(
          chain.file("genesis.json"),
          FeeRecipients.allowFeeAddresses(chain.genesis().withApplication(Bytes.EMPTY)));
      node.start();

      String paid = node.get("/v0/evm/block/1").path("fee_recipient").asString();
      assertEquals(node.address(), Bytes.ofHex(paid));
    }
  }

  @Test
  @Tag("slow")
  void membersReportAnOldFileAndSwitchToFeeAddressesOnceAllApprove() throws Exception {
    try (LocalChain chain = new LocalChain(directory, 2);
        CapturedLog log = new CapturedLog()) {
      GenesisFile.write(
          chain.file("genesis.json"), GenesisRulesAndMachineVersion.FIRST.applyTo(chain.genesis()));
      String old = Files.readString(chain.file("evm-genesis.json"));
      Path edited = chain.file("edited.json");
      Files.writeString(
          edited, old.replace("\"cancunTime\"", "\"bpo1Time\":9000000000,\"cancunTime\""));
      Node first = chain.node(0);
      Node second = chain.node(1);
      first.foundAsEarlierRelease();
      second.foundAsEarlierRelease();
      Sequencer running = first.start("--fee-address=" + COLD, APPROVE);
      second.start("--evm-genesis=" + edited);

      chain.await("the mismatch is found", () -> isSet(running, "fork_mismatch"));
      chain.await("the key is paid", () -> isPaid(second, first.address()));
      chain.await("it is logged", () -> log.text().matches("(?s).*member 1 \\S+ has [^\n]*BPO1.*"));
      assertFalse(isSet(running, "fee_addresses"));

      second.stop();
      first.stop();
      Sequencer again = first.start("--fee-address=" + COLD, APPROVE);
      second.start(APPROVE);
      chain.await("the address is paid", () -> isPaid(second, Bytes.ofHex(COLD)));
      chain.await("the switch is reported", () -> isSet(again, "fee_addresses"));
      assertFalse(isSet(again, "fork_mismatch"));
      assertTrue(log.text().split("fork schedules differ: this node", -1).length <= 3, log.text());
    }
  }
}
