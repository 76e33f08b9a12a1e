package io.hotshot4j.state.internal.front;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.state.request.RequestException;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** The reads that wait until this node has applied a height. */
final class HeightWaits {
  private final FrontendContext<?> node;
  private final PriorityQueue<Wait> waits = new PriorityQueue<>(Comparator.comparing(Wait::height));

  private record Wait(BlockHeight height, long dueNanos, CompletableFuture<Void> reached) {}

  HeightWaits(FrontendContext<?> node) {
    this.node = node;
  }

  void add(BlockHeight height, CompletableFuture<Void> reached) {
    waits.add(new Wait(height, node.scheduler().nanoTime() + node.lifetime().toNanos(), reached));
    onProgress();
  }

  void onProgress() {
    BlockHeight applied = node.application().decided().height();
    while (!waits.isEmpty() && !waits.element().height().isAfter(applied)) {
      waits.remove().reached().complete(null);
    }
  }

  void tick() {
    long now = node.scheduler().nanoTime();
    fail(wait -> now - wait.dueNanos() >= 0, "the read has timed out");
  }

  void onStopped(String why) {
    fail(_ -> true, why);
  }

  private void fail(Predicate<Wait> which, String why) {
    for (Wait wait : waits.stream().filter(which).toList()) {
      String message =
          "this node is at height %s and has not reached %s: %s"
              .formatted(node.application().decided().height(), wait.height(), why);
      wait.reached()
          .completeExceptionally(
              new RequestException(RequestException.Reason.UNAVAILABLE, false, message));
    }
    waits.removeIf(which);
  }
}
