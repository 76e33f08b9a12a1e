package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.BlockHeight;

/** Signals that a request has failed for a reason that other nodes may not share. */
public final class NodeLocalFailure extends HotShotException {
  private static final long serialVersionUID = 1L;
  private static final int MAX_CAUSES = 32;

  NodeLocalFailure(String message, Throwable cause) {
    super(message, cause);
  }

  /** Throws if the JVM has run out of memory or stack, cannot link a class, or is interrupted. */
  static void throwIfCauseOf(Throwable thrown, Object what, BlockHeight height) {
    Throwable cause = thrown;
    for (int i = 0; cause != null && i < MAX_CAUSES; i++, cause = cause.getCause()) {
      if (cause instanceof VirtualMachineError
          || cause instanceof LinkageError
          || cause instanceof InterruptedException) {
        throw new NodeLocalFailure(
            "the JVM failed to execute %s at height %s: %s; check -Xss, -Xmx and the class path"
                .formatted(what, height, cause),
            thrown);
      }
    }
  }
}
