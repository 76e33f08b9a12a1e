package io.hotshot4j.examples.evmnode.settlement;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.examples.evmnode.cli.LocalChain;
import io.hotshot4j.examples.evmnode.cli.LocalChain.Node;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Program;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.settlement.LightClient;
import io.hotshot4j.settlement.StakeTable;
import io.hotshot4j.settlement.StakeTerms;
import io.hotshot4j.support.internal.time.Scheduler;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An EVM chain with scripted clients takes its members from a stake table on anvil. */
@Tag("slow")
class StakedChainTest {
  private static final String PAYER = "11".repeat(32);
  private static final long ETHER = 1_000_000_000;

  /** The writer is an observer that only one member admits, so it needs the table's URLs. */
  @Test
  void aRegisteredNodeBecomesAMemberAndSignsStates(@TempDir Path directory) throws Exception {
    assumeTrue(Program.isInstalled("npm"), "npm is not on the PATH; install Node.js 26 or later");
    try (Anvil l1 = new Anvil(Tools.anvil(Program.tools()), Anvil.FINAL_AT_ONCE);
        LocalChain chain = new LocalChain(directory, 4)) {
      l1.fund(StakeTable.accountOf(PAYER));
      String client = LightClient.deploy(l1.url(), PAYER, chain.genesis());
      EthereumAddress inbox =
          EthereumAddress.parse(
              contracts(l1).deployInbox(chain.genesis().hash(), Optional.empty(), 1));
      String table = StakeTable.deploy(l1.url(), PAYER, client, StakeTerms.open(ETHER, 4 * ETHER));
      Node newcomer = chain.add();
      try (StakeTable stakes = StakeTable.builder(table, l1.url()).payer(PAYER).connect()) {
        for (Node node : chain.nodes()) {
          stakes.register(node.key, ETHER, "http://127.0.0.1:" + node.port);
        }
        stakes.seal();
      }
      for (Node node : chain.nodes()) {
        int observers = node.equals(chain.node(0)) ? 1 : 0;
        node.start(options(l1, inbox, table, "--peer-observers=" + observers));
      }
      Eventually.until(
          "the members are those of the seal",
          () -> newcomer.get("/v0/status/l1").at("/stake_table/current").asBoolean(),
          () -> chain.nodes().stream().map(node -> node.ask("/v0/status/l1")).toList());
      assertTrue(newcomer.get("/v0/members/status").at("/node/member").asBoolean());

      chain
          .add()
          .start(
              options(
                  l1,
                  inbox,
                  table,
                  "--light-client=" + client,
                  "--sequencer-mnemonic=" + Anvil.MNEMONIC,
                  "--batch-interval=1s",
                  "--stake-urls=loopback"));
      long first = newcomer.get("/v0/members/status").path("first_height").asLong();
      Contract settled = new Contract(l1.rpc(), EthereumAddress.parse(client));
      Eventually.retryUntil(
          "a state that the new members have signed",
          () -> Contract.number(settled.read("newest()", 4), 1) > first);
    }
  }

  @Test
  void anOpenTableIsRefusedTogetherWithABridge(@TempDir Path directory) throws Exception {
    assumeTrue(Program.isInstalled("npm"), "npm is not on the PATH; install Node.js 26 or later");
    try (Anvil l1 = new Anvil(Tools.anvil(Program.tools()));
        LocalChain chain = new LocalChain(directory, 1)) {
      l1.fund(StakeTable.accountOf(PAYER));
      Membership first = Membership.of(chain.genesis());
      L1Contracts contracts = contracts(l1);
      L1Bridge plan =
          contracts.planBridge(
              List.of(first),
              () -> 0,
              List.of(),
              Optional.empty(),
              1,
              MessageQueue.WINDOW,
              BigInteger.ZERO,
              _ -> {});
      contracts.deployBridge(plan, first, BigInteger.ZERO);
      EthereumAddress bridge = new EthereumAddress(plan.address());
      String table =
          StakeTable.deploy(l1.url(), PAYER, bridge.toString(), StakeTerms.open(ETHER, ETHER));

      var ended = chain.node(0).start(options(l1, bridge, table)).ended();

      String refusal =
          assertThrows(
                  ExecutionException.class,
                  () -> ended.toCompletableFuture().get(2, TimeUnit.MINUTES))
              .toString();
      assertTrue(refusal.contains("is open to anyone"), refusal);
    }
  }

  private static L1Contracts contracts(Anvil l1) {
    L1Client client = new L1Client(List.of(l1.rpc()), Scheduler.SYSTEM);
    return L1Contracts.connect(client, PAYER, _ -> {});
  }

  private static String[] options(Anvil l1, EthereumAddress inbox, String table, String... more) {
    Stream<String> usual =
        Stream.of(
            "--l1-inbox=" + inbox,
            "--l1-provider=" + l1.url(),
            "--stake-table=" + table,
            "--block-period=500ms");
    return Stream.concat(usual, Stream.of(more)).toArray(String[]::new);
  }
}
