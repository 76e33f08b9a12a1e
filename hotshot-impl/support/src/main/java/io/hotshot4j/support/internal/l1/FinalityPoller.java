package io.hotshot4j.support.internal.l1;

import io.hotshot4j.support.internal.http.Http;
import io.hotshot4j.support.internal.http.JsonRpc;
import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.http.RpcException;
import io.hotshot4j.support.internal.text.Problems;
import io.hotshot4j.support.internal.thread.Worker;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows what a contract holds in finalized L1 blocks, with one poll in each interval. Providers
 * are asked in rotation and the height never decreases, so one that fails or lags does no harm.
 * They are trusted not to report too much. Thread-safe.
 */
public final class FinalityPoller implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FinalityPoller.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Reads one kind of contract. */
  @FunctionalInterface
  public interface Reader {
    /**
     * Passes the height in L1's finalized block to {@code found}, which ignores heights below
     * {@code known}.
     */
    void read(Rpc provider, long known, LongConsumer found)
        throws IOException, InterruptedException;
  }

  private final Http http = new Http("hotshot-l1-finality-http", JsonRpc.MAX_RESPONSE_BYTES);
  private final List<JsonRpc> providers;
  private final Reader reader;
  private final Worker worker;
  private final AtomicLong finalizedUntil = new AtomicLong();
  private volatile String problem = "";
  private int turn;

  /** Creates a poller, which must be closed even if it is not started. */
  public FinalityPoller(List<URI> providers, Duration interval, Reader reader) {
    this.providers =
        providers.stream().map(provider -> new JsonRpc(http, provider, TIMEOUT)).toList();
    this.reader = reader;
    this.worker =
        new Worker(
            "hotshot-l1-finality",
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

  /** Starts the thread, and returns this poller. */
  public FinalityPoller start() {
    worker.start();
    return this;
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
  public void poll() throws InterruptedException {
    List<String> failures = new ArrayList<>();
    while (failures.size() < providers.size() && !worker.isClosed()) {
      Rpc provider = providers.get(turn);
      turn = (turn + 1) % providers.size();
      try {
        reader.read(
            provider,
            finalizedUntil.get(),
            height -> finalizedUntil.accumulateAndGet(height, Math::max));
        problem = "";
        return;
      } catch (IOException e) {
        failures.add((e instanceof RpcException ? "" : provider + ": ") + Problems.text(e));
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

  @Override
  public void close() {
    worker.close();
    http.close();
  }
}
