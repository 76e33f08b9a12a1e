package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.client.ClientException;
import io.hotshot4j.examples.ethereum.JsonRpcClient;
import io.hotshot4j.examples.ethereum.JsonRpcException;
import io.hotshot4j.examples.l2adaptor.Worker;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows what a contract holds in finalized L1 blocks, with one poll in each interval. Providers
 * are asked in rotation and the height never decreases, so one that fails or lags does no harm.
 * They are trusted not to report too much. Thread-safe.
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

  /** Reads one kind of contract. */
  @FunctionalInterface
  public interface Reader {
    /**
     * Passes the height in L1's finalized block to {@code found}, which ignores heights below
     * {@code known}.
     */
    void read(JsonRpcClient provider, long known, LongConsumer found)
        throws IOException, InterruptedException;
  }

  private final List<JsonRpcClient> providers;
  private final Reader reader;
  private final Worker worker;
  private final AtomicLong finalizedUntil = new AtomicLong();
  private volatile String problem = "";
  private int turn;

  /** Starts polling a rollup contract. */
  public static Settlement start(
      List<URI> providers, EthereumAddress contract, Duration interval, Parts parts) {
    return start(providers, interval, new RollupReader(contract, parts));
  }

  /** Starts polling any contract. */
  public static Settlement start(List<URI> providers, Duration interval, Reader reader) {
    Settlement settlement = new Settlement(providers, interval, reader);
    settlement.worker.start();
    return settlement;
  }

  Settlement(List<URI> providers, EthereumAddress contract, Duration interval, Parts parts) {
    this(providers, interval, new RollupReader(contract, parts));
  }

  private Settlement(List<URI> providers, Duration interval, Reader reader) {
    this.providers =
        providers.stream().map(provider -> new JsonRpcClient(provider, TIMEOUT)).toList();
    this.reader = reader;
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
    return finalizedUntil.get();
  }

  /** Returns why the last poll failed with every provider, or an empty string if it did not. */
  public String problem() {
    return problem;
  }

  /** Asks providers until one answers. */
  void poll() throws InterruptedException {
    List<String> failures = new ArrayList<>();
    while (failures.size() < providers.size() && !worker.isClosed()) {
      JsonRpcClient provider = providers.get(turn);
      turn = (turn + 1) % providers.size();
      try {
        reader.read(
            provider,
            finalizedUntil.get(),
            height -> finalizedUntil.accumulateAndGet(height, Math::max));
        problem = "";
        return;
      } catch (IOException | JsonRpcException | ClientException e) {
        failures.add(provider.server() + ": " + Problems.text(e));
      }
    }
    if (!worker.isClosed()) {
      String now = "cannot read the finalized L1 block: " + String.join("; ", failures);
      if (!Problems.isSame(now, problem)) {
        LOG.warn("{}", now);
      }
      problem = now;
    }
  }

  private static final class RollupReader implements Reader {
    private final EthereumAddress address;
    private final Parts parts;

    /** Read again after a failure. */
    private Optional<Boolean> phase1 = Optional.empty();

    RollupReader(EthereumAddress address, Parts parts) {
      this.address = address;
      this.parts = parts;
    }

    @Override
    public void read(JsonRpcClient provider, long known, LongConsumer found)
        throws IOException, InterruptedException {
      Contract rollup = new Contract(provider, address);
      boolean operated = phase1.isPresent() ? phase1.get() : rollup.operator().isPresent();
      phase1 = Optional.empty();
      Cursor cursor = Cursor.read(rollup, operated, "finalized");
      found.accept(cursor.height());
      if (cursor.height() >= known
          && cursor.parts() > 0
          && cursor.parts() >= parts.of(cursor.height())) {
        found.accept(cursor.height() + 1);
      }
      phase1 = Optional.of(operated);
    }
  }

  @Override
  public void close() {
    worker.close();
  }
}
