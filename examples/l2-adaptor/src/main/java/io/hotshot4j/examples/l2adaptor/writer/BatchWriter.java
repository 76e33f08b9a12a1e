package io.hotshot4j.examples.l2adaptor.writer;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.examples.ethereum.JsonRpcClient;
import io.hotshot4j.examples.ethereum.JsonRpcException;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.Worker;
import io.hotshot4j.examples.l2adaptor.chain.RollupId;
import io.hotshot4j.examples.l2adaptor.feed.Progress;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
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

  private final WriterSettings settings;
  private final List<JsonRpcClient> providers;
  private final Account account;
  private final Destination destination;
  private final Worker worker = new Worker("batch-writer", this::round, this::failed);
  private final AtomicLong batches = new AtomicLong();
  private final AtomicLong stateUpdates = new AtomicLong();
  private volatile long writtenUntil;
  private volatile String problem = "";
  private boolean simulationFailed;
  private Duration retry = FIRST_RETRY;
  private int turn;

  /** Starts a writer. The signatures are requested only in phase 2. */
  public static BatchWriter start(
      WriterSettings settings,
      EthereumKey key,
      HotShotClient hotshot,
      RollupId id,
      Rules rules,
      Progress progress,
      TransactionBatches phase1,
      Supplier<StateSignatures> signatures) {
    Batches phase2 =
        new StateBatches(
            hotshot::height,
            hotshot::epochs,
            new Backlog(Backlog.of(hotshot, id.namespace()), id, rules, progress::stage),
            StateSignatures.onDemand(signatures),
            settings.maxStateAge());
    return new BatchWriter(settings, account(settings, key), phase1, phase2).started();
  }

  /**
   * Starts a writer for a light client without a rollup contract. It posts the state at the decided
   * height once in each interval, after the ends of all earlier epochs.
   *
   * @param members API URLs of nodes, which must include a quorum of the current members
   */
  public static BatchWriter startForLightClient(
      WriterSettings settings,
      EthereumKey key,
      EpochHistory epochs,
      LongSupplier decidedHeight,
      List<URI> members) {
    Genesis genesis = epochs.latest().genesis();
    EpochEnds ends =
        new EpochEnds(
            () -> epochs, StateSignatures.onDemand(() -> new StateSignatures(genesis, members)));
    Destination states = new StateUpdates(genesis.hash(), decidedHeight, ends, Thread::sleep);
    return new BatchWriter(settings, account(settings, key), states).started();
  }

  private static Account account(WriterSettings settings, EthereumKey key) {
    return new Account(
        key,
        settings.patience(),
        settings.maxGasPrice(),
        settings.gasPerDay(),
        System::nanoTime,
        Thread::sleep);
  }

  private BatchWriter started() {
    LOG.info("writing batches to {} from account {}", settings.rollup(), account.address());
    worker.start();
    return this;
  }

  BatchWriter(WriterSettings settings, Account account, Batches phase1, Batches phase2) {
    this(settings, account, new RollupPhases(account.address(), phase1, phase2));
  }

  private BatchWriter(WriterSettings settings, Account account, Destination destination) {
    this.settings = settings;
    this.providers =
        settings.providers().stream()
            .map(provider -> new JsonRpcClient(provider, settings.patience()))
            .toList();
    this.account = account;
    this.destination = destination;
  }

  /** Returns why the writer cannot write, or an empty string if it can. */
  public String problem() {
    return problem;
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
  Duration round() throws InterruptedException {
    JsonRpcClient provider = providers.get(turn);
    turn = (turn + 1) % providers.size();
    try {
      Duration delay = step(new Contract(provider, settings.rollup()));
      retry = FIRST_RETRY;
      return delay;
    } catch (Account.OverBudgetException e) {
      report("batches paused: " + e.getMessage());
      return settings.interval();
    } catch (IOException | JsonRpcException | ClientException | IllegalArgumentException e) {
      report("no batch was written: " + Problems.text(e));
      Duration delay = retry;
      if (turn == 0 && retry.multipliedBy(2).compareTo(settings.interval()) <= 0) {
        retry = retry.multipliedBy(2); // Every provider has had its turn.
      }
      return delay;
    }
  }

  /** A defect of ours, or of what a provider says. */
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
    Optional<EthereumAddress> to = Optional.of(batch.lightClient().orElse(settings.rollup()));
    long gas;
    try {
      gas = account.estimate(contract.provider(), to, batch.call());
      simulationFailed = false;
    } catch (JsonRpcException e) {
      if (simulationFailed) {
        throw new IOException(
            contract.provider().server() + " cannot simulate the call: " + Problems.text(e), e);
      }
      // Another writer may have been faster, which the contract will show in the next round.
      simulationFailed = true;
      return Duration.ZERO;
    }
    boolean succeeded = count(batch, account.send(contract.provider(), to, batch.call(), gas));
    writtenUntil = destination.writtenUntil(contract);
    return succeeded && batch.isFull() ? Duration.ZERO : settings.interval();
  }

  /** Logs and counts a mined call, and returns whether it succeeded. */
  private boolean count(Batches.Batch batch, JsonNode receipt) throws IOException {
    long used = Account.number(receipt.path("gasUsed")).longValue();
    Hash hash = Hash.parse(receipt.path("transactionHash").asText());
    if (Account.number(receipt.path("status")).signum() == 0) {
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
  }
}
