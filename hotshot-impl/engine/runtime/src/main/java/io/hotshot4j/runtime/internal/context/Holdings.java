package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.core.ReplicaStatus;
import java.util.Optional;

/** Whether a member holds the blocks, payloads and shares that it is meant to keep. Any thread. */
public interface Holdings {
  /** Those of a node whose blocks all come with their payloads. */
  Holdings COMPLETE = new Holdings() {};

  /** The node has caught up, and has rejoined if it had to. Called often; must not block. */
  default void onCaughtUp(ReplicaStatus status) {}

  /** Checks the whole log again, and calls back once a restart would do that too. */
  default void recheck(Runnable then) {
    then.run();
  }

  /** Describes the progress, while the node is retrieving what it has lost. */
  default Optional<String> progress() {
    return Optional.empty();
  }

  /** Describes what the node has given up on, if anything. */
  default Optional<String> losses() {
    return Optional.empty();
  }
}
