package io.hotshot4j.support.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.http.RpcException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.Problems;
import io.hotshot4j.support.internal.thread.Worker;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes batches to a rollup contract, or states to a light client, periodically. Each round reads
 * the contract's state, builds the next batch, simulates the call and sends it. Rounds rotate
 * through the providers, so a stale or dishonest provider costs one round or the gas of a reverted
 * transaction.
 */
public final class BatchWriter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BatchWriter.class);
  private static final Duration FIRST_RETRY = Duration.ofSeconds(1);

  private final L1Client l1;
  private final Contract contract;
  private final Duration interval;
  private final Sender sender;
  private final Destination destination;
  private final Worker worker;
  private final AtomicLong batches = new AtomicLong();
  private final AtomicLong stateUpdates = new AtomicLong();
  private volatile long writtenUntil;
  private final Alarm posting = new Alarm();
  private final Alarm confirming = new Alarm();
  private volatile Optional<ConfirmCalls> confirms = Optional.empty();
  private boolean simulationFailed;
  private boolean hasLoggedAccount;
  private Duration retry = FIRST_RETRY;

  /** Creates a writer, which must be closed before its client. */
  public BatchWriter(
      L1Client l1,
      EthereumAddress contract,
      Duration interval,
      Sender sender,
      Destination destination) {
    this.l1 = l1;
    this.contract = new Contract(l1, contract);
    this.interval = interval;
    this.sender = sender;
    this.destination = destination;
    worker = new Worker(l1.scheduler(), "hotshot-l1-writer", this::round, this::failed);
  }

  /** Creates a writer with a client of its own. */
  public BatchWriter(WriterSettings settings, Payer payer, Destination destination) {
    this(L1Client.open(settings.providers()), settings, payer, destination);
  }

  private BatchWriter(L1Client l1, WriterSettings how, Payer payer, Destination destination) {
    this(
        l1,
        how.contract(),
        how.interval(),
        Sender.writer(l1, payer, how.patience(), how.maxGasPrice(), how.gasPerDay()),
        destination);
  }

  /** Makes this writer confirm an inbox after each round in which L1 answers, and returns it. */
  public BatchWriter confirming(ConfirmCalls confirmations) {
    confirms = Optional.of(confirmations);
    return this;
  }

  /** Starts the thread, and returns this writer. */
  public BatchWriter start() {

    worker.start();
    return this;
  }

  /** Returns why the writer cannot write, or an empty string if it can. */
  public String problem() {
    return posting.problem.isEmpty() ? confirming.problem : posting.problem;
  }

  /** Returns the number of batches that this writer has seen mined since it started. */
  public long batches() {
    return batches.get();
  }

  /** Returns the number of light client updates without a batch since the writer started. */
  public long stateUpdates() {
    return stateUpdates.get();
  }

  /** Returns the gas of the last 24 hours, which counts against the daily limit. */
  public long gasUsedToday() {
    return sender.gasUsedToday();
  }

  /** Returns the HotShot height of the contract's cursor as last read; 0 if unknown. */
  public long writtenUntil() {
    return writtenUntil;
  }

  /** Runs one round and returns the delay before the next. */
  public Duration round() throws InterruptedException {
    try {
      if (!hasLoggedAccount) {
        LOG.info("writing batches to {} from account {}", contract.address(), sender.address());
        hasLoggedAccount = true;
      }
      Duration delay = post();
      retry = FIRST_RETRY;
      confirm();
      return delay;
    } catch (IOException | IllegalArgumentException e) {
      boolean isPaused =
          e instanceof SendException own && own.kind() == SendException.Kind.OVER_BUDGET;
      posting.raise((isPaused ? "batches paused: " : "no batch was written: ") + Problems.text(e));
      if (!(e instanceof RpcException)) {
        confirm(); // An earlier state may be enough, if members have stopped signing.
      }
      Duration delay = isPaused ? interval : retry;
      if (retry.multipliedBy(2).compareTo(interval) <= 0) {
        retry = retry.multipliedBy(2);
      }
      return delay;
    }
  }

  /** Handles an unexpected exception: a bug, or a response that nothing has anticipated. */
  private Duration failed(RuntimeException defect) {
    LOG.error("writing a batch failed", defect);
    posting.raise("no batch was written: " + Problems.text(defect));
    return Duration.ofSeconds(10);
  }

  private Duration post() throws IOException, InterruptedException {
    writtenUntil = destination.writtenUntil(contract);
    Optional<Batches.Batch> next = destination.next(contract);
    if (next.isEmpty()) {
      simulationFailed = false;
      posting.end();
      return interval;
    }
    Batches.Batch batch = next.get();
    boolean isState = batch.lightClient().isPresent();
    // Routine calls leave gas for confirms and the ends of epochs, which count as full.
    boolean canWait = confirms.isPresent() && !batch.isFull();
    Optional<Json> receipt;
    try {
      receipt = sender.post(batch.lightClient().orElse(contract.address()), batch.call(), canWait);
      simulationFailed = false;
    } catch (SendException e) {
      if (e.kind() != SendException.Kind.REVERTED) {
        throw e;
      }
      if (simulationFailed) {
        throw new IOException(l1.server() + " cannot simulate the call: " + e.getMessage(), e);
      }
      // Another writer may have been faster, which the contract will show in the next round.
      simulationFailed = true;
      return Duration.ZERO;
    }
    boolean succeeded =
        receipt.isPresent()
            && succeeded(isState ? "light client updated" : "batch written", receipt.get());
    if (succeeded) {
      (isState ? stateUpdates : batches).incrementAndGet();
      posting.end();
    }
    writtenUntil = destination.writtenUntil(contract);
    return receipt.isEmpty() ? FIRST_RETRY : succeeded && batch.isFull() ? Duration.ZERO : interval;
  }

  /** Its failures delay no batch or state. */
  private void confirm() throws InterruptedException {
    if (confirms.isEmpty()) {
      return;
    }
    EthereumAddress inbox = confirms.get().inbox();
    try {
      Optional<Bytes> call = confirms.get().next(l1);
      if (call.isPresent()) {
        Optional<Json> receipt = sender.post(inbox, call.get(), false);
        if (receipt.isPresent() && !succeeded("inbox confirmed", receipt.get())) {
          throw new IOException("the L1 transaction reverted");
        }
      }
      confirming.end();
    } catch (IOException | IllegalArgumentException e) {
      confirming.raise("cannot confirm the inbox " + inbox + ": " + Problems.text(e));
    }
  }

  /** Logs a mined call. */
  private boolean succeeded(String effect, Json receipt) throws IOException {
    long used = receipt.field("gasUsed").counter();
    Hash hash = receipt.field("transactionHash").hash();
    if (receipt.field("status").quantity().signum() == 0) {
      LOG.warn("L1 transaction {} reverted and used {} gas", hash, used);
      return false;
    }
    LOG.info("{} in L1 transaction {} for {} gas", effect, hash, used);
    return true;
  }

  /** Logs each new problem once, and its end. */
  private final class Alarm {
    private volatile String problem = "";

    void raise(String now) {
      if (worker.isClosed()) {
        return;
      }
      if (!Problems.isSame(now, problem)) {
        LOG.warn("{}", now);
      }
      problem = now;
    }

    void end() {
      if (!problem.isEmpty()) {
        LOG.info("writing batches has resumed");
      }
      problem = "";
    }
  }

  @Override
  public void close() {
    worker.close();
  }
}
