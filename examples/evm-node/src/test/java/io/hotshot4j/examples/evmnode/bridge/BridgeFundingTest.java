package io.hotshot4j.examples.evmnode.bridge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.evmnode.cli.Command;
import io.hotshot4j.examples.evmnode.cli.LocalChain;
import io.hotshot4j.harness.VirtualTime;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.program.internal.cli.L1Arguments;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.BridgeKind;
import io.hotshot4j.settlement.internal.l1.InboxContract;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each check before a bridge is funded or activated. */
class BridgeFundingTest extends WithWorld {
  @Test
  void theFundingIsTheAllocationLessAddressZeroUnlessThatHasCode() {
    world.followed = Optional.empty();
    assertPrints("will lock 5.000000001 ether", deploy("--dry-run"));
    world.client.put("eth_getCode " + ZERO, "0x00");
    assertPrints("will lock 7.000000001 ether", deploy("--dry-run"));
    assertEquals(List.of(), world.sent);
  }

  @Test
  void nothingIsDeployedOnAnotherL1ThanTheGenesisNames() {
    world.followed = Optional.empty();
    world.l1.put("eth_chainId", "0x5");
    world.contractsSee(5, 9);
    String reason = "chain id 5, but the genesis is for chain id 1";
    assertRefused(reason, deploy());
    assertRefused(
        reason, run(variables(), List.of("deploy", "--sequencer-url=" + world.node.url())));
  }

  @Test
  void aSupplyThatCannotBeEstablishedIsRefused() {
    world.followed = Optional.empty();
    world.client.put("eth_getBalance " + ZERO, World.ether("8"));
    assertRefused("this chain mints coins", deploy());
    blockZero(genesis.initialState(), Bytes.ofHex(HASH));
    assertRefused("are not those of the chain's block 0", deploy());
    blockZero(Hash.parse(HASH), Bytes.ofHex(HASH));
    assertRefused("continues an earlier one", deploy());
  }

  @Test
  void aPayerWhoCannotCoverTheCoinsAndTheFeesIsRefused() {
    world.followed = Optional.empty();
    world.l1.put("eth_getBalance", World.ether("5.000000001"));
    assertRefused("would not cover the chain's coins", deploy());
  }

  @Test
  @Tag("slow")
  void anOperatorChecksTheFundingWithoutSecretOrEther() {
    world.followed = Optional.empty();
    world.l1.put("eth_getBalance", "0x0");
    Map<String, String> variables = variables();
    variables.remove("ESPRESSO_ZKEVM_SEQUENCER_MNEMONIC");
    assertPrints(
        "It lacks 5.000000001 ether",
        run(variables, List.of("deploy", "--bridge", "--step=1", "--dry-run")));
    assertRefused("would not cover the chain's coins", deploy("--dry-run"));

    world.l1.put("eth_getBalance " + coming, World.ether("5.000000001"));
    assertPrints("It lacks 0 ether", deploy("--dry-run"));
    assertRefused("cannot pay the fees", deploy());
  }

  @Test
  void theFeesFollowTheProvidersEstimate() {
    world.followed = Optional.empty();
    world.l1.put("eth_getBalance", World.ether("5.000000002"));
    assertPrints("will lock", deploy("--dry-run"));
    world.l1.put("eth_estimateGas", Json.quantity(100_000_000));
    assertRefused("would not cover the chain's coins", deploy());
  }

  @Test
  void nothingIsPaidOnAParentChainWhereTheContractsCannotWork() {
    world.followed = Optional.empty();
    world.l1.put("eth_getBlockByNumber finalized", new World.Failure("unknown tag"));
    assertRefused("a finalized block", deploy());
    world.contractsSee(2, 9);
    assertRefused("chain id 2 where JSON-RPC reports 1", deploy());
    for (long number : new long[] {8, 10}) {
      world.contractsSee(1, number);
      assertRefused("block number " + number + " where JSON-RPC reports 9", deploy("--dry-run"));
    }
    world.l1.put(World.PROBE, new World.Failure("invalid opcode: MCOPY"));
    assertRefused("Cancun", deploy());
    assertRefused("Cancun", run("deploy"));
  }

