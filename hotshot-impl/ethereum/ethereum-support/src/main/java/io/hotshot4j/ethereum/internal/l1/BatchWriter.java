package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.Destination.Urgency;
import io.hotshot4j.ethereum.internal.l1.L1Fault.Kind;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.RepeatingTaskThread;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically posts transaction batches to a rollup contract on L1, or finalized states to a light
 * client contract. Each round reads the contract's state, builds the next call, simulates it and
 * sends it. Rounds rotate through the providers, so a stale or dishonest provider costs one round
 * or the gas of a reverted transaction. Of several writers, all but one {@linkplain WriterStandby
 * stand by}.
 */
public final class BatchWriter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BatchWriter.class);
  private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
  private static final Duration URGENCY_POLL = Duration.ofSeconds(1);

  /**
   * The number of extra polling rounds that read L1 after a call was due, even if the chain is
   * idle, because a reorganization may undo the transaction.
   */
  private static final int WATCHED_ROUNDS = 2;

  private static final int INTERVALS_PER_BALANCE = 5;

  /**
   * The minimum number of polling intervals within a bridge's {@link MessageQueue#window}. It lets
   * a standby writer notice a missed light client update, wait, and post one before the bridge
   * closes to deposits.
   */
  private static final int INTERVALS_PER_WINDOW = 4;

  /**
   * The minimum daily gas use that {@link #isLow} assumes: about a day of light client updates for
   * an idle chain.
   */
  private static final long MIN_DAILY_GAS = 2_500_000;

  private final L1Client l1;
  private final Contract contract;
  private final Duration configured;
  private final Sender sender;
  private final Destination destination;
  private final WriterStandby standby;
  private final RepeatingTaskThread worker;
  private final AtomicLong batches = new AtomicLong();
  private final AtomicLong stateUpdates = new AtomicLong();
  private volatile long writtenUntil;
  private final Alarm posting = new Alarm();
  private final Alarm confirming = new Alarm();
  private volatile Optional<ConfirmCalls> confirms = Optional.empty();
  private Duration interval;
  private boolean simulationFailed;
  private boolean hasLoggedAccount;
  private Duration retry = FIRST_RETRY;
  private int turn = -1;

  /**
   * The number of consecutive polling rounds that found nothing to send. Negative while L1 is still
   * being watched for a reorganization.
   */
  private long quietRounds;

  /** The paying account's nonce as last read. It is tracked only until the first receipt. */
  private long lastNonce = -1;

  private boolean hasReceipt;

  private volatile BigInteger gasPrice = BigInteger.ZERO;

  /** The time of the last read of the payer's balance; empty if a transaction was mined since. */
  private Optional<Long> balanceNanos = Optional.empty();

  /** Creates a writer that is not yet started. Close it before closing {@code l1}. */
  public BatchWriter(
      L1Client l1,
      EthereumAddress contract,
      Duration interval,
      Sender sender,
      Destination destination) {
    this.l1 = l1;
    this.contract = new Contract(l1, contract);
    this.configured = interval;
    this.interval = interval;
    this.sender = sender;
    this.destination = destination;
    standby = new WriterStandby(l1, () -> this.interval);
    worker =
        new RepeatingTaskThread(
            l1.scheduler(), "hotshot-l1-writer", this::roundAndWatch, this::failed);
  }

  /**
   * Makes this writer also send the {@code confirm} calls that prove to an L1 inbox contract that
   * its messages were delivered, after each polling round in which L1 answers. Returns this writer.
   */
  public BatchWriter confirming(ConfirmCalls confirmations) {
    confirms = Optional.of(confirmations);
    return this;
  }

  /**
   * Persists the gas spent in the last 24 hours in {@code file}, if present, so that the daily
   * limit survives restarts. Returns this writer.
   */
  public BatchWriter countingGasIn(Optional<Path> file) {
    file.ifPresent(it -> sender.budget().keepIn(it, l1.scheduler()::currentTimeMillis));
    return this;
  }

  /** Starts the thread, and returns this writer. */
  public BatchWriter start() {

    worker.start();
    return this;
  }

  /** Returns why the writer cannot write, or an empty string if it can. */
  public String problem() {
    return failure().map(L1Fault::getMessage).orElse("");
  }

  /** Returns the fault that currently keeps the writer from posting or confirming, if any. */
  public Optional<L1Fault> failure() {
    return posting.failure.or(() -> confirming.failure);
  }

  /** Returns the payer's balance in wei, as last read. */
  public Optional<BigInteger> balance() {
    return sender.balance();
  }

  /** Returns whether the payer's balance is too low for another day at the current gas price. */
  public boolean isLow() {
    BigInteger gas = BigInteger.valueOf(Math.max(gasUsedToday(), MIN_DAILY_GAS));
    return balance().filter(wei -> wei.compareTo(gasPrice.multiply(gas)) < 0).isPresent();
  }

  /** Returns the number of batches that this writer has seen mined since it started. */
  public long batches() {
    return batches.get();
  }

  /** Returns how many light client updates without a batch this writer has had mined so far. */
  public long stateUpdates() {
    return stateUpdates.get();
  }

  /** Returns the gas spent in the last 24 hours, which counts against the daily limit. */
  public long gasUsedToday() {
    return sender.gasUsedToday();
  }

  /** Returns the HotShot height up to which the contract is written, as last read; 0 if unknown. */
  public long writtenUntil() {
    return writtenUntil;
  }

  /** Reads the contract and sends any call that is due. Returns the delay until the next run. */
  public Duration round() throws InterruptedException {
    try {
      Duration delay = write();
      readBalance();
      return delay;
    } finally {
      l1.endPreference();
    }
  }

  /**
   * Runs {@link #round} and returns the remaining delay. While the destination expects an urgent
   * call, this method sleeps through the delay in short steps, so that the next round starts as
   * soon as the call is ready.
   */
  private Duration roundAndWatch() throws InterruptedException {
    boolean wasUrgent = isUrgent();
    Duration left = round();
    while (left.compareTo(URGENCY_POLL) > 0
        && !worker.isClosed()
        && destination.urgency(writtenUntil) == Urgency.EXPECTED) {
      l1.scheduler().sleep(URGENCY_POLL);
      left = left.minus(URGENCY_POLL);
    }
    if (wasUrgent || !isUrgent()) {
      return left;
    }
    retry = FIRST_RETRY;
    return Duration.ZERO;
  }

  private boolean isUrgent() {
    return destination.urgency(writtenUntil) == Urgency.NOW;
  }

  private Duration write() throws InterruptedException {
    int providers = l1.providers().size();
    try {
      if (!hasLoggedAccount) {
        LOG.info("writing batches to {} from account {}", contract.address(), sender.address());
        hasLoggedAccount = true;
      }
      if (isUrgent() || !destination.isIdle()) {
        quietRounds = Math.min(quietRounds, 0);
      } else if (quietRounds >= providers) {
        return interval;
      }
      quietRounds++;
      turn = (turn + 1) % providers;
      l1.prefer(turn);
      Optional<Duration> sooner = post();
      confirm();
      if (isUrgent() || confirming.failure.filter(it -> it.kind() == Kind.PROVIDER).isPresent()) {
        return sooner.orElseGet(this::nextRetry);
      }
      retry = FIRST_RETRY;
      return sooner.orElseGet(standby::delay);
    } catch (IOException | IllegalArgumentException e) {
      Kind kind = kindOf(e, Kind.POST);
      boolean isPaused = kind == Kind.OVER_BUDGET;
      posting.raise(
          kind, (isPaused ? "batches paused: " : "no batch was written: ") + FailureText.text(e));
      if (!(e instanceof RpcException)) {
        // Confirm anyway: if members have stopped signing, an earlier state may be enough.
        confirm();
      }
      return isPaused ? interval : nextRetry();
    }
  }

  private Duration nextRetry() {
    Duration delay = retry;
    if (turn == l1.providers().size() - 1 && retry.multipliedBy(2).compareTo(interval) <= 0) {
      retry = retry.multipliedBy(2); // Every provider has had its turn.
    }
    return delay;
  }

  private static Kind kindOf(Exception failure, Kind otherwise) {
    if (failure instanceof L1Fault refusal) {
      return switch (refusal.kind()) {
        case NO_FUNDS, INVALID_PAYER, PRICE_ABOVE_LIMIT, OVER_BUDGET -> refusal.kind();
        default -> otherwise;
      };
    }
    return failure instanceof RpcException ? Kind.PROVIDER : otherwise;
  }

  private void readBalance() {
    long now = l1.scheduler().nanoTime();
    Duration period = interval.multipliedBy(isLow() ? 1 : INTERVALS_PER_BALANCE);
    if (balanceNanos
        .filter(then -> Duration.ofNanos(now - then).compareTo(period) < 0)
        .isPresent()) {
      return;
    }
    balanceNanos = Optional.of(now);
    try {
      sender.readBalance();
      gasPrice = l1.call("eth_gasPrice").quantity();
    } catch (IOException e) {
      LOG.debug("cannot read the payer's balance: {}", FailureText.text(e));
    }
  }

  /**
   * Logs an unexpected exception, from a bug or an unforeseen response, records it as the current
   * fault, and returns the delay before the retry.
   */
  private Duration failed(RuntimeException defect) {
    LOG.error(
        "writing a batch failed; the writer continues. Please report this bug with the"
            + " stack trace",
        defect);
    posting.raise(Kind.POST, "no batch was written: " + FailureText.text(defect));
    return Duration.ofSeconds(10);
  }

  private long heightAt(Rpc provider, String block) throws IOException {
    return destination.writtenUntil(new Contract(new AtBlock(provider, block), contract.address()));
  }

  /**
   * Reads the HotShot height up to which the contract is written, and passes it to {@link
   * WriterStandby}. It reads at {@code l1.head()}, which, unlike the tag {@code latest}, is never
   * behind an earlier read.
   */
  private void readHeight() throws IOException {
    String head = Json.quantity(l1.head());
    writtenUntil = heightAt(l1, head);
    if (!hasReceipt) {
      long nonce = nonceAt(l1, head);
      // True at the first read, or if a transaction from before the start was mined.
      if (nonce > lastNonce) {
        standby.claim(Math.max(writtenUntil, standby.own()));
        lastNonce = nonce;
      }
    }
    standby.onRead(turn, writtenUntil);
  }

  private long nonceAt(Rpc provider, String block) throws IOException {
    return provider.call("eth_getTransactionCount", sender.address().toString(), block).counter();
  }

  /**
   * Sends the next batch or light client update, if one is due and this writer is not standing by
   * for another. Returns a delay if the next polling round should come early.
   */
  private Optional<Duration> post() throws IOException, InterruptedException {
    readHeight();
    Optional<Batches.Batch> next = destination.next(contract);
    // Stop waiting only once the awaited height is written or nothing is due. If any progress ended
    // the wait, anyone could hold this writer back by posting old states.
    standby
        .awaited()
        .filter(it -> (next.isEmpty() || it <= writtenUntil) && !destination.isUnconfirmed(it))
        .ifPresent(_ -> standby.stopWaiting(WriterStandby.Duty.POST));
    if (next.isEmpty()) {
      if (posting.failure.filter(it -> it.kind() == Kind.REVERTED).isPresent()) {
        standby.claim(writtenUntil - 1); // Another writer has done the work.
      }
    } else {
      quietRounds = -WATCHED_ROUNDS;
      if (!isLeftToAnother(destination.heightOf(next.get()))) {
        return send(next.get());
      }
    }
    simulationFailed = false;
    posting.end();
    return Optional.empty();
  }

  private boolean isLeftToAnother(long height) throws IOException {
    return height > 0
        && !isUrgent()
        && standby.leaves(
            WriterStandby.Duty.POST, Math.max(height, writtenUntil + 1), isAnotherPending());
  }

  private boolean isAnotherPending() {
    try {
      // Ask the provider in use directly: a refusal must not cause a failover, and a provider that
      // is down must not be waited for.
      URI inUse = l1.server();
      Rpc provider =
          l1.providers().stream().filter(it -> it.server().equals(inUse)).findFirst().orElse(l1);
      long height = heightAt(provider, "pending");
      return height > Math.max(writtenUntil, standby.own())
          && (hasReceipt || nonceAt(provider, "pending") <= lastNonce);
    } catch (IOException _) {
      return false; // Not every provider has a pending block.
    }
  }

  private Optional<Duration> send(Batches.Batch batch) throws IOException, InterruptedException {
    long height = destination.heightOf(batch);
    // The height to claim as this writer's own if the call reverts, which an earlier call of this
    // writer can cause by being mined late. A call at or below the contract's height comes from a
    // lagging read, and does not change which writer is active.
    long ownIfReverted =
        height > 0 && height <= writtenUntil
            ? standby.own()
            : Math.max(writtenUntil, Math.min(standby.own(), height - 1));
    standby.claim(height > 0 ? Math.max(height, writtenUntil) : Long.MAX_VALUE);
    boolean isState = batch.lightClient().isPresent();
    // Routine calls must leave part of the daily gas for confirmations and for the ends of epochs,
    // whose batches count as full.
    boolean canWait = confirms.isPresent() && !batch.isFull();
    Optional<Json> receipt;
    try {
      receipt = sender.post(batch.lightClient().orElse(contract.address()), batch.call(), canWait);
      simulationFailed = false;
    } catch (L1Fault e) {
      if (e.kind() != Kind.WOULD_REVERT) {
        throw e;
      }
      standby.claim(ownIfReverted);
      if (simulationFailed) {
        throw new IOException(l1.server() + " cannot simulate the call: " + e.getMessage(), e);
      }
      // Another writer may have been faster, which the contract will show in the next round.
      simulationFailed = true;
      return Optional.of(Duration.ZERO);
    }
    if (receipt.isEmpty()) {
      return Optional.of(FIRST_RETRY);
    }
    boolean succeeded =
        succeeded(isState ? "light client updated" : "batch written", receipt.get(), posting);
    if (succeeded) {
      (isState ? stateUpdates : batches).incrementAndGet();
      standby.onWritten();
    } else {
      standby.claim(ownIfReverted);
    }
    readHeight();
    if (standby.isStandby()) {
      posting.end();
    }
    return Optional.of(Duration.ZERO).filter(_ -> succeeded && batch.isFull());
  }

  /**
   * Sends the {@code confirm} call that proves message delivery to the L1 inbox contract, if one is
   * due. A failure is only logged and recorded, and delays no batch or light client update.
   */
  private void confirm() throws InterruptedException {
    if (confirms.isEmpty()) {
      return;
    }
    EthereumAddress inbox = confirms.get().inbox();
    try {
      Duration usual = intervalFor(new MessageQueue(l1, inbox));
      interval = confirms.get().maxInterval().filter(it -> it.compareTo(usual) < 0).orElse(usual);
      Optional<Bytes> call = confirms.get().next(l1);
      if (call.isPresent()) {
        quietRounds = -WATCHED_ROUNDS;
        readHeight(); // The call may be for a state that another writer has just posted.
        if (standby.leaves(WriterStandby.Duty.CONFIRM, 0, false)) {
          confirming.end();
          return;
        }
        Optional<Json> receipt = sender.post(inbox, call.get(), false);
        if (receipt.isEmpty() || !succeeded("inbox confirmed", receipt.get(), confirming)) {
          return;
        }
      }
      standby.stopWaiting(WriterStandby.Duty.CONFIRM);
      confirming.end();
    } catch (IOException | IllegalArgumentException e) {
      confirming.raise(
          kindOf(e, Kind.CONFIRM),
          "cannot confirm the inbox " + inbox + ": " + FailureText.text(e));
    }
  }

  /**
   * Returns the polling interval: the configured one, but for a bridge at most a quarter of its
   * {@link MessageQueue#window}. A bridge is closed to deposits once its light client's newest
   * state is older than the window.
   */
  private Duration intervalFor(MessageQueue inbox) throws IOException {
    try {
      Duration limit =
          Duration.ofSeconds(Math.max(1, inbox.window().toSeconds() / INTERVALS_PER_WINDOW));
      return limit.compareTo(configured) < 0 && inbox.exit().isPresent() ? limit : configured;
    } catch (Contract.Refused _) {
      return interval; // If the address is wrong, building the confirm call reports it.
    }
  }

  /**
   * Logs a mined transaction, and returns whether it succeeded. Clears {@code alarm} on success,
   * and records the revert in it otherwise.
   */
  private boolean succeeded(String effect, Json receipt, Alarm alarm) throws IOException {
    balanceNanos = Optional.empty();
    hasReceipt = true;
    long used = receipt.field("gasUsed").counter();
    Hash hash = receipt.field("transactionHash").hash();
    if (receipt.field("status").quantity().signum() == 0) {
      LOG.warn(
          "L1 transaction {} reverted and used {} gas. No action is needed if another"
              + " writer was faster; otherwise check that the contract belongs to this network",
          hash,
          used);
      alarm.failure =
          Optional.of(new L1Fault(Kind.REVERTED, "L1 transaction " + hash + " reverted"));
      return false;
    }
    LOG.info("{} in L1 transaction {} for {} gas", effect, hash, used);
    alarm.end();
    return true;
  }

  private static String advice(Kind kind) {
    return switch (kind) {
      case OVER_BUDGET -> "Wait for the budget to recover, or raise the limit";
      case PROVIDER ->
          "The writer tries again; check the provider (" + L1AdviceNames.L1_PROVIDER + ")";
      case CONFIRM ->
          "The writer tries again; check the inbox's address, and that a quorum of members reads L1";
      case PRICE_ABOVE_LIMIT -> "Wait for the price to fall, or raise the limit";
      case POST ->
          "The writer tries again; if this lasts, check the L1 provider and the network's nodes";
      default -> "The writer tries again";
    };
  }

  /**
   * Holds the current fault of either posting or confirming. Logs each new fault once, and logs the
   * recovery.
   */
  private final class Alarm {
    private volatile Optional<L1Fault> failure = Optional.empty();

    void raise(Kind kind, String now) {
      quietRounds = Math.min(quietRounds, 0);
      if (worker.isClosed()) {
        return;
      }
      if (failure.filter(old -> FailureText.isSame(now, old.getMessage())).isEmpty()) {
        LOG.warn("{}. {}", now, advice(kind));
      }
      failure = Optional.of(new L1Fault(kind, now));
    }

    void end() {
      failure.ifPresent(_ -> LOG.info("writing batches has resumed"));
      failure = Optional.empty();
    }
  }

  /** A view of a provider that replaces the tag {@code latest} in each call with a given block. */
  private record AtBlock(Rpc provider, String block) implements Rpc {
    @Override
    public Json call(String method, @Nullable Object... parameters) throws RpcException {
      return provider.call(
          method, Arrays.stream(parameters).map(it -> "latest".equals(it) ? block : it).toArray());
    }

    @Override
    public URI server() {
      return provider.server();
    }
  }

  @Override
  public void close() {
    worker.close();
  }
}
