package io.hotshot4j.query.internal.db;

import io.hotshot4j.support.internal.jdbc.DatabaseAddress;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;

/** Checks the URL of a query database on a server. */
public final class QueryUrls {
  private static final String PREFIX = "jdbc:postgresql:";
  private static final String FORM =
      "expected " + PREFIX + "//HOST/DATABASE?user=NAME (HOST:PORT if the port is not 5432)";

  /**
   * How long a connection waits for an answer. It exceeds the statement timeout, so that a working
   * server reports a slow statement itself.
   */
  private static final int SILENCE_SECONDS = PostgresDialect.STATEMENT_SECONDS + 5;

  private QueryUrls() {}

  /**
   * Parses and checks a PostgreSQL JDBC URL.
   *
   * @param url the URL, with its parameters
   * @param password of the user; absent if the URL has it or none is needed
   * @throws IllegalArgumentException if the URL is invalid; the message omits it, since it may hold
   *     a password
   */
  public static DatabaseAddress parse(String url, Optional<char[]> password) {
    String place = url.split("\\?", 2)[0];
    if (!place.startsWith(PREFIX)) {
      throw new IllegalArgumentException("not a PostgreSQL JDBC URL: " + FORM);
    }
    if (place.contains("@")) {
      throw new IllegalArgumentException("the user must not precede the host: " + FORM);
    }
    if (place.matches("(?s).*[=;&].*")) {
      throw new IllegalArgumentException("parameters must follow a question mark: " + FORM);
    }
    try {
      // The driver logs a URL whose host or path it rejects, so it first gets none of the
      // parameters.
      DriverManager.getDriver(place);
      DriverManager.getDriver(url);
    } catch (SQLException e) {
      throw new IllegalArgumentException("cannot parse the URL: " + FORM, e);
    }
    if (url.matches("(?s).*[?&](targetServerType=(secondary|slave)|readOnly=true)(&.*)?")) {
      throw new IllegalArgumentException(
          "every sequencer writes to its database: remove targetServerType and readOnly from the"
              + " URL, and name the primary");
    }
    return new DatabaseAddress(url, password, "hotshot4j sequencer", SILENCE_SECONDS);
  }
}
