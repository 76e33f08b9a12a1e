package io.hotshot4j.query;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.light.BlockTree;
import java.util.Optional;

/**
 * The decided blocks on the node's own disk, from which the query database is filled. Any thread
 * may call it.
 */
public interface DecidedLog {
  /**
   * A decided block.
   *
   * @param payload the payload that takes effect; empty if the node does not have it
   */
  record Entry(Block block, CommitProof proof, Optional<Payload> payload) {}

  /**
   * Returns the block at a height, unless it is undecided or pruned. Throws if it is damaged. The
   * database asks again for a damaged block or a missing payload, so an implementation should start
   * to fetch it.
   */
  Optional<Entry> at(long height);

  /**
   * Returns false if the log's files were deleted or replaced. The database is then not rebuilt,
   * because its open files may be the only copy of some blocks.
   */
  default boolean hasItsFiles() {
    return true;
  }

  /** Returns the tree that was last {@linkplain #save saved}, which may be stale or damaged. */
  Optional<BlockTree> saved();

  /** Keeps a tree for the next start, if possible. */
  void save(BlockTree tree);
}
