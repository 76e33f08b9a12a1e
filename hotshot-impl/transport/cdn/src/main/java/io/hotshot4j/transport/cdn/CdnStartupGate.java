package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.LocalNode;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.support.internal.time.LongWaitLogger;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.ForwardingTransport;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.cdn.internal.client.RelayClient.Notice;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/**
 * Logs a node's connection to the CDN server, and decides when the node may start. The node may not
 * use a mesh, or run without the start signal, while the server reports that another process has
 * the same key. Thread-safe.
 */
final class CdnStartupGate implements CdnClientListener {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(CdnStartupGate.class);

  /**
   * The longest wait for the outcome of the first connection attempt. It exceeds the client's
   * timeouts for one attempt, which do not cover a name lookup.
   */
  private static final Duration FIRST_ATTEMPT = Duration.ofSeconds(8);

  /**
   * The additional wait after the first connection attempt, for the start signal or for a server
   * that starts together with the node.
   */
  private static final Duration GRACE = Duration.ofSeconds(2);

  private final LocalNode node;
  private final CdnClientOptions options;
  private final CdnStartup startup;
  private final LongSupplier nanoClock;
  private final long beganNanos;

  /**
   * Completes when the CDN server admits this node, or when a connection attempt has failed and no
   * other process is known to use the node's key.
   */
  final CompletableFuture<Void> cleared = new CompletableFuture<>();

  /** Completes with the start signal, or empty for a start without the server. */
  private final CompletableFuture<Optional<NetworkConfig>> start = new CompletableFuture<>();

  /**
   * Completes when the CDN server's start signal arrives, or fails if the server rejects the node.
   * Used only if the node has started without the server.
   */
  private final CompletableFuture<Void> answered = new CompletableFuture<>();

  // Guarded by this.
  private boolean keyInUse;

  /** Whether the node may sign although the server has not admitted it. */
  private boolean isIndependent;

  CdnStartupGate(
      LocalNode node, CdnClientOptions options, CdnStartup startup, LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.beganNanos = nanoClock.getAsLong();
    this.node = node;
    this.options = options;
    this.startup = startup;
    this.keyInUse = node.wasDisplaced();
  }

  /** Waits until the node may start, and returns its transport. */
  Transport open(CompletionStage<NetworkConfig> signal, Transport relay)
      throws ExecutionException, InterruptedException {
    // With direct peer connections (a mesh), the start signal is not enough: also wait for the
    // server's check that no other process uses this key. A server may let a non-member start
    // before it reports such a duplicate.
    (startup.hasMesh() ? signal.thenCompose(network -> cleared.thenApply(_ -> network)) : signal)
        .thenAccept(network -> start.complete(Optional.of(network)))
        .whenComplete(
            (_, failure) -> Optional.ofNullable(failure).ifPresent(start::completeExceptionally));
    Optional<Timing> stored = node.storedTiming();
    // A new node always waits: the server starts a new network only when all members are there.
    boolean hasRun = options.hasRun() && options.genesis().isPresent();
    if (hasRun) {
      // Wait for the first attempt, so that a server that answers within the client's timeouts can
      // reject the node before it signs.
      awaitAtMost(CompletableFuture.anyOf(cleared, start), FIRST_ATTEMPT);
      awaitAtMost(start, GRACE);
      stopWaiting();
    }
    Optional<NetworkConfig> network = start.get();
    network.map(NetworkConfig::timing).or(() -> stored).ifPresent(node::suggestTiming);
    if (network.isEmpty()) {
      LOG.get()
          .info(
              "starting without the CDN server at {}, with the {} timing",
              options.address(),
              stored.isPresent() ? "stored" : "default");
      // If the server's start signal arrives later, have the node store its timing parameters for
      // the next start. Use a new thread, not the client's, because the node writes a file.
      signal.thenAcceptAsync(
          late -> node.suggestTiming(late.timing()),
          Thread.ofPlatform().name("hotshot-cdn-signal")::start);
    }
    if (startup.hasMesh() || network.isEmpty()) {
      awaitIndependence();
    }
    Genesis genesis = network.map(NetworkConfig::genesis).or(options::genesis).orElseThrow();
    Transport opened = startup.open(genesis, relay);
    boolean knowsPeers = startup.hasMesh() && (stored.isPresent() || startup.knowsPeers());
    return network.isPresent() || knowsPeers ? opened : startingAfter(signal, opened);
  }

