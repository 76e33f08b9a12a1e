package io.hotshot4j.support.internal.l1;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.http.Http;
import io.hotshot4j.support.internal.http.JsonRpc;
import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.http.RpcErrorException;
import io.hotshot4j.support.internal.http.RpcException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.Problems;
import io.hotshot4j.support.internal.thread.Worker;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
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

  private final Http http = new Http("hotshot-l1-writer-http", JsonRpc.MAX_RESPONSE_BYTES);
  private final WriterSettings settings;
  private final List<JsonRpc> providers;
  private final Account account;
  private final Destination destination;
  private final Worker worker = new Worker("hotshot-l1-writer", this::round, this::failed);
  private final AtomicLong batches = new AtomicLong();
  private final AtomicLong stateUpdates = new AtomicLong();
  private volatile long writtenUntil;
  private volatile String problem = "";
  private volatile Optional<Confirmer> confirmer = Optional.empty();
  private boolean simulationFailed;
  private Duration retry = FIRST_RETRY;
  private int turn;

  /** Creates a writer, which must be closed even if it is not started. */
  public BatchWriter(WriterSettings settings, Account account, Destination destination) {
    this.settings = settings;
    this.providers =
        settings.providers().stream()
            .map(provider -> new JsonRpc(http, provider, settings.patience()))
            .toList();
    this.account = account;
    this.destination = destination;
  }

  /** Makes this writer confirm an inbox after each round in which L1 answers, and returns it. */
  public BatchWriter confirming(ConfirmCalls confirmations) {
    confirmer = Optional.of(new Confirmer(confirmations, account));
    return this;
  }

  /** Starts the thread, and returns this writer. */
  public BatchWriter start() {
    LOG.info("writing batches to {} from account {}", settings.contract(), account.address());
    worker.start();
    return this;
  }

  /** Returns why the writer cannot write, or an empty string if it can. */
  public String problem() {
    return problem.isEmpty() ? confirmer.map(Confirmer::problem).orElse("") : problem;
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
    return account.gasUsedToday();
  }

  /** Returns the HotShot height of the contract's cursor as last read; 0 if unknown. */
  public long writtenUntil() {
    return writtenUntil;
  }

  /** Runs one round and returns the delay before the next. */
  public Duration round() throws InterruptedException {
    Rpc provider = providers.get(turn);
    turn = (turn + 1) % providers.size();
    try {
      Duration delay = step(new Contract(provider, settings.contract()));
      retry = FIRST_RETRY;
      confirm(provider);
      return delay;
    } catch (Account.OverBudgetException e) {
      report("batches paused: " + e.getMessage());
      confirm(provider);
      return settings.interval();
    } catch (IOException | IllegalArgumentException e) {
      report("no batch was written: " + Problems.text(e));
      if (!(e instanceof RpcException)) {
        confirm(provider); // An earlier state may be enough, if members have stopped signing.
      }
      Duration delay = retry;
      if (turn == 0 && retry.multipliedBy(2).compareTo(settings.interval()) <= 0) {
        retry = retry.multipliedBy(2); // Every provider has had its turn.
      }
      return delay;
    }
  }

  private void confirm(Rpc provider) throws InterruptedException {
    if (confirmer.isPresent()) {
      confirmer.get().round(provider);
    }
  }

  /** Handles an unexpected exception: a bug, or a response that nothing has anticipated. */
  private Duration failed(RuntimeException defect) {
    LOG.error("writing a batch failed", defect);
    report("no batch was written: " + defect);
    return Duration.ofSeconds(10);
  }

  private Duration step(Contract contract) throws IOException, InterruptedException {
    writtenUntil = destination.writtenUntil(contract);
    Optional<Batches.Batch> next = destination.next(contract);
    if (next.isEmpty()) {
      simulationFailed = false;
      report("");
      return settings.interval();
    }
    Batches.Batch batch = next.get();
    Optional<EthereumAddress> to = Optional.of(batch.lightClient().orElse(settings.contract()));
    long gas;
    try {
      gas = account.estimate(contract.provider(), to, batch.call(), BigInteger.ZERO);
      simulationFailed = false;
    } catch (RpcErrorException e) {
      if (simulationFailed) {
        throw new IOException(
            contract.provider().server() + " cannot simulate the call: " + Json.excerpt(e.reason()),
            e);
      }
      // Another writer may have been faster, which the contract will show in the next round.
      simulationFailed = true;
      return Duration.ZERO;
    }
    // Routine calls leave gas for confirms and the ends of epochs, which count as full.
    boolean canWait = confirmer.isPresent() && !batch.isFull();
    boolean succeeded =
        count(
            batch,
            account.send(contract.provider(), to, batch.call(), BigInteger.ZERO, gas, canWait));
    writtenUntil = destination.writtenUntil(contract);
    return succeeded && batch.isFull() ? Duration.ZERO : settings.interval();
  }

  /** Logs and counts a mined call, and returns whether it succeeded. */
  private boolean count(Batches.Batch batch, Json receipt) throws IOException {
    long used = receipt.field("gasUsed").quantity().longValue();
    Hash hash = receipt.field("transactionHash").hash();
    if (receipt.field("status").quantity().signum() == 0) {
      LOG.warn("L1 transaction {} reverted and used {} gas", hash, used);
      return false;
    }
    if (batch.lightClient().isPresent()) {
      stateUpdates.incrementAndGet();
      LOG.info("light client updated in L1 transaction {} for {} gas", hash, used);
    } else {
      batches.incrementAndGet();
      LOG.info("batch written in L1 transaction {} for {} gas", hash, used);
    }
    report("");
    return true;
  }

  /** Logs each new problem once, and its end. */
  private void report(String now) {
    if (worker.isClosed()) {
      return;
    }
    if (now.isEmpty() && !problem.isEmpty()) {
      LOG.info("writing batches has resumed");
    } else if (!Problems.isSame(now, problem)) {
      LOG.warn("{}", now);
    }
    problem = now;
  }

  @Override
  public void close() {
    worker.close();
    http.close();
  }
}
