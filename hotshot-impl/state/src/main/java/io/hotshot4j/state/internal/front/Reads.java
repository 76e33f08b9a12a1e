package io.hotshot4j.state.internal.front;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.request.RequestException.Reason;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs queries on the decided state, once it is recent enough. Any thread. */
public final class Reads {
  final HeightWaits waits;
  private final Setting<?> node;
  private final Capacity capacity;
  private final Frontend<?> frontend;

  Reads(Setting<?> node, Capacity capacity, Frontend<?> frontend) {
    this.node = node;
    this.capacity = capacity;
    this.frontend = frontend;
    this.waits = new HeightWaits(node);
  }

  /** Runs a query once a barrier that is signed after this call has been applied. */
  public <T> CompletableFuture<T> linearizable(Function<StateView, T> query) {
    return read(frontend::barrier, () -> node.application().decided().read(query));
  }

  /** Runs a query once this node has applied a height. */
  public <T> CompletableFuture<T> atLeast(BlockHeight height, Function<StateView, T> query) {
    return read(() -> reach(height), () -> node.application().decided().read(query));
  }

  private CompletableFuture<Void> reach(BlockHeight height) {
    CompletableFuture<Void> reached = new CompletableFuture<>();
    // The lock puts the wait before the task with which a stopping frontend fails all waits.
    synchronized (frontend) {
      Optional<String> unavailable = frontend.unavailable();
      if (unavailable.isPresent()) {
        reached.completeExceptionally(
            new RequestException(Reason.UNAVAILABLE, false, unavailable.get()));
      } else if (height.isAfter(node.application().decided().height())) {
        node.scheduler().execute(() -> waits.add(height, reached));
      } else {
        reached.complete(null);
      }
    }
    return reached;
  }

  /** Does some work on the state after a wait. */
  private <T> CompletableFuture<T> read(Supplier<CompletableFuture<?>> ready, Supplier<T> work) {
    if (!capacity.tryAcquire(0)) {
      return CompletableFuture.failedFuture(Capacity.busy(false));
    }
    CompletableFuture<?> awaited = ready.get();
    // The copy keeps a cancellation from skipping the release.
    return awaited
        .handleAsync(
            (any, failed) -> {
              capacity.release(0);
              awaited.join();
              return work.get();
            },
            node.scheduler()::callBack)
        .copy();
  }
}
