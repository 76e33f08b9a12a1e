package io.hotshot4j.examples.l2adaptor.writer;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.examples.ethereum.EthereumAddress;
import io.hotshot4j.examples.ethereum.EthereumKey;
import io.hotshot4j.examples.ethereum.JsonRpcClient;
import io.hotshot4j.examples.ethereum.JsonRpcException;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.Worker;
import io.hotshot4j.examples.l2adaptor.chain.RollupId;
import io.hotshot4j.examples.l2adaptor.feed.Progress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes batches to the rollup contract periodically. Each round reads the contract's state, builds
 * the next batch, simulates the call and sends it. Rounds rotate through the providers, so a stale
 * or dishonest provider costs one round or the gas of a reverted transaction.
 */
public final class BatchWriter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BatchWriter.class);

  private final WriterSettings settings;
  private final List<JsonRpcClient> providers;
  private final Account account;
  private final GasBudget budget;
  private final HotShotClient hotshot;
  private final long namespace;
  private final Rules rules;
  private final Supplier<StateSignatures> signatures;
  private final Worker worker = new Worker("batch-writer", this::round, this::failed);
  private volatile String problem = "";
  private Optional<Batches> batches = Optional.empty();
  private int round;

  /** Begins at once. */
  public static BatchWriter start(
      WriterSettings settings,
      EthereumKey key,
      HotShotClient hotshot,
      RollupId id,
      Rules rules,
      Progress progress,
      Supplier<StateSignatures> signatures) {
    BatchWriter writer = new BatchWriter(settings, key, hotshot, id.namespace(), rules, signatures);
    LOG.info("writing batches to {} from account {}", settings.rollup(), writer.account.address());
    writer.worker.start();
    return writer;
  }

  private BatchWriter(
      WriterSettings settings,
      EthereumKey key,
      HotShotClient hotshot,
      long namespace,
      Rules rules,
      Supplier<StateSignatures> signatures) {
    this.settings = settings;
    this.providers =
        settings.providers().stream()
            .map(provider -> new JsonRpcClient(provider, settings.patience()))
            .toList();
    this.account = new Account(key, settings.patience(), settings.maxGasPrice());
    this.budget = new GasBudget(settings.gasPerDay(), System::nanoTime);
    this.hotshot = hotshot;
    this.namespace = namespace;
    this.rules = rules;
    this.signatures = signatures;
  }

  /** What keeps it from writing; empty if nothing does. */
  public String problem() {
    return problem;
  }

  private Duration round() throws InterruptedException {
    JsonRpcClient provider = providers.get(round++ % providers.size());
    Contract rollup = new Contract(provider, settings.rollup());
    try {
      Batches source = batches.isPresent() ? batches.get() : batches(rollup);
      batches = Optional.of(source);
      return step(source, rollup) ? Duration.ZERO : settings.interval();
    } catch (IOException | JsonRpcException | ClientException | IllegalArgumentException e) {
      report("no batch was written: " + e.getMessage());
      return Duration.ofSeconds(1);
    }
  }

  /** A defect of ours, or of what a provider says. */
  private Duration failed(RuntimeException defect) {
    LOG.error("writing a batch failed", defect);
    report("no batch was written: " + defect);
    return Duration.ofSeconds(10);
  }

  private Batches batches(Contract rollup) throws IOException {
    EthereumAddress operator = Contract.addressAt(rollup.read("operator()", 1), 0);
    if (operator.equals(EthereumAddress.ZERO)) {
      return new StateBatches(hotshot, namespace, signatures.get());
    }
    if (!operator.equals(account.address())) {
      throw new IOException(
          "the contract's operator is " + operator + ", not " + account.address());
    }
    return new TransactionBatches(hotshot, namespace, rules);
  }

  /** Writes what there is; says whether more waits than could be written at once. */
  private boolean step(Batches source, Contract rollup) throws IOException, InterruptedException {
    Optional<Batches.Batch> batch = source.next(rollup);
    if (batch.isEmpty()) {
      report("");
      return false;
    }
    Bytes call = batch.get().call();
    Optional<EthereumAddress> to = Optional.of(settings.rollup());
    long gas = account.estimate(rollup.provider(), to, call);
    if (!budget.allows(gas)) {
      report(
          "batches paused: the daily limit of "
              + budget.limit()
              + " gas is reached (--gas-per-day)");
      return false;
    }
    // Counted before it is sent: it may be paid for though no receipt comes.
    budget.spend(gas);
    JsonNode receipt = account.send(rollup.provider(), to, call, gas);
    long used = Account.number(receipt.path("gasUsed")).longValue();
    budget.spend(used - gas);
    String hash = receipt.path("transactionHash").asText();
    if (receipt.path("status").asText().equals("0x1")) {
      LOG.info("batch written in L1 transaction {} for {} gas", hash, used);
      report("");
    } else {
      LOG.warn("L1 transaction {} reverted and used {} gas", hash, used);
    }
    return batch.get().isFull();
  }

  /** Each new problem once, and that it is over. */
  private void report(String now) {
    if (!now.equals(problem)) {
      if (now.isEmpty()) {
        LOG.info("writing batches has resumed");
      } else {
        LOG.warn("{}", now);
      }
      problem = now;
    }
  }

  @Override
  public void close() {
    worker.close();
  }
}
