package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.Optional;

/** Runs statements whose parameters are numbers, strings, hashes or bytes. */
final class Sql {
  /** Converts the current row of a result set to a value. */
  interface Row<T> {
    T read(ResultSet row) throws SQLException;
  }

  private Sql() {}

  /** Runs a statement, and returns the number of rows that it changed. */
  static int update(Connection connection, String sql, Object... parameters) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      return bind(statement, parameters).executeUpdate();
    }
  }

  /** Returns the first row of a query, if it has one. */
  static <T> Optional<T> first(Connection connection, String sql, Row<T> row, Object... parameters)
      throws SQLException {
    try (PreparedStatement select = connection.prepareStatement(sql);
        ResultSet rows = bind(select, parameters).executeQuery()) {
      return rows.next() ? Optional.of(row.read(rows)) : Optional.empty();
    }
  }

  /** Reads a column that holds a hash. */
  static Hash hash(ResultSet row, int column) throws SQLException {
    byte[] value = row.getBytes(column);
    if (value == null || value.length != Hash.LENGTH) {
      throw new SQLDataException("a hash is damaged");
    }
    return Hash.of(value);
  }

  /** Sets the parameters in order. An empty {@link Optional} is bound as SQL NULL. */
  static PreparedStatement bind(PreparedStatement statement, Object... parameters)
      throws SQLException {
    for (int i = 0; i < parameters.length; i++) {
      Object value = parameters[i] instanceof Optional<?> it ? it.orElse(null) : parameters[i];
      if (value instanceof Number number) {
        statement.setLong(i + 1, number.longValue());
      } else if (value instanceof String text) {
        statement.setString(i + 1, text);
      } else if (value instanceof Hash hash) {
        statement.setBytes(i + 1, hash.toByteArray());
      } else {
        statement.setBytes(i + 1, value instanceof Bytes all ? all.toByteArray() : (byte[]) value);
      }
    }
    return statement;
  }
}
