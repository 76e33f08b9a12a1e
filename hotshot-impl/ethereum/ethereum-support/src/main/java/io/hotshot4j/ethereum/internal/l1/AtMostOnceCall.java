package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.l1.NonceSearch.Use;
import io.hotshot4j.ethereum.internal.l1.NonceSearch.Way;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Executes one L1 contract call or transfer at most once, despite retries and crashes. Once its
 * transaction has been sent to a provider, the call keeps that nonce, whatever the provider
 * answered, until a finalized block has used the nonce without making the call. The rest of this
 * class only decides whether to wait or to fail.
 */
final class AtMostOnceCall {
  private static final int MAX_STALE_NONCES = 3;

  /** How long to wait for finality. Ethereum normally finalizes a block within 19 minutes. */
  private static final Duration WAIT_FOR_FINALITY = Duration.ofMinutes(25);

  private static final Duration POLL = Duration.ofSeconds(6);

  /** Classifies a transaction that was not sent for this call, but has used the call's nonce. */
  private enum Rival {
    /**
     * The account's owner has resent the same call with the same nonce, usually with higher fees.
     */
    SPEED_UP,
    /** The nonce went to a different payment: this wallet's, or one that a lagging provider hid. */
    OTHER_PAYMENT,
    /** The account's owner has cancelled the call by using its nonce for something else. */
    CANCELLATION,
    /** The nonce went to an identical call, which may be a fee bump or a separate payment. */
    UNCLEAR,
    /**
     * The nonce went to a transaction that ran the account's delegated code (EIP-7702), which may
     * have made the call.
     */
    DELEGATED
  }

  private final Sender sender;
  private final L1Client l1;
  private final Scheduler time;
  private final PaymentJournal journal;
  private final Call call;
  private final String id;
  private final Optional<Hash> event;
  private final PaymentRunner.Guard guard;
  private Optional<NonceTransactions> inDoubt = Optional.empty();

  AtMostOnceCall(
      Sender sender,
      L1Client l1,
      PaymentJournal journal,
      Call call,
      String id,
      Optional<Hash> event,
      PaymentRunner.Guard guard) {
    this.sender = sender;
    this.l1 = l1;
    this.time = l1.scheduler();
    this.journal = journal;
    this.call = call;
    this.id = id;
    this.event = event;
    this.guard = guard;
  }

  /**
   * Returns the transactions sent for this call with its current nonce; empty if none was sent or
   * they have been abandoned.
   */
  Optional<NonceTransactions> inDoubt() {
    return inDoubt.filter(NonceTransactions::wasOffered);
  }

  /**
   * Sends the call, or resumes the {@code earlier} transactions for it, and returns the receipt
   * once it is mined. The receipt may show a revert.
   */
  Json run(Optional<NonceTransactions> earlier) throws IOException, InterruptedException {
    inDoubt = earlier;
    if (earlier.isPresent()) {
      NonceTransactions attempt = earlier.get();
      sender.tell(
          "resuming the earlier payment, the %s, instead of paying twice".formatted(attempt));
      if (!sender.isUsed(attempt.nonce)) {
        if (!attempt.isKnown(l1)) {
          guard.check();
        }
        sender.closeGap(attempt.nonce);
      }
    }
    for (int stale = 0; stale <= MAX_STALE_NONCES; stale++) {
      if (inDoubt.isEmpty()) {
        guard.check();
        inDoubt = Optional.of(sender.begin(call, id));
      }
      NonceTransactions attempt = inDoubt.get();
      Optional<Json> receipt = settle(attempt, inDoubt.equals(earlier));
      if (receipt.isPresent()) {
        return receipt.get();
      }
      forget(attempt);
    }
    throw new IOException(
        "other transactions keep taking the nonces of %s; nothing has been paid"
            .formatted(sender.address()));
  }

  /**
   * Sends the call with the nonce of {@code attempt}, and returns its receipt. Returns empty once
   * that nonce can no longer make the call, so that a new nonce is safe.
   */
  private Optional<Json> settle(NonceTransactions attempt, boolean isResumed)
      throws IOException, InterruptedException {
    long end = time.nanoTime() + WAIT_FOR_FINALITY.toNanos();
    long finalized = -1;
    while (true) {
      Sender.Outcome outcome =
          sender.send(attempt, search -> search.after(attempt.origin.block(), call, event));
      if (!attempt.wasOffered()) {
        return Optional.empty();
      }
      long block;
      if (outcome.receipt().isPresent()) {
        Json receipt = outcome.receipt().get();
        if (receipt.field("status").counter() == 1) {
          return outcome.receipt();
        }
        if (!attempt.hasFailed()) {
          fail(attempt);
          return outcome.receipt();
        }
        block = receipt.field("blockNumber").counter();
      } else {
        Use use = outcome.rival().orElseThrow();
        Hash hash = use.transaction().field("hash").hash();
        switch (judge(attempt, use, isResumed)) {
          case SPEED_UP -> {
            sender.tell("the account has made this payment with the transaction " + hash);
            attempt.adopt(hash);
            journal.put(attempt);
            continue;
          }
          case UNCLEAR -> throw unclear(attempt, hash);
          case DELEGATED -> throw delegated(attempt, hash);
          case OTHER_PAYMENT -> {
            attempt.exclude(hash);
            journal.put(attempt);
          }
          case CANCELLATION -> {
            if (!attempt.hasFailed()) {
              throw cancelled(attempt, hash);
            }
          }
        }
        block = use.block();
      }
      // Finality was read before the outcome, so no reorganization lies between the two.
      if (block <= finalized) {
        return Optional.empty();
      }
      finalized = awaitFinality(attempt, block, end);
    }
  }

