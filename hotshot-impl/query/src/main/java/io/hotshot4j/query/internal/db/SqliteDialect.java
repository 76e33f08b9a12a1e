package io.hotshot4j.query.internal.db;

import io.hotshot4j.query.QueryException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Optional;

/** SQLite, of which one process has the files for itself. */
final class SqliteDialect implements Dialect {
  private final Optional<Path> directory;

  /** With the directory of the files; absent in memory. */
  SqliteDialect(Optional<Path> directory) {
    this.directory = directory;
  }

  @Override
  public String definition(String sql) {
    return sql;
  }

  @Override
  public String tables() {
    return "SELECT name FROM sqlite_master WHERE type = 'table'";
  }

  /** Transactions begin with the lock, see {@link DatabaseFile}. */
  @Override
  public void lock(Connection connection) {}

  /** The driver's {@code commit} begins another transaction, and may fail after committing. */
  @Override
  public void commit(Connection connection) throws SQLException {
    connection.setAutoCommit(true);
  }

  /** Rows always come so. */
  @Override
  public void stream(PreparedStatement select) {}

  @Override
  public QueryException failure(String what, SQLException cause) {
    directory.ifPresent(files -> DatabaseFile.noteDamage(files, cause));
    return new QueryException(what, cause);
  }

  @Override
  public String elsewhere() {
    return "another --storage directory";
  }
}
