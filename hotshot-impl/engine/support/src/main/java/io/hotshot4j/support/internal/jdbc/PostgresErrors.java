package io.hotshot4j.support.internal.jdbc;

import java.sql.SQLException;
import java.util.stream.Stream;

/** Classifies the errors of PostgreSQL, its driver and PgBouncer. */
public final class PostgresErrors {
  /** The SQLSTATE of a write to a read-only server. */
  public static final String READ_ONLY = "25006";

  /** This library's own SQLSTATE for a pooler that does not pass on the schema of the URL. */
  public static final String NO_SEARCH_PATH = "HS001";

  private static final String NO_OPTIONS = "HS002";
  private static final String NO_TRANSACTIONS = "HS003";
  private static final String NO_POOL = "HS004";

  /** This library's own SQLSTATE for a connection that cannot be secured as the URL demands. */
  public static final String NO_TLS = "HS005";

  /** Part of the driver's message, in any language, if none of several hosts is a primary. */
  public static final String NO_PRIMARY = "targetServerType";

  private PostgresErrors() {}

  /** Whether the server is unreachable, shutting down or no longer accepts writes. */
  public static boolean isPrimaryLost(SQLException failure) {
    String state = String.valueOf(failure.getSQLState());
    return state.startsWith("08") || state.startsWith("57P") || state.equals(READ_ONLY);
  }

  /** Returns the remedy for a {@link #state}, or an empty string. */
  public static String hint(String state) {
    return switch (state) {
      case READ_ONLY ->
          "the URL must include the primary, and default_transaction_read_only must be off";
      case "53300" -> "raise max_connections, or the CONNECTION LIMIT of the role or database";
      case NO_OPTIONS -> "remove options from the URL and use ALTER ROLE ... SET instead";
      case NO_TRANSACTIONS -> "set PgBouncer's pool_mode to transaction or session";
      case NO_POOL -> "add it to the [databases] section of PgBouncer";
      case NO_TLS ->
          "check sslmode, that sslrootcert names the certificate of the server's CA, and that the"
              + " server's certificate names the host";
      default -> "";
    };
  }

  /** The SQLSTATE, refined where PgBouncer or the driver use one code for several causes. */
  public static String state(SQLException failure) {
    SQLException origin = origin(failure);
    String state = String.valueOf(origin.getSQLState());
    String said = String.valueOf(origin.getMessage());
    if (!state.startsWith("08")) {
      return state;
    } else if (said.contains(NO_PRIMARY)) {
      return READ_ONLY;
    } else if (said.contains("unsupported startup parameter")) {
      return said.contains("search_path") ? NO_SEARCH_PATH : NO_OPTIONS;
    } else if (said.contains("statement pooling mode")) {
      return NO_TRANSACTIONS;
    } else if (said.contains("no such database")) {
      return NO_POOL;
    } else if (said.contains("authentication failed") || said.contains("no such user")) {
      return "28P01";
    }
    boolean isTls =
        Stream.of("support SSL", "SSL root certificate", "PKIX", "hostnameverifier")
            .anyMatch(said::contains);
    return isTls ? NO_TLS : state;
  }

  /**
   * Returns the innermost SQLException in a chain of causes. A pool reports only that it has no
   * connection; the cause has the reason.
   */
  public static SQLException origin(SQLException failure) {
    SQLException origin = failure;
    while (origin.getCause() instanceof SQLException cause) {
      origin = cause;
    }
    return origin;
  }
}
