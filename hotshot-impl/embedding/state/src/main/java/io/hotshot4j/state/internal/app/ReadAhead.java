package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.support.internal.thread.Workers;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Executes verified requests on spare threads and discards the results, so that the state which
 * they read is cached when their block runs. Nothing waits for it. Thread-safe.
 */
final class ReadAhead {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(ReadAhead.class);

  /** The most bytes of requests that wait. Further ones are not read ahead. */
  static final int MAX_WAITING_BYTES = 2 << 20;

  /**
   * How often the work meter may ask whether to go on with a call. It asks every 500 units, so a
   * call and the {@code beginBlock} before it get about 10,000.
   */
  private static final int MAX_POLLS = 20;

  /** Executes a call on the decided state. Throws if {@code isAbandoned} has ended it. */
  interface Simulator {
    void run(SignedRequest request, Transaction call, BooleanSupplier isAbandoned);
  }

  private final Predicate<SignedRequest> mayRun;
  private final Simulator simulator;
  private final Semaphore freeBytes = new Semaphore(MAX_WAITING_BYTES);

  ReadAhead(Predicate<SignedRequest> mayRun, Simulator simulator) {
    this.mayRun = mayRun;
    this.simulator = simulator;
  }

  /** Queues a request, unless there are no spare threads or too many requests wait for them. */
  void offer(SignedRequest request, Workers spare) {
    int bytes = request.encoded().bytes().length();
    if (spare.threads() > 0 && !request.calls().isEmpty() && freeBytes.tryAcquire(bytes)) {
      spare.executor().execute(() -> run(request, bytes));
    }
  }

  private void run(SignedRequest request, int bytes) {
    freeBytes.release(bytes);
    try {
      for (Transaction call : mayRun.test(request) ? request.calls() : List.<Transaction>of()) {
        AtomicInteger polls = new AtomicInteger();
        simulator.run(request, call, () -> polls.incrementAndGet() >= MAX_POLLS);
      }
    } catch (RuntimeException | Error e) {
      // Failure policy: the budget is used up, or the block's execution will report the failure.
      LOG.get().debug("Stopped reading ahead for {}", request, e);
    }
  }
}
