package io.hotshot4j.examples.exchange;

import static io.hotshot4j.examples.exchange.Exchange.CASH;
import static io.hotshot4j.examples.exchange.Exchange.GOLD;
import static io.hotshot4j.examples.exchange.Exchange.ORDERS;
import static io.hotshot4j.examples.exchange.Exchange.Side.BUY;
import static io.hotshot4j.examples.exchange.Exchange.Side.SELL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.examples.exchange.Exchange.Asset;
import io.hotshot4j.examples.exchange.Exchange.Call;
import io.hotshot4j.examples.exchange.Exchange.Cancel;
import io.hotshot4j.examples.exchange.Exchange.Place;
import io.hotshot4j.examples.exchange.Exchange.Send;
import io.hotshot4j.examples.exchange.Exchange.Side;
import io.hotshot4j.examples.exchange.Exchange.Trade;
import io.hotshot4j.examples.exchange.Exchange.Withdraw;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.light.CertifiedStateProof;
import io.hotshot4j.light.FinalityVerifier;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.LocalCluster;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.receipt.MessageReceipt;
import io.hotshot4j.state.receipt.ReceiptHandler;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.state.typed.Events;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ExchangeTest {
  private static final KeyPair BANK = Ed25519.insecureKeyPair(10);
  private static final KeyPair ALICE = Ed25519.insecureKeyPair(11);
  private static final KeyPair BOB = Ed25519.insecureKeyPair(12);
  private static final Bytes SENDER = Bytes.ofHex("11".repeat(20));
  private static final Account RECIPIENT = Account.parse("aB".repeat(20));

  private final LocalCluster<String> cluster =
      LocalCluster.startWithMembers(1, new Exchange(account(BANK), 1));
  private long sequence;

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aRollupsCashComesFromDepositsAndLeavesOnce() {
    assertEquals(0, total(CASH));
    long amount = 999_999_999_999_999_999L;
    cluster.deposit(SENDER, amount + 10, ALICE.publicKey().encoded());
    fails(BANK, new Withdraw(1, RECIPIENT, 1), "for the fee");
    assertEquals("withdrawal 0", call(ALICE, new Withdraw(1, RECIPIENT, amount)));
    fails(ALICE, new Withdraw(1, RECIPIENT, 9), "too little cash");

    assertEquals(8, get(CASH, ALICE));
    assertEquals(10L, (long) read(StateView::bridgedGwei));
    Bytes to = RECIPIENT.bytes();
    assertEquals(
        List.of(new Withdrawal(0, to, amount, OptionalLong.empty())),
        read(state -> state.withdrawals(to, 0).toList()));
  }

  @Test
  void aDepositWithoutAValidAccountIsRefunded() {
    Bytes key = ALICE.publicKey().encoded();
    List<Bytes> malformed =
        List.of(
            Bytes.wrap(new byte[20]),
            Bytes.ofUtf8(key.toHex()),
            Bytes.wrap(new byte[32]),
            Bytes.wrap(new byte[4096]));
    malformed.forEach(data -> cluster.deposit(SENDER, 5, data));
    assertEquals(0, total(CASH));
    assertEquals(
        List.of(0L, 1L, 2L, 3L),
        read(state -> state.withdrawals(SENDER, 0).map(it -> it.refundOf().orElse(-1)).toList()));
  }

  @Test
  void aWalletSignsAndVerifiesWithOnlyTheGenesis() throws Exception {
    fund();
    var genesis = cluster.genesis();
    KeyPair keys = BANK;
    Call call = new Send(1, Asset.CASH, RECIPIENT, 5);
    // snippet:sign
    Transaction json = Transaction.of(Codec.of(Call.class).encode(call));
    Instant expiry = Instant.now().plusSeconds(300);
    Request request = Request.sign(genesis, Ed25519.signer(keys), System.nanoTime(), expiry, json);
    // end:sign
    assertEquals("sent", cluster.node(0).execute(request).join().result());

    Bytes key = CASH.storeKey(RECIPIENT);
    Bytes bytes = cluster.node(0).prove(Consistency.LINEARIZABLE, key).join().encoded();
    // snippet:verify
    var verifier = new FinalityVerifier(genesis, Ed25519.quorumScheme());
    var proof = CertifiedStateProof.decode(bytes);
    Optional<Bytes> value = proof.verify(verifier, key);
    // end:verify
    assertEquals(Optional.of(CASH.values().encode(5L)), value);
  }

  @Test
  void aDepositMayNameAnAddress() {
    cluster.deposit(SENDER, 5, RECIPIENT.bytes());
    assertEquals(5L, (long) read(state -> CASH.value(state, RECIPIENT)));
  }

  @Test
  void aWithdrawalThatWouldBeLostIsRefusedWithoutAFee() {
    fund();
    for (String lost : List.of("00".repeat(20), RECIPIENT + "00".repeat(12), "ff".repeat(32))) {
      fails(BANK, new Send(1, Asset.CASH, Account.parse(lost), 5), "would be lost");
    }
    for (int reserved : new int[] {0, 1, 0x11, 0x100}) {
      fails(BANK, new Withdraw(1, Account.parse("%040x".formatted(reserved)), 5), "would be lost");
    }
    assertEquals(1_000_000_000, get(CASH, BANK));
  }

  @Test
  void aContractWalletDepositsForItsPaddedAddressAndWithdrawsThroughL1() {
    Account wallet = new Account(SENDER);
    cluster.deposit(SENDER, 100, Bytes.ofHex("00".repeat(12) + SENDER.toHex()));
    Bytes theft = Bytes.ofUtf8(json(new Withdraw(1, RECIPIENT, 99)));
    MessageReceipt stranger = cluster.deliverL1Message(RECIPIENT.bytes(), 0, theft);
    assertTrue(stranger.failure().orElseThrow().contains("too little cash"));

    Bytes withdraw = Codec.of(Call.class).encode(new Withdraw(1, wallet, 99));
    MessageReceipt receipt = cluster.deliverL1Message(wallet.bytes(), 0, withdraw);
    assertEquals(Optional.empty(), receipt.failure());
    assertEquals(0L, (long) read(state -> CASH.value(state, wallet)));
    assertEquals(
        List.of(new Withdrawal(0, SENDER, 99, OptionalLong.empty())),
        read(state -> state.withdrawals(SENDER, 0).toList()));
  }

  @Test
  void aBidsCashStaysInItsTableAndCannotBeSpent() {
    fund(ALICE);
    call(ALICE, new Place(1, BUY, 9, 10));
    assertEquals(99L, (long) read(state -> CASH.value(state, account(ALICE))));
    fails(ALICE, new Send(1, Asset.CASH, account(BOB), 9), "too little cash: has 8, needs 9");
    fails(ALICE, new Withdraw(1, RECIPIENT, 8), "too little cash: has 7, needs 8");
    fails(ALICE, new Place(1, BUY, 7, 1), "too little cash: has 6, needs 7");
    fails(ALICE, new Send(7, Asset.GOLD, account(BOB), 1), "for the fee");
  }

  @Test
  void aBidForAllCashPaysForItsOwnCancellationAndNoOther() {
    fund(ALICE, BOB);
    var order = ORDERS.keys().decode(Bytes.ofUtf8(call(ALICE, new Place(1, BUY, 9, 11))));
    call(BOB, new Place(1, BUY, 9, 11));
    assertEquals(List.of(0L, 0L), List.of(get(CASH, ALICE), get(CASH, BOB)));

    fails(BOB, new Cancel(1, order), "for the fee");
    fails(ALICE, new Cancel(100, order), "for the fee");
    assertEquals("cancelled", call(ALICE, new Cancel(1, order)));
    assertEquals(98, get(CASH, ALICE));
    assertEquals(1_000_000_000, total(CASH));
  }

  @Test
  void aTradeTellsBothOwnersThePrice() {
    fund(ALICE);
    var trade = new CompletableFuture<Trade>();
    ReceiptHandler handler =
        block ->
            block.events().forEach(it -> Events.decode(Trade.class, it).ifPresent(trade::complete));
    try (var _ = cluster.node(0).subscribe(new BlockHeight(1), handler)) {
      call(ALICE, new Place(1, BUY, 5, 10));
      call(BANK, new Place(1, SELL, 3, 8));
      assertEquals(new Trade(account(ALICE), account(BANK), 3, 8), trade.join());
    }
  }

  @Test
  void goldCanBeSentAndTradedWithOneself() {
    fund(ALICE);
    call(BANK, new Send(1, Asset.GOLD, account(ALICE), 3));
    call(ALICE, new Place(1, SELL, 3, 5));
    call(ALICE, new Place(1, BUY, 3, 9));
    assertEquals(List.of(98L, 3L), List.of(get(CASH, ALICE), get(GOLD, ALICE)));
  }

  @Test
  void theBestAndThenTheOldestOrderTradesAtTheSellersPrice() {
    fund(ALICE, BOB);
    call(BOB, new Place(1, BUY, 5, 9));
    call(ALICE, new Place(1, BUY, 2, 10));
    call(BOB, new Place(1, BUY, 2, 10));
    call(BANK, new Place(1, SELL, 1, 11));
    assertEquals(List.of(0L, 0L), List.of(get(GOLD, ALICE), get(GOLD, BOB)));

    call(BANK, new Place(1, SELL, 3, 8));
    assertEquals(List.of(2L, 1L), List.of(get(GOLD, ALICE), get(GOLD, BOB)));
    assertEquals(100 - 1 - 2 * 8, get(CASH, ALICE));
    assertEquals(5 * 9 + 10L, (long) read(state -> CASH.reserved().value(state, account(BOB))));

    call(BANK, new Place(1, SELL, 1, 12));
    call(ALICE, new Place(1, BUY, 1, 12));
    assertEquals(100 - 2 - 2 * 8 - 11, get(CASH, ALICE));
    assertEquals(1_000_000_000, total(CASH));
    assertEquals(1_000_000, total(GOLD));
  }

  @Test
  void aFailedCallPaysOnlyItsFee() {
    fund(ALICE);
    fails(ALICE, new Send(7, Asset.CASH, account(BOB), 94), "too little cash");
    fails(ALICE, new Place(2, SELL, 1, 1), "too little gold");
    fails(ALICE, new Place(1, BUY, Integer.MAX_VALUE, Integer.MAX_VALUE), "too little cash");
    fails(ALICE, new Withdraw(1, account(ALICE), 5), "20 bytes");
    assertEquals(List.of(89L, 0L), List.of(get(CASH, ALICE), get(CASH, BOB)));
    assertEquals(12L, (long) read(state -> state.getLong("fees")));
    assertEquals(0L, (long) read(state -> ORDERS.scan(state).count()));
  }

  @Test
  void malformedAndUnpaidCallsChangeNothing() {
    fund();
    String buy = json(new Place(1, BUY, 2, 3));
    String withdraw = json(new Withdraw(1, RECIPIENT, 2));
    for (String call :
        List.of(
            "",
            buy.replace("\"fee\":\"1\",", ""),
            buy.replace("1", "0"),
            buy.replace("2", "-1"),
            buy.replace("3", "0"),
            json(new Send(1, Asset.CASH, RECIPIENT, 1)).replace("" + RECIPIENT, "fees"),
            "{\"Cancel\":{\"fee\":\"1\",\"order\":\"placed\"}}",
            withdraw.replace("2", "0"),
            withdraw.replace("0x", "0x0"),
            withdraw.replace("2", "9223372036854775808"),
            buy.replace("2", "2147483648"))) {
      fails(BANK, call, "malformed call");
    }
    fails(ALICE, new Place(1, BUY, 1, 1), "for the fee");
    assertEquals(2L, (long) read(state -> state.scan("").count()));
  }

  @Test
  void onlyItsOwnerCancelsAnOrderAndOnlyOnce() {
    fund(ALICE, BOB);
    var order = ORDERS.keys().decode(Bytes.ofUtf8(call(ALICE, new Place(1, BUY, 5, 10))));
    call(BANK, new Place(1, SELL, 2, 10));
    fails(BOB, new Cancel(1, order), "not your open order");
    assertEquals("cancelled", call(ALICE, new Cancel(1, order)));
    fails(ALICE, new Cancel(1, order), "not your open order");
    assertEquals(100 - 3 - 2 * 10, get(CASH, ALICE));
  }

  @Test
  void version2HasAPriceStepAndStartsWithAnEmptyBook() {
    fund();
    for (int i = 0; i < 11; i++) {
      call(BANK, new Place(1, BUY, 1, 7));
      call(BANK, new Place(1, SELL, 1, 8));
    }
    cluster.upgrade(new Exchange(account(BANK), 2));
    assertEquals(0L, (long) read(state -> ORDERS.scan(state).count()));
    assertEquals(
        List.of(1_000_000_000L - 22, 1_000_000L), List.of(get(CASH, BANK), get(GOLD, BANK)));
    call(BANK, new Place(1, BUY, 1, 5));
    fails(BANK, new Place(1, BUY, 1, 7), "a multiple of 5");
  }

  /** The bank deposits an ether, and sends 100 gwei to each wallet. */
  private void fund(KeyPair... wallets) {
    cluster.deposit(SENDER, 1_000_000_000, account(BANK).bytes());
    for (KeyPair wallet : wallets) {
      call(BANK, new Send(1, Asset.CASH, account(wallet), 100));
    }
  }

  private static Account account(KeyPair wallet) {
    return Account.of(wallet.publicKey());
  }

  private static String json(Call call) {
    return Codec.of(Call.class).encode(call).utf8();
  }

  private String call(KeyPair wallet, Call call) {
    return call(wallet, json(call));
  }

  private String call(KeyPair wallet, String text) {
    Instant expiry = Instant.now().plusSeconds(120);
    Request request =
        Request.sign(
            cluster.genesis(),
            Ed25519.signer(wallet),
            sequence++,
            expiry,
            Transaction.ofUtf8(text));
    return cluster.node(0).execute(request).join().result();
  }

  private void fails(KeyPair wallet, Call call, String why) {
    fails(wallet, json(call), why);
  }

  private void fails(KeyPair wallet, String text, String why) {
    Throwable cause =
        assertThrows(CompletionException.class, () -> call(wallet, text), text).getCause();
    String message = assertInstanceOf(RequestException.class, cause).toString();
    assertTrue(message.contains(why), message);
  }

  private <T> T read(Function<StateView, T> query) {
    return cluster.node(0).read(Consistency.LOCAL, query).join();
  }

  private long get(Counters<Account> asset, KeyPair wallet) {
    return read(state -> asset.available(state, account(wallet)));
  }

  /** Returns the supply of an asset, after checking that the open orders' part is reserved. */
  private long total(Counters<Account> asset) {
    return read(state -> {
      assertEquals(offered(state, asset.equals(CASH) ? BUY : SELL), sum(state, asset.reserved()));
      return sum(state, asset) + (asset.equals(CASH) ? state.getLong("fees") : 0);
    });
  }

  static long sum(StateView state, Counters<Account> table) {
    return table.scan(state).mapToLong(Map.Entry::getValue).sum();
  }

  private static long offered(StateView state, Side side) {
    return ORDERS
        .scan(state, side)
        .mapToLong(it -> it.getValue().quantity() * (side == BUY ? it.getKey().price() : 1))
        .sum();
  }
}
