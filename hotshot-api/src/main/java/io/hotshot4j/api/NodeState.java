package io.hotshot4j.api;

/** The lifecycle state of a node. */
public enum NodeState {
  /** Built but not started. */
  NEW,
  /** Recovering its state and opening its transport. */
  STARTING,
  /** Participating in consensus, or following it as an observer. */
  RUNNING,
  /** Shutting down. */
  STOPPING,
  /** Closed on request. */
  STOPPED,
  /** Stopped itself because it could not continue safely. */
  FAILED
}
