package io.hotshot4j.runtime.internal.signing;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.lane.Lane;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Signs the application's data one request at a time, on a lane that is created for the first
 * request. Thread-safe.
 */
public final class ApplicationDataSigner {
  private static final int MAX_WAITING = 1_024;

  private final NodeContext node;
  private final Executor whenIdle;

  // Guarded by this. The request at the head of the queue is being signed.
  private final Deque<Request> requests = new ArrayDeque<>();
  private @Nullable Lane lane;
  private boolean closed;

  private record Request(Statement statement, CompletableFuture<Signature> result) {}

  /**
   * Creates a data signer. {@code whenIdle} must delay each task until consensus does not need the
   * signer.
   */
  public ApplicationDataSigner(NodeContext node, Executor whenIdle) {
    this.whenIdle = whenIdle;
    this.node = node;
  }

  public CompletionStage<Signature> sign(String purpose, Bytes data) {
    Statement statement =
        Statement.application(node.components().genesis().domain(), purpose, data);
    Request request = new Request(statement, new CompletableFuture<>());
    synchronized (this) {
      if (closed || requests.size() >= MAX_WAITING) {
        return CompletableFuture.failedStage(
            closed
                ? stopped()
                : new IllegalStateException(
                    MAX_WAITING + " requests are waiting for the signer; try again later"));
      }
      if (lane == null) {
        lane = node.scheduling().lane("data-signer", node::fail);
      }
      requests.add(request);
      if (requests.size() == 1) {
        begin(lane, request);
      }
    }
    return request.result().minimalCompletionStage();
  }

  private void begin(Lane on, Request request) {
    whenIdle.execute(() -> on.execute(() -> callSigner(on, request)));
  }

  private void callSigner(Lane on, Request request) {
    Signer signer = node.components().crypto().signer();
    PersistThenSignQueue.await(
        () -> signer.sign(request.statement()),
        on::execute,
        signature -> {
          next(on);
          request.result().complete(signature);
        },
        failure -> {
          next(on);
          request.result().completeExceptionally(failure);
        });
  }

  private synchronized void next(Lane on) {
    requests.poll();
    if (!requests.isEmpty()) {
      begin(on, requests.element());
    }
  }

  /** Fails the waiting requests. */
  public void close() {
    List<Request> waiting;
    Optional<Lane> started;
    synchronized (this) {
      closed = true;
      waiting = List.copyOf(requests);
      requests.clear();
      started = Optional.ofNullable(lane);
    }
    waiting.forEach(request -> request.result().completeExceptionally(stopped()));
    started.ifPresent(Lane::close);
  }

  private static IllegalStateException stopped() {
    return new IllegalStateException("the node has stopped");
  }
}
