package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.Termination;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.support.internal.text.FailureText;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The state of a node, and the components to close when it ends. Any thread. */
public final class Lifecycle {
  private final ReverseOrderCloser closers;
  private final Consumer<String> onStartStep;
  private final CompletableFuture<Void> halted = new CompletableFuture<>();
  private final CompletableFuture<Void> failure = new CompletableFuture<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final CompletableFuture<Termination> termination = new CompletableFuture<>();

  // Written under this.
  private volatile NodeState state = NodeState.STARTING;
  private @Nullable Throwable cause;

  public Lifecycle(Scheduling scheduling) {
    this(scheduling, _ -> {});
  }

  /** Creates a lifecycle that tells the host what the start is waiting for. */
  public Lifecycle(Scheduling scheduling, Consumer<String> onStartStep) {
    this.onStartStep = onStartStep;
    closers = new ReverseOrderCloser(scheduling::await, scheduling::runBounded);
  }

  /** Reports the present step of the start. Does nothing once the start is over. */
  public void waitFor(String step) {
    if (state == NodeState.STARTING) {
      onStartStep.accept(step);
    }
  }

  public ReverseOrderCloser closers() {
    return closers;
  }

  /** Completes when the replica must stop, before anything is closed. */
  public CompletableFuture<Void> halted() {
    return halted;
  }

  /** Fails with the cause when the node fails, and never completes otherwise. */
  public CompletableFuture<Void> failure() {
    return failure;
  }

  public NodeState state() {
    return state;
  }

  public boolean isRunning() {
    return state == NodeState.RUNNING;
  }

  public synchronized boolean running() {
    if (state == NodeState.STARTING) {
      state = NodeState.RUNNING;
      return true;
    }
    return false;
  }

  /** Begins a requested shutdown; returns false if a shutdown has already begun. */
  public synchronized boolean stop() {
    boolean first = state == NodeState.STARTING || state == NodeState.RUNNING;
    if (first) {
      state = NodeState.STOPPING;
    }
    return first;
  }

  /** Begins the shutdown after a failure; returns false if a shutdown has already begun. */
  synchronized boolean fail(Throwable why) {
    boolean first = state == NodeState.STARTING || state == NodeState.RUNNING;
    if (first) {
      state = NodeState.FAILED;
      cause = why;
    }
    return first;
  }

  /** Returns what a start throws if the node has ended before it could run. */
  public synchronized HotShotException startFailure() {
    return FailureText.explained("The node stopped during startup", cause);
  }

  private synchronized Optional<Throwable> cause() {
    return Optional.ofNullable(cause);
  }

  /**
   * Records that all components are closed, and completes the {@code ended} and {@code termination}
   * futures.
   */
  void end() {
    synchronized (this) {
      if (state == NodeState.STOPPING) {
        state = NodeState.STOPPED;
      }
    }
    ended.complete(null);
    tell();
  }

  private void tell() {
    termination.complete(new Termination(state, cause()));
  }

  /** Completes when everything is closed. */
  public CompletableFuture<Void> ended() {
    return ended;
  }

  public CompletionStage<Termination> termination() {
    if (ended.isDone()) {
      tell(); // The caller of close may get here before the closing thread does.
    }
    return termination.minimalCompletionStage();
  }
}
