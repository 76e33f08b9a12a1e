package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.app.Screening;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.support.internal.text.FailureStackLog;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Runs the tasks of {@link Screening#prepare} on other threads. Used on the application lane. */
public final class PreValidationTaskRunner {
  private final Screening screening;
  private final FailureStackLog stacks = new FailureStackLog();
  private final Lane application;
  private final Executor workers;
  private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

  /** Creates an instance that spreads the tasks for each payload over the workers. */
  public PreValidationTaskRunner(Screening screening, Lane application, Executor workers) {
    this.screening = screening;
    this.application = application;
    this.workers = workers;
  }

  /**
   * Runs a payload's preparation tasks on the workers. The returned stage completes on the
   * application lane, after the stages of earlier calls. For an empty payload it is already
   * complete.
   *
   * @param isOver whether the remaining tasks are of no use any more
   */
  public CompletionStage<?> prepare(Payload payload, BooleanSupplier isOver) {
    if (payload.transactions().isEmpty()) {
      return CompletableFuture.completedStage(true);
    }
    Transaction first = payload.transactions().getFirst();
    Supplier<String> place = () -> "for the block that begins with transaction " + first.hash();
    List<Runnable> tasks = stacks.call("prepare", place, () -> screening.prepare(payload));
    if (!tasks.isEmpty() || !last.isDone()) {
      List<CompletableFuture<?>> all = new ArrayList<>(List.of(last));
      for (Runnable task : tasks) {
        Runnable unlessOver =
            () -> {
              if (!isOver.getAsBoolean()) {
                stacks.call(
                    "prepare",
                    place,
                    () -> {
                      task.run();
                      return true;
                    });
              }
            };
        all.add(CompletableFuture.runAsync(unlessOver, workers));
      }
      last =
          CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
              .handleAsync((_, _) -> true, application::execute);
    }
    return last;
  }
}
