package io.hotshot4j.settlement.internal.l1;

import static io.hotshot4j.settlement.internal.l1.OneAccountChain.GWEI;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.PaymentOptions;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.L1Fault;
import io.hotshot4j.ethereum.internal.l1.L1Fault.Kind;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.l1.WalletSettings;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.harness.RequestFailure;
import io.hotshot4j.harness.VirtualTime;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nonces, fees and failures of wallets and writers, in virtual time. */
class SenderTest {
  private static final EthereumKey KEY = EthereumKey.of(Bytes.ofHex("11".repeat(32)));
  private static final EthereumAddress TO = EthereumAddress.parse("0x" + "22".repeat(20));
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final VirtualTime time = new VirtualTime(1);
  private final OneAccountChain l1 = new OneAccountChain(time, KEY.address());
  private final List<String> notices = new ArrayList<>();
  private final Sender writer =
      Sender.writer(new L1Client(List.of(l1), time), Payer.of(KEY), PATIENCE, 500 * GWEI, 250_000);
  private Sender wallet = wallet(l1);

  private Sender wallet(Rpc provider) {
    return Sender.wallet(new L1Client(List.of(provider), time), Payer.of(KEY), notices::add);
  }

  private void pay(long wei) throws IOException, InterruptedException {
    wallet.pay(payment -> payment.send(TO, Bytes.EMPTY, BigInteger.valueOf(wei)));
  }

  private String failure(long wei) {
    return assertThrows(IOException.class, () -> pay(wei)).toString();
  }

  private Optional<Json> post() throws IOException, InterruptedException {
    return writer.post(TO, Bytes.EMPTY, false);
  }

  private Kind failedPost() {
    return assertThrows(L1Fault.class, this::post).kind();
  }

  /** Puts a payment of 99 wei into the pool, from another program. */
  private void other(long tip, long cap) {
    long nonce = l1.mined.size();
    l1.pool.put(
        nonce,
        new EthereumTransaction(
                EthereumTransaction.Type.DYNAMIC_FEE,
                1,
                nonce,
                BigInteger.valueOf(tip),
                BigInteger.valueOf(cap),
                21_000,
                Optional.of(TO),
                BigInteger.valueOf(99),
                Bytes.EMPTY,
                List.of())
            .sign(KEY));
  }

  private String loseProvider(long wei) {
    l1.afterSend = () -> l1.fails = _ -> true;
    String message = failure(wei);
    l1.fails = _ -> false;
    return message;
  }

  private void assertNamesHash(Object text) {
    assertTrue(text.toString().contains(l1.offered.getLast().hash().toString()), text::toString);
  }

  private long highestTip() {
    return l1.offered.stream()
        .mapToLong(it -> it.transaction().maxPriorityFee().longValue())
        .max()
        .orElseThrow();
  }

  @Test
  void theHashIsNamedBeforeSendingAndOneReceiptIsRequested() throws Exception {
    l1.afterSend = () -> assertNamesHash(notices);
    pay(5);
    assertEquals(1, Collections.frequency(l1.methods, "eth_getTransactionReceipt"));
    assertTrue(l1.methods.size() <= 22, l1.methods::toString);
  }

  @Test
  void anyFailedRequestIsOutlastedOrResumed() {
    RequestFailure.eachInTurn(failure -> {
      int before = l1.paid().size();
      wallet = wallet(failure.before(l1));
      try {
        pay(5);
      } catch (IOException e) {
        assertTrue(failure.kind().lasts(), e::toString);
        if (l1.paid().size() + l1.pool.size() > before) {
          assertNamesHash(e);
        }
        failure.end();
        time.sleep(PATIENCE);
        pay(5);
      }
      assertEquals(before + 1, l1.paid().size() + l1.pool.size());
    });
  }

  @Test
  void anOutageOfTwoMinutesIsOutlasted() throws Exception {
    l1.fails = _ -> l1.methods.contains("eth_sendRawTransaction") && time.nanoTime() < 120e9;
    pay(5);
    assertEquals(List.of(5L), l1.paid());
  }

