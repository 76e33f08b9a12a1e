package io.hotshot4j.runtimesim.internal.l1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.PaymentOptions;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.Deposit;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.rollup.L1Wallet;
import io.hotshot4j.runtimesim.internal.l1.ScriptedChain.Kind;
import io.hotshot4j.settlement.internal.l1.StateBridgeContract;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A wallet reports only what L1 has finalized, and asks the bridge before it pays again. */
class FinalPaymentsTest {
  private static final String USER = DeployedBridge.secret(3);
  private static final EthereumKey KEY = EthereumKey.of(Bytes.ofHex(USER));
  private static final EthereumAddress OTHER = EthereumAddress.parse("0x" + "0b".repeat(20));
  private static final Bytes DATA = Bytes.ofUtf8("alice");
  private static final Bytes DEPOSIT = StateBridgeContract.deposit(DATA);
  private static final Claim CLAIM = new Claim(ScriptedChain.WITHDRAWAL, 1, List.of());
  private static final Duration BLOCKS = Duration.ofSeconds(36);
  private static final Duration FINALITY = Duration.ofMinutes(20);

  private final ScriptedChain chain = new ScriptedChain(Kind.STATE_MACHINE, 1, Duration.ofDays(30));
  private final ModelL1 model = chain.l1.model;
  @TempDir Path journal;

  FinalPaymentsTest() throws Exception {
    model.setBalance(OTHER, BigInteger.TEN.pow(18));
    settle();
  }

  @AfterEach
  void stop() {
    chain.close();
  }

  private void settle() throws InterruptedException {
    var payer = chain.payer(1, Optional.empty());
    chain.time.sleep(ScriptedChain.MINUTE);
    payer.close();
  }

  private L1Wallet wallet() {
    return wallet(PaymentOptions.defaults().withJournal(journal));
  }

  private L1Wallet wallet(PaymentOptions options) {
    return L1Wallet.connect(
        chain.l1.provider.connect(chain.time), chain.l1.bridge.toString(), USER, options);
  }

  private long deposit(String id) throws IOException, InterruptedException {
    return id.isEmpty() ? wallet().deposit(1, DATA) : wallet().deposit(1, DATA, id);
  }

  private <T> FutureTask<T> start(Callable<T> payment, Duration wait) throws InterruptedException {
    FutureTask<T> result = new FutureTask<>(payment);
    chain.time.start("user", result);
    chain.time.sleep(wait);
    return result;
  }

  private <T> T finish(FutureTask<T> payment) throws Exception {
    chain.time.sleep(FINALITY.multipliedBy(3));
    assertTrue(payment.isDone());
    return payment.get();
  }

  /** Sends a deposit that the pool then loses, and ends the program. */
  private void crashWithLostDeposit(String id) throws InterruptedException {
    Scheduler.Task program = chain.time.start("user", new FutureTask<>(() -> deposit(id)));
    chain.time.sleep(Duration.ofMillis(1));
    program.stop();
    assertEquals(1, chain.l1.pending().size());
    model.pool.entries.clear();
  }

  /** Has the account's owner send a transaction from another wallet. */
  private void byHand(long nonce, EthereumAddress to, Bytes data, BigInteger wei)
      throws IOException {
    BigInteger fee = BigInteger.TEN.pow(11);
    var transaction =
        new EthereumTransaction(
            EthereumTransaction.Type.DYNAMIC_FEE,
            ModelL1.CHAIN_ID,
            nonce,
            fee,
            fee,
            900_000,
            Optional.of(to),
            wei,
            data,
            List.of());
    model.pool.add(transaction.sign(Payer.of(USER).requireKey()).encoded(), model.latest());
  }

  private void cancel() throws IOException {
    byHand(0, KEY.address(), Bytes.EMPTY, BigInteger.ZERO);
  }

  private List<Long> deposits() {
    return model.latest().messages(chain.l1.bridge).stream()
        .filter(it -> it.sender().equals(KEY.address().bytes()))
        .map(L1Message::index)
        .toList();
  }

