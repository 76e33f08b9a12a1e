package io.hotshot4j.state.internal.backend;

import static io.hotshot4j.support.internal.jdbc.PostgresErrors.origin;

import io.hotshot4j.support.internal.jdbc.PostgresErrors;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.util.List;

/** Classifies and describes the errors of drivers and pools. */
final class SqlFailures {
  private static final int MAX_MESSAGE = 400;

  /** The SQLSTATE prefixes of transient errors. */
  private static final List<String> TRANSIENT =
      List.of(
          "08", // No connection.
          "40", // A deadlock or a serialization failure.
          "57", // PostgreSQL is starting or stopping, or has cancelled the statement.
          "53300", // Too many connections.
          "55P03", // A lock timeout.
          "25P03", // The transaction was idle for too long.
          "90067"); // The connection to an H2 server broke.

  private static final String REJECTED = "08004";

  private SqlFailures() {}

  static boolean isTransient(SQLException failure) {
    SQLException origin = origin(failure);
    String state = String.valueOf(origin.getSQLState());
    String message = String.valueOf(origin.getMessage());
    if (state.equals(REJECTED) || message.startsWith("No suitable driver")) {
      return false;
    }
    return origin instanceof SQLTransientException
        || origin instanceof SQLRecoverableException
        || TRANSIENT.stream().anyMatch(state::startsWith)
        || message.startsWith("[SQLITE_BUSY")
        || message.startsWith("[SQLITE_LOCKED");
  }

  /** Returns whether the database is corrupt, or holds a record that it should not have. */
  static boolean isDamage(SQLException failure) {
    SQLException origin = origin(failure);
    return String.valueOf(origin.getSQLState()).matches("XX00[12]|90030|23505")
        || String.valueOf(origin.getMessage())
            .matches("(?s)\\[SQLITE_(CORRUPT|NOTADB|CONSTRAINT).*");
  }

  static boolean isReadOnlyFile(SQLException failure) {
    return "90097".equals(failure.getSQLState())
        || String.valueOf(failure.getMessage()).startsWith("[SQLITE_READONLY");
  }

  static boolean isMissingTable(SQLException failure) {
    return String.valueOf(failure.getSQLState()).matches("42P01|42S0[234]")
        || String.valueOf(failure.getMessage()).contains("no such table");
  }

  static boolean isMissingColumn(SQLException failure) {
    return String.valueOf(failure.getSQLState()).matches("42703|42S22")
        || String.valueOf(failure.getMessage()).contains("no such column");
  }

  /** Returns one line without secrets, with a remedy if one is known. */
  static String describe(SQLException failure) {
    SQLException origin = origin(failure);
    String line = String.valueOf(origin.getMessage()).lines().findFirst().orElse("");
    int url = line.indexOf("jdbc:");
    if (url >= 0) {
      line = line.substring(0, url) + JdbcUrls.display(line.substring(url));
    }
    line = line.replaceFirst("(?i)password=.*|; SQL statement:$", "");
    String remedy = remedy(origin);
    return line.substring(0, Math.min(line.length(), MAX_MESSAGE))
        + (remedy.isEmpty() ? "" : " (" + remedy + ")");
  }

  private static String remedy(SQLException failure) {
    if (isMissingTable(failure)) {
      return "check the database and schema in the URL; if only one of the two tables is left,"
          + " keep it and choose another table prefix, under which the node rebuilds its state";
    }
    return switch (String.valueOf(failure.getSQLState())) {
      case "28000", "28P01", REJECTED -> "check the user and the password";
      case "3D000" -> "create the database first";
      case "3F000" -> "create the schema, and grant the user USAGE and CREATE on it";
      case "42501", "90096" ->
          "the user needs SELECT, INSERT, UPDATE and DELETE on the tables, and the right to create"
              + " them if they are missing";
      case "25006", "90097" -> "connect to a database that accepts writes";
      default -> PostgresErrors.hint(PostgresErrors.state(failure));
    };
  }
}