  /**
   * Wraps a transport so that its start completes only after the server's start signal. A node that
   * knows no peers receives nothing without the server. It must not conclude from that silence that
   * no peer is ahead of it. That matters for a member that is a quorum by itself, and for one that
   * the operator forces to rejoin; both wait for the transport's start.
   */
  private Transport startingAfter(CompletionStage<?> signal, Transport transport) {
    signal.whenComplete((_, failure) -> {
      if (failure == null) {
        answered.complete(null);
      } else {
        answered.completeExceptionally(failure);
      }
    });
    return new ForwardingTransport(transport) {
      @Override
      public CompletionStage<Void> start(Set<Topic> topics, InboundHandler handler) {
        CompletionStage<Void> started = super.start(topics, handler);
        // Wait for both stages, but fail as soon as either fails, even if the other is still
        // pending.
        return CompletableFuture.anyOf(started.toCompletableFuture(), answered)
            .thenCompose(_ -> answered)
            .thenCompose(_ -> started);
      }
    };
  }

  private static void awaitAtMost(Future<?> event, Duration time)
      throws ExecutionException, InterruptedException {
    try {
      event.get(time.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException _) {
      // Ignore the timeout: the node's startup continues without the awaited event.
    }
  }

  private synchronized void stopWaiting() {
    if (!keyInUse) {
      start.complete(Optional.empty());
    }
  }

  private synchronized void awaitIndependence() throws InterruptedException {
    while (!tryIndependence()) {
      wait();
    }
  }

  /**
   * Allows the node to sign without the server's admission from now on, unless another process has
   * its key. Returns whether it is allowed.
   */
  synchronized boolean tryIndependence() {
    isIndependent = !keyInUse;
    return isIndependent;
  }

  @Override
  public synchronized void onConnected(CdnAddress address) {
    LOG.get().info("connected to the CDN server at {}", address);
    startup.onConnected(address);
    keyInUse = false;
    notifyAll();
    cleared.complete(null);
  }

  @Override
  public void onDisconnected(String reason) {
    LOG.get()
        .warn(
            "lost the CDN server at {}: {}. The node reconnects; check the server if that takes"
                + " more than a few seconds",
            options.address(),
            reason);
    startup.onDisconnected(reason);
  }

  @Override
  public void onProgress(int connected, int expected) {
    LOG.get().info("{}/{} nodes connected", connected, expected);
    startup.onProgress(connected, expected);
  }

  static String describe(Notice cause, String reason) {
    return cause == Notice.REFUSED ? "refused: " + reason : reason;
  }

  synchronized void onNotice(Notice cause, String reason) {
    String text = describe(cause, reason);
    boolean isDown = cause == Notice.UNREACHABLE;
    if (isDown && nanoClock.getAsLong() - beganNanos < LongWaitLogger.AT_START.toNanos()) {
      // Log without a warning during startup, because the server may start after the node. If it
      // stays unreachable, the client reports that again later.
      LOG.get().info("waiting for the CDN server at {}: {}", options.address(), text);
    } else if (cause == Notice.NOT_ADMITTED) {
      LOG.get().warn("CDN server at {}: {}. The node keeps trying", options.address(), text);
    } else {
      LOG.get()
          .warn(
              "CDN server at {}: {}. If this lasts, check the server's address and release, and"
                  + " this node's chain ID, genesis and key",
              options.address(),
              text);
    }
    startup.onNotice(text);
    if (cause == Notice.REFUSED) {
      refuse(reason);
      return;
    }
    if (cause == Notice.REFUSED_LATE && !node.isRunning()) {
      answered.completeExceptionally(new CdnRefusedException(reason));
    }
    keyInUse |= cause == Notice.KEY_IN_USE;
    if (isIndependent && cause == Notice.KEY_IN_USE) {
      node.displace("waiting for the CDN server at " + options.address() + ": " + text);
    } else if (!keyInUse) {
      cleared.complete(null);
    }
  }

  private void refuse(String reason) {
    CdnRefusedException refusal = new CdnRefusedException(reason);
    if (isIndependent || !start.completeExceptionally(refusal)) {
      node.fail(refusal);
    }
  }
}