  @Test
  void aMemberActivatesOnlyABridgeThatCoversTheCoins() {
    assertEquals("", objection(false, () -> Ether.parse("5")));
    assertTrue(objection(false, () -> Ether.parse("4.9")).contains("lacks 0.1 ether"));
    assertEquals("", objection(true, () -> BigInteger.ZERO));
    assertTrue(
        objection(
                false,
                () -> {
                  throw new IOException("offline");
                })
            .matches("cannot check .*: offline"));
    String defect = objection(false, () -> BigInteger.ONE.divide(BigInteger.ZERO));
    assertTrue(defect.matches("cannot check .*ArithmeticException.*"), defect);

    blockZero(genesis.initialState(), Bytes.ofHex(HASH));
    assertTrue(objection(false, () -> Ether.parse("9")).contains("cannot establish the supply"));
  }

  @Test
  void theExitAddressOfTheComingBridgeMustHaveNoCode() {
    world.followed = Optional.empty();
    world.client.put("eth_getCode " + InboxContract.exitOf(1, coming), "0x00");
    assertRefused("has code on the EVM chain", deploy());
    assertPrints("will lock", deploy("--dry-run", "--window=13h"));
  }

  @Test
  void aBridgeThatExistsGetsOnlyWhatItLacksUnlessItIsOpen() {
    world.followed = Optional.empty();
    world.l1.put("eth_getCode " + coming, "0x00");
    assertRefused("never use a genesis twice", deploy());
    world.l1.put(World.call("next()"), World.word(0));
    world.l1.put("eth_getBalance " + coming, World.ether("3"));
    assertPrints("It lacks 2.000000001 ether", deploy("--dry-run"));
    world.l1.put("eth_getCode " + BridgeCreation.PROXY, "0x");
    assertRefused("lacks the deterministic deployment proxy", deploy());
  }

  @Test
  void aBridgeOfTheFirstVersionIsUsedOnlyIfItHoldsTheWholeFunding() throws IOException {
    world.followed = Optional.empty();
    var old =
        BridgeKind.EVM.v1().startingWith(Membership.of(genesis), 1, MessageQueue.WINDOW).bridge();
    world.l1.put("eth_getBalance " + coming, "0x0");
    world.l1.put("eth_getBalance " + old, World.ether("3"));
    assertPrints("The bridge " + coming, deploy("--dry-run"));
    world.l1.put("eth_getCode " + old, "0x00");
    assertRefused("never use a genesis twice", deploy("--dry-run"));
    world.l1.put(World.call("next()"), World.word(0));
    Command partial = deploy("--dry-run");
    assertPrints("The bridge " + coming + " will lock", partial);
    assertPrints(old + ", holds 3 ether, which stays locked", partial);

    world.l1.put("eth_getBalance " + old, World.ether("5.000000001"));
    world.l1.put("eth_getBalance " + coming, "0x1");
    assertPrints("The bridge " + old + " will lock", deploy("--dry-run"));
    world.l1.put("eth_getBalance " + coming, World.ether("5.000000001"));
    assertPrints("The bridge " + coming + " will lock", deploy("--dry-run"));

    world.l1.put("eth_getBalance " + coming, "0x0");
    world.client.put("eth_getBalance " + ZERO, World.ether("7"));
    assertPrints("The bridge " + coming + " will lock 0.000000001 ether", deploy("--dry-run"));
  }

  @Test
  void aPlanIsNotFundedAgainOnceItsBridgeHasOpened() throws Exception {
    Rpc provider = new JsonRpc(world.l1Server.url(), L1Arguments.TIMEOUT);
    L1Client client = new L1Client(List.of(provider), new VirtualTime(0));
    Membership first = Membership.of(genesis);
    try (L1Contracts l1 = L1Contracts.connect(client, "11".repeat(32), _ -> {})) {
      L1Bridge plan =
          l1.planBridge(
              List.of(first),
              () -> 0,
              List.of(),
              Optional.empty(),
              1,
              MessageQueue.WINDOW,
              Ether.GWEI,
              _ -> {});
      world.l1.put("eth_getCode", "0x00");

      String refusal =
          assertThrows(IOException.class, () -> l1.deployBridge(plan, first, Ether.GWEI))
              .toString();
      assertTrue(refusal.contains("has already opened"), refusal);
      assertEquals(List.of(), world.sent);
    }
  }

