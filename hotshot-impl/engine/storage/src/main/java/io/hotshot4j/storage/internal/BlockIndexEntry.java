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
record BlockIndexEntry(
    Hash leaf, long view, RecordLocation block, long height, RecordLocation proof) {
  static BlockIndexEntry undecided(Hash leaf, long view, RecordLocation block) {
    return new BlockIndexEntry(leaf, view, block, WriteBatchValidator.NONE, RecordLocation.NONE);
  }

  boolean isDecided() {
    return height != WriteBatchValidator.NONE;
  }

  BlockIndexEntry decided(long at, RecordLocation why) {
    return new BlockIndexEntry(leaf, view, block, at, why);
  }

  /** Returns a copy that points to a later record of the block. */
  BlockIndexEntry stored(RecordLocation later) {
    return new BlockIndexEntry(leaf, view, later, height, proof);
  }
}
