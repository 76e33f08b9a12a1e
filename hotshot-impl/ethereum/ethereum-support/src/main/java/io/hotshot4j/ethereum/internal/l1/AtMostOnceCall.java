package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.l1.DepositSearch.Found;
import io.hotshot4j.ethereum.internal.l1.NonceSearch.Use;
import io.hotshot4j.ethereum.internal.l1.NonceSearch.Way;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Executes one L1 contract call or transfer at most once, despite retries and crashes. Once its
 * transaction has been sent to a provider, the call keeps that nonce, whatever the provider
 * answered, until a finalized block has used the nonce without making the call. The rest of this
 * class only decides whether to wait or to fail, and reports a failure only once it is final.
 */
final class AtMostOnceCall {
  private static final int MAX_STALE_NONCES = 3;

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
  private final PaymentJournal journal;
  private final FinalityWait finality;
  private final Call call;
  private final String id;
  private final Optional<DepositSearch> queue;
  private final PaymentRunner.Guard guard;
  private Optional<NonceTransactions> inDoubt = Optional.empty();

  /** L1's finalized block, as read before the facts that are compared with it; -1 until then. */
  private long finalized = -1;

  /** Creates a call, which is a deposit if {@code queue} is present. */
  AtMostOnceCall(
      Sender sender,
      L1Client l1,
      PaymentJobs jobs,
      Call call,
      String id,
      Optional<DepositSearch> queue,
      PaymentRunner.Guard guard) {
    this.sender = sender;
    this.l1 = l1;
    this.journal = jobs.journal();
    this.finality = jobs.finality();
    this.call = call;
    this.id = id;
    this.queue = queue;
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
   * once it is mined. If the receipt shows a revert, that is final.
   */
  Json run(Optional<NonceTransactions> earlier) throws IOException, InterruptedException {
    inDoubt = earlier;
    if (earlier.isPresent() && !sender.isUsed(earlier.get().nonce)) {
      NonceTransactions attempt = earlier.get();
      requireUnpaid(attempt); // The account's EIP-7702 code can deposit without using a nonce.
      if (!attempt.isKnown(l1)) {
        guard.check();
      }
      sender.closeGap(attempt.nonce);
    }
    Optional<NonceTransactions> lost = Optional.empty();
    for (int stale = 0; stale <= MAX_STALE_NONCES; stale++) {
      if (inDoubt.isEmpty()) {
        inDoubt = Optional.of(begin(lost));
      }
      NonceTransactions attempt = inDoubt.get();
      Optional<Json> receipt = settle(attempt, inDoubt.equals(earlier));
      if (receipt.isPresent()) {
        return receipt.get();
      }
      inDoubt = Optional.empty();
      if (attempt.wasOffered()) {
        lost = Optional.of(attempt);
      }
    }
    throw new IOException(
        "other transactions keep taking the nonces of %s; nothing has been paid"
            .formatted(sender.address()));
  }

  /**
   * Chooses a nonce for the call.
   *
   * @param lost the call's previous attempt, which stays in the journal until the new one is sent
   */
  private NonceTransactions begin(Optional<NonceTransactions> lost)
      throws IOException, InterruptedException {
    guard.check();
    NonceTransactions attempt = sender.begin(call, id);
    if (lost.isPresent()) {
      // Check after choosing the nonce, which waits for the owner's pending transactions.
      requireUnpaid(lost.get());
      attempt.succeed(lost.get());
    }
    if (queue.isPresent()) {
      long block = attempt.origin.block();
      attempt.startAt(
          lost.isPresent()
              ? lost.get().start()
              : new NonceTransactions.Start(block, L1Header.read(l1, block).timeSeconds()));
    }
    return attempt;
  }

  /**
   * Sends the call with the nonce of {@code attempt}, and returns its receipt. Returns empty once
   * that nonce can no longer make the call, so that a new nonce is safe.
   */
  private Optional<Json> settle(NonceTransactions attempt, boolean isResumed)
      throws IOException, InterruptedException {
    while (true) {
      Sender.Outcome outcome = sender.send(attempt, search -> find(search, attempt));
      if (!attempt.wasOffered()) {
        return Optional.empty();
      }
      if (outcome.receipt().isPresent()) {
        Json receipt = outcome.receipt().get();
        if (receipt.field("status").counter() == 1) {
          return outcome.receipt();
        }
        if (isFinal(receipt.field("blockNumber").counter(), "the transaction has reverted")) {
          requireUnpaid(attempt);
          return markFailed(attempt) ? outcome.receipt() : Optional.empty();
        }
        continue;
      }
      Use use = outcome.rival().orElseThrow();
      Rival rival = judge(attempt, use, isResumed);
      if (rival == Rival.SPEED_UP) {
        Hash hash = use.hash().orElseThrow();
        sender.tell("the account has made this payment with the transaction " + hash);
        attempt.adopt(hash);
        journal.put(attempt);
        continue;
      }
      if (rival == Rival.OTHER_PAYMENT) {
        attempt.exclude(use.hash().orElseThrow());
        journal.put(attempt);
      }
      if (isFinal(use.block(), "another transaction has used nonce " + attempt.nonce)) {
        requireUnpaid(attempt);
        requireNoReport(attempt, rival, use);
        return Optional.empty();
      }
    }
  }

  private Optional<Use> find(NonceSearch search, NonceTransactions attempt) throws IOException {
    if (queue.isEmpty()) {
      return search.after(attempt.origin.block());
    }
    List<Long> blocks = queue.get().equalTo(attempt).stream().map(Found::block).toList();
    return search.ofDeposit(attempt.origin.block(), blocks);
  }

  /**
   * Returns whether a block was final before the caller read what happened in it. If not, it waits
   * for that, and the caller must read again.
   */
  private boolean isFinal(long block, String event) throws IOException, InterruptedException {
    if (block <= finalized) {
      return true;
    }
    finalized = finality.until(block, event);
    return false;
  }

  /**
   * Throws if the call is a deposit, and the bridge's queue has an equal one that may be this
   * payment. The journal then records it as such, so that a repeat returns it.
   */
  private void requireUnpaid(NonceTransactions attempt) throws IOException, InterruptedException {
    while (queue.isPresent()) {
      Optional<Found> equal = queue.get().unexplained(attempt);
      if (equal.isEmpty()) {
        return;
      }
      if (isFinal(equal.get().block(), "the account has made an equal deposit")) {
        long index = equal.get().index();
        String risk = secondPayment(sender, l1, attempt).map(it -> ". Note that " + it).orElse("");
        journal.assign(call, Optional.of(attempt), new Deposit.Made(index, Optional.empty()));
        inDoubt = Optional.empty();
        throw new IOException(
            ("instead of the %s, the account has made an equal deposit, message %d; check whether"
                    + " you meant that one. A repeat takes it as this payment and sends nothing%s%s")
                .formatted(
                    attempt,
                    index,
                    id.isEmpty()
                        ? "; after that, you can pay again"
                        : ". If it is another, pay with a new id",
                    risk));
      }
    }
  }

  /**
   * Returns a warning if an attempt can pay, or has paid, although another transaction's deposit
   * counts as its payment. A sponsor's transaction leaves the attempt's nonce unused.
   */
  static Optional<String> secondPayment(Sender sender, L1Client l1, NonceTransactions attempt)
      throws IOException {
    if (!sender.isUsed(attempt.nonce)) {
      return Optional.of(
          ("the %s can still be mined, and would pay again. To prevent that, use its nonce for"
                  + " another transaction")
              .formatted(attempt));
    }
    Optional<Json> receipt = attempt.receipt(l1);
    return receipt.isPresent() && receipt.get().field("status").counter() == 1
        ? Optional.of("the %s has been mined too".formatted(attempt))
        : Optional.empty();
  }

  /** Throws if the caller must learn of the transaction that has taken the nonce for good. */
  private void requireNoReport(NonceTransactions attempt, Rival rival, Use use) throws IOException {
    switch (rival) {
      case UNCLEAR -> throw unclear(attempt, use.hash().orElseThrow());
      case DELEGATED -> throw delegated(attempt, use.hash().orElseThrow());
      case CANCELLATION -> {
        if (markFailed(attempt)) {
          throw cancelled(attempt, use.hash().map(Hash::toString).orElse("another transaction"));
        }
      }
      case SPEED_UP, OTHER_PAYMENT -> {}
    }
  }

  private Rival judge(NonceTransactions attempt, Use use, boolean isResumed) throws IOException {
    if (use.hash().filter(attempt::excludes).isPresent()) {
      return Rival.OTHER_PAYMENT;
    }
    if (use.way() != Way.OWN) {
      return use.way() == Way.MAY_HAVE_CALLED ? Rival.DELEGATED : Rival.CANCELLATION;
    }
    Json mined = use.transaction().orElseThrow();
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
   * Records in the journal that the attempt has failed, and returns whether that is news. A failure
   * is reported only once: a caller that repeats the payment wants to pay despite it.
   */
  private boolean markFailed(NonceTransactions attempt) throws IOException {
    boolean isNews = !attempt.hasFailed();
    attempt.markFailed();
    journal.put(attempt);
    return isNews;
  }

  private IOException cancelled(NonceTransactions attempt, String other) {
    inDoubt = Optional.empty();
    return new IOException(
        ("the %s was replaced by %s, which does not make this payment. That is final; if you"
                + " repeat the payment, it is sent again")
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
                : "If not, pay with a new id"));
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
                + " payment. A repeat sends nothing. If that transaction has not paid,"
                + " pay with a new id or another journal")
            .formatted(attempt, other));
  }
}