  private void assertFails(String text, String id) {
    assertMentions(text, assertThrows(IOException.class, () -> deposit(id)).toString());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDepositReturnsTheIndexThatItHasAfterAReorganization(boolean drops) throws Exception {
    FutureTask<Long> deposit = start(() -> deposit(""), BLOCKS);
    assertEquals(List.of(1L), deposits());
    assertFalse(deposit.isDone());
    model.reorganize(4, chain.time.random(), drops);
    model.transact(OTHER, chain.l1.bridge, DEPOSIT, ModelContract.GWEI);
    assertEquals(List.of(finish(deposit)), deposits());
    assertEquals(3, chain.l1.messages());
  }

  @Test
  void equalDepositsOfOneWalletWaitForFinalityTogether() throws Exception {
    L1Wallet wallet = wallet();
    FutureTask<Long> first = start(() -> wallet.deposit(1, DATA), BLOCKS);
    FutureTask<Long> second = start(() -> wallet.deposit(1, DATA), BLOCKS);
    assertEquals(List.of(1L, 2L), deposits());
    assertEquals(List.of(1L, 2L), List.of(finish(first), finish(second)));
    assertEquals(3, wallet.deposit(1, DATA));
  }

  @Test
  void depositsThatAReorganizationRemovesTogetherAreEachMadeOnce() throws Exception {
    List<FutureTask<Long>> orders = new ArrayList<>();
    for (String id : List.of("a", "b", "c")) {
      orders.add(start(() -> deposit(id), BLOCKS));
    }
    model.reorganize(12, chain.time.random(), true);
    assertEquals(List.of(), deposits());
    List<Long> indices = new ArrayList<>();
    for (FutureTask<Long> order : orders) {
      indices.add(finish(order));
    }
    assertEquals(deposits(), indices.stream().sorted().toList());
  }

  @Test
  void twoProgramsThatFinishOneDepositMakeNoSecond() throws Exception {
    FutureTask<Long> first = start(() -> deposit(""), BLOCKS);
    FutureTask<Long> repeat = start(() -> deposit(""), BLOCKS);
    assertEquals(List.of(1L, 1L), List.of(finish(first), finish(repeat)));
    assertEquals(List.of(1L), deposits());
  }

  @Test
  void aDepositThatL1DoesNotFinalizeIsNamedAndResumed() throws Exception {
    model.stallFinality(Duration.ofMinutes(45));
    assertFails("may not be final yet. To resume it, repeat the payment", "");
    assertEquals(1, deposit(""));
    assertEquals(List.of(1L), deposits());
  }

  @Test
  void aCancellationThatAReorganizationRemovesIsNeverReported() throws Exception {
    crashWithLostDeposit("a");
    cancel();
    chain.time.sleep(BLOCKS);
    FutureTask<Long> repeat = start(() -> deposit("a"), BLOCKS);
    assertFalse(repeat.isDone());
    model.reorganize(8, chain.time.random(), true);
    assertEquals(List.of(finish(repeat)), deposits());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a"})
  void aDepositByHandAfterACancellationIsThePayment(String id) throws Exception {
    crashWithLostDeposit(id);
    cancel();
    byHand(1, chain.l1.bridge, DEPOSIT, ModelContract.GWEI);
    chain.time.sleep(BLOCKS);
    assertFails("an equal deposit, message 1", id);
    assertEquals(1, deposit(id));
    assertEquals(List.of(1L), deposits());
    assertEquals(id.isEmpty() ? 2 : 1, deposit(id));
  }

  @Test
  void aDepositByHandThatIsStillPendingIsThePayment() throws Exception {
    crashWithLostDeposit("a");
    cancel();
    chain.time.sleep(BLOCKS);
    assertFails("does not make this payment", "a");
    byHand(1, chain.l1.bridge, DEPOSIT, ModelContract.GWEI);
    assertFails("an equal deposit, message 1", "a");
    assertEquals(List.of(1L), deposits());
  }

  /** The account's EIP-7702 code deposits in a sponsor's transaction, which uses no nonce. */
  @Test
  void aDepositWithoutANonceIsThePayment() throws Exception {
    crashWithLostDeposit("a");
    model.transact(KEY.address(), chain.l1.bridge, DEPOSIT, ModelContract.GWEI);
    chain.time.sleep(BLOCKS);
    assertFails("an equal deposit, message 1", "a");
    assertEquals(1, deposit("a"));
    assertEquals(List.of(1L), deposits());
  }

  @Test
  void aDepositThatCanStillPayAgainIsNamedEachTime() throws Exception {
    crashWithLostDeposit("");
    model.transact(KEY.address(), chain.l1.bridge, DEPOSIT, ModelContract.GWEI);
    chain.time.sleep(BLOCKS);
    assertFails("can still be mined, and would pay again", "");
    assertMentions("can still be mined, and would pay again", noticesOfRepeat());
  }

  @Test
  void anOldDepositThatIsReturnedInsteadOfANewOneIsAnnounced() throws Exception {
    crashWithLostDeposit("");
    cancel();
    byHand(1, chain.l1.bridge, DEPOSIT, ModelContract.GWEI);
    chain.time.sleep(BLOCKS);
    assertFails("an equal deposit, message 1", "");
    String notices = noticesOfRepeat();
    assertMentions("resuming the earlier payment", notices);
    assertFalse(notices.contains("pay again"), notices);
  }

  /** Repeats the deposit without an id, which must turn out to be message 1. */
  private String noticesOfRepeat() throws IOException, InterruptedException {
    List<String> notices = new ArrayList<>();
    L1Client l1 = new L1Client(List.of(chain.l1), chain.time);
    var queue = new MessageQueue(l1, chain.l1.bridge);
    var deposit = new Deposit(queue, DEPOSIT, ModelContract.GWEI, DATA);
    Deposit.Made made =
        Sender.wallet(
                l1, Payer.of(USER), notices::add, PaymentOptions.defaults().withJournal(journal))
            .payFinally("", payment -> payment.deposit(deposit, () -> {}));
    assertEquals(1, made.index());
    return notices.toString();
  }

  private static void assertMentions(String text, String message) {
    assertTrue(message.contains(text), message);
  }

  @Test
  void aCachedReceiptOfARemovedBlockIsNotThePayment() throws Exception {
    L1Client gateway = new L1Client(List.of(new ReceiptCache(chain.l1)), chain.time);
    L1Wallet wallet = L1Wallet.connect(gateway, "" + chain.l1.bridge, USER);
    FutureTask<Long> deposit = start(() -> wallet.deposit(1, DATA), BLOCKS);
    assertEquals(List.of(1L), deposits());
    model.reorganize(4, chain.time.random(), true);
    cancel();
    String failure = assertThrows(ExecutionException.class, () -> finish(deposit)).toString();
    assertMentions("does not make this payment", failure);
    assertEquals(List.of(), deposits());
  }

  /** A gateway that never forgets a receipt. */
  private record ReceiptCache(Rpc provider, Map<String, Json> receipts) implements Rpc {
    ReceiptCache(Rpc provider) {
      this(provider, new HashMap<>());
    }

    @Override
    public Json call(String method, @Nullable Object... parameters) throws RpcException {
      Json answer = provider.call(method, parameters);
      if (!method.equals("eth_getTransactionReceipt")) {
        return answer;
      }
      String hash = String.valueOf(parameters[0]);
      if (answer.isObject()) {
        receipts.putIfAbsent(hash, answer);
      }
      return receipts.getOrDefault(hash, answer);
    }

    @Override
    public URI server() {
      return provider.server();
    }
  }

  @Test
  void equalDepositsOfOtherOrdersAndAccountsAreNotThePayment() throws Exception {
    assertEquals(1, deposit(""));
    crashWithLostDeposit("a");
    byHand(1, KEY.address(), Bytes.EMPTY, BigInteger.ZERO);
    model.transact(OTHER, chain.l1.bridge, DEPOSIT, ModelContract.GWEI);
    chain.time.sleep(BLOCKS);
    assertEquals(List.of(3L, 4L), List.of(deposit(""), deposit("b")));
    FutureTask<Long> unfinished = start(() -> deposit("c"), BLOCKS);
    assertFails("does not make this payment", "a");
    assertEquals(List.of(6L, 5L), List.of(deposit("a"), finish(unfinished)));
  }

  @Test
  void theSameIdOnAnotherMachineIsTheSameDeposit(@TempDir Path elsewhere) throws Exception {
    L1Wallet other = wallet(PaymentOptions.defaults().withJournal(elsewhere));
    FutureTask<Long> first = start(() -> deposit("a"), Duration.ofMillis(1));
    FutureTask<Long> second = start(() -> other.deposit(1, DATA, "a"), BLOCKS);
    assertFalse(second.isDone());
    model.reorganize(4, chain.time.random(), true);
    model.transact(OTHER, chain.l1.bridge, DEPOSIT, ModelContract.GWEI);
    assertEquals(List.of(2L, 2L), List.of(finish(first), finish(second)));
    assertEquals(List.of(2L), deposits());
  }

  @Test
  void anEqualDepositWithAnotherIdIsNotThePayment(@TempDir Path elsewhere) throws Exception {
    crashWithLostDeposit("a");
    assertEquals(1, wallet(PaymentOptions.defaults().withJournal(elsewhere)).deposit(1, DATA, "b"));
    assertFails("does not make this payment", "a");
    assertEquals(2, deposit("a"));
  }

  @Test
  void aJournalWithoutTheStartOfADepositStillFindsIt() throws Exception {
    crashWithLostDeposit("");
    try (Stream<Path> accounts = Files.list(journal)) {
      Path file = accounts.findAny().orElseThrow().resolve("payments.json");
      String content = Files.readString(file);
      assertTrue(content.contains("\"start\""), content);
      Files.writeString(file, content.replaceAll(",\"start\":\\{[^}]*}", ""));
      assertFalse(Files.readString(file).contains("\"start\""));
    }
    cancel();
    byHand(1, chain.l1.bridge, DEPOSIT, ModelContract.GWEI);
    chain.time.sleep(BLOCKS);
    assertFails("an equal deposit, message 1", "");
    assertEquals(1, deposit(""));
  }

  @Test
  void anIdWithoutAJournalPaysNothing() {
    L1Wallet wallet = wallet(PaymentOptions.defaults());
    String refusal =
        assertThrows(IllegalStateException.class, () -> wallet.deposit(1, DATA, "a")).toString();
    assertTrue(refusal.contains("needs a journal"), refusal);
    assertEquals(List.of(), chain.l1.pending());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClaimThatAReorganizationRemovesIsMadeAgain(boolean byAnother) throws Exception {
    L1Wallet wallet = wallet();
    wallet.deposit(1, DATA);
    chain.withdrawals++;
    chain.transact();
    settle();
    chain.time.sleep(FINALITY);
    if (byAnother) {
      model.transact(OTHER, chain.l1.bridge, StateBridgeContract.claim(CLAIM), BigInteger.ZERO);
      chain.time.sleep(BLOCKS);
    }
    FutureTask<Boolean> claim = start(() -> wallet.claim(CLAIM), BLOCKS);
    assertEquals(0, wallet.bridgeGwei());
    assertFalse(claim.isDone() || wallet.isPaid(CLAIM));
    model.reorganize(8, chain.time.random(), true);
    assertEquals(1, wallet.bridgeGwei());
    assertTrue(finish(claim));
    assertTrue(wallet.isPaid(CLAIM));
    assertFalse(wallet.claim(CLAIM));
  }

  @Test
  void aRevertIsReportedOnlyWhenItIsFinal() throws Exception {
    chain.l1.revertsAll = true;
    L1Wallet wallet =
        L1Wallet.connect(new L1Client(List.of(chain.l1), chain.time), "" + chain.l1.bridge, USER);
    FutureTask<Long> deposit = start(() -> wallet.deposit(1, DATA), BLOCKS);
    assertEquals(1, chain.l1.reverts());
    assertFalse(deposit.isDone());
    String failure = assertThrows(ExecutionException.class, () -> finish(deposit)).toString();
    assertTrue(failure.contains("has cost only gas"), failure);
  }
}
