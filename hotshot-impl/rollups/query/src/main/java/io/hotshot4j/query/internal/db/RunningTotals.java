package io.hotshot4j.query.internal.db;

import io.hotshot4j.query.Totals;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/**
 * Keeps the cumulative transaction and payload byte counts of blocks, whose payloads may arrive in
 * any order. A row of level l in the {@code totals} table holds the sum of {@code 256^l} heights,
 * so a change touches one row of each level and a sum reads at most 255 of each.
 */
final class RunningTotals {
  private static final int BITS = 8;

  /**
   * The number of levels of partial sums, in each of which a row covers 256 times as many heights
   * as in the level below. A sum reads all rows of the highest level, however many it has.
   */
  private static final int LEVELS = 5;

  private static final String ADD =
      "INSERT INTO totals (transactions, payload_bytes, level, position) VALUES (?, ?, ?, ?)"
          + " ON CONFLICT (level, position) DO UPDATE SET"
          + " transactions = totals.transactions + excluded.transactions,"
          + " payload_bytes = totals.payload_bytes + excluded.payload_bytes";
  private static final String DELETE = "DELETE FROM totals WHERE level = ? AND position < ?";
  private static final String SUM =
      "SELECT COALESCE(SUM(transactions), 0), COALESCE(SUM(payload_bytes), 0) FROM totals"
          + " WHERE level = ? AND position >= ? AND position < ?";

  private RunningTotals() {}

  /**
   * Adds to the transaction and byte counts of the block at a height. The amounts may be negative.
   */
  static void add(Connection connection, long height, Totals more) throws SQLException {
    if (more.equals(Totals.NONE)) {
      return;
    }
    try (PreparedStatement add = connection.prepareStatement(ADD)) {
      for (int level = 0; level < LEVELS; level++) {
        long position = height >> BITS * level;
        Sql.bind(add, more.transactions(), more.payloadBytes(), level, position).addBatch();
      }
      add.executeBatch();
    }
  }

  /**
   * Deletes the partial sums that are not needed to compute the total up to {@code from} or any
   * later height.
   */
  static void forget(Connection connection, long from) throws SQLException {
    for (int level = 0; level < LEVELS - 1; level++) {
      Sql.update(connection, DELETE, level, from >> BITS * (level + 1) << BITS);
    }
  }

  /** Returns the sum over all heights up to and including {@code height}. */
  static Totals upTo(Connection connection, long height) throws SQLException {
    Totals sum = Totals.NONE;
    Sql.Row<Totals> totals = row -> new Totals(row.getLong(1), row.getLong(2));
    long end = height + 1;
    for (int level = 0; level < LEVELS; level++) {
      long start = level == LEVELS - 1 ? 0 : end >> BITS << BITS;
      Totals part = Sql.first(connection, SUM, totals, level, start, end).orElseThrow();
      sum =
          new Totals(
              sum.transactions() + part.transactions(), sum.payloadBytes() + part.payloadBytes());
      end >>= BITS;
    }
    return sum;
  }
}
