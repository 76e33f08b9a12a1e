package io.hotshot4j.query.internal.db;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** Where a PostgreSQL database is and who asks it; as text it says nothing secret. */
public final class DatabaseAddress {
  private static final String PREFIX = "jdbc:postgresql:";
  private static final String FORM =
      "expected " + PREFIX + "//HOST/DATABASE?user=NAME (HOST:PORT if the port is not 5432)";

  private final String url;
  private final Properties properties = new Properties();

  private DatabaseAddress(String url, Optional<char[]> password) {
    // Else nobody could say which transactions of a block are new.
    this.url = url + (url.contains("?") ? "&" : "?") + "reWriteBatchedInserts=false";
    // What the URL says of these counts more. A server that is away must not be waited for long.
    properties.setProperty("connectTimeout", "5");
    properties.setProperty("socketTimeout", "60");
    properties.setProperty("tcpKeepAlive", "true");
    properties.setProperty("ApplicationName", "hotshot4j sequencer");
    password.ifPresent(secret -> properties.setProperty("password", new String(secret)));
  }

  /**
   * Reads an address.
   *
   * @param url as the driver takes it, with what it says behind the question mark
   * @param password of the user; absent if the URL has it or none is needed
   * @throws IllegalArgumentException if it is none, without repeating it: it may hold a password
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
    return new DatabaseAddress(url, password);
  }

  /** A connection of its own. */
  Connection connect() throws SQLException {
    return DriverManager.getConnection(url, properties);
  }

  /** For the driver only: it may hold a password. */
  String url() {
    return url;
  }

  /** For the driver only. */
  Properties properties() {
    return properties;
  }

  /** The role that asks. */
  String user() {
    return parameter("user").orElse(System.getProperty("user.name"));
  }

  /** The database's name; the driver takes that of the role if there is none. */
  String database() {
    String place = place();
    String name = place.substring(Math.max(place.lastIndexOf('/'), place.lastIndexOf(':')) + 1);
    return name.isEmpty() ? user() : decoded(name);
  }

  /** The schema of the tables, unless the server chooses it. */
  Optional<String> schema() {
    return parameter("currentSchema");
  }

  private Optional<String> parameter(String name) {
    return Stream.of(url.substring(place().length() + 1).split("&"))
        .filter(each -> each.startsWith(name + "="))
        .map(each -> decoded(each.substring(name.length() + 1)))
        .reduce((first, last) -> last);
  }

  private static String decoded(String text) {
    return URLDecoder.decode(text, StandardCharsets.UTF_8);
  }

  private String place() {
    return url.substring(0, url.indexOf('?'));
  }

  /** Host, database and schema. */
  @Override
  public String toString() {
    return place() + schema().map(name -> "?currentSchema=" + name).orElse("");
  }
}
