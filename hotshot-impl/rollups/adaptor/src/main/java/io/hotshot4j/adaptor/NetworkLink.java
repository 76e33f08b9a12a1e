package io.hotshot4j.adaptor;

import io.hotshot4j.adaptor.internal.AdaptorClients;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.ethereum.internal.l1.L1AdviceNames;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects an adaptor to HotShot on its own thread, as soon as a node is up. Thread-safe. */
final class NetworkLink implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NetworkLink.class);

  private final Supplier<HotShotClient> connect;

  /**
   * Completes after the first attempt to connect to HotShot: with the failure if that indicates a
   * configuration error, and otherwise empty.
   */
  private final CompletableFuture<Optional<RuntimeException>> firstAttempt =
      new CompletableFuture<>();

  private volatile Optional<HotShotClient> client = Optional.empty();
  private volatile String problem = "waiting for HotShot: no node has responded yet";
  private volatile Scheduler.Task task = () -> {};
  private volatile boolean closed;

  NetworkLink(Supplier<HotShotClient> connect) {
    this.connect = connect;
  }

  /** Starts to connect. {@code onConnected} runs once, and not after {@link #close}. */
  void start(Consumer<HotShotClient> onConnected) {
    task = Scheduler.SYSTEM.start("rollup-connect", () -> run(onConnected));
  }

  private void run(Consumer<HotShotClient> onConnected) {
    try {
      while (!closed && !attempt(onConnected)) {
        Scheduler.SYSTEM.sleep(AdaptorClients.RETRY);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean attempt(Consumer<HotShotClient> onConnected) {
    try {
      client = Optional.of(connect.get());
      onConnected.accept(client.orElseThrow());
      problem = "";
      if (!firstAttempt.complete(Optional.empty())) {
        LOG.info("connected to HotShot");
      }
    } catch (RuntimeException e) {
      // Failure policy: the status shows the reason, and other nodes may come up later.
      boolean isOutage = AdaptorClients.isOutage(e);
      String reason =
          (isOutage ? "waiting for" : "cannot use") + " HotShot: " + FailureText.text(e);
      if (!closed && !reason.equals(problem)) {
        LOG.warn(
            "not ready: {}. If the sequencers are running, check {}",
            reason,
            L1AdviceNames.NODE_URLS);
      }
      problem = reason;
      firstAttempt.complete(isOutage ? Optional.empty() : Optional.of(e));
    }
    return client.isPresent();
  }

  /**
   * Waits up to {@code limit} for the first attempt to connect to HotShot, and throws if it fails
   * with a configuration error, such as a wrong genesis hash.
   */
  void requireRightSettings(Duration limit) throws IOException {
    Optional<RuntimeException> failure;
    try {
      failure = firstAttempt.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException | ExecutionException _) {
      return;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while connecting to HotShot", e);
    }
    if (failure.orElse(null) instanceof ClientException e) {
      throw new IOException(e.getMessage(), e);
    }
    if (failure.isPresent()) {
      throw failure.get();
    }
  }

  /** Returns the HotShot client, or empty until a node has supplied the network's genesis. */
  Optional<HotShotClient> client() {
    return client;
  }

  /** Returns why the adaptor is not connected, or an empty string. */
  String problem() {
    return problem;
  }

  /** Stops connecting. The client stays open. */
  @Override
  public void close() {
    closed = true;
    task.stop();
  }
}
