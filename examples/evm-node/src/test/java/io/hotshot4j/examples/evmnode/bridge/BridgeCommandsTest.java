package io.hotshot4j.examples.evmnode.bridge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.evmnode.cli.Command;
import io.hotshot4j.examples.evmnode.cli.EvmNodeProgram;
import io.hotshot4j.examples.evmnode.cli.LocalChain;
import io.hotshot4j.examples.evmnode.settlement.Server;
import io.hotshot4j.harness.GuideCommands;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.InboxContract;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.Keccak;
import io.hotshot4j.support.internal.ethereum.SignedTransaction;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each check that keeps a command from losing funds, with everything else in order. */
class BridgeCommandsTest {
  private static final String HASH = "0x" + "77".repeat(32);
  private static final EthereumAddress OTHER = EthereumAddress.parse("0x" + "6b".repeat(20));
  private static final String ZERO = EthereumAddress.ZERO.toString();

  @TempDir private Path directory;
  private Genesis genesis;
  private World world;
  private EthereumAddress coming;

  @BeforeEach
  void start() throws Exception {
    try (LocalChain chain = new LocalChain(directory, 1)) {
      genesis = chain.genesis();
    }
    Files.writeString(
        directory.resolve("coins.json"),
        "{\"alloc\": {\"0x01\": {\"balance\": \"%s\"}}}".formatted(World.ether("7")));
    world = new World(genesis);
    blockZero(genesis.initialState(), Allocation.read(directory.resolve("coins.json")).stateRoot());
    world.client.put("eth_getBalance " + ZERO, World.ether("2"));
    coming = LocalChain.bridgeOf(genesis).bridge();
    world.l1.put("eth_getBalance " + coming, "0x0");
    world.l1.put("eth_getCode", "0x");
    world.l1.put("eth_getCode " + BridgeCreation.PROXY, "0x00");
  }

  @AfterEach
  void stop() {
    world.close();
  }

