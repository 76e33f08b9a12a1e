package io.hotshot4j.support.internal.jdbc;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** The address and credentials of a PostgreSQL database. {@code toString} reveals no secrets. */
public final class DatabaseAddress {
  /** The timeout in seconds for connecting to each host, and for each step of the handshake. */
  public static final int CONNECT_SECONDS = 5;

  private static final int MAX_SECONDS = Integer.MAX_VALUE / 1000;

  private final String url;
  private final int silenceSeconds;
  private final Properties properties = new Properties();
  private Optional<String> pinned = Optional.empty();

  /**
   * Creates an address from a JDBC URL whose form the caller has checked.
   *
   * @param application the name under which the server lists the connections
   * @param silenceSeconds the default of the URL's socketTimeout, after the handshake
   * @throws IllegalArgumentException if the URL's socketTimeout is invalid
   */
  public DatabaseAddress(
      String url, Optional<char[]> password, String application, int silenceSeconds) {
    String timeout = parameter(url, "socketTimeout").orElse(Integer.toString(silenceSeconds));
    if (!timeout.matches("-?\\d{1,7}") || Integer.parseInt(timeout) > MAX_SECONDS) {
      throw new IllegalArgumentException(
          "socketTimeout must be a number of seconds up to %s, such as %s"
              .formatted(MAX_SECONDS, silenceSeconds));
    }
    // For the driver, a negative value also means no limit.
    this.silenceSeconds = Math.max(0, Integer.parseInt(timeout));
    // Disable batch rewriting, because rewritten batches do not report which transactions of a
    // block are new. With several hosts, the driver picks the primary; a single host is checked by
    // PostgresSessionInfo, which gives a more precise error.
    this.url =
        url
            + (url.contains("?") ? "&" : "?")
            + "reWriteBatchedInserts=false&targetServerType="
            + (url.split("\\?", 2)[0].contains(",") ? "primary" : "any");
    // The following properties are defaults, which parameters in the URL override.
    properties.setProperty("connectTimeout", Integer.toString(CONNECT_SECONDS));
    properties.setProperty("socketTimeout", Integer.toString(CONNECT_SECONDS));
    properties.setProperty("tcpKeepAlive", "true");
    properties.setProperty("ApplicationName", application);
    password.ifPresent(secret -> properties.setProperty("password", new String(secret)));
  }

  /** Opens a connection, which has the handshake's timeout and is not configured yet. */
  public Connection connect() throws SQLException {
    Properties all = new Properties();
    all.putAll(properties);
    if (WriteTimeoutSocketFactory.areVisibleTo(DriverManager.getDriver(place()))) {
      all.setProperty("socketFactory", WriteTimeoutSocketFactory.class.getName());
    }
    return DriverManager.getConnection(url, all);
  }

  /** How long an established connection may make no progress; 0 for no limit. */
  public int silenceMillis() {
    return 1000 * silenceSeconds;
  }

  /** Returns the role to connect as: the URL's user, or else the operating system's user. */
  public String user() {
    return parameter(url, "user").orElse(System.getProperty("user.name"));
  }

  /** The database's name; the driver takes that of the role if there is none. */
  public String database() {
    String place = place();
    String name = place.substring(Math.max(place.lastIndexOf('/'), place.lastIndexOf(':')) + 1);
    return name.isEmpty() ? user() : decoded(name);
  }

  /** The schema of the tables, unless the server chooses it. */
  public Optional<String> schema() {
    return schemaOf(url);
  }

  /** Returns the schema that a URL names. */
  public static Optional<String> schemaOf(String url) {
    return parameter(url, "currentSchema");
  }

  /**
   * Remembers the first schema that the server chose for this address and always returns that one,
   * so that a later change of its search_path does not move a running node to other tables.
   */
  public synchronized Optional<String> pin(Optional<String> chosen) {
    pinned = pinned.or(() -> chosen);
    return pinned;
  }

  /** Returns the last value that the URL gives a parameter. */
  private static Optional<String> parameter(String url, String name) {
    return Stream.of(url.substring(url.indexOf('?') + 1).split("&"))
        .filter(each -> each.startsWith(name + "="))
        .map(each -> decoded(each.substring(name.length() + 1)))
        .reduce((_, last) -> last);
  }

  private static String decoded(String text) {
    return URLDecoder.decode(text, StandardCharsets.UTF_8);
  }

  private String place() {
    return url.substring(0, url.indexOf('?'));
  }

  /** Returns the URL with only its host, database and schema. */
  @Override
  public String toString() {
    return place() + schema().map(name -> "?currentSchema=" + name).orElse("");
  }
}
