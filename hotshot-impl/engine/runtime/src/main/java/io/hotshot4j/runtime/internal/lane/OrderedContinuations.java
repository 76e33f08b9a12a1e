package io.hotshot4j.runtime.internal.lane;

import java.util.ArrayDeque;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Continues after stages in the order in which they were added. {@link CompletionStages#then} alone
 * does not: a stage that is already complete overtakes an earlier one whose continuation waits for
 * the executor. Used on the executor's thread.
 */
public final class OrderedContinuations {
  private final Executor executor;
  private final Consumer<Throwable> onFailure;
  private final ArrayDeque<Step> steps = new ArrayDeque<>();
  private boolean running;

  private static final class Step {
    final Runnable next;
    boolean ready;

    Step(Runnable next) {
      this.next = next;
    }
  }

  /**
   * Creates an empty sequence. A failed stage is reported to {@code onFailure} at once, and no
   * continuation that was added after it runs.
   */
  public OrderedContinuations(Executor executor, Consumer<Throwable> onFailure) {
    this.executor = executor;
    this.onFailure = onFailure;
  }

  /** Runs {@code next} once this stage and all earlier ones have completed. */
  public void then(CompletionStage<Void> stage, Runnable next) {
    Step step = new Step(next);
    steps.add(step);
    CompletionStages.then(
        stage,
        executor,
        (_, failure) -> {
          if (failure != null) {
            onFailure.accept(failure);
          } else {
            step.ready = true;
            runReady();
          }
        });
  }

  private void runReady() {
    if (running) {
      return;
    }
    running = true;
    try {
      while (!steps.isEmpty() && steps.element().ready) {
        steps.remove().next.run();
      }
    } finally {
      running = false;
    }
  }
}
