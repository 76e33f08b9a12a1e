package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.query.QueryException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Stores the last block of each past epoch with its finality proof ({@link EpochEnd}), without gaps
 * from the first epoch. These are needed to verify any later block, so they are never pruned. The
 * caller commits the transaction.
 *
 * <p>They are rows of the settings table. A table of their own would have to be created and granted
 * to each role, which a sequencer may have no right to do.
 */
final class EpochEnds {
  /** The key, in the settings table, of the first epoch whose {@link EpochEnd} is not stored. */
  private static final String LATEST = "epoch";

  private static final String END_OF = "end_of_epoch_";

  /** The key, in the settings table, of the first epoch whose last block has not been pruned. */
  private static final String UNPRUNED = "unpruned_epoch";

  private static final String ROOT_BELOW = "root_below_";

  private EpochEnds() {}

  /**
   * Saves, for each last block of an epoch that is about to be pruned, the root of the Merkle tree
   * over the blocks below it. Members sign that root for L1 contracts, and only the sequencer
   * application puts it into block headers.
   */
  static void keepRoots(Connection connection, long oldest, long until) throws SQLException {
    Epoch epoch = Schema.number(connection, UNPRUNED).map(Epoch::new).orElse(Epoch.FIRST);
    for (List<EpochEnd> next = read(connection, epoch, 1);
        !next.isEmpty() && next.getFirst().block().height().value() < until;
        next = read(connection, epoch, 1)) {
      long height = next.getFirst().block().height().value();
      if (height >= Math.max(oldest, Schema.number(connection, Backfill.TREE_FROM).orElse(0L))) {
        Hash root = ChainWriter.treeBelow(connection, height).root();
        Schema.putSetting(connection, ROOT_BELOW + height, root.toString());
      }
      epoch = epoch.next();
      Schema.putSetting(connection, UNPRUNED, Long.toString(epoch.value()));
    }
  }

  /**
   * Deletes the block tree roots that {@link #keepRoots} saved. Called when their tree is
   * discarded, because it may have been forged, and the tree that replaces it does not check them.
   */
  static void forgetRoots(Connection connection) throws SQLException {
    Sql.update(connection, "DELETE FROM settings WHERE name LIKE ?", ROOT_BELOW + "%");
  }

  static Optional<Hash> keptRoot(Connection connection, long height) throws SQLException {
    return Schema.setting(connection, ROOT_BELOW + height).map(Hash::parse);
  }

  /**
   * Stores each {@link EpochEnd} in {@code known} that the database lacks. It does not read the
   * database while the first epoch lasts.
   */
  static void complete(Connection connection, EpochHistory known) throws SQLException {
    if (known.end(Epoch.FIRST).isEmpty()) {
      return;
    }
    Epoch latest = Schema.number(connection, LATEST).map(Epoch::new).orElse(Epoch.FIRST);
    for (EpochEnd end : known.ends(latest, Integer.MAX_VALUE)) {
      String encoded = HexFormat.of().formatHex(end.encoded().toByteArray());
      Schema.putSetting(connection, END_OF + end.epoch().value(), encoded);
      Schema.putSetting(connection, LATEST, Long.toString(end.epoch().next().value()));
    }
  }

  /**
   * Returns the stored {@link EpochEnd} of up to {@code limit} consecutive epochs, starting with
   * epoch {@code from}.
   */
  static List<EpochEnd> read(Connection connection, Epoch from, int limit) throws SQLException {
    List<EpochEnd> ends = new ArrayList<>();
    for (Epoch epoch = from; ends.size() < limit; epoch = epoch.next()) {
      Optional<String> stored = Schema.setting(connection, END_OF + epoch.value());
      if (stored.isEmpty()) {
        break;
      }
      try {
        ends.add(EpochEnd.decode(Bytes.wrap(HexFormat.of().parseHex(stored.get()))));
      } catch (DecodeException | IllegalArgumentException e) {
        throw new QueryException(
            "the end of epoch "
                + epoch
                + " in the query database is damaged; give the node an empty database to rebuild it",
            e);
      }
    }
    return ends;
  }
}
