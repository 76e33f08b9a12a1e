package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.state.internal.exec.Regime;
import io.hotshot4j.state.internal.store.Versions;

/**
 * Tracks the regime (state rules and machine version) of the decided state. The next regime is
 * registered before the state advances, so the two change together, whatever fails before or after.
 */
final class CurrentRegime {
  private record Step(Regime before, BlockHeight height, Regime after) {}

  private final Versions versions;
  private volatile Step step;

  CurrentRegime(Versions versions, Regime initial) {
    this.versions = versions;
    step = new Step(initial, versions.current().height(), initial);
  }

  /** Returns the regime of the latest decided state. Thread-safe. */
  Regime get() {
    // Read the height first, so that the step is at least as recent.
    BlockHeight height = versions.current().height();
    Step last = step;
    return height.equals(last.height()) ? last.after() : last.before();
  }

  /** Registers the regime of the state that is about to be committed or restored. */
  void expect(BlockHeight height, Regime next) {
    step = new Step(get(), height, next);
  }
}
