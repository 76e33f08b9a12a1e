package io.hotshot4j.query;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.light.BlockTree;
import java.util.Optional;

/**
 * Read access to the decided blocks in the node's consensus log on disk, from which the query
 * database is filled. Any thread may call it.
 */
public interface DecidedLog {
  /**
   * A decided block as read from the consensus log, with its commit proof.
   *
   * @param payload the block's payload, which has no transactions if the leader committed to an
   *     invalid one; absent if the node does not have it
   */
  record Entry(Block block, CommitProof proof, Optional<Payload> payload) {}

  /**
   * Returns the block at a height, unless it is undecided or pruned. Throws if it is damaged. The
   * query database asks again for a damaged block or a missing payload, so an implementation should
   * start to fetch it.
   */
  Optional<Entry> at(long height);

  /**
   * Returns false if the log's files were deleted or replaced. The query database is then not
   * rebuilt, because its open files may be the only copy of some blocks.
   */
  default boolean hasItsFiles() {
    return true;
  }

  /**
   * Returns the block tree that was last passed to {@link #save}, which may be stale or damaged.
   */
  Optional<BlockTree> saved();

  /**
   * Stores a block tree, if possible, so that {@link #saved} returns it after the node restarts.
   */
  void save(BlockTree tree);
}