  @Test
  void theFundingIsTheAllocationLessAddressZeroUnlessThatHasCode() {
    world.followed = Optional.empty();
    assertPrints("will lock 5.000000001 ether", deploy("--dry-run"));
    world.client.put("eth_getCode " + ZERO, "0x00");
    assertPrints("will lock 7.000000001 ether", deploy("--dry-run"));
    assertEquals(List.of(), world.sent);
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

  @Test
  void aWithdrawalPrintsItsHashAndHowToClaimIt() throws DecodeException {
    Command result = run("withdraw", "1.5");
    SignedTransaction sent = SignedTransaction.decode(Bytes.ofHex(world.sent.get(0)));
    assertEquals(Optional.of(EthereumAddress.parse(World.EXIT)), sent.transaction().to());
    assertEquals(new BigInteger("1500000000000000000"), sent.transaction().value());
    assertEquals("transfer " + sent.hash(), result.out().strip());
    assertTrue(result.err().contains("run: evm-node withdraw " + sent.hash()), result.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"deposit", "withdraw"})
  void nothingIsSentUnlessTheChainFollowsThisOpenBridge(String command) {
    world.l1.put(World.call("next()"), World.word(0));
    assertRefused("first message is not confirmed", run(command, "1"));
    world.l1.put("eth_getBlockByNumber", Map.of("hash", HASH));
    assertRefused("serves the right L1", run(command, "1"));
    world.followed = Optional.of(OTHER);
    assertRefused("will never follow " + World.BRIDGE, run(command, "1"));
    world.endsEpoch = true;
    assertRefused("will never follow " + World.BRIDGE, run(command, "1"));
    world.followed = Optional.empty();
    assertRefused("does not follow the bridge yet", run(command, "1"));
    world.l1.put(World.call("genesis()"), HASH);
    assertRefused("belongs to the chain with genesis " + HASH, run(command, "1"));
    world.l1.put(World.call("exit()"), World.word(0));
    assertRefused("is not a bridge", run(command, "1"));
    world.l1.put(World.call("exit()"), new World.Revert("None()"));
    assertRefused("is not a bridge", run(command, "1"));
  }

  @Test
  void noTransferIsSentThatTheBridgeMightNotPay() {
    world.client.put("eth_getBalance", World.ether("1"));
    assertRefused("choose a lower amount", run("withdraw", "1"));
    assertRefused("the bridge has only 10 ether", run("withdraw", "11"));
    world.client.put("eth_getCode " + World.EXIT, "0x00");
    assertRefused("has code on the EVM chain", run("withdraw", "1"));
    world.client.put("eth_getBlockByNumber", Map.of("hash", HASH));
    assertRefused("belong to different chains", run("withdraw", "1"));
    world.l1.put(World.call("next()") + " finalized", World.word(0));
    assertRefused("not final on L1 yet", run("withdraw", "1"));
  }

  @Test
  void onlyAnUnpaidTransferToTheExitIsClaimed() {
    assertRefused("does not know this transaction", run("withdraw", HASH));
    world.client.put("eth_getTransactionByHash", Map.of());
    world.client.put("eth_getTransactionReceipt", Map.of("to", OTHER.toString()));
    assertRefused("not a transfer to the exit address", run("withdraw", HASH));
    world.l1.put(World.call("paid(bytes32)"), World.word(1));
    assertEquals("already paid", run("withdraw", HASH).output().strip());
  }

  @Test
  void aTransferInAPrunedBlockIsClaimedWithTheProofThatTheNodeHasKept() {
    world.client.put("eth_getTransactionByHash", Map.of());
    world.client.put(
        "eth_getTransactionReceipt",
        Map.of("to", World.EXIT, "blockNumber", "0x2", "transactionIndex", "0x1"));
    world.l1.put("eth_blockNumber", "0x9");
    world.l1.put("eth_getStorageAt", "0x0");
    world.l1.put(World.call("lightClient()"), World.word(5));
    world.l1.put(World.call("committee()"), HASH);
    world.l1.put(World.call("newest()"), "0x%064x%064x%064x%064x".formatted(1, 7, 0, 0));
    world.l1.put("eth_call", new World.Revert("PaymentFailed(address,uint256)"));
    assertRefused("lacks the transfer", run("withdraw", HASH));
    String hash = Keccak.hash(World.PRUNED).toString();
    assertRefused("The withdrawal stays unpaid", run("withdraw", hash));
    assertRefused(hash + " --block 2 --index 1", run("withdraw", hash));

    // The client's index of transactions has moved on.
    world.client.keySet().removeIf(method -> method.matches("eth_getTransaction(ByHash|Receipt)"));
    assertRefused("add --block and --index", run("withdraw", hash));
    assertRefused("The withdrawal stays unpaid", run("withdraw", hash, "--block=2", "--index=1"));
    assertRefused("lacks the transfer", run("withdraw", HASH, "--block=2", "--index=1"));
    assertRefused("need each other and a hash", run("withdraw", hash, "--block=2"));
    assertRefused("need each other and a hash", run("withdraw", "1", "--block=2", "--index=1"));
  }

  @Test
  void aDepositIsReportedOnlyWhenItIsFinalAndDelivered() {
    assertRefused("does not know the transaction", run("deposit", HASH));
    deposited(9, 2);
    assertRefused("L1 has finalized block 8. To go on waiting", run("deposit", HASH));
    deposited(8, 3);
    assertRefused("the chain expects message 3", run("deposit", HASH));
    deposited(8, 2);
    assertEquals("delivered as message 2", run("deposit", HASH).output().strip());
    world.l1.put("eth_getTransactionReceipt", Map.of("blockNumber", "0x1", "logs", List.of()));
    assertRefused("has deposited nothing", run("deposit", HASH));
  }

  @ParameterizedTest
  @CsvSource({
    "Overdue(), is overdue",
    "InvalidRecipient(address), check --to",
    "NotOpen(), not open"
  })
  void theErrorsOfTheContractAreExplained(String error, String advice) {
    world.l1.put("eth_estimateGas", new World.Revert(error));
    assertRefused(advice, run("deposit", "1"));
  }

  @ParameterizedTest
  @CsvSource({
    "0, at least 1",
    "0.5wei, whole number of wei",
    "1e3, such as 1.5",
    "'1,5', such as 1.5",
    "0x77, 64 hex digits",
    "1.5gwei, whole number of gwei",
    "9223372036854775808gwei, 2^63 - 1"
  })
  void aBadAmountIsAUsageError(String amount, String reason) {
    run("deposit", amount).assertFails(2, reason);
  }

  @Test
  void aKeyIsNeverShown() throws IOException {
    String secret = "c4".repeat(32);
    Path file = Files.writeString(directory.resolve("bad.key"), secret + "0");
    for (Command result :
        List.of(
            run("deposit", "1", "--account-key=" + secret),
            run("deposit", "1", "--account-key=" + file))) {
      result.assertFails(1, "key");
      assertFalse(result.err().contains(secret), result.err());
    }
  }

  @Test
  void theCommandsOfTheGuideAreParsed() throws Exception {
    List<List<String>> calls = GuideCommands.of("evm-node", "bridges.md");
    assertEquals(5, calls.size());
    for (List<String> call : calls) {
      assertEquals(
          0,
          EvmNodeProgram.run(call, Map.of(), program -> program.setExecutionStrategy(parsed -> 0)),
          call::toString);
    }
  }

  private EthereumAddress planInEpochTwo(Optional<Epoch> first) throws IOException {
    try (L1Contracts l1 = L1Contracts.connect(List.of(world.l1Server.url()))) {
      List<URI> nodes = List.of(world.node.url());
      return new EthereumAddress(
          l1.planBridge(world.twoEpochs(), () -> 7, nodes, first, 1, InboxContract.WINDOW)
              .address());
    }
  }

  private void blockZero(Hash hash, Bytes root) {
    world.client.put(
        "eth_getBlockByNumber \"0x0\"",
        Map.of("hash", hash.toString(), "stateRoot", "0x" + root.toHex()));
  }

  private void deposited(long block, long index) {
    Hash sent = Keccak.hash(Bytes.ofUtf8("Sent(uint64,address,uint64,uint64)"));
    List<String> topics = List.of(sent.toString(), World.word(index));
    world.l1.put(
        "eth_getTransactionReceipt",
        Map.of(
            "blockNumber",
            Json.quantity(block),
            "logs",
            List.of(Map.of("address", World.BRIDGE.toString(), "topics", topics))));
  }

  private Command deploy(String... options) {
    return run(
        Stream.concat(Stream.of("deploy", "--bridge", "--step=1"), Stream.of(options))
            .toArray(String[]::new));
  }

  private Command run(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    if (!arguments[0].equals("deploy")) {
      all.add("--timeout=0s");
    }
    return Command.run(variables(), all);
  }

  private Map<String, String> variables() {
    return new HashMap<>(
        Map.of(
            "ESPRESSO_ZKEVM_L1_PROVIDER", world.l1Server.url().toString(),
            "ESPRESSO_ZKEVM_SEQUENCER_MNEMONIC", "test ".repeat(11) + "junk",
            "ESPRESSO_SEQUENCER_URL", world.node.url().toString(),
            "ESPRESSO_SEQUENCER_ETH_URL", world.clientServer.url().toString(),
            "ESPRESSO_SEQUENCER_BRIDGE", World.BRIDGE.toString(),
            "ESPRESSO_SEQUENCER_GENESIS", directory.resolve("genesis.json").toString(),
            "ESPRESSO_SEQUENCER_EVM_GENESIS", directory.resolve("coins.json").toString()));
  }

  private static void assertPrints(String text, Command result) {
    assertEquals("", result.output());
    assertTrue(result.err().contains(text), result.err());
  }

  private void assertRefused(String reason, Command result) {
    assertEquals(1, result.exitCode(), result.err());
    assertTrue(result.err().contains(reason), result.err());
    assertFalse(result.err().contains(Server.API_KEY), result.err());
    assertEquals(List.of(), world.sent);
  }
}
