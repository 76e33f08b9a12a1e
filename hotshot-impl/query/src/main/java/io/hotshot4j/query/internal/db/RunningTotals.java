package io.hotshot4j.query.internal.db;

import io.hotshot4j.query.Totals;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Sums over blocks whose payloads come in any order. An entry of level l holds the sum of {@code
 * 256^l} heights, so a change touches one entry of each level and a sum reads at most 255 of each.
 */
final class RunningTotals {
  private static final int BITS = 8;

  /** The highest level is read as a whole, however many entries it has. */
  private static final int LEVELS = 5;

  private static final String ADD =
      "INSERT INTO totals (transactions, payload_bytes, level, position) VALUES (?, ?, ?, ?)"
          + " ON CONFLICT (level, position) DO UPDATE SET"
          + " transactions = totals.transactions + excluded.transactions,"
          + " payload_bytes = totals.payload_bytes + excluded.payload_bytes";
  private static final String SUM =
      "SELECT COALESCE(SUM(transactions), 0), COALESCE(SUM(payload_bytes), 0) FROM totals"
          + " WHERE level = ? AND position >= ? AND position < ?";

  private RunningTotals() {}

  /** Counts more, or less, at a height. */
  static void add(Connection connection, long height, Totals more) throws SQLException {
    if (more.equals(Totals.NONE)) {
      return;
    }
    try (PreparedStatement add = connection.prepareStatement(ADD)) {
      for (int level = 0; level < LEVELS; level++) {
        add.setLong(1, more.transactions());
        add.setLong(2, more.payloadBytes());
        add.setInt(3, level);
        add.setLong(4, height >> BITS * level);
        add.addBatch();
      }
      add.executeBatch();
    }
  }

  /** Lets go of what no sum over heights from one on needs. */
  static void forget(Connection connection, long from) throws SQLException {
    try (PreparedStatement delete =
        connection.prepareStatement("DELETE FROM totals WHERE level = ? AND position < ?")) {
      for (int level = 0; level < LEVELS - 1; level++) {
        delete.setInt(1, level);
        delete.setLong(2, from >> BITS * (level + 1) << BITS);
        delete.executeUpdate();
      }
    }
  }

  /** The sum over all heights up to and including one. */
  static Totals upTo(Connection connection, long height) throws SQLException {
    Totals sum = Totals.NONE;
    try (PreparedStatement select = connection.prepareStatement(SUM)) {
      long end = height + 1;
      for (int level = 0; level < LEVELS; level++) {
        boolean last = level == LEVELS - 1;
        select.setInt(1, level);
        select.setLong(2, last ? 0 : end >> BITS << BITS);
        select.setLong(3, end);
        try (ResultSet rows = select.executeQuery()) {
          rows.next();
          sum =
              new Totals(
                  sum.transactions() + rows.getLong(1), sum.payloadBytes() + rows.getLong(2));
        }
        end >>= BITS;
      }
    }
    return sum;
  }
}
