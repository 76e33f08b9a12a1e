package io.hotshot4j.storage.internal;

import io.hotshot4j.api.types.Hash;

/**
 * An index entry: a block and the locations of its records in the log.
 *
 * @param leaf the hash of its leaf
 * @param view its view; meaningless once the block is decided
 * @param block the location of its block record; none if only the decision is left, because the
 *     block's segment was deleted
 * @param height its height once decided, else -1
 * @param proof the location of its commit proof once decided, else none
 */
record BlockEntry(Hash leaf, long view, Location block, long height, Location proof) {
  static BlockEntry undecided(Hash leaf, long view, Location block) {
    return new BlockEntry(leaf, view, block, BatchRules.NONE, Location.NONE);
  }

  boolean isDecided() {
    return height != BatchRules.NONE;
  }

  BlockEntry decided(long at, Location why) {
    return new BlockEntry(leaf, view, block, at, why);
  }

  /** Returns a copy that points to a later record of the block. */
  BlockEntry stored(Location later) {
    return new BlockEntry(leaf, view, later, height, proof);
  }
}
