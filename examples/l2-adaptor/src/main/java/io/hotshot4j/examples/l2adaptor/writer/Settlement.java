package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.client.ClientException;
import io.hotshot4j.examples.ethereum.EthereumAddress;
import io.hotshot4j.examples.ethereum.JsonRpcClient;
import io.hotshot4j.examples.ethereum.JsonRpcException;
import io.hotshot4j.examples.l2adaptor.Worker;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows what the rollup contract holds in finalized L1 blocks, with one {@code eth_call} in each
 * interval. Providers are asked in rotation and the height never decreases, so one that fails or
 * lags does no harm. They are trusted not to report too much. Thread-safe.
 */
public final class Settlement implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Settlement.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The contract of phase 1 does not record whether a block's last part has arrived. */
  @FunctionalInterface
  public interface Parts {
    /** Returns the number of parts in which phase 1 writes the HotShot block at this height. */
    int of(long height) throws IOException, InterruptedException;
  }

  private final List<Contract> contracts;
  private final Parts parts;
  private final Worker worker;
  private volatile long finalizedUntil;
  private volatile String problem = "";
  private Optional<Boolean> operated = Optional.empty();
  private int turn;

  /** Starts polling. */
  public static Settlement start(
      List<URI> providers, EthereumAddress contract, Duration interval, Parts parts) {
    Settlement settlement = new Settlement(providers, contract, interval, parts);
    settlement.worker.start();
    return settlement;
  }

  Settlement(List<URI> providers, EthereumAddress contract, Duration interval, Parts parts) {
    this.contracts =
        providers.stream()
            .map(provider -> new Contract(new JsonRpcClient(provider, TIMEOUT), contract))
            .toList();
    this.parts = parts;
    this.worker =
        new Worker(
            "l1-settlement",
            () -> {
              poll();
              return interval;
            },
            defect -> {
              LOG.error("reading L1 finality failed", defect);
              problem = "reading L1 finality failed: " + defect;
              return interval;
            });
  }

  /** Returns the HotShot height below which everything is in a finalized L1 block; 0 if unknown. */
  public long finalizedUntil() {
    return finalizedUntil;
  }

  /** Returns why the last poll failed with every provider, or an empty string if it did not. */
  public String problem() {
    return problem;
  }

  /** Asks providers until one answers. */
  void poll() throws InterruptedException {
    List<String> failures = new ArrayList<>();
    while (failures.size() < contracts.size() && !worker.isClosed()) {
      Contract rollup = contracts.get(turn);
      turn = (turn + 1) % contracts.size();
      try {
        read(rollup);
        problem = "";
        return;
      } catch (IOException | JsonRpcException | ClientException e) {
        operated = Optional.empty();
        failures.add(rollup.provider().server() + ": " + Problems.text(e));
      }
    }
    if (!worker.isClosed()) {
      String reasons = String.join("; ", failures);
      if (problem.isEmpty()) {
        LOG.warn("cannot read the finalized L1 block: {}", reasons);
      }
      problem = "cannot read the finalized L1 block: " + reasons;
    }
  }

  private void read(Contract rollup) throws IOException, InterruptedException {
    if (operated.isEmpty()) {
      operated = Optional.of(rollup.operator().isPresent());
    }
    Cursor cursor = Cursor.read(rollup, operated.orElseThrow(), "finalized");
    if (cursor.height() >= finalizedUntil) {
      finalizedUntil = cursor.height();
      if (cursor.parts() > 0 && cursor.parts() >= parts.of(cursor.height())) {
        finalizedUntil = cursor.height() + 1;
      }
    }
  }

  @Override
  public void close() {
    worker.close();
  }
}
