package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.lane.Loop;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.FutureFailures;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.ReportingTransport;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Starts the transport and waits until it has started, which may require connecting to a server.
 * Runs on the thread that starts the node.
 */
final class TransportStart {
  /**
   * How long {@link #awaitBriefly} waits for the transport. It is long enough for a server to
   * refuse the node, so that wrong credentials fail the start.
   */
  private static final long GRACE_NANOS = 2_000_000_000L;

  private static final String WAITING = "waiting for the transport to connect";
  private static final String FAILED = "The transport did not start";

  private final NodeContext node;
  private final CompletableFuture<Void> started = new CompletableFuture<>();

  // Guarded by this.
  private Optional<String> problem = Optional.empty();
  private boolean isWaiting;

  TransportStart(NodeContext node) {
    this.node = node;
  }

  /** Starts the transport without waiting. Called once. */
  void begin(Set<Topic> topics, InboundHandler handler) {
    Transport transport = node.components().transport();
    if (transport instanceof ReportingTransport reporting) {
      reporting.reportTo(this::onProblem);
    }
    transport
        .start(topics, handler)
        .whenComplete((_, failure) -> {
          if (failure == null) {
            started.complete(null);
          } else {
            started.completeExceptionally(FutureFailures.cause(failure));
          }
        });
  }

  /** Waits until the transport has started, however long that takes. */
  void await() {
    await(started);
  }

  /** Waits only briefly. If the transport fails to start after that, the node fails. */
  void awaitBriefly() {
    if (started.isDone()) {
      await(started);
      return;
    }
    CompletableFuture<Void> over = new CompletableFuture<>();
    long deadline = node.nanoTime() + GRACE_NANOS;
    Loop timer =
        node.scheduling().backgroundLoop("transport-start", () -> turn(deadline, over), node::fail);
    timer.start();
    try {
      await(CompletableFuture.anyOf(started, over));
    } finally {
      timer.close();
    }
    if (!started.isDone()) {
      node.reporter().info("starting before the transport has connected; it keeps trying");
    }
    var _ = started.exceptionally(this::fail);
  }

  private long turn(long deadline, CompletableFuture<Void> over) {
    long left = deadline - node.nanoTime();
    if (left > 0) {
      return left;
    }
    over.complete(null);
    return Turn.IDLE;
  }

  private @Nullable Void fail(Throwable cause) {
    node.fail(new HotShotException(FAILED + ": " + FailureText.describe(cause), cause));
    return null;
  }

  private void await(CompletableFuture<?> step) {
    if (!step.isDone()) {
      node.reporter().info(WAITING);
      setWaiting(true);
    }
    try {
      node.await(step, FAILED);
    } finally {
      setWaiting(false);
    }
  }

  /**
   * Records and reports the transport's current connection problem, or that there is none.
   * Thread-safe.
   */
  private void onProblem(Optional<String> now) {
    node.net().connection().onProblem(now);
    synchronized (this) {
      problem = now;
      report();
    }
  }

  private synchronized void setWaiting(boolean waits) {
    isWaiting = waits;
    report();
  }

  private void report() {
    if (isWaiting) {
      node.lifecycle().waitFor(WAITING + problem.map(why -> ": " + why).orElse(""));
    }
  }
}