  @Test
  void aTransactionThatOneProviderKeepsToItselfGoesToTheNext() throws Exception {
    OneAccountChain isolated = new OneAccountChain(time, KEY.address());
    isolated.leastTip = Long.MAX_VALUE;
    wallet = Sender.wallet(new L1Client(List.of(isolated, l1), time), Payer.of(KEY));
    pay(5);
    assertEquals(List.of(5L), l1.paid());
  }

  @Test
  void aLaterFailureOrAnInterruptNamesTheHash() throws Exception {
    assertNamesHash(
        assertThrows(
            IOException.class,
            () ->
                wallet.pay(payment -> {
                  payment.send(TO, Bytes.EMPTY);
                  throw new IllegalStateException("no node answers");
                })));
    l1.afterSend = Thread.currentThread()::interrupt;
    assertNamesHash(assertThrows(InterruptedException.class, () -> pay(5)));
    pay(5);
    assertEquals(List.of(0L, 5L), l1.paid());
  }

  @Test
  void aRepeatFindsTheReceiptAlsoAfterOtherPayments() throws Exception {
    assertNamesHash(loseProvider(5));
    pay(6);
    l1.balance = 0;
    pay(5);
    assertEquals(List.of(5L, 6L), l1.paid());
    l1.balance = Long.MAX_VALUE;
    pay(5);
    assertEquals(List.of(5L, 6L, 5L), l1.paid());
  }

  @Test
  void aMinedCallWithoutEtherIsResumedUnlessItOnlySetsState() throws Exception {
    loseProvider(0);
    pay(0);
    assertEquals(List.of(0L), l1.paid());
    loseProvider(0);
    wallet.pay(payment -> payment.update(TO, Bytes.EMPTY));
    assertEquals(List.of(0L, 0L, 0L), l1.paid());
  }

  @Test
  void aRefusedPaymentThatIsMinedLaterIsNotMadeAgain() throws Exception {
    l1.refusal = "already known";
    assertNamesHash(failure(5));
    l1.refusal = "";
    l1.pool.put(0L, l1.offered.getFirst());
    time.sleep(PATIENCE);
    pay(5);
    assertEquals(List.of(5L), l1.paid());
    assertTrue(notices.toString().contains("resuming the earlier payment"), notices::toString);
  }

  @Test
  void aSpeedUpByTheOwnerIsThePaymentAlsoAfterARefusal() throws Exception {
    l1.refusal = "something new";
    assertNamesHash(failure(99));
    other(2 * GWEI, 6 * GWEI);
    time.sleep(Duration.ofHours(1));
    l1.refusal = "";
    pay(99);
    assertEquals(List.of(99L), l1.paid());
  }

