package io.hotshot4j.examples.l2adaptor.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.client.TransactionStatus;
import io.hotshot4j.examples.ethereum.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.Envelope;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.examples.l2adaptor.feed.Skip;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What wallets were promised reaches HotShot in the order of the nonces, whatever fails. */
class OutboxTest implements Hotshot {
  private static final Wallet ALICE = new Wallet(1);
  private static final Wallet BOB = new Wallet(2);
  private static final Optional<Skip> EXECUTED = Optional.empty();

  @TempDir private Path directory;

  private final List<String> submitted = new ArrayList<>();
  private final Map<Bytes, TransactionStatus> known = new HashMap<>();
  private boolean down;
  private long seconds;

  /** Of all accounts, for whoever asks. */
  private long nonce;

  private Outbox outbox = open(Optional.empty());

  private Outbox open(Optional<Path> path) {
    return new Outbox(
        this,
        account -> nonce,
        OutboxFile.open(path),
        Runnable::run,
        () -> {},
        () -> TimeUnit.SECONDS.toNanos(seconds));
  }

  @Override
  public void submit(Bytes envelope) {
    if (down) {
      throw new IllegalStateException("no node answers");
    }
    try {
      Envelope read = Envelope.decode(envelope);
      SignedTransaction transaction = SignedTransaction.decode(read.transaction());
      submitted.add(
          (transaction.sender().equals(ALICE.address()) ? "alice " : "bob ")
              + transaction.transaction().nonce()
              + (read.attempt() == 0 ? "" : " again " + read.attempt()));
    } catch (DecodeException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public TransactionStatus status(Bytes envelope) {
    return known.getOrDefault(envelope, TransactionStatus.UNKNOWN);
  }

  @Test
  void oneAfterTheOther() throws OutboxException {
    outbox.add(ALICE.transfer(5), 4);
    outbox.add(ALICE.transfer(4), 4);
    outbox.add(BOB.transfer(0), 0);
    assertEquals(List.of("alice 4", "bob 0"), submitted);
    assertEquals(6, outbox.nextNonce(ALICE.address(), 4));
    outbox.ordered(ALICE.transfer(4), EXECUTED);
    assertEquals(List.of("alice 4", "bob 0", "alice 5"), submitted);
    outbox.ordered(ALICE.transfer(5), EXECUTED);
    outbox.ordered(BOB.transfer(0), EXECUTED);
    assertEquals(0, outbox.size());
    assertEquals(4, outbox.nextNonce(ALICE.address(), 4));
  }

  /** Somebody else sent it to HotShot before its turn, and HotShot decides no bytes twice. */
  @Test
  void whatCameTooEarlyComesAgain() throws OutboxException {
    outbox.add(ALICE.transfer(0), 0);
    outbox.add(ALICE.transfer(1), 0);
    outbox.ordered(ALICE.transfer(1), Optional.of(new Skip("its nonce is 1", true)));
    assertEquals(List.of("alice 0"), submitted);
    outbox.ordered(ALICE.transfer(0), EXECUTED);
    assertEquals(List.of("alice 0", "alice 1 again 1"), submitted);
  }

  @Test
  void whatWasDecidedBeforeItCameHereComesAgain() throws OutboxException {
    Bytes first = new Envelope(0, ALICE.transfer(0).encoded()).encoded();
    outbox.add(ALICE.transfer(0), 0);
    known.put(first, TransactionStatus.decided(7));
    seconds = 5;
    outbox.reached(7);
    outbox.tick();
    assertEquals(List.of("alice 0"), submitted, "the rollup has not come so far");
    seconds = 10;
    outbox.reached(8);
    outbox.tick();
    assertEquals(List.of("alice 0", "alice 0 again 1"), submitted);
  }

  @Test
  void nodesThatFailAreTriedAgain() throws OutboxException {
    down = true;
    outbox.add(ALICE.transfer(0), 0);
    down = false;
    outbox.tick();
    assertEquals(List.of(), submitted, "not at once");
    seconds = 1;
    outbox.tick();
    assertEquals(List.of("alice 0"), submitted);
    seconds = 6;
    outbox.tick();
    assertEquals(List.of("alice 0", "alice 0"), submitted, "the node may have lost it");
  }

  /** The one before was executed between the question for the nonce and the answer's use. */
  @Test
  void oldNewsOfAnAccountHoldsNothingUp() throws OutboxException {
    outbox.add(ALICE.transfer(0), 0);
    outbox.ordered(ALICE.transfer(0), EXECUTED);
    outbox.add(ALICE.transfer(1), 0);
    nonce = 1;
    seconds = 1;
    outbox.tick();
    assertEquals(List.of("alice 0", "alice 1"), submitted);
  }

  /** The rollup node executed it, and the connection was lost before it said so. */
  @Test
  void whatWasExecutedWithoutAWordIsDone() throws OutboxException {
    outbox.add(ALICE.transfer(0), 0);
    outbox.add(ALICE.transfer(1), 0);
    nonce = 1;
    seconds = 5;
    outbox.tick();
    assertEquals(List.of("alice 0", "alice 1"), submitted);
    assertEquals(1, outbox.size());
  }

  /** Whoever leaves out a nonce may wait forever, and would keep everybody else out. */
  @Test
  @Tag("slow")
  void whoseTurnDoesNotComeMakesRoom() throws OutboxException {
    SignedTransaction cheap = ALICE.transfer(1);
    outbox.add(cheap, 0);
    int taken = 1;
    for (boolean full = false; !full; taken++) {
      try {
        outbox.add(longest(new Wallet(3 + taken / 50), 1 + taken % 50, 1), 0);
      } catch (OutboxException e) {
        assertTrue(e.isFull());
        full = true;
        taken--;
      }
    }
    assertEquals(taken, outbox.size());
    refused("too many", longest(ALICE, 1, 3_000_000_000L));
    assertTrue(outbox.find(cheap.hash()).isPresent(), "what was not replaced is still there");

    outbox.add(longest(BOB, 0, 1), 0);
    assertTrue(outbox.find(longest(BOB, 0, 1).hash()).isPresent());
    assertTrue(outbox.size() <= taken);
  }

  private static SignedTransaction longest(Wallet wallet, long nonce, long fee) {
    return wallet.transfer(Wallet.CHAIN, nonce, fee, 21_000, Bytes.wrap(new byte[98_000]));
  }

  @Test
  void whatCannotBeExecutedGoes() throws OutboxException {
    outbox.add(ALICE.transfer(0), 0);
    outbox.ordered(ALICE.transfer(0), Optional.of(new Skip("no money", false)));
    assertEquals(0, outbox.size());
    assertEquals(Optional.empty(), outbox.find(ALICE.transfer(0).hash()));
  }

  @Test
  void feesReplaceOnlyWhatIsNotOnItsWay() throws OutboxException {
    outbox.add(ALICE.transfer(1, 100), 0);
    refused("already known", ALICE.transfer(1, 100));
    refused("underpriced", ALICE.transfer(1, 109));
    outbox.add(ALICE.transfer(1, 110), 0);
    assertEquals(1, outbox.size());
    outbox.add(ALICE.transfer(0, 100), 0);
    refused("underpriced", ALICE.transfer(0, 1_000));
    assertEquals(List.of("alice 0"), submitted);
  }

  @Test
  void whatWasReplacedOrGivenUpStaysSoAfterARestart() throws OutboxException {
    outbox = open(Optional.of(directory));
    outbox.add(ALICE.transfer(1, 100), 0);
    outbox.add(ALICE.transfer(1, 200), 0);
    outbox.add(BOB.transfer(0), 0);
    outbox.ordered(BOB.transfer(0), Optional.of(new Skip("no money", false)));
    assertEquals(1, outbox.size());

    outbox = open(Optional.of(directory));
    assertEquals(1, outbox.size());
    assertTrue(outbox.find(ALICE.transfer(1, 200).hash()).isPresent());
    assertEquals(List.of(ALICE.address()), outbox.unfinished());
  }

  private void refused(String why, SignedTransaction transaction) {
    OutboxException refusal = assertThrows(OutboxException.class, () -> outbox.add(transaction, 0));
    assertTrue(String.valueOf(refusal.getMessage()).contains(why), refusal::getMessage);
  }

  @Test
  void accountsHaveBounds() throws OutboxException {
    for (int nonce = 0; nonce < Outbox.MAX_OF_ACCOUNT; nonce++) {
      outbox.add(ALICE.transfer(nonce), 0);
    }
    OutboxException full =
        assertThrows(
            OutboxException.class, () -> outbox.add(ALICE.transfer(Outbox.MAX_OF_ACCOUNT), 0));
    assertTrue(full.isFull());
    outbox.add(BOB.transfer(0), 0);
  }

  @Test
  void killedProcessForgetsNothing() throws Exception {
    outbox = open(Optional.of(directory));
    outbox.add(ALICE.transfer(0), 0);
    outbox.add(ALICE.transfer(1), 0);
    outbox.add(BOB.transfer(3), 3);
    submitted.clear();
    // The end of a write that was cut off.
    Path file = directory.resolve("outbox.log");
    byte[] whole = Files.readAllBytes(file);
    Files.write(file, java.util.Arrays.copyOf(whole, whole.length + 9));

    outbox = open(Optional.of(directory));
    assertEquals(3, outbox.size());
    assertEquals(List.of(), submitted, "where the accounts are is not known yet");
    assertEquals(2, outbox.unfinished().size());
    outbox.resume(ALICE.address(), 1);
    outbox.resume(BOB.address(), 4);
    assertEquals(List.of("alice 1"), submitted);
    assertEquals(1, outbox.size());
  }
}
