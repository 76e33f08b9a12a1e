package io.hotshot4j.examples.evmnode.bridge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.evmnode.cli.Command;
import io.hotshot4j.examples.evmnode.cli.EvmNodeProgram;
import io.hotshot4j.harness.GuideCommands;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each check that keeps a deposit or a withdrawal from losing funds. */
class BridgeCommandsTest extends WithWorld {
  private static final String PAYER = "test ".repeat(11) + "junk";
  private static final String PAYER_ADDRESS = "0xf39fd6e51aad88f6f4ce6ab8827279cfffb92266";
  private static final String DELEGATION = "0xef0100" + "de".repeat(20);

  @Test
  void aWithdrawalNeedsNoOldStateButStillAFinalOpening() {
    world.l1.put("eth_blockNumber", Json.quantity(700));
    world.l1.put(
        World.call("next()") + " finalized",
        new World.Failure("historical state is not available"));
    world.l1.put("eth_getLogs", List.of());
    String afterFinalized = "eth_getLogs \"fromBlock\":\"0x9\"";
    world.l1.put(afterFinalized, List.of(Map.of()));
    assertRefused("not final on L1 yet", run("withdraw", "1"));

    world.l1.remove(afterFinalized);
    assertTrue(run("withdraw", "1").out().startsWith("transfer 0x"));
  }