  @Test
  void anEqualPaymentOfAnotherProgramIsNamedAndARepeatDoesNotPay() throws Exception {
    l1.refusal = "something new";
    assertNamesHash(failure(99));
    other(
        l1.offered.getFirst().transaction().maxPriorityFee().longValue(),
        l1.offered.getFirst().transaction().maxFee().longValue());
    time.sleep(Duration.ofHours(1));
    l1.refusal = "";
    assertTrue(failure(99).contains("check whether you meant that one"));
    pay(99);
    assertEquals(List.of(99L), l1.paid());
    pay(99);
    assertEquals(List.of(99L, 99L), l1.paid());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "an id"})
  void aRepeatDoesNotPayAlthoughAnEqualPaymentSeemsOlder(String id, @TempDir Path journal)
      throws Exception {
    PaymentOptions options = PaymentOptions.defaults().withJournal(journal);
    restart(options);
    l1.refusal = "something new";
    assertThrows(IOException.class, () -> pay(id, 99));
    l1.refusal = "";
    l1.clockLagSeconds = 600;
    other(1, 2 * GWEI);
    time.sleep(Duration.ofHours(1));
    restart(options);
    String named = assertThrows(IOException.class, () -> pay(id, 99)).toString();
    assertTrue(named.contains(l1.mined.get(0).hash().toString()), named);
    restart(options);
    if (id.isEmpty()) {
      pay(99);
    } else {
      assertThrows(IOException.class, () -> pay(id, 99));
    }
    assertEquals(List.of(99L), l1.paid());
  }

  @Test
  void anotherPaymentOutbidsARefusedOneThatNoPoolShows() throws Exception {
    l1.leastTip = Long.MAX_VALUE;
    loseProvider(5);
    l1.lags = _ -> l1.offered.size() < 3;
    l1.afterSend = () -> l1.leastTip = 0;
    pay(6);
    assertEquals(List.of(6L), l1.paid());
    long minedAt = time.nanoTime();
    l1.afterSend = () -> assertTrue(time.nanoTime() - minedAt > 90e9, "it is not final yet");
    pay(5);
    assertEquals(List.of(6L, 5L), l1.paid());
  }

  @Test
  void aWalletDoesNotOutbidATransactionThatItCannotSee() {
    other(12 * GWEI, 14 * GWEI);
    l1.tip = 40 * GWEI;
    l1.leastTip = Long.MAX_VALUE;
    l1.lags = _ -> true;
    assertTrue(failure(5).contains("replacement transaction underpriced"));
    l1.leastTip = 0;
    l1.lags = _ -> false;
    l1.pool.values().forEach(it -> assertEquals(99, it.transaction().value().longValue()));
  }

  @Test
  void aWalletWaitsForATransactionThatOnlyAnotherProviderShows() {
    OneAccountChain isolated = new OneAccountChain(time, KEY.address());
    other(1, 1);
    wallet = Sender.wallet(new L1Client(List.of(isolated, l1), time), Payer.of(KEY));
    assertTrue(failure(5).contains("another pending transaction"));
  }

  @Test
  void aHigherLimitAllowsAHigherPriceAndTip() throws Exception {
    l1.baseFee = 600 * GWEI;
    assertTrue(failure(5).contains("PaymentOptions.withMaxGasPrice"));
    restart(PaymentOptions.defaults().withMaxGasPrice(2000 * GWEI));
    pay(5);
    l1.baseFee = 30;
    l1.tip = 150 * GWEI;
    l1.leastPooledTip = l1.tip;
    pay(6);
    assertEquals(List.of(5L, 6L), l1.paid());
  }

  private void restart(PaymentOptions options) {
    wallet = Sender.wallet(new L1Client(List.of(l1), time), Payer.of(KEY), notices::add, options);
  }

  private void pay(String id, long wei) throws IOException, InterruptedException {
    wallet.pay(id, payment -> payment.send(TO, Bytes.EMPTY, BigInteger.valueOf(wei)));
  }

  @Test
  void anIdPaysOnceHoweverOldItIs(@TempDir Path journal) throws Exception {
    PaymentOptions options = PaymentOptions.defaults().withJournal(journal);
    restart(options);
    pay("a", 5);
    l1.mined.addAll(Collections.nCopies(70, l1.mined.get(0)));
    time.sleep(PATIENCE);
    pay("b", 5);
    restart(options);
    pay("a", 5);
    pay("b", 5);
    assertThrows(IllegalArgumentException.class, () -> pay("a", 6));
    assertEquals(2, l1.offered.size());
  }

  @Test
  void aCommandsPaymentIsResumedUntilTheCommandHasEnded(@TempDir Path journal) throws Exception {
    List<WalletSettings.Completion> ends = new ArrayList<>();
    PaymentOptions options =
        new WalletSettings(Optional.of(journal), 500 * GWEI, Optional.of(ends::add));
    restart(options);
    pay(5);
    restart(options);
    pay(5);
    assertEquals(List.of(5L), l1.paid());
    ends.get(1).run();
    restart(options);
    pay(5);
    assertEquals(List.of(5L, 5L), l1.paid());
  }

  @Test
  void nothingIsSentWithAJournalThatIsBusyUnwritableOrDamaged(@TempDir Path journal)
      throws Exception {
    PaymentOptions options = PaymentOptions.defaults().withJournal(journal);
    restart(options);
    String busy =
        wallet.pay(_ -> {
          restart(options);
          return failure(5);
        });
    assertTrue(busy.contains("still uses the journal"), busy);
    Path account;
    try (Stream<Path> accounts = Files.list(journal)) {
      account = accounts.findAny().orElseThrow();
    }
    Files.createDirectory(account.resolve("payments.json.new"));
    assertTrue(failure(5).contains("cannot write the journal"));
    Files.writeString(account.resolve("payments.json"), "{");
    assertTrue(failure(5).contains("cannot read the journal"));
    assertEquals(List.of(), l1.offered);
  }

  @Test
  void aPaymentThatWasDroppedOrRefusedIsSentAnew() throws Exception {
    l1.leastTip = Long.MAX_VALUE;
    loseProvider(5);
    l1.pool.clear();
    l1.leastTip = 0;
    pay(6);
    l1.refusal = "transaction underpriced";
    assertTrue(failure(5).contains("rejected the transaction: transaction underpriced"));
    l1.refusal = "";
    pay(7);
    pay(5);
    assertEquals(List.of(6L, 7L, 5L), l1.paid());
  }

  @Test
  void aRepeatKeepsItsNonceAndClosesAGap() throws Exception {
    pay(4);
    l1.afterSend = l1::reorganize;
    assertTrue(failure(5).contains("reorganization"));
    pay(5);
    assertEquals(List.of(0L, 5L), l1.paid());
  }

  @Test
  void aWalletWaitsForAnotherTransactionAndRefusesIfThatIsStuck() throws Exception {
    other(1, GWEI);
    pay(5);
    other(1, 1);
    assertTrue(failure(6).contains("another pending transaction, with nonce 2"));
    assertEquals(List.of(99L, 5L), l1.paid());
    assertEquals(1, l1.offered.size());
  }

  @Test
  void aWalletNeitherOutbidsNorRepeatsWhatItsOwnerHasReplaced() {
    l1.leastTip = Long.MAX_VALUE;
    l1.afterSend = () -> other(2 * GWEI, 4 * GWEI);
    assertNamesHash(failure(5));
    l1.leastTip = 0;
    assertTrue(failure(5).contains("was replaced by " + l1.mined.get(0).hash()));
    assertEquals(1, l1.offered.size());
  }

  @Test
  void aStaleNonceIsNotMistakenForAnEqualEarlierPayment() throws Exception {
    pay(5);
    wallet = wallet(l1);
    l1.lags = _ -> l1.offered.size() == 1;
    pay(5);
    assertEquals(List.of(5L, 5L), l1.paid());
    assertEquals(3, l1.offered.size());
  }

  @Test
  void aMissingReceiptNeverCausesASecondPayment() {
    l1.fails = method -> method.equals("eth_getTransactionReceipt");
    assertNamesHash(failure(5));
    assertEquals(List.of(5L), l1.paid());
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(ints = {1, 2, 3})
  void laggingAndFailingBackEndsPayEachOnce(int seed) throws Exception {
    Random random = new Random(seed);
    l1.lags = _ -> random.nextInt(10) < 3;
    l1.fails = _ -> random.nextInt(20) == 0;
    for (int i = 1; i <= 25; i++) {
      wallet = wallet(new RequestFailure(RequestFailure.Kind.LOST, i).before(l1));
      pay(5);
      assertEquals(i, l1.paid().size() + l1.pool.size());
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {20, 240, 499})
  void aSpikeBelowTheLimitCostsOneRaise(long gwei) throws Exception {
    l1.afterSend =
        () -> {
          l1.baseFee = gwei * GWEI;
          l1.tip = GWEI / 4;
        };
    assertTrue(post().isPresent());
    assertEquals(2, l1.offered.size());
    assertTrue(time.nanoTime() < PATIENCE.toNanos());
    assertTrue(l1.mined.get(0).transaction().maxFee().longValue() <= 500 * GWEI);
  }

  @Test
  void aCapJustBelowTheLimitIsAvoided() throws Exception {
    l1.baseFee = 235 * GWEI;
    l1.afterSend = () -> l1.baseFee = 490 * GWEI;
    assertTrue(post().isPresent());
  }

  @Test
  void feesAreRememberedAcrossCallsAndTheTipIsBounded() throws Exception {
    l1.leastTip = Long.MAX_VALUE;
    for (int i = 0; i < 5; i++) {
      assertEquals(Kind.PENDING, failedPost());
    }
    assertTrue(highestTip() > 9 * GWEI && highestTip() <= 10 * GWEI);
    l1.offered.clear();
    l1.baseFee = 100 * GWEI;
    l1.leastTip = 0;
    assertTrue(post().isPresent());
    assertEquals(1, l1.offered.size());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aHighTipIsPaidWhereL1DemandsIt(boolean poolRefuses) throws Exception {
    l1.baseFee = 30;
    l1.tip = 30 * GWEI;
    l1.leastTip = 25 * GWEI;
    l1.leastPooledTip = poolRefuses ? l1.leastTip : 0;
    pay(5);
    assertTrue(post().isPresent());
    assertEquals(List.of(5L, 0L), l1.paid());
    assertEquals(l1.tip, highestTip());
  }

  @Test
  void aProviderThatWithholdsAPaymentGetsATenthOfTheLimitAtMost() {
    l1.tip = 499 * GWEI;
    l1.leastTip = Long.MAX_VALUE;
    assertNamesHash(failure(5));
    assertTrue(highestTip() <= 50 * GWEI);
  }

  @Test
  void aWriterReplacesAHighTipWhoseCapLeavesTooLittleOfIt() throws Exception {
    other(62 * GWEI, 63 * GWEI);
    l1.baseFee = 60 * GWEI;
    l1.tip = 5 * GWEI;
    l1.leastTip = l1.tip;
    assertTrue(post().isPresent());
  }

  @Test
  void aPaymentThatItsOwnerReplacedDuringAnOutageIsNotRepeated() {
    l1.fails =
        _ -> {
          boolean isDown = l1.methods.contains("eth_sendRawTransaction") && time.nanoTime() < 120e9;
          if (isDown && time.nanoTime() > 60e9 && l1.mined.isEmpty()) {
            other(GWEI, 3 * GWEI);
          }
          return isDown;
        };
    assertTrue(failure(5).contains("was replaced by"));
    assertEquals(List.of(99L), l1.paid());
  }

  @Test
  void aProviderCannotSuggestAnyTip() throws Exception {
    l1.tip = 499 * GWEI;
    pay(5);
    assertEquals(10 * GWEI, highestTip());
  }

  @ParameterizedTest
  @CsvSource({"6,11,20,0", "19,19,20,0", "0,400,1,1", "300,300,400,0"})
  void aWriterReplacesAStuckTransactionWithUnknownFees(
      long tip, long cap, long baseFee, long leastTip) throws Exception {
    other(tip * GWEI, cap * GWEI);
    l1.baseFee = baseFee * GWEI;
    l1.leastTip = leastTip;
    l1.tip = 1;
    assertTrue(post().isPresent());
    assertEquals(List.of(0L), l1.paid());
    assertTrue(time.nanoTime() < PATIENCE.toNanos());
  }

  @Test
  void aWriterWaitsForATransactionThatItCannotOutbid() throws Exception {
    other(GWEI, 500 * GWEI);
    assertEquals(Optional.empty(), post());
    assertTrue(post().isPresent());
    assertEquals(GWEI, l1.mined.get(1).transaction().maxPriorityFee().longValue());
  }

  @Test
  void failuresHaveKinds() throws Exception {
    l1.balance = 1;
    assertEquals(Kind.NO_FUNDS, failedPost());
    assertEquals(Optional.of(BigInteger.ONE), writer.balance());
    l1.balance = Long.MAX_VALUE;
    l1.refusal = "transaction underpriced";
    assertEquals(Kind.REJECTED, failedPost());
    assertEquals(0, writer.gasUsedToday());
    l1.refusal = "";
    l1.afterSend = () -> l1.baseFee = 501 * GWEI;
    assertEquals(Kind.PRICE_ABOVE_LIMIT, failedPost());
    l1.baseFee = GWEI;
    post();
    post();
    assertEquals(Kind.OVER_BUDGET, failedPost());
  }
}
