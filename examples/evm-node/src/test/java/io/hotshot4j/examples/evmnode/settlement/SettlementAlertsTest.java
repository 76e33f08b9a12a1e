package io.hotshot4j.examples.evmnode.settlement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.types.Membership;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.examples.evmnode.cli.Command;
import io.hotshot4j.examples.evmnode.cli.LocalChain;
import io.hotshot4j.examples.evmnode.cli.LocalChain.Node;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.Prometheus;
import io.hotshot4j.harness.Prometheus.Alert;
import io.hotshot4j.harness.ProxyProvider;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.settlement.StakeTable;
import io.hotshot4j.settlement.StakeTerms;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The real Prometheus watches a chain with a bridge and a stake table on anvil. */
@Tag("slow")
class SettlementAlertsTest {
  private static final int PACE = Integer.getInteger("alerts.pace", 75);
  private static final String GROUP = "hotshot-settlement";
  private static final String DEPLOYER = "11".repeat(32);

  private final Set<String> fired = new TreeSet<>();

  @Test
  void eachAlertFiresOnItsFaultAndEndsWithIt(@TempDir Path directory) throws Exception {
    assumeTrue(Program.isInstalled("npm"), "npm is not on the PATH; install Node.js 26 or later");
    assumeTrue(Prometheus.obstacle().isEmpty(), () -> "" + Prometheus.obstacle());
    try (Anvil l1 = new Anvil(Tools.anvil(Program.tools()), "--slots-in-an-epoch=1");
        ProxyProvider provider = new ProxyProvider(l1);
        LocalChain chain = new LocalChain(directory, 1);
        Prometheus prometheus =
            new Prometheus(directory, PACE, Map.of("sequencer", List.of(chain.node(0).port)))) {
      String deployer = StakeTable.accountOf(DEPLOYER);
      l1.fund(deployer);
      L1Bridge deployed = deployBridge(l1, Membership.of(chain.genesis()));
      String bridge = "0x" + deployed.address().toHex();
      String table =
          StakeTable.deploy(l1.url(), DEPLOYER, bridge, StakeTerms.admittedBy(deployer, 1, 1));
      String payer = StakeTable.accountOf(Anvil.MNEMONIC);
      l1.call("anvil_setBalance", payer, "0x1");
      l1.mine(2);
      l1.call("evm_setIntervalMining", 1);
      Node node = chain.node(0);
      String[] options = {
        "--block-period=500ms",
        "--l1-provider=" + provider.url(),
        "--l1-inbox=" + bridge,
        "--stake-table=" + table,
        "--light-client=0x" + deployed.lightClient().toHex(),
        "--sequencer-mnemonic=" + Anvil.MNEMONIC,
        "--batch-interval=1s"
      };
      node.start(options);

      await(
          prometheus,
          node,
          "HotShotWriterFails",
          "HotShotPayerLow",
          "HotShotBridgeOverdue",
          "HotShotSettlementStale");
      JsonNode status = node.get("/v0/status/l1");
      assertEquals("1", status.at("/payer/balance_wei").stringValue());
      // The status names a failure only after 5 s, and the accelerated alert needs less.
      Eventually.until(
          "the status names the writer",
          () -> node.get("/v0/status/l1").findValuesAsString("cause").contains("writer_failing"),
          () -> node.ask("/v0/status/l1"));

      // Only these reads fail, so that the chain's position moves and the table must be read again.
      provider.set((request, next) ->
          ProxyProvider.method(request).equals("eth_call")
                  && !request.at("/params/0/to").asString("").equalsIgnoreCase(bridge)
              ? ProxyProvider.result("0x00")
              : next.answer(request));
      await(prometheus, node, "HotShotSettlementUnverified", "HotShotStakesFail");
      Eventually.until(
          "the bridge's first message is overdue",
          () -> prometheus.value("ALERTS{cause='bridge_overdue',alertstate='firing'}") == 1);

      // A forced member is held while it cannot read the light client.
      node.stop();
      String home = node.storage().toString();
      String key = "--key=" + node.keyFile();
      String code = Command.run("rejoin", "--force", home, key).err().replaceAll("(?s).* |\\s", "");
      Command.run("rejoin", "--force", home, key, "--confirm", code).output();
      node.start(options);
      await(prometheus, node, "HotShotCannotSign");
      assertEquals(prometheus.names().get(GROUP), fired);

      provider.set(ProxyProvider.Fault.NONE);
      l1.fund(payer);
      Eventually.until(
          "all alerts have ended",
          () ->
              node.get("/v0/status/l1").path("problems").isEmpty()
                  && prometheus.value("hotshot_settlement_writer_balance_ether") > 999
                  && prometheus.alerts().stream().map(Alert::name).noneMatch(fired::contains),
          () -> List.of(prometheus.alerts(), node.ask("/v0/status/l1")));
    }
  }

  private static L1Bridge deployBridge(Anvil l1, Membership first) throws Exception {
    try (L1Contracts contracts = L1Contracts.connect(List.of(l1.url()), DEPLOYER, _ -> {})) {
      L1Bridge plan =
          contracts.planBridge(
              List.of(first),
              () -> 0,
              List.of(),
              Optional.of(first.epoch()),
              1,
              Duration.ofSeconds(10),
              BigInteger.TEN.pow(18),
              _ -> {});
      contracts.deployBridge(plan, first, BigInteger.TEN.pow(18));
      return plan;
    }
  }

  private void await(Prometheus prometheus, Node node, String... names) {
    for (String name : names) {
      Eventually.until(
          name,
          () ->
              prometheus.alerts().stream().anyMatch(it -> it.isFiring() && it.name().equals(name)),
          () -> node.ask("/v0/status/l1"));
      fired.add(name);
    }
    prometheus.alerts().forEach(it -> assertFalse(it.text().contains("no value"), it.text()));
  }
}
