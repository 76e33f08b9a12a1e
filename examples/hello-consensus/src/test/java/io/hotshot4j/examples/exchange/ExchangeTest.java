package io.hotshot4j.examples.exchange;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.LocalCluster;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.request.RequestException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class ExchangeTest {
  private static final KeyPair BANK = Ed25519.insecureKeyPair(10);
  private static final KeyPair ALICE = Ed25519.insecureKeyPair(11);
  private static final KeyPair BOB = Ed25519.insecureKeyPair(12);
  private static final Bytes SENDER = Bytes.ofHex("11".repeat(20));
  private static final String RECIPIENT = "0x" + "aB".repeat(20);

  private LocalCluster<String> cluster =
      LocalCluster.start(1, new Exchange(BANK.publicKey(), 1_000_000_000, 1));
  private long sequence;

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({"350, Main.java", "300, Operator.java Wallet.java"})
  void withAndWithoutL1ItIsShortAndUsesNoInternalPackage(int limit, String otherFiles)
      throws IOException {
    int lines = 0;
    try (Stream<Path> files = Files.list(Path.of("src/main/java/io/hotshot4j/examples/exchange"))) {
      for (Path file : files.filter(it -> !otherFiles.contains("" + it.getFileName())).toList()) {
        lines += Files.readAllLines(file).size();
        String text = Files.readString(file).replace("io.hotshot4j.examples.exchange;", "");
        assertFalse(text.contains(".internal.") || text.contains(".examples."), file.toString());
      }
    }
    assertTrue(lines > 0 && lines <= limit, lines + " lines");
  }

  @Test
  void aRollupsCashComesFromDepositsAndLeavesOnce() {
    startRollup();
    assertEquals(0, total("cash/"));
    long amount = 999_999_999_999_999_999L;
    cluster.deposit(SENDER, amount + 10, ALICE.publicKey().encoded());
    fails(BANK, "1 withdraw 1 to " + RECIPIENT, "for the fee");
    assertEquals("withdrawal 0", call(ALICE, "1 withdraw " + amount + " to " + RECIPIENT));
    fails(ALICE, "1 withdraw 9 to " + RECIPIENT, "too little cash");

    assertEquals(8, get("cash", ALICE));
    assertEquals(10L, (long) read(StateView::bridgedGwei));
    Bytes to = Bytes.ofHex(RECIPIENT);
    assertEquals(
        List.of(new Withdrawal(0, to, amount, OptionalLong.empty())),
        read(state -> state.withdrawals(to, 0).toList()));
  }

  @Test
  void aDepositWithoutAValidKeyIsRefunded() {
    startRollup();
    Bytes key = ALICE.publicKey().encoded();
    List<Bytes> malformed =
        List.of(
            SENDER,
            Bytes.ofUtf8(key.toHex()),
            Bytes.wrap(new byte[32]),
            Bytes.wrap(new byte[4096]));
    malformed.forEach(data -> cluster.deposit(SENDER, 5, data));
    assertEquals(0, total("cash/"));
    assertEquals(
        List.of(0L, 1L, 2L, 3L),
        read(state -> state.withdrawals(SENDER, 0).map(it -> it.refundOf().orElse(-1)).toList()));
  }

  @Test
  void playCashCannotBeWithdrawn() {
    assertThrows(CompletionException.class, () -> call(BANK, "1 withdraw 5 to " + RECIPIENT));
    assertEquals(1_000_000_000 - 1, get("cash", BANK));
  }

  @Test
  void theBestAndThenTheOldestOrderTradesAtTheSellersPrice() {
    fund(ALICE, BOB);
    call(BOB, "1 buy 5 at 9");
    call(ALICE, "1 buy 2 at 10");
    call(BOB, "1 buy 2 at 10");
    call(BANK, "1 sell 1 at 11");
    assertEquals(List.of(0L, 0L), List.of(get("gold", ALICE), get("gold", BOB)));

    call(BANK, "1 sell 3 at 8");
    assertEquals(List.of(2L, 1L), List.of(get("gold", ALICE), get("gold", BOB)));
    assertEquals(100 - 1 - 2 * 8, get("cash", ALICE));
    assertEquals(5 * 9 + 10L, (long) read(state -> state.getLong("cash/book")));

    call(BANK, "1 sell 1 at 12");
    call(ALICE, "1 buy 1 at 12");
    assertEquals(100 - 2 - 2 * 8 - 11, get("cash", ALICE));
    assertEquals(1_000_000_000, total("cash/"));
    assertEquals(1_000_000, total("gold/"));
  }

  @Test
  void aFailedCallPaysOnlyItsFee() {
    fund(ALICE);
    fails(ALICE, "7 send cash " + BOB.publicKey() + " 94", "too little cash");
    fails(ALICE, "2 sell 1 at 1", "too little gold");
    fails(ALICE, "1 buy 999999999 at 999999999", "too little cash");
    assertEquals(List.of(90L, 0L), List.of(get("cash", ALICE), get("cash", BOB)));
    assertEquals(11L, (long) read(state -> state.getLong("cash/fees")));
    assertEquals(
        0L, (long) read(state -> state.scan("buy/").count() + state.scan("sell/").count()));
  }

  @Test
  void malformedAndUnpaidCallsChangeNothing() {
    for (String call :
        List.of(
            "",
            "buy 1 at 1",
            "0 buy 1 at 1",
            "1 buy -1 at 1",
            "1 buy 1 at 0",
            "1 send cash book 1",
            "1 cancel orders",
            "1 withdraw 0 to " + RECIPIENT,
            "1 withdraw 1 to " + RECIPIENT + "0",
            "1 withdraw " + Long.MAX_VALUE + " to " + RECIPIENT,
            "1 buy 1000000000 at 1")) {
      fails(BANK, call, "expected a fee");
    }
    fails(ALICE, "1 buy 1 at 1", "for the fee");
    assertEquals(2L, (long) read(state -> state.scan("").count()));
  }

  @Test
  void onlyItsOwnerCancelsAnOrderAndOnlyOnce() {
    fund(ALICE, BOB);
    String order = call(ALICE, "1 buy 5 at 10");
    call(BANK, "1 sell 2 at 10");
    fails(BOB, "1 cancel " + order, "not your open order");
    assertEquals("cancelled", call(ALICE, "1 cancel " + order));
    fails(ALICE, "1 cancel " + order, "not your open order");
    assertEquals(100 - 3 - 2 * 10, get("cash", ALICE));
  }

  @Test
  void version2HasAPriceStep() {
    call(BANK, "1 buy 1 at 7");
    cluster.close();
    cluster = LocalCluster.start(1, new Exchange(BANK.publicKey(), 1_000_000_000, 2));
    call(BANK, "1 buy 1 at 5");
    fails(BANK, "1 buy 1 at 7", "a multiple of 5");
  }

  private void startRollup() {
    cluster.close();
    cluster = LocalCluster.start(1, new Exchange(BANK.publicKey(), 0, 1));
  }

  private void fund(KeyPair... wallets) {
    for (KeyPair wallet : wallets) {
      call(BANK, "1 send cash " + wallet.publicKey() + " 100");
    }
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

  private void fails(KeyPair wallet, String text, String why) {
    Throwable cause =
        assertThrows(CompletionException.class, () -> call(wallet, text), text).getCause();
    String message = assertInstanceOf(RequestException.class, cause).toString();
    assertTrue(message.contains(why), message);
  }

  private <T> T read(Function<StateView, T> query) {
    return cluster.node(0).read(Consistency.LOCAL, query).join();
  }

  private long get(String asset, KeyPair wallet) {
    return read(state -> state.getLong(asset + "/" + wallet.publicKey()));
  }

  private long total(String prefix) {
    return read(state -> state.scan(prefix).mapToLong(it -> it.getValue().toLong()).sum());
  }
}
