package io.hotshot4j.runtime.internal.pruning;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.types.BlockHeight;

/** Computes the height below which the log may be pruned. Stateless. */
public final class PruningRule {
  private PruningRule() {}

  /**
   * Returns the lowest height that the retention, the next start or the ends of epochs still need.
   *
   * @param restartsFrom the height of a checked snapshot or of the application's durable state
   */
  public static long keptFrom(long retained, long restartsFrom, long neededByEpochs) {
    return Math.min(retained, Math.min(restartsFrom, neededByEpochs));
  }

  /** Lowers the first height of the configured retention to what the application still needs. */
  public static long retainedFrom(long retained, Application application, BlockHeight applied) {
    if (retained <= 0) {
      return retained;
    }
    // Also keeps the block before the oldest needed one: a replay needs that parent to determine
    // which leaders missed their views.
    return Math.min(
        retained,
        application
            .oldestNeededBlock()
            .map(it -> Math.max(0, it.value() - 1))
            .orElse(applied.value()));
  }
}
