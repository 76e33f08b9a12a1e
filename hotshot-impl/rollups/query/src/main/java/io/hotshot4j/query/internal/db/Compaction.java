package io.hotshot4j.query.internal.db;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shrinks an SQLite file, which otherwise keeps the pages of deleted rows. An incremental vacuum
 * does so in small steps that need almost no free space. Files of earlier releases do not support
 * it until a full {@code VACUUM} has rewritten them once. Only the database's writer thread uses
 * it.
 */
final class Compaction {
  private static final Logger LOG = LoggerFactory.getLogger(Compaction.class);

  private static final int INCREMENTAL = 2;
  private static final int PAGES_AT_ONCE = 256;

  /**
   * The bytes of free pages that a running node leaves in the SQLite file, because the next blocks
   * will use them.
   */
  private static final long SLACK_BYTES = 4 << 20;

  /**
   * The most live data for which a running node does a full {@code VACUUM}, unless it is out of
   * space. New blocks wait meanwhile, and this much takes a few seconds.
   */
  private static final long QUICK_BYTES = 256 << 20;

  /**
   * Whether a full {@code VACUUM} has been attempted. It is expensive, so one that has failed is
   * not repeated until the next start.
   */
  private boolean triedRewrite;

  /** Makes a database that has no tables yet support incremental vacuums. */
  static void prepare(Connection connection) throws SQLException {
    try (Statement sql = connection.createStatement()) {
      if (pragma(sql, "page_count") <= 1) {
        rewrite(sql);
      }
    }
  }

  /**
   * Returns some free pages of the SQLite file to the file system, and returns whether more may
   * remain. It implements {@link Housekeeping#shrink}.
   */
  boolean step(Connection connection, Checkpoints checkpoints, long usableBytes, boolean isUrgent)
      throws IOException, SQLException {
    try (Statement sql = connection.createStatement()) {
      long pageBytes = pragma(sql, "page_size");
      long free = pragma(sql, "freelist_count") * pageBytes;
      long live = pragma(sql, "page_count") * pageBytes - free;
      boolean isIncremental = pragma(sql, "auto_vacuum") == INCREMENTAL;
      boolean frees = isIncremental && free > (isUrgent ? 0 : SLACK_BYTES);
      boolean rewrites =
          !isIncremental
              && !triedRewrite
              && free > SLACK_BYTES
              && (isUrgent || free > live && live <= QUICK_BYTES)
              // One copy goes to a temporary file, and another to the write-ahead log.
              && usableBytes > 2 * live + SLACK_BYTES;
      if (frees) {
        sql.executeUpdate("PRAGMA incremental_vacuum(" + PAGES_AT_ONCE + ")");
      } else if (rewrites) {
        triedRewrite = true;
        LOG.info("rewriting the query database once, to free {} MiB", free >> 20);
        rewrite(sql);
      }
      // Only a checkpoint truncates the file. The write-ahead log may be truncated once that
      // checkpoint is complete and its checksums are recorded.
      if ((frees || rewrites || isUrgent) && checkpoints.run() && isUrgent) {
        pragma(sql, "wal_checkpoint(TRUNCATE)");
      }
      return frees;
    }
  }

  private static void rewrite(Statement sql) throws SQLException {
    sql.executeUpdate("PRAGMA auto_vacuum = " + INCREMENTAL);
    sql.executeUpdate("VACUUM");
  }

  private static long pragma(Statement sql, String name) throws SQLException {
    try (ResultSet rows = sql.executeQuery("PRAGMA " + name)) {
      rows.next();
      return rows.getLong(1);
    }
  }
}
