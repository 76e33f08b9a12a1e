package io.hotshot4j.query.internal.db;

import static io.hotshot4j.support.internal.jdbc.PostgresErrors.NO_PRIMARY;
import static io.hotshot4j.support.internal.jdbc.PostgresErrors.NO_SEARCH_PATH;
import static io.hotshot4j.support.internal.jdbc.PostgresErrors.NO_TLS;
import static io.hotshot4j.support.internal.jdbc.PostgresErrors.READ_ONLY;
import static io.hotshot4j.support.internal.jdbc.PostgresErrors.hint;
import static io.hotshot4j.support.internal.jdbc.PostgresErrors.origin;
import static io.hotshot4j.support.internal.jdbc.PostgresErrors.state;

import io.hotshot4j.query.QueryException;
import io.hotshot4j.support.internal.jdbc.DatabaseAddress;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.SettingName;
import java.sql.SQLException;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes a failure of the database server in one line that says what to do. */
final class ServerFault {
  private ServerFault() {}

  /** The message of the server or the driver, with a remedy if one is known. */
  static String describe(SQLException failure) {
    return withHint(reason(failure), hint(state(failure)));
  }

  /**
   * Translates a failure while the database is opened. The result is transient if the fault may end
   * by itself.
   */
  static QueryException atStart(DatabaseAddress address, SQLException failure) {
    String user = address.user();
    String state = state(failure);
    String hint =
        switch (state) {
          case "28P01", "28000", "08004" ->
              "set the role with ?user=NAME in the URL and its password with "
                  + new SettingName("QUERY_PASSWORD", "QueryServer.parse");
          case "3D000" -> "create it: CREATE DATABASE " + address.database() + " OWNER " + user;
          case "42501" -> "GRANT CONNECT ON DATABASE " + address.database() + " TO " + user;
          case NO_SEARCH_PATH ->
              "remove currentSchema from the URL and run ALTER ROLE %s SET search_path = %s"
                  .formatted(user, address.schema().orElse("NAME"));
          default -> hint(state);
        };
    return refusal(address, failure, hint, mayPass(state) && !state.equals("08004"));
  }

  /**
   * Translates a failure while the tables are created or migrated into an exception with a remedy,
   * if one is known.
   *
   * @param current the schema that the server chose; absent if the role can use none
   */
  static QueryException ofTables(
      DatabaseAddress address, Optional<String> current, SQLException failure) {
    String schema = current.or(address::schema).orElse("NAME");
    String user = address.user();
    String hint =
        switch (state(failure)) {
          case "3F000" ->
              ("search_path has no schema that the role can use: CREATE SCHEMA %s AUTHORIZATION %s,"
                      + " or GRANT USAGE ON SCHEMA %1$s TO %2$s, and name it with"
                      + " &currentSchema=%1$s")
                  .formatted(schema, user);
          case "42501" ->
              ("let the role create tables: GRANT USAGE, CREATE ON SCHEMA %s TO %s, or start once"
                      + " with the role that is to own them")
                  .formatted(schema, user);
          case "42703" ->
              "schema %s has tables of another application: name another one with &currentSchema="
                  .formatted(schema);
          default -> "";
        };
    return hint.isEmpty() ? atStart(address, failure) : refusal(address, failure, hint, false);
  }

  private static QueryException refusal(
      DatabaseAddress address, SQLException failure, String hint, boolean isTransient) {
    String what = "cannot use the query database " + address + ": " + reason(failure);
    return new QueryException(withHint(what, hint), failure, isTransient);
  }

  private static String withHint(String what, String hint) {
    return hint.isEmpty() ? what : what + " (" + hint + ")";
  }

  private static String reason(SQLException failure) {
    SQLException origin = origin(failure);
    String said = String.valueOf(origin.getMessage()).lines().findFirst().orElse("").strip();
    if (said.contains(NO_PRIMARY)) {
      return "every host is read-only, unreachable or rejects the connection";
    }
    Throwable cause = origin.getCause();
    return cause == null ? said : said + " (" + FailureText.describe(cause) + ")";
  }

  /**
   * Returns whether an SQL state is a fault that may end by itself. These are a server that is
   * unreachable, starting, stopping, full or read-only during a failover; a deadlock; a timeout;
   * and a certificate that is being replaced.
   */
  private static boolean mayPass(String state) {
    return Stream.of("08", "57", "53", "40", READ_ONLY, "25P03", "55P03", NO_TLS)
        .anyMatch(state::startsWith);
  }
}
