package io.hotshot4j.state;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;

/** Describes the state after one block. */
public interface StateSummary {
  /** Returns the block's height. */
  BlockHeight height();

  /** Returns the commitment to the state, which is equal on all nodes at the same height. */
  Hash commitment();

  /** Returns the total length of all keys and values, including those of the library. */
  long bytes();

  /** Returns the {@linkplain StateRules rules} of the next block: 1 to 4. */
  int rules();

  /** Returns the version of the state machine that executes the next block. */
  int machineVersion();

  /**
   * Returns whether the state is still being migrated to the state machine version that {@code
   * machineVersion()} returns.
   */
  boolean isMigrating();
}
