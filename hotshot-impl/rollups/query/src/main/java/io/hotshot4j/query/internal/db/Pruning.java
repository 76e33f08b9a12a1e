package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.internal.db.ChainWriter.TreeNode;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Deletes old blocks, or all blocks when the chain restarts at a snapshot. It keeps the data that
 * the proofs and totals of the remaining blocks need. The caller commits.
 */
final class Pruning {
  /** The SQL tables whose rows are keyed by block height. */
  private static final List<String> BY_HEIGHT =
      List.of("payloads", "namespaces", "missing_payloads", "blocks");

  private static final int TREE_LEVELS = 62;
  private static final String OLDEST = "oldest";

  private Pruning() {}

  /**
   * Deletes the blocks from {@code oldest} to {@code until}, exclusive, and returns {@code until}.
   */
  static long forget(Connection connection, long oldest, long until) throws SQLException {
    EpochEnds.keepRoots(connection, oldest, until);
    NamespaceIndex.forget(connection, oldest, until);
    for (String table : BY_HEIGHT) {
      Sql.update(
          connection, "DELETE FROM " + table + " WHERE height >= ? AND height < ?", oldest, until);
    }
    // Proofs need a subtree's root as long as its sibling has a block that is kept.
    for (int level = 1; level <= TREE_LEVELS && until >> level > 0; level++) {
      Sql.update(
          connection,
          "DELETE FROM tree_nodes WHERE level = ? AND position < ?",
          level,
          until >> (level + 1) << 1);
    }
    RunningTotals.forget(connection, until);
    keepOldest(connection, until);
    return until;
  }

  /**
   * Deletes all blocks but genesis, and restarts the chain at a snapshot's block. That block has no
   * payload or proof, so the next one counts as the oldest.
   */
  static void begin(Connection connection, Block at, BlockTree below) throws SQLException {
    for (String table : BY_HEIGHT) {
      Sql.update(connection, "DELETE FROM " + table + " WHERE height > ?", 0);
    }
    for (String table : List.of("tree_nodes", "totals", "namespace_blocks")) {
      Sql.update(connection, "DELETE FROM " + table);
    }
    EpochEnds.forgetRoots(connection);
    long height = at.height().value();
    ChainWriter.insert(connection, at, Optional.empty(), PayloadState.MISSING);
    insertNodes(connection, peaks(below));
    Backfill.begin(connection, height);
    keepOldest(connection, height + 1);
  }

  /**
   * Returns the roots of the tree's complete subtrees (its peaks) as nodes to store. It omits a
   * peak that covers a single block, whose hash the next block holds.
   */
  static List<TreeNode> peaks(BlockTree tree) {
    List<TreeNode> nodes = new ArrayList<>();
    long done = 0;
    for (Hash peak : tree.peaks()) {
      int level = Long.SIZE - 1 - Long.numberOfLeadingZeros(tree.size() - done);
      if (level > 0) {
        nodes.add(new TreeNode(level, done >> level, peak));
      }
      done += 1L << level;
    }
    return nodes;
  }

  /** Inserts those of the block tree's nodes that are not stored yet. */
  static int[] insertNodes(Connection connection, List<TreeNode> nodes) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement(
            "INSERT INTO tree_nodes (level, position, hash) VALUES (?, ?, ?)"
                + " ON CONFLICT DO NOTHING")) {
      for (TreeNode node : nodes) {
        Sql.bind(insert, node.level(), node.index(), node.root()).addBatch();
      }
      return insert.executeBatch();
    }
  }

  static void keepOldest(Connection connection, long oldest) throws SQLException {
    Schema.putSetting(connection, OLDEST, Long.toString(oldest));
  }
}
