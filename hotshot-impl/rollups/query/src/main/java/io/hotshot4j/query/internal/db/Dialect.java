package io.hotshot4j.query.internal.db;

import io.hotshot4j.query.QueryException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** The operations in which SQLite and PostgreSQL differ. All other SQL is the same for both. */
interface Dialect {
  /** Translates a statement of {@link Schema} from SQLite's syntax to this database's. */
  String definition(String sql);

  /** A query for the names of the existing tables. It locks none of them. */
  String tables();

  /** Keeps all other writers out until the transaction ends. Call it first in the transaction. */
  void lock(Connection connection) throws SQLException;

  /** Commits a transaction. */
  default void commit(Connection connection) throws SQLException {
    connection.commit();
  }

  /**
   * Makes a query fetch its rows as they are read, instead of loading all into memory. Call it
   * before executing the query, and return the connection to the pool afterwards.
   */
  void stream(PreparedStatement select) throws SQLException;

  /**
   * Converts an SQL failure to a {@link QueryException}, whose message starts with {@code what}.
   */
  QueryException failure(String what, SQLException cause);

  /**
   * Records that the stored data is damaged, and returns the exception that the current operation
   * should throw.
   */
  default QueryException damaged(String what) {
    return new QueryException(what);
  }

  /**
   * Returns a phrase for error messages that tells the operator which setting selects another
   * database.
   */
  String elsewhere();
}
