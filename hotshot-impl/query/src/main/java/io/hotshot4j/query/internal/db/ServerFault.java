package io.hotshot4j.query.internal.db;

import io.hotshot4j.query.QueryException;
import java.sql.SQLException;

/** Why a database server does not do what it is asked, in one line that says what to do. */
final class ServerFault {
  private ServerFault() {}

  /** What the server or the driver says, without details and hints. */
  static String reason(SQLException failure) {
    Throwable told = failure;
    // The pool says only that it has no connection, and has the reason behind that.
    while (told.getCause() instanceof SQLException cause) {
      told = cause;
    }
    String said = String.valueOf(told.getMessage()).lines().findFirst().orElse("").strip();
    Throwable cause = told.getCause();
    return cause == null
        ? said
        : said + " (" + cause.getClass().getSimpleName() + ": " + cause.getMessage() + ")";
  }

  /** A failure while the database is opened: what passes by itself is worth trying again. */
  static QueryException atStart(DatabaseAddress address, SQLException failure) {
    String state = String.valueOf(failure.getSQLState());
    String what = "cannot use the query database " + address + ": " + reason(failure);
    String schema = address.schema().orElse("public");
    String user = address.user();
    String hint =
        switch (state) {
          case "28P01", "28000", "08004" ->
              "set the role with ?user=NAME in the URL and its password with the variable"
                  + " ESPRESSO_SEQUENCER_QUERY_DB_PASSWORD";
          case "3D000" -> "create it: CREATE DATABASE " + address.database() + " OWNER " + user;
          case "3F000" -> "create it: CREATE SCHEMA " + schema + " AUTHORIZATION " + user;
          case "42501" ->
              "let the role create tables: GRANT USAGE, CREATE ON SCHEMA " + schema + " TO " + user;
          default -> "";
        };
    return hint.isEmpty()
        ? new QueryException(what, failure, mayPass(state))
        : new QueryException(what + " (" + hint + ")", failure);
  }

  /** Unreachable, starting or stopping, full, read-only during a failover, or a deadlock. */
  private static boolean mayPass(String state) {
    return state.startsWith("08")
        || state.startsWith("57")
        || state.startsWith("53")
        || state.startsWith("40")
        || state.equals("25006")
        || state.equals("55P03");
  }
}
