package io.hotshot4j.state.internal.backend;

import java.sql.DriverManager;
import java.sql.SQLException;

/** Checks and displays JDBC URLs, which may contain passwords. */
final class JdbcUrls {
  private static final String FORM =
      "expected jdbc:sqlite:FILE, jdbc:h2:./FILE or jdbc:postgresql://HOST/DATABASE?user=NAME";

  private JdbcUrls() {}

  /** Returns a URL without its parameters and credentials. */
  static String display(String url) {
    String place = url.split("[?;&=]", 2)[0];
    // USER:PASSWORD@HOST, in which the password may contain any character.
    boolean hasCredentials = url.matches("(?s)[^/]*//([^/?]*|[^/?:\\[]*:(?!\\d+[/,]).*)@.*");
    return hasCredentials ? place.split("//", 2)[0] + "//..." : place;
  }

  /**
   * Rejects an unsupported or malformed URL before a driver can print it, with its password, in a
   * log or an error.
   */
  static void check(String url) {
    String[] parts = url.split(":", 3);
    SqlDialect dialect =
        SqlDialect.named(parts.length == 3 && parts[0].equals("jdbc") ? parts[1] : "")
            .orElseThrow(() -> new IllegalArgumentException("Unsupported JDBC URL: " + FORM));
    String place = url.split("\\?", 2)[0];
    if (dialect == SqlDialect.POSTGRESQL && !display(url).equals(place)) {
      throw new IllegalArgumentException(
          "The user, password and other parameters must follow a question mark: " + FORM);
    }
    try {
      DriverManager.getDriver(place);
    } catch (SQLException e) {
      throw new IllegalArgumentException(
          "No JDBC driver accepts %s. Add the dependency %s, or correct the URL: %s"
              .formatted(display(url), dialect.driver, FORM),
          e);
    }
  }
}
