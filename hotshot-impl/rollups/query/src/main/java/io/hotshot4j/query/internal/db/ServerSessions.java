package io.hotshot4j.query.internal.db;

import io.hotshot4j.support.internal.jdbc.DatabaseAddress;
import io.hotshot4j.support.internal.jdbc.PostgresErrors;
import io.hotshot4j.support.internal.jdbc.PostgresSessionInfo;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections to a server that accepts writes, and configures them. Behind a pooler such as
 * PgBouncer each transaction may run in another session, so nothing is stored in the session.
 */
final class ServerSessions implements DataSource {
  private final DatabaseAddress address;

  ServerSessions(DatabaseAddress address) {
    this.address = address;
  }

  @Override
  public Connection getConnection() throws SQLException {
    Connection connection = address.connect();
    try (Statement statement = connection.createStatement()) {
      PostgresSessionInfo facts = PostgresSessionInfo.admit(connection);
      if (address.schema().filter(facts::ignores).isPresent()) {
        throw new SQLException("the pooler ignores currentSchema", PostgresErrors.NO_SEARCH_PATH);
      }
      if (!facts.isPooled()) {
        configureSession(statement, facts);
      }
      connection.setNetworkTimeout(Runnable::run, address.silenceMillis());
      return connection;
    } catch (SQLException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  @Override
  public Connection getConnection(String user, String password) throws SQLException {
    throw new SQLFeatureNotSupportedException("the role is part of the address");
  }

  private void configureSession(Statement statement, PostgresSessionInfo facts)
      throws SQLException {
    statement.execute(
        PostgresDialect.limits("SESSION")
            + "SET idle_session_timeout = 0; SET default_transaction_isolation = 'read committed'"
            + address.pin(facts.schema()).map(name -> "; SET search_path = " + name).orElse(""));
  }

  /** Does nothing, because the database's address defines the timeouts. */
  @Override
  public void setLoginTimeout(int seconds) {}

  @Override
  public int getLoginTimeout() {
    return DatabaseAddress.CONNECT_SECONDS;
  }

  @Override
  public void setLogWriter(PrintWriter out) {}

  @Override
  public @Nullable PrintWriter getLogWriter() {
    return null;
  }

  @Override
  public Logger getParentLogger() throws SQLFeatureNotSupportedException {
    throw new SQLFeatureNotSupportedException();
  }

  @Override
  public <T> T unwrap(Class<T> type) throws SQLException {
    throw new SQLException("not a wrapper");
  }

  @Override
  public boolean isWrapperFor(Class<?> type) {
    return false;
  }
}
