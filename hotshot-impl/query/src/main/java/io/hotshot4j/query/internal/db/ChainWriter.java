package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.NamespaceTable;
import io.hotshot4j.query.QueryException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Inserts blocks; the caller commits. */
final class ChainWriter {
  private static final String INSERT_BLOCK =
      "INSERT INTO blocks (height, leaf, payload_commitment, payload_state, view_number,"
          + " timestamp_millis, header, proof) VALUES (?, ?, ?, ?, ?, ?, ?, ?)";
  private static final String INSERT_MISSING = "INSERT INTO missing_payloads (height) VALUES (?)";
  private static final String INSERT_NAMESPACES =
      "INSERT INTO namespaces (height, entries)"
          + " SELECT height, ? FROM blocks WHERE height = ? ON CONFLICT DO NOTHING";
  private static final String INSERT_NODE =
      "INSERT INTO tree_nodes (level, position, hash) VALUES (?, ?, ?)";

  private ChainWriter() {}

  /** Inserts a block whose payload is missing. */
  static void insertHeader(Connection connection, Block block, Optional<Bytes> encodedProof)
      throws SQLException {
    insert(connection, block, encodedProof, PayloadState.MISSING);
    Pruning.execute(connection, INSERT_MISSING, block.height().value());
  }

  /** Inserts only the row of a block. */
  static void insert(
      Connection connection, Block block, Optional<Bytes> encodedProof, PayloadState state)
      throws SQLException {
    try (PreparedStatement insert = connection.prepareStatement(INSERT_BLOCK)) {
      insert.setLong(1, block.height().value());
      insert.setBytes(2, block.commitment().toByteArray());
      insert.setBytes(3, block.header().payloadCommitment().toByteArray());
      insert.setInt(4, state.ordinal());
      insert.setLong(5, block.view().value());
      insert.setLong(6, block.header().timestampMillis());
      insert.setBytes(7, block.write(new CanonicalWriter(512)).toBytes().toByteArray());
      insert.setBytes(8, encodedProof.map(Bytes::toByteArray).orElse(null));
      insert.executeUpdate();
    }
  }

  /** The block at a height, unless it is forgotten or still to come. */
  static Optional<Block> read(Connection connection, long height) throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement("SELECT header FROM blocks WHERE height = ?")) {
      select.setLong(1, height);
      try (ResultSet rows = select.executeQuery()) {
        return rows.next()
            ? Optional.of(SqlChainReader.decode(rows.getBytes(1)))
            : Optional.empty();
      }
    }
  }

  /** Returns the tree over the blocks below a height at which there is a block. */
  static BlockTree treeBelow(Connection connection, long height) throws SQLException {
    List<Hash> peaks = new ArrayList<>();
    for (long done = 0; done < height; done += Long.highestOneBit(height - done)) {
      int level = Long.SIZE - 1 - Long.numberOfLeadingZeros(height - done);
      Optional<Hash> peak =
          level == 0
              ? read(connection, height).map(child -> BlockTree.leafHash(child.leaf().parent()))
              : readNode(connection, level, done >> level);
      peaks.add(
          peak.orElseThrow(
              () -> new QueryException("the query database lacks the block tree at " + height)));
    }
    return BlockTree.ofPeaks(height, peaks);
  }

  private static Optional<Hash> readNode(Connection connection, int level, long index)
      throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement(
            "SELECT hash FROM tree_nodes WHERE level = ? AND position = ?")) {
      select.setInt(1, level);
      select.setLong(2, index);
      try (ResultSet rows = select.executeQuery()) {
        return rows.next() ? Optional.of(Hash.of(rows.getBytes(1))) : Optional.empty();
      }
    }
  }

  /** Whether a block waits for its payload. */
  static boolean isMissing(Connection connection, long height) throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement("SELECT height FROM missing_payloads WHERE height = ?")) {
      select.setLong(1, height);
      try (ResultSet rows = select.executeQuery()) {
        return rows.next();
      }
    }
  }

  /** Keeps the namespaces of a payload, unless they are kept or the block is not any more. */
  static void insertNamespaces(Connection connection, long height, NamespaceTable table)
      throws SQLException {
    try (PreparedStatement insert = connection.prepareStatement(INSERT_NAMESPACES)) {
      insert.setBytes(1, table.write(new CanonicalWriter(64)).toBytes().toByteArray());
      insert.setLong(2, height);
      insert.executeUpdate();
    }
    NamespaceIndex.insert(connection, height, table);
  }

  /**
   * The tree over blocks with the parent of one more.
   *
   * @param completed the subtrees that this completes
   */
  record Grown(BlockTree tree, List<TreeNode> completed) {
    static Grown of(BlockTree below, Block block) {
      List<TreeNode> completed = new ArrayList<>();
      BlockTree tree =
          below.append(
              block.leaf().parent(),
              (level, index, root) -> completed.add(new TreeNode(level, index, root)));
      return new Grown(tree, completed);
    }

    void insert(Connection connection) throws SQLException {
      for (TreeNode node : completed) {
        insertNode(connection, node.level(), node.index(), node.root());
      }
    }
  }

  /** Keeps the root of a complete subtree of the tree over blocks. */
  static void insertNode(Connection connection, int level, long index, Hash root)
      throws SQLException {
    try (PreparedStatement insert = connection.prepareStatement(INSERT_NODE)) {
      insert.setInt(1, level);
      insert.setLong(2, index);
      insert.setBytes(3, root.toByteArray());
      insert.executeUpdate();
    }
  }

  /** The root of a complete subtree. */
  record TreeNode(int level, long index, Hash root) {}
}