  @Test
  @Tag("slow")
  void aLightClientThatIsAheadOfTheChainIsNotUsedAgain() throws Exception {
    Map<String, String> variables = variables();
    variables.remove("ESPRESSO_SEQUENCER_URL");
    List<String> command =
        List.of("deploy", "--bridge", "--step=1", "--window=13h", "--new-chain", "--dry-run");
    world.client.put("eth_blockNumber", "0x0");
    world.l1.put("eth_getCode " + LocalChain.bridgeOf(genesis).lightClient(), "0x00");
    String newest = "0x%064x%064x" + "00".repeat(64);
    world.l1.put(World.call("newest()"), newest.formatted(1, 0));
    assertPrints("will lock", Command.run(variables, command));
    world.l1.put(World.call("newest()"), newest.formatted(1, 1));
    assertRefused("is ahead of the chain", Command.run(variables, command));
    world.l1.put(World.call("newest()"), newest.formatted(2, 0));
    assertRefused("is ahead of the chain", Command.run(variables, command));
  }

  @Test
  @Tag("slow")
  void aFundedBridgeOfAnEarlierEpochIsNotReplacedUnasked() throws Exception {
    world.followed = Optional.empty();
    assertRefused("but the chain is in epoch 1", deploy("--bridge-epoch=2"));
    EthereumAddress second = planInEpochTwo(Optional.empty());

    world.l1.put("eth_getBalance " + coming, World.ether("5"));

    String refusal =
        assertThrows(IOException.class, () -> planInEpochTwo(Optional.empty())).toString();
    assertTrue(refusal.contains("--bridge-epoch 1 to use it, or --bridge-epoch 2"), refusal);
    assertEquals(coming, planInEpochTwo(Optional.of(Epoch.FIRST)));
    assertEquals(second, planInEpochTwo(Optional.of(new Epoch(2))));
    assertNotEquals(coming, second);
  }

  @Test
  void aBridgeThatTheChainCouldNotUseIsNotFunded() {
    assertRefused("follows " + World.BRIDGE + " for good", deploy());
    Map<String, String> variables = variables();
    variables.remove("ESPRESSO_SEQUENCER_URL");
    assertRefused(
        "requires --sequencer-url", Command.run(variables, List.of("deploy", "--bridge")));
    variables.remove("ESPRESSO_SEQUENCER_ETH_URL");
    assertRefused("and --eth-url", Command.run(variables, List.of("deploy", "--bridge")));
    assertRefused("--dry-run requires --bridge", run("deploy", "--dry-run"));
  }

  @Test
  @Tag("slow")
  void anEmptyClientDoesNotProveThatTheChainIsNew() {
    Map<String, String> variables = variables();
    variables.remove("ESPRESSO_SEQUENCER_URL");
    List<String> command = new ArrayList<>(List.of("deploy", "--bridge", "--step=1", "--dry-run"));
    world.client.put("eth_blockNumber", "0x0");
    assertRefused("or --new-chain", Command.run(variables, command));
    command.add("--new-chain");
    assertPrints("without --retain", Command.run(variables, command));
    world.client.put("eth_blockNumber", "0x1");
    assertRefused("the chain has started", Command.run(variables, command));
  }

  private EthereumAddress planInEpochTwo(Optional<Epoch> first) throws IOException {
    try (L1Contracts l1 = L1Contracts.connect(List.of(world.l1Server.url()))) {
      List<URI> nodes = List.of(world.node.url());
      return new EthereumAddress(
          l1.planBridge(
                  world.twoEpochs(),
                  () -> 7,
                  nodes,
                  first,
                  1,
                  MessageQueue.WINDOW,
                  Ether.GWEI,
                  _ -> {})
              .address());
    }
  }

  private String objection(boolean isActive, Callable<BigInteger> balance) {
    Bytes address = coming.bytes();
    L1Bridge bridge = new L1Bridge(address, address, address, 1, MessageQueue.WINDOW, isActive);
    Rpc client = new JsonRpc(world.clientServer.url(), L1Arguments.TIMEOUT);
    return new Funding(directory.resolve("coins.json"), client)
        .objection(genesis, bridge, balance)
        .orElse("");
  }

  private Command deploy(String... options) {
    return run(
        Stream.concat(Stream.of("deploy", "--bridge", "--step=1"), Stream.of(options))
            .toArray(String[]::new));
  }
}
