package io.hotshot4j.l1.internal;

import java.util.Optional;

/**
 * What a node knows of its bridge's anchor, the highest confirmed state. If the bridge has an exit
 * and is frozen, it pays the balances of that state, and all later blocks are void. A node has this
 * component if it runs a state machine with a bridge. No method blocks. Thread-safe.
 */
public interface BridgeAnchor {
  /** Returns whether the bridge has an exit, or empty until that is known. */
  Optional<Boolean> hasExit();

  /**
   * Returns the lowest height whose state a freeze could pay: that of the anchor in L1's finalized
   * block. It is 0 until that is known, and {@link Long#MAX_VALUE} without an exit. It never falls.
   */
  long finalizedHeight();

  /** Returns why the node must not take users' calls, which a freeze would undo, or empty. */
  Optional<String> objectionToCalls();
}
