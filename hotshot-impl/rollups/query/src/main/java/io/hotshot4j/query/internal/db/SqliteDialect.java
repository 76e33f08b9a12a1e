package io.hotshot4j.query.internal.db;

import io.hotshot4j.query.QueryException;
import io.hotshot4j.support.internal.text.SettingName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.Optional;

/** The dialect of SQLite, whose files only one process uses. */
final class SqliteDialect implements Dialect {
  private final Optional<Damage> damage;

  /**
   * Creates the dialect. {@code damage} records damage to the files, and is empty for a database in
   * memory.
   */
  SqliteDialect(Optional<Damage> damage) {
    this.damage = damage;
  }

  @Override
  public String definition(String sql) {
    return sql;
  }

  @Override
  public String tables() {
    return "SELECT name FROM sqlite_master WHERE type = 'table'";
  }

  /**
   * Does nothing, because {@link DatabaseFile} makes each transaction take SQLite's write lock as
   * it begins.
   */
  @Override
  public void lock(Connection connection) {}

  /**
   * Commits by switching to auto-commit. The driver's {@code commit} would begin another
   * transaction, and may fail after committing.
   */
  @Override
  public void commit(Connection connection) throws SQLException {
    connection.setAutoCommit(true);
  }

  /** Does nothing, because SQLite always fetches rows as they are read. */
  @Override
  public void stream(PreparedStatement select) {}

  @Override
  public QueryException failure(String what, SQLException cause) {
    damage.ifPresent(files -> Damage.shownBy(files.directory, cause).ifPresent(files::note));
    return new QueryException(
        cause instanceof SQLDataException ? what + ": " + cause.getMessage() : what, cause);
  }

  @Override
  public QueryException damaged(String what) {
    damage.ifPresent(files -> files.note(what));
    return new QueryException(what);
  }

  @Override
  public String elsewhere() {
    return "another " + new SettingName("STORAGE", "storage") + " directory";
  }
}
