package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.NamespaceTable;
import io.hotshot4j.query.QueryException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Inserts and reads the query database's rows for blocks and for the nodes of the {@link
 * BlockTree}. The caller commits the transaction.
 */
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
    Sql.update(connection, INSERT_MISSING, block.height().value());
  }

  /** Inserts a block's row into the {@code blocks} table, without its payload or index entries. */
  static void insert(
      Connection connection, Block block, Optional<Bytes> encodedProof, PayloadState state)
      throws SQLException {
    Sql.update(
        connection,
        INSERT_BLOCK,
        block.height().value(),
        block.commitment(),
        block.header().payloadCommitment(),
        state.ordinal(),
        block.view().value(),
        block.header().timestampMillis(),
        block.write(new CanonicalWriter(512)).toBytes(),
        encodedProof);
  }

  /** Returns the block at a height, unless it is pruned or still to come. */
  static Optional<Block> read(Connection connection, long height) throws SQLException {
    String sql = "SELECT header, leaf FROM blocks WHERE height = ?";
    return Sql.first(connection, sql, row -> decode(row, height), height);
  }

  private static Block decode(ResultSet row, long height) throws SQLException {
    Block block = decode(row);
    if (block.height().value() != height) {
      throw new SQLDataException("block " + height + " is damaged");
    }
    return block;
  }

  /**
   * Decodes the block in a row's first column, and verifies it against the leaf hash in the second.
   */
  static Block decode(ResultSet row) throws SQLException {
    try {
      Block block =
          Block.read(new CanonicalReader(SqlChainReader.bytes(row, 1).orElse(Bytes.EMPTY)));
      if (!block.commitment().equals(Sql.hash(row, 2))) {
        throw new SQLDataException("block " + block.height() + " is damaged");
      }
      return block;
    } catch (DecodeException e) {
      throw new SQLDataException("a block is damaged", e);
    }
  }

  /**
   * Reads the Merkle tree over the blocks below {@code height}. The block at that height must be
   * stored.
   */
  static BlockTree treeBelow(Connection connection, long height) throws SQLException {
    List<Hash> peaks = new ArrayList<>();
    for (long done = 0; done < height; done += Long.highestOneBit(height - done)) {
      int level = Long.SIZE - 1 - Long.numberOfLeadingZeros(height - done);
      Optional<Hash> peak = readNode(connection, level, done >> level);
      peaks.add(
          peak.orElseThrow(
              () -> new QueryException("the query database lacks the block tree at " + height)));
    }
    return BlockTree.ofPeaks(height, peaks);
  }

  /**
   * Returns the root of a subtree of the block tree. Level 0 is read from the next block, which
   * names its parent's hash.
   */
  static Optional<Hash> readNode(Connection connection, int level, long index) throws SQLException {
    String sql = "SELECT hash FROM tree_nodes WHERE level = ? AND position = ?";
    return level == 0
        ? read(connection, index + 1).map(child -> BlockTree.leafHash(child.leaf().parent()))
        : Sql.first(connection, sql, row -> Sql.hash(row, 1), level, index);
  }

  /** Returns whether the block at a height is stored without its payload. */
  static boolean isMissing(Connection connection, long height) throws SQLException {
    String sql = "SELECT height FROM missing_payloads WHERE height = ?";
    return Sql.first(connection, sql, _ -> true, height).isPresent();
  }

  /** Stores the namespaces of a payload, unless they are stored or the block has been pruned. */
  static void insertNamespaces(Connection connection, long height, NamespaceTable table)
      throws SQLException {
    Bytes encoded = table.write(new CanonicalWriter(64)).toBytes();
    Sql.update(connection, INSERT_NAMESPACES, encoded, height);
    NamespaceIndex.insert(connection, height, table);
  }

  /**
   * The result of extending a {@link BlockTree} by the hash of the next block's parent.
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
        Sql.update(connection, INSERT_NODE, node.level(), node.index(), node.root());
      }
    }
  }

  /**
   * The root hash of a complete subtree of the {@link BlockTree}, which covers {@code 2^level}
   * blocks.
   */
  record TreeNode(int level, long index, Hash root) {}
}
