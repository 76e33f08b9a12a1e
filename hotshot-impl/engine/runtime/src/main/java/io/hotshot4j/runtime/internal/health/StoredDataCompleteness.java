package io.hotshot4j.runtime.internal.health;

import io.hotshot4j.core.ReplicaStatus;
import java.util.Optional;

/** Whether a member holds the blocks, payloads and shares that it is meant to keep. Any thread. */
public interface StoredDataCompleteness {
  /**
   * The instance for a node whose blocks all come with their payloads, so that nothing is ever
   * missing.
   */
  StoredDataCompleteness COMPLETE = new StoredDataCompleteness() {};

  /**
   * Called while the node is caught up, and has rejoined if it had to. Called often; must not
   * block.
   */
  default void onCaughtUp(ReplicaStatus status) {}

  /**
   * Starts checking the whole block log again for missing data. Runs {@code then} once the request
   * is durable, so that the check would also run after a restart.
   */
  default void recheck(Runnable then) {
    then.run();
  }

  /** Describes the progress, while the node is retrieving what it has lost. */
  default Optional<String> progress() {
    return Optional.empty();
  }

  /** Describes the lost data that the node has stopped trying to retrieve, if any. */
  default Optional<String> losses() {
    return Optional.empty();
  }
}
