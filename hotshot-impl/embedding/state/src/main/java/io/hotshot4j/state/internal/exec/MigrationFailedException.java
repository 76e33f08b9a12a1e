package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.HotShotException;

/**
 * Signals that a step of the state's migration to a new machine version has failed, so that the
 * block with that step cannot be built or executed.
 */
public final class MigrationFailedException extends HotShotException {
  private static final long serialVersionUID = 1L;

  MigrationFailedException(ExecutionVersions regime, BlockContext blockContext, Throwable cause) {
    super(
        "the migration to version %s has failed at height %s: %s; correct migrate and restart the members"
            .formatted(regime.machineVersion(), blockContext.height(), cause),
        cause);
  }
}