  private Rival judge(NonceTransactions attempt, Use use, boolean isResumed) throws IOException {
    Json mined = use.transaction();
    if (attempt.excludes(mined.field("hash").hash())) {
      return Rival.OTHER_PAYMENT;
    }
    if (use.way() != Way.OWN) {
      return use.way() == Way.AUTHORIZATION ? Rival.CANCELLATION : Rival.DELEGATED;
    }
    boolean isSame = Call.of(mined).equals(call);
    // An equal gas limit marks a speed-up: wallet apps usually keep the limit, whereas it differs
    // between equal payments.
    if (isSame && mined.field("gas").counter() == attempt.gas) {
      return Rival.SPEED_UP;
    }
    long age = attempt.origin.seconds() - L1Header.read(l1, use.block()).timeSeconds();
    boolean outbids = Fees.of(mined).replaces(attempt.firstFees());
    if (age <= 0 && outbids && isSame) {
      return Rival.SPEED_UP;
    }
    // If no provider accepted ours, an older transaction that did not outbid it is another payment.
    // The exception is an equal call on a resumed attempt: the owner may have paid by hand in
    // between, and only the clock denies it.
    if (age >= 0 && !outbids && !attempt.wasAccepted() && !(isSame && isResumed)) {
      return Rival.OTHER_PAYMENT;
    }
    return isSame ? Rival.UNCLEAR : Rival.CANCELLATION;
  }

  /**
   * Records in the journal that the attempt's failure has been reported to the caller. It is
   * reported only once: a caller that repeats the payment wants to pay despite the failure.
   */
  private void fail(NonceTransactions attempt) throws IOException {
    attempt.markFailed();
    journal.put(attempt);
  }

  private IOException cancelled(NonceTransactions attempt, Hash other) throws IOException {
    fail(attempt);
    inDoubt = Optional.empty();
    return new IOException(
        ("the %s was replaced by %s, which does not make this payment. If you repeat the payment,"
                + " it is sent once that is final")
            .formatted(attempt, other));
  }

  /**
   * Returns the exception for an identical transaction, {@code other}, that has used the nonce and
   * may or may not be this payment. A payment without an id records {@code other} as its own, so
   * that repeating the payment completes it; otherwise it would block every identical payment.
   */
  private IOException unclear(NonceTransactions attempt, Hash other) throws IOException {
    String problem =
        ("the %s was replaced by %s, which makes an equal payment, but may be another; check"
                + " whether you meant that one. ")
            .formatted(attempt, other);
    if (id.isEmpty()) {
      attempt.adopt(other);
      journal.put(attempt);
    }
    inDoubt = Optional.empty();
    return new IOException(
        problem
            + (id.isEmpty()
                ? "A repeat takes it as this payment and sends nothing; after that, you can pay again"
                : "If not, pay with a new id once it is final"));
  }

  /**
   * Returns the exception for a transaction, {@code other}, that has used the nonce and may have
   * made this payment through the account's EIP-7702 code. Repeating the payment fails too, because
   * sending could pay twice and reporting success could be false.
   */
  private IOException delegated(NonceTransactions attempt, Hash other) {
    inDoubt = Optional.empty();
    return new IOException(
        ("the %s was replaced by %s, in which the account's code (EIP-7702) may have made this"
                + " payment. A repeat sends nothing. If that transaction is final and has not paid,"
                + " pay with a new id or another journal")
            .formatted(attempt, other));
  }

  /**
   * Waits until L1 has finalized {@code block}, and returns the finalized block's number. Throws
   * once the deadline {@code end}, in nanoseconds, has passed.
   */
  private long awaitFinality(NonceTransactions attempt, long block, long end)
      throws IOException, InterruptedException {
    for (int polls = 0; ; polls++) {
      boolean isOver = time.nanoTime() - end >= 0;
      try {
        long finalized = l1.readFinalized();
        if (finalized >= block) {
          return finalized;
        }
      } catch (JsonException e) {
        if (isOver) {
          throw e;
        }
      }
      if (isOver) {
        throw new L1Fault(
            L1Fault.Kind.PENDING,
            ("nonce %d was used without making this payment, but L1 has not finalized block %d;"
                    + " repeat it once it has. An idle development chain needs more blocks for that")
                .formatted(attempt.nonce, block));
      }
      if (polls == 0) {
        sender.tell(
            "nonce %d was used without making this payment, which is sent again once L1 has finalized block %d"
                .formatted(attempt.nonce, block));
      }
      time.sleep(POLL);
    }
  }

  private void forget(NonceTransactions attempt) throws IOException {
    inDoubt = Optional.empty();
    journal.remove(attempt);
  }
}
