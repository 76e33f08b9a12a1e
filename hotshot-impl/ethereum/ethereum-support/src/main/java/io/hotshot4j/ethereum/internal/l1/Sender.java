package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.PaymentOptions;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.L1Fault.Kind;
import io.hotshot4j.ethereum.internal.l1.NonceSearch.Use;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends an account's transactions to L1, one at a time. It reports each hash before sending,
 * continues after failed requests, and raises the fees of a transaction that waits too long.
 *
 * <p>A {@linkplain #wallet wallet} shares its account with other programs, so it replaces only the
 * transaction that it is waiting for, and earlier ones of its own that no mempool shows. {@link
 * AtMostOnceCall} keeps it from paying twice. A {@linkplain #writer writer} serves a {@link
 * BatchWriter}, owns its account, and replaces any transaction that is stuck there. Only a wallet's
 * methods that pay are thread-safe.
 */
public final class Sender {
  private static final Logger LOG = LoggerFactory.getLogger(Sender.class);

  /**
   * The exclusive upper bound of the random amount that a wallet adds to each gas limit, so that
   * equal payments have different hashes.
   */
  static final int GAS_JITTER = 1024;

  private static final int MAX_RAISES = 8;
  private static final int POLLS_PER_FEE_CHECK = 5;
  private static final int MAX_BIDS = 16;
  private static final long MAX_RESERVED_GAS = 5_000_000;
  private static final long FIRST_POLL_MILLIS = 50;
  private static final Duration POLL = Duration.ofSeconds(3);
  private static final Duration WAIT_FOR_OTHERS = Duration.ofMinutes(2);

  /** The work of one payment: its transactions, and the reads and waits that depend on them. */
  @FunctionalInterface
  public interface Job<T> {
    /** Sends the job's transactions through {@code payment}, and returns the job's result. */
    T run(PaymentRunner payment) throws IOException, InterruptedException;
  }

  /**
   * How a nonce was used: either by a transaction of this sender, whose {@code receipt} is present,
   * or by some other transaction, the {@code rival}.
   */
  record Outcome(Optional<Json> receipt, Optional<Use> rival) {}

  /** Chooses where to look for the transaction that has used a nonce. */
  @FunctionalInterface
  interface Search {
    Optional<Use> with(NonceSearch search) throws IOException;
  }

  private final L1Client l1;
  private final Scheduler time;
  private final Payer payer;
  private final Consumer<String> notices;
  private final boolean ownsAccount;
  private final Duration feeRaiseDelay;
  private final BigInteger maxGasPrice;
  private final GasBudget budget;
  private final PaymentJobs jobs;

  /**
   * The transactions of the last {@link #post}, until one is mined. A later call with the same
   * nonce must outbid them.
   */
  private Optional<NonceTransactions> posted = Optional.empty();

  private volatile Optional<BigInteger> balance = Optional.empty();
  private long chainId;

  private Sender(
      L1Client l1,
      Payer payer,
      Consumer<String> notices,
      boolean ownsAccount,
      Duration feeRaiseDelay,
      WalletSettings settings,
      long gasPerDay) {
    this.l1 = l1;
    this.time = l1.scheduler();
    this.payer = payer;
    this.notices = notices;
    this.ownsAccount = ownsAccount;
    this.feeRaiseDelay = feeRaiseDelay;
    this.maxGasPrice = BigInteger.valueOf(settings.maxGasPrice());
    this.budget = new GasBudget(gasPerDay, time::nanoTime);
    this.jobs = new PaymentJobs(this, l1, settings);
  }

  /** Returns a sender for {@link #pay}, with default options, that logs each transaction's hash. */
  public static Sender wallet(L1Client l1, Payer payer) {
    return wallet(l1, payer, PaymentOptions.defaults());
  }

  /** Like {@link #wallet(L1Client, Payer)}, with options. */
  public static Sender wallet(L1Client l1, Payer payer, PaymentOptions options) {
    return wallet(l1, payer, LOG::info, options);
  }

  /**
   * Returns a sender for {@link #pay} that passes progress messages to {@code notices}: each
   * transaction's hash, and each wait for other transactions.
   */
  public static Sender wallet(L1Client l1, Payer payer, Consumer<String> notices) {
    return wallet(l1, payer, notices, PaymentOptions.defaults());
  }

  /** Like {@link #wallet(L1Client, Payer, Consumer)}, with options. */
  public static Sender wallet(
      L1Client l1, Payer payer, Consumer<String> notices, PaymentOptions options) {
    // Make reads monotonic: a wallet acts once on what it has read, whereas a writer can correct a
    // stale read in its next round.
    l1.readMonotonically();
    return new Sender(
        l1,
        payer,
        notices,
        false,
        WriterSettings.FEE_RAISE_DELAY,
        WalletSettings.of(options),
        Long.MAX_VALUE);
  }

  /**
   * Returns a sender for {@link #post}, which has the account to itself and so may replace any of
   * its pending transactions.
   *
   * @param feeRaiseDelay how long a transaction may wait before its fees are raised
   * @param maxGasPrice the maximum gas price in wei, whatever a provider says
   */
  public static Sender writer(
      L1Client l1, Payer payer, Duration feeRaiseDelay, long maxGasPrice, long gasPerDay) {
    WalletSettings settings = new WalletSettings(Optional.empty(), maxGasPrice, Optional.empty());
    return new Sender(l1, payer, LOG::info, true, feeRaiseDelay, settings, gasPerDay);
  }

  /** Returns the account's address. */
  public EthereumAddress address() throws IOException {
    return payer.key(l1).address();
  }

  GasBudget budget() {
    return budget;
  }

  /** Returns the gas spent in the last 24 hours. Any thread may call this. */
  public long gasUsedToday() {
    return budget.used();
  }

  /** Returns the balance in wei as last read. Any thread may call this. */
  public Optional<BigInteger> balance() {
    return balance;
  }

  /** Reads the balance in wei. Any thread may call this. */
  public BigInteger readBalance() throws IOException {
    BigInteger wei = l1.balance(address().toString());
    balance = Optional.of(wei);
    return wei;
  }

  /**
   * Runs a job that sends L1 transactions, and returns its result. Once the job has sent a
   * transaction, the message of any failure or interrupt includes the hash. Identical calls in a
   * later job then resume the failed job's transactions instead of paying again.
   */
  public <T> T pay(Job<T> job) throws IOException, InterruptedException {
    return pay("", job);
  }

  /**
   * Like {@link #pay(Job)}, for a job that makes one L1 call, with an idempotency key.
   *
   * @param id unless empty, only a job with this id resumes the call, also after it has succeeded
   * @throws IllegalStateException if there is an id, but no journal on disk
   */
  public <T> T pay(String id, Job<T> job) throws IOException, InterruptedException {
    return jobs.run(id, false, job);
  }

  /**
   * Like {@link #pay(String, Job)}, but returns only a result that L1 has finalized. Once the job's
   * transactions are mined, it lets other jobs run while it waits, and then runs the job again. The
   * job's calls then check the same transactions, and resend any that a reorganization has removed.
   *
   * @param id may be empty
   */
  public <T> T payFinally(String id, Job<T> job) throws IOException, InterruptedException {
    return jobs.run(id, true, job);
  }

  /**
   * Sends a call with the account's first unmined nonce, replacing any pending transaction, and
   * waits until that nonce is used. Only a sender from {@link #writer} may call this.
   *
   * @param canWait whether the call must leave a reserve of the daily gas limit for urgent calls:
   *     half of it, and at most 5 million
   * @return the receipt, also if the call has reverted; empty if another transaction has used the
   *     nonce
   * @throws IOException if it cannot be sent or no receipt comes; it may be mined nevertheless
   */
  public Optional<Json> post(EthereumAddress to, Bytes data, boolean canWait)
      throws IOException, InterruptedException {
    if (!ownsAccount) {
      throw new IllegalStateException("only a writer may replace its account's transactions");
    }
    Call call = new Call(Optional.of(to), data, BigInteger.ZERO);
    long head = l1.head();
    String block = Json.quantity(head);
    long gas = estimate(call, block);
    long nonce = count(block);
    long reserve = canWait ? Math.min(budget.limit() / 2, MAX_RESERVED_GAS) : 0;
    if (!budget.allows(nonce, gas + reserve)) {
      throw new L1Fault(
          Kind.OVER_BUDGET,
          "the daily limit of %s gas is reached (%s)"
              .formatted(budget.limit(), L1AdviceNames.GAS_PER_DAY));
    }
    Optional<Fees> pooled =
        posted.filter(it -> it.nonce == nonce).flatMap(NonceTransactions::pooled);
    NonceTransactions attempt = new NonceTransactions(call, nonce, gas, origin("", head), pooled);
    posted = Optional.of(attempt);
    Optional<Json> receipt = send(attempt, NonceSearch::recent).receipt();
    posted = posted.filter(_ -> receipt.isEmpty());
    return receipt;
  }

  private NonceTransactions.Origin origin(String id, long block) {
    return new NonceTransactions.Origin(id, block, time.currentTimeMillis() / 1000);
  }

  void tell(String line) {
    notices.accept(line);
  }

  boolean isUsed(long nonce) throws IOException {
    return count(head()) > nonce;
  }

  /**
   * Returns the reason why a call reverted, as a suffix for a message; empty if none is found. A
   * receipt has no reason, so this simulates the call again.
   */
  String whyReverted(Call call) {
    try {
      estimate(call, "latest");
      return "";
    } catch (IOException e) {
      return e instanceof L1Fault known && known.kind() == Kind.WOULD_REVERT
          ? ": " + e.getMessage()
          : "";
    }
  }

  /**
   * Chooses the nonce and gas limit for a call, without sending it. It first waits for the
   * account's pending transactions, on which the call's result may depend. A transaction that a
   * provider showed earlier gets some time to reappear, and is then considered dropped.
   */
  NonceTransactions begin(Call call, String id) throws IOException, InterruptedException {
    for (long polls = 0; ; polls++) {
      long head = l1.head();
      String block = Json.quantity(head);
      long nonce = count(block);
      boolean mayAppear = nonce < jobs.journal().next() && polls < feeRaiseDelay.dividedBy(POLL);
      if (!mayAppear && !isPendingAnywhere(nonce)) {
        jobs.journal().restartAt(nonce);
        // Randomize the gas limit. With a stale nonce, an equal payment would otherwise have the
        // same hash as the previous one.
        long gas = estimate(call, block) + time.random().nextInt(GAS_JITTER);
        return new NonceTransactions(call, nonce, gas, origin(id, head), Optional.empty());
      }
      if (polls == WAIT_FOR_OTHERS.dividedBy(POLL)) {
        throw otherIsPending(nonce);
      }
      if (polls == 0) {
        notices.accept(
            "waiting for the earlier transaction of %s with nonce %d".formatted(address(), nonce));
      }
      time.sleep(POLL);
    }
  }

  /**
   * Returns whether any provider has a pending transaction of the account with this nonce.
   * Providers have different pools, so all are asked, but only the one in use must answer.
   */
  private boolean isPendingAnywhere(long nonce) throws IOException {
    if (count("pending") > nonce) {
      return true;
    }
    for (Rpc other : l1.providers().size() > 1 ? l1.providers() : List.<Rpc>of()) {
      try {
        if (count(other, "pending") > nonce) {
          return true;
        }
      } catch (JsonException e) {
        LOG.debug("cannot read the pool of {}", other.server(), e);
      }
    }
    return false;
  }

  private L1Fault otherIsPending(long nonce) throws IOException {
    return new L1Fault(
        Kind.PENDING,
        ("the account %s has another pending transaction, with nonce %d; wait until that is mined,"
                + " or replace it with a wallet")
            .formatted(address(), nonce));
  }

  /**
   * Sends an empty transaction to the account itself for each unused nonce below this one that has
   * no pending transaction. A reorganization can leave such a gap, which blocks all later nonces.
   */
  void closeGap(long nonce) throws IOException, InterruptedException {
    Call filler = new Call(Optional.of(address()), Bytes.EMPTY, BigInteger.ZERO);
    for (long free = count(head()); free < nonce && count("pending") == free; free++) {
      long gas = estimate(filler, "latest");
      NonceTransactions attempt =
          new NonceTransactions(filler, free, gas, origin("", l1.head()), Optional.empty());
      send(attempt, NonceSearch::recent);
      jobs.journal().remove(attempt);
    }
  }

  /**
   * Sends a call with the nonce of {@code attempt}, and resends it periodically, with higher fees
   * if needed, until some transaction has used that nonce.
   */
  Outcome send(NonceTransactions attempt, Search search) throws IOException, InterruptedException {
    int turn = 0;
    long lastRound = time.nanoTime() + MAX_RAISES * feeRaiseDelay.toNanos();
    while (true) {
      IOException problem =
          new L1Fault(
              Kind.PENDING, "the L1 transaction with nonce " + attempt.nonce + " is still pending");
      Duration wait = feeRaiseDelay;
      long began = time.nanoTime();
      boolean isLast = began - lastRound >= 0;
      try {
        offer(attempt);
      } catch (IOException e) {
        if (!attempt.wasOffered()) {
          throw e;
        }
        problem = e;
        // A writer throws at once, and continues in its next call. A wallet throws at once only if
        // no pool can have the transaction.
        isLast |= e instanceof L1Fault && (ownsAccount || !attempt.mayBePooled());
        boolean isBlocked = e instanceof L1Fault known && known.kind() == Kind.PENDING;
        wait = isBlocked || (attempt.wasAccepted() && !isLast) ? feeRaiseDelay : POLL;
      } finally {
        if (attempt.mayBePooled()) {
          budget.sent(attempt.nonce, attempt.gas);
        }
      }
      try {
        Optional<Outcome> outcome = await(attempt, search, wait);
        if (outcome.isPresent()) {
          return outcome.get();
        }
      } catch (JsonException e) {
        problem = e;
        isLast |= ownsAccount;
      }
      if (isLast) {
        throw problem;
      }
      if (time.nanoTime() - began >= feeRaiseDelay.toNanos()) {
        // Switch providers: one may accept a transaction and not pass it on.
        l1.prefer(++turn % l1.providers().size());
      }
    }
  }

  private void offer(NonceTransactions attempt) throws IOException {
    if (attempt.wasOffered() && count("latest") > attempt.nonce) {
      return;
    }
    FeePolicy feePolicy = feePolicy(attempt);
    if (!ownsAccount && count("pending") > attempt.nonce && !attempt.isKnown(l1)) {
      return; // The nonce belongs to a transaction that is not ours.
    }
    Fees fees = attempt.pooled().map(feePolicy::after).orElseGet(feePolicy::first);
    for (int bid = 1; !offer(attempt, fees); bid++) {
      if (attempt.pooled().equals(Optional.of(fees)) || count("latest") > attempt.nonce) {
        return;
      }
      Fees higher = ownsAccount ? feePolicy.afterRefusal(fees) : nextBid(attempt, feePolicy, fees);
      boolean isLast = higher.equals(fees) || bid == MAX_BIDS;
      if ((isLast || !ownsAccount) && count("pending") > attempt.nonce) {
        if (!ownsAccount && attempt.isKnown(l1)) {
          return;
        }
        throw otherIsPending(attempt.nonce);
      }
      if (isLast) {
        throw new L1Fault(
            Kind.REJECTED, l1.server() + " rejected the transaction: " + attempt.refusal());
      }
      fees = higher;
    }
  }

  private boolean offer(NonceTransactions attempt, Fees fees) throws IOException {
    boolean isAccepted =
        attempt.offer(
            l1,
            payer.key(l1),
            chainId(),
            fees,
            hash -> {
              if (!ownsAccount) {
                jobs.journal().put(attempt);
              }
              tell("sending transaction %s with nonce %d".formatted(hash, attempt.nonce));
            });
    if (isAccepted) {
      jobs.journal().seen(attempt.nonce);
    }
    return isAccepted;
  }

  /**
   * Returns the fees with which {@link #pay} resends a rejected transaction. If another transaction
   * holds the nonce, they outbid only this sender's own payments, never someone else's transaction.
   * After any other rejection, they rise to what the chain may demand.
   */
  private Fees nextBid(NonceTransactions attempt, FeePolicy feePolicy, Fees refused) {
    if (!attempt.isOutbid()) {
      return feePolicy.atLeast(refused.tip(), refused.cap());
    }
    return jobs.journal().attempts().stream()
        .filter(it -> it.nonce == attempt.nonce && !it.equals(attempt))
        .map(it -> feePolicy.after(it.lastFees()))
        .reduce(refused, Fees::max);
  }

  long chainId() throws IOException {
    chainId = chainId == 0 ? l1.call("eth_chainId").counter() : chainId;
    return chainId;
  }

  /**
   * Polls until the attempt's nonce is used, and returns the outcome. Returns empty if the time
   * runs out or the base fee exceeds the fee cap, and throws if the last poll fails.
   */
  private Optional<Outcome> await(NonceTransactions attempt, Search search, Duration limit)
      throws IOException, InterruptedException {
    long end = time.nanoTime() + limit.toNanos();
    int misses = 0;
    int polls = 0;
    for (long pause = FIRST_POLL_MILLIS; ; pause = Math.min(4 * pause, POLL.toMillis())) {
      boolean isOver = time.nanoTime() - end >= 0;
      try {
        long next = count("latest");
        if (next > attempt.nonce) {
          Optional<Outcome> outcome =
              outcome(attempt, ++misses == 3 || isOver ? search : _ -> Optional.empty(), isOver);
          if (outcome.isPresent()) {
            return outcome;
          }
        } else if (next < attempt.nonce) {
          requireNoGap(attempt.nonce, isOver);
        } else if (++polls % POLLS_PER_FEE_CHECK == 0 && isPricedOut(attempt)) {
          return Optional.empty();
        }
      } catch (JsonException e) {
        if (isOver) {
          throw e;
        }
      }
      if (isOver) {
        return Optional.empty();
      }
      time.sleep(Duration.ofNanos(Math.max(0, Math.min(pause * 1_000_000, end - time.nanoTime()))));
    }
  }

  /** Finds out which transaction has used the nonce. */
  private Optional<Outcome> outcome(NonceTransactions attempt, Search search, boolean isOver)
      throws IOException {
    // A writer concludes nothing final from a receipt, so it saves the request for its block.
    Optional<Json> receipt = ownsAccount ? attempt.uncheckedReceipt(l1) : attempt.receipt(l1);
    if (receipt.isPresent()) {
      budget.mined(attempt.nonce, Math.min(receipt.get().field("gasUsed").counter(), attempt.gas));
      jobs.journal().seen(attempt.nonce);
    }
    if (receipt.isPresent() || !attempt.wasOffered()) {
      return Optional.of(new Outcome(receipt, Optional.empty()));
    }
    // Search the blocks: a missing receipt proves nothing, as it may come from a lagging server.
    Optional<Use> use = search.with(new NonceSearch(l1, chainId(), address(), attempt.nonce));
    if (use.isPresent() && use.get().hash().filter(attempt::has).isEmpty()) {
      return Optional.of(new Outcome(Optional.empty(), use));
    }
    if (isOver) {
      throw new RpcException(
          "%s has no receipt for nonce %d: it is still indexing, or another transaction of the account was mined"
              .formatted(l1.server(), attempt.nonce));
    }
    return Optional.empty();
  }

  /**
   * Throws if an earlier nonce of the account is unused, because no fee gets a transaction past
   * that gap. Until the wait is over, it tolerates a gap that pending transactions may still fill.
   */
  private void requireNoGap(long nonce, boolean isOver) throws IOException {
    if (count(head()) < nonce && (isOver || count("pending") < nonce)) {
      throw new L1Fault(
          Kind.PENDING,
          ("the L1 transaction with nonce %d waits for an earlier one that %s no longer shows as"
                  + " mined, as after a reorganization; it may still be mined once that nonce is used again")
              .formatted(nonce, l1.server()));
    }
  }

  private long estimate(Call call, String block) throws IOException {
    if (call.wei().signum() > 0) {
      // Check the balance here, because Ethereum clients word this error differently.
      requireFunds(readBalance(), call.wei());
    }
    return call.estimate(l1, address(), block);
  }

  private boolean isPricedOut(NonceTransactions attempt) throws IOException {
    return attempt.pooled().isPresent() && attempt.pooled().get().cap().compareTo(baseFee()) < 0;
  }

  private BigInteger baseFee() throws IOException {
    return l1.call("eth_getBlockByNumber", "latest", false).field("baseFeePerGas").quantity();
  }

  private FeePolicy feePolicy(NonceTransactions attempt) throws IOException {
    BigInteger baseFee = baseFee();
    if (baseFee.compareTo(maxGasPrice) >= 0) {
      throw new L1Fault(
          Kind.PRICE_ABOVE_LIMIT,
          "the L1 gas price is over %s wei according to %s, above the limit of %s wei (%s)"
              .formatted(
                  baseFee,
                  l1.server(),
                  maxGasPrice,
                  ownsAccount ? L1AdviceNames.MAX_GAS_PRICE : L1AdviceNames.PAYMENT_GAS_PRICE));
    }
    BigInteger funds = readBalance();
    BigInteger gas = BigInteger.valueOf(attempt.gas);
    BigInteger wei = attempt.call.wei();
    FeePolicy feePolicy =
        new FeePolicy(
            baseFee,
            FeePolicy.suggestedTip(l1, baseFee),
            maxGasPrice,
            funds.subtract(wei).divide(gas));
    requireFunds(funds, feePolicy.first().cap().multiply(gas).add(wei));
    return feePolicy;
  }

  /** Throws if the funds are too low. Some pools accept such a transaction, and never mine it. */
  private void requireFunds(BigInteger funds, BigInteger cost) throws IOException {
    if (funds.compareTo(cost) < 0) {
      throw new L1Fault(
          Kind.NO_FUNDS,
          "the L1 account %s has %s wei and needs %s for its next transaction; fund it"
              .formatted(address(), funds, cost));
    }
  }

  private String head() throws IOException {
    return Json.quantity(l1.head());
  }

  private long count(String block) throws IOException {
    return count(l1, block);
  }

  private long count(Rpc provider, String block) throws IOException {
    return provider.call("eth_getTransactionCount", address().toString(), block).counter();
  }
}
