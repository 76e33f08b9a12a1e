package io.hotshot4j.query.internal.db;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The range of blocks that a database holds. Several sequencers may write to it, so each reads the
 * range before it writes.
 *
 * @param oldest the lowest height above genesis that is kept, or will be
 * @param height of the highest block; 0 if there is only genesis or nothing at all
 */
record Extent(long oldest, long height) {
  private static final String SELECT =
      "SELECT COALESCE(MAX(height), 0),"
          + " (SELECT content FROM settings WHERE name = 'oldest') FROM blocks";

  /** Reads the range that the connection's current transaction sees. */
  static Extent read(Connection connection) throws SQLException {
    try (PreparedStatement select = connection.prepareStatement(SELECT);
        ResultSet rows = select.executeQuery()) {
      rows.next();
      @Nullable String oldest = rows.getString(2);
      return new Extent(oldest == null ? 1 : Long.parseLong(oldest), rows.getLong(1));
    }
  }

  /** Returns whether the height {@code at} is within this range of stored blocks. */
  boolean contains(long at) {
    return oldest <= at && at <= height;
  }
}
