package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.state.internal.exec.ExecutionVersions;
import io.hotshot4j.state.internal.store.VersionedStore;

/**
 * Tracks the regime (state rules and machine version) of the decided state. The next regime is
 * registered before the state advances, so the two change together, whatever fails before or after.
 */
final class ActiveExecutionVersions {
  private record Step(ExecutionVersions before, BlockHeight height, ExecutionVersions after) {}

  private final VersionedStore versions;
  private volatile Step step;

  ActiveExecutionVersions(VersionedStore versions, ExecutionVersions initial) {
    this.versions = versions;
    step = new Step(initial, versions.current().height(), initial);
  }

  /**
   * Returns the versions of the state rules and the state machine in the latest decided state.
   * Thread-safe.
   */
  ExecutionVersions get() {
    // Read the height before the step field. That field is set before the state advances, so it is
    // then at least as recent as the height.
    BlockHeight height = versions.current().height();
    Step last = step;
    return height.equals(last.height()) ? last.after() : last.before();
  }

  /**
   * Registers the versions of the state rules and the state machine in the state that is about to
   * be committed or restored.
   */
  void expect(BlockHeight height, ExecutionVersions next) {
    step = new Step(get(), height, next);
  }
}