  @Test
  void aWithdrawalDoesNotReplaceAPendingTransaction() {
    world.client.put("eth_getTransactionCount pending", "0x1");
    assertRefused("another pending transaction", run("withdraw", "1"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"deposit", "withdraw"})
  void aProvidersErrorDoesNotBlameTheAddress(String command) {
    world.l1.put(World.call("exit()"), new World.Failure("daily quota used up"));
    Command result = run(command, "1");
    assertRefused("daily quota used up", result);
    assertFalse(result.err().contains("bridge"), result.err());
  }

  @Test
  @Tag("slow")
  void theHashOfATransferIsOnStandardOutputAlsoIfNoReceiptComes() {
    world.client.put("eth_getTransactionReceipt 0x", new World.Failure("indexing is in progress"));
    Command result = run("withdraw", "1");
    assertTrue(result.err().contains("may be mined nevertheless"), result.err());
    assertEquals(
        "transfer " + Keccak.hash(Bytes.ofHex(world.sent.getFirst())), result.out().strip());
  }

  @Test
  void aRepeatedWithdrawalResumesTheTransferAlthoughItHasEmptiedTheAccount() {
    String journal = "--journal=" + directory.resolve("journal");
    Command first = run("withdraw", "1", journal);
    world.client.put("eth_getBalance", "0x0");
    Command second = run("withdraw", "1", journal);
    assertTrue(second.err().contains("resuming the earlier payment"), second.err());
    assertEquals(first.out(), second.out());
    assertEquals(1, world.sent.size());

    Command another = run("withdraw", "1", journal, "--payment-id=2");
    assertTrue(another.err().contains("choose a lower amount"), another.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"deposit", "withdraw"})
  void aRepeatThatFailsEarlyDoesNotDenyTheEarlierPayment(String command) {
    String journal = "--journal=" + directory.resolve("journal");
    world.takeTransactionsOnL1();
    run(command, "1", journal);
    assertEquals(1, world.sent.size());
    world.followed = Optional.empty();
    String failure = run(command, "1", journal).err();
    assertFalse(failure.contains("Nothing has been sent"), failure);
    assertTrue(failure.contains("If an earlier run has, repeat the command"), failure);
  }

  @Test
  void aDepositIsNotReportedWithTheReceiptOfARemovedBlock() {
    deposited(8, 2, HASH);
    assertRefused("a reorganization has removed", run("deposit", HASH));
  }

  @Test
  void aWithdrawalThatIsFinishedByItsHashCanBeMadeAgain() {
    String journal = "--journal=" + directory.resolve("journal");
    String hash = run("withdraw", "1", journal).out().strip().replace("transfer ", "");
    world.l1.put(World.call("paid(bytes32)"), World.word(1));
    assertEquals(0, run("withdraw", hash, journal).exitCode());
    world.client.put("eth_getBalance", "0x0");
    Command again = run("withdraw", "1", journal);
    assertTrue(again.err().contains("choose a lower amount"), again.err());
  }

  @Test
  void theGasPriceLimitAndTheJournalAreCheckedBeforeSending() {
    assertRefused("(--max-gas-price)", run("withdraw", "1", "--max-gas-price=0.000000001"));
    assertRefused(
        "give --journal another directory",
        run("deposit", "1", "--journal=" + directory.resolve("coins.json")));
  }

  @Test
  void aWithdrawalPrintsItsHashAndHowToClaimIt() throws DecodeException {
    Command result = run("withdraw", "1.5");
    SignedTransaction sent = SignedTransaction.decode(Bytes.ofHex(world.sent.getFirst()));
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
    world.l1.put("eth_getBlockByNumber", Map.of("hash", HASH, "number", "0x8", "timestamp", "0x9"));
    assertRefused("but the provider has " + HASH, run(command, "1"));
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

    world.hasLostProof = true;
    run(variables(), List.of("withdraw", hash, "--block=2", "--index=1", "--timeout=5s"))
        .assertFails(1, "the proof is lost");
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

  @Test
  void nothingIsDepositedIntoAChainThatHasJustHalted() {
    world.hasHalted = true;
    assertRefused("no node is ready", run("deposit", "1"));
    try (L1Contracts l1 = L1Contracts.connect(List.of(world.l1Server.url()), PAYER, _ -> {})) {
      l1.checkNodes(List.of(world.node.url()));
      Executable deposit = () -> l1.deposit(World.BRIDGE.toString(), OTHER.toString(), Ether.GWEI);
      String refusal = assertThrows(IOException.class, deposit).toString();
      assertTrue(refusal.contains("waiting for a quorum"), refusal);
    }
    assertEquals(List.of(), world.sent);
    deposited(8, 2);
    assertEquals("delivered as message 2", run("deposit", HASH).output().strip());
  }

  @Test
  void nothingIsDepositedForARecipientThatNobodyControls() {
    world.l1.put(World.call("lightClient()"), "0x" + "00".repeat(12) + OTHER.bytes().toHex());
    for (Object to : List.of(ZERO, "0x%040x".formatted(0x100), World.BRIDGE, World.EXIT, OTHER)) {
      assertRefused("nobody could spend", run("deposit", "1", "--to=" + to, "--to-contract"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDepositForAContractOnL1NeedsAChoiceUnlessItHasAKey(boolean isDelegated) {
    world.l1.put("eth_getCode " + OTHER, "0x6000");
    assertRefused("use --to-contract", run("deposit", "1", "--to=" + OTHER));
    if (isDelegated) {
      world.l1.put("eth_getCode " + OTHER, DELEGATION);
    }
    world.takeTransactionsOnL1();
    String to = "--to=" + OTHER;
    Command result =
        isDelegated ? run("deposit", "1", to) : run("deposit", "1", to, "--to-contract");
    assertEquals(1, world.sent.size(), result.err());
  }

  @Test
  void noTransferIsSentFromAContractOrForAnAccountThatRefusesEther() {
    world.client.put("eth_getCode " + PAYER_ADDRESS, "0x6000");
    assertRefused("cannot prove a contract's transfer", run("withdraw", "1"));
    world.client.remove("eth_getCode " + PAYER_ADDRESS);
    world.l1.put("eth_getCode " + PAYER_ADDRESS, DELEGATION);
    world.l1.put("eth_call \"to\":\"" + PAYER_ADDRESS, new World.Revert("None()"));
    assertRefused("on L1 refuses ether", run("withdraw", "1"));
  }

  @Test
  void aDelegatedAccountWithdrawsWithATransactionThatTheBridgeCanRead() {
    world.client.put("eth_getCode " + PAYER_ADDRESS, DELEGATION);
    world.l1.put("eth_getCode " + PAYER_ADDRESS, DELEGATION);
    world.l1.put("eth_call \"to\":\"" + PAYER_ADDRESS, "0x");
    run("withdraw", "1");
    assertEquals(List.of("0x02"), world.sent.stream().map(raw -> raw.substring(0, 4)).toList());
  }

  @Test
  void aStateOlderThanTheWindowStopsOnlyNewDeposits() {
    world.l1.put(World.call("window()"), World.word(8));
    assertRefused("9 s old, more than the window of 8 s", run("deposit", "1"));
    deposited(8, 2);
    assertEquals("delivered as message 2", run("deposit", HASH).output().strip());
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
            run("deposit", "1", "--account-key='0x" + secret + "0'"),
            run("deposit", "1", "--account-key=" + file))) {
      result.assertFails(result.err().contains("must hold") ? 1 : 2, "key");
      assertFalse(result.err().contains(secret), result.err());
    }
  }

  @Test
  void theCommandsOfTheGuideAreParsed() throws Exception {
    List<List<String>> calls = GuideCommands.of("evm-node", "rollups/bridges.md");
    assertEquals(5, calls.size());
    for (List<String> call : calls) {
      assertEquals(
          0,
          EvmNodeProgram.run(call, Map.of(), program -> program.setExecutionStrategy(_ -> 0)),
          call::toString);
    }
  }

  private void deposited(long block, long index) {
    deposited(block, index, World.L1_HASH.toString());
  }

  private void deposited(long block, long index, String blockHash) {
    Hash sent = Keccak.hash(Bytes.ofUtf8("Sent(uint64,address,uint64,uint64)"));
    List<String> topics = List.of(sent.toString(), World.word(index));
    world.l1.put(
        "eth_getTransactionReceipt",
        Map.of(
            "blockNumber",
            Json.quantity(block),
            "blockHash",
            blockHash,
            "logs",
            List.of(Map.of("address", World.BRIDGE.toString(), "topics", topics))));
  }
}
