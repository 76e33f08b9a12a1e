package io.hotshot4j.runtimesim.node;

/** A simulated node's knowledge of its key, or its operator's action before a start. */
public enum Preparation {
  /** Nothing: the key may have signed. */
  NONE,
  /** The storage reports a new key, as for one that the node has generated. */
  NEW_KEY,
  /** The operator marks the key as new, and starts the node even if that is refused. */
  MARK,
  /** The operator discards the safety record. */
  REJOIN,
  /** The operator discards the safety record and forces the rejoin. */
  FORCED_REJOIN
}
