package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.DecidedLog.Entry;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.internal.db.ChainWriter.Grown;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes blocks and payloads to a query database, after checking that it holds this network's
 * chain. Each change depends only on what its database transaction reads, because other sequencers
 * write too and a failover can undo any commit. One thread makes changes; the caller commits.
 */
final class ChainChanges {
  private final String place;
  private final Dialect dialect;
  private final PayloadStore payloads;

  /** The latest block tree, as a cache. It cannot be stale: a chain has one tree of each size. */
  private BlockTree tree = BlockTree.EMPTY;

  private volatile @Nullable String otherNetwork;
  private volatile @Nullable String otherBlock;

  ChainChanges(String place, Dialect dialect, PayloadStore payloads) {
    this.payloads = payloads;
    this.place = place;
    this.dialect = dialect;
  }

  /** Returns why the database must not be read, if it was found to hold another chain. */
  Optional<String> mismatch() {
    return Optional.ofNullable(otherNetwork).or(() -> Optional.ofNullable(otherBlock));
  }

  /** Checks that the database belongs to this network. An empty one gets the genesis block. */
  void bind(Connection connection, Genesis genesis) throws SQLException {
    String hash = genesis.hash().toString();
    Optional<String> found = Schema.setting(connection, "genesis");
    if (found.isEmpty()) {
      payloads.insert(connection, genesis.block(), Optional.empty(), Payload.EMPTY);
      Schema.putSetting(connection, "genesis", hash);
      Reindexer.nothingToDo(connection);
    } else if (!found.get().equals(hash)) {
      String why =
          ("the query database in %s holds the chain of another network (genesis %s, this network"
                  + " has %s): use %s")
              .formatted(place, found.get(), hash, dialect.elsewhere());
      otherNetwork = why;
      throw new QueryException(why);
    }
    otherNetwork = null;
  }

  /**
   * Deletes the stored blocks and restarts the chain at the snapshot block {@code at}, unless
   * another sequencer has already written that far. Returns the resulting range of blocks.
   */
  Extent begin(Connection connection, Extent there, Block at, BlockTree below) throws SQLException {
    if (there.height() >= at.height().value()) {
      requireSame(connection, there, at.height().value(), at.commitment());
      return there;
    }
    payloads.clear(connection);
    Pruning.begin(connection, at, below);
    return Extent.read(connection);
  }

  /**
   * Writes those of the blocks that the database lacks, and returns the resulting range. Of the
   * blocks that are stored already, only the last in the list is compared with the database,
   * because its hash covers the rest.
   */
  Extent write(Connection connection, Extent found, List<Entry> blocks) throws SQLException {
    Extent there = found;
    for (int i = 0; i < blocks.size(); i++) {
      Entry entry = blocks.get(i);
      if (entry.block().height().value() > there.height() || i == blocks.size() - 1) {
        there = write(connection, there, entry);
      }
    }
    return there;
  }

  private Extent write(Connection connection, Extent there, Entry entry) throws SQLException {
    Block block = entry.block();
    long at = block.height().value();
    Optional<Payload> payload =
        block.header().payloadLength() == 0 ? Optional.of(Payload.EMPTY) : entry.payload();
    if (at > there.height() + 1) {
      throw new QueryException(
          "cannot store block " + at + " after block " + there.height() + ": blocks are missing");
    }
    if (at > there.height()) {
      requireSame(connection, there, at - 1, block.leaf().parent());
      BlockTree below = tree.size() == at - 1 ? tree : ChainWriter.treeBelow(connection, at - 1);
      Grown grown = Grown.of(below, block);
      Bytes encoded = entry.proof().write(new CanonicalWriter(1024)).toBytes();
      if (payload.isPresent()) {
        payloads.insert(connection, block, Optional.of(encoded), payload.get());
      } else {
        ChainWriter.insertHeader(connection, block, Optional.of(encoded));
      }
      grown.insert(connection);
      tree = grown.tree();
    } else {
      requireSame(connection, there, at, block.commitment());
      tree = tree.size() == at - 1 ? tree.append(block.leaf().parent()) : tree;
      if (payload.isPresent() && at >= there.oldest()) {
        payloads.fill(connection, block, payload.get());
      }
    }
    return new Extent(there.oldest(), Math.max(at, there.height()));
  }

  /** Stores the payload of a block, unless it is stored already or the block has been pruned. */
  Extent fill(Connection connection, Extent there, long at, Payload payload) throws SQLException {
    if (at > there.height()) {
      throw new QueryException(
          "cannot store the payload of block " + at + ": the latest block is " + there.height());
    }
    Optional<Block> block = ChainWriter.read(connection, at);
    if (block.isPresent()) {
      payloads.fill(connection, block.get(), payload);
    }
    return there;
  }

  private void requireSame(Connection connection, Extent there, long at, Hash decided)
      throws SQLException {
    Optional<Hash> kept = ChainWriter.read(connection, at).map(Block::commitment);
    if (kept.isEmpty() && there.contains(at)) {
      throw dialect.damaged("block " + at + " is missing from the query database in " + place);
    }
    if (kept.isPresent() && !kept.get().equals(decided)) {
      String why =
          ("the query database in %s holds block %s at height %s, but the network decided %s;"
                  + " after a recovery from backups, it may be the only copy of the abandoned blocks."
                  + " Keep it, and give the node an empty one, which it fills from the chain")
              .formatted(place, kept.get(), at, decided);
      otherBlock = why;
      throw new QueryException(why);
    }
    otherBlock = null;
  }
}
