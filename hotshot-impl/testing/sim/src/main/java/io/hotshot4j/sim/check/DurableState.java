package io.hotshot4j.sim.check;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.core.safety.SafetyRecord;
import java.util.List;
import java.util.Optional;

/** The contents of a node's disk, as the checkers see them. */
public interface DurableState {
  /** Returns the safety record that would survive a crash now. */
  SafetyRecord durableRecord();

  /** Returns whether a block would survive a crash now. */
  boolean isDurable(Hash leaf);

  /** Returns a block and its stored payload data, if they would survive a crash now. */
  default Optional<Kept> kept(Hash leaf) {
    return Optional.empty();
  }

  /** Returns all blocks that would survive a crash now. */
  default List<Kept> kept() {
    return List.of();
  }

  /**
   * A block and the payload data that a node stores for it.
   *
   * @param block the leaf and header
   * @param payload the payload, or the empty payload if it is not stored
   * @param share the node's own share, if it is stored
   */
  record Kept(Block block, Payload payload, Optional<Bytes> share) {}

  /** Returns the number of decided blocks on the disk, counting from height 1. */
  int decidedBlocks();
}
