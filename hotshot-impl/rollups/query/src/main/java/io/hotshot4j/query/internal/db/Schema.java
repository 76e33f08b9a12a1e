package io.hotshot4j.query.internal.db;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Defines the query database's tables, in SQLite's syntax, and migrates them. Transaction and byte
 * counts are kept as {@link RunningTotals}, so that a count over a range is a few look-ups.
 */
final class Schema {
  private static final String SETTINGS =
      "CREATE TABLE IF NOT EXISTS settings (name TEXT PRIMARY KEY, content TEXT NOT NULL)";

  private static final List<String> TABLES =
      List.of(
          "CREATE TABLE IF NOT EXISTS blocks ("
              + "height INTEGER PRIMARY KEY,"
              + " leaf BLOB NOT NULL UNIQUE,"
              + " payload_commitment BLOB NOT NULL,"
              + " payload_state INTEGER NOT NULL,"
              + " view_number INTEGER NOT NULL,"
              + " timestamp_millis INTEGER NOT NULL,"
              + " header BLOB NOT NULL,"
              + " proof BLOB)",
          "CREATE INDEX IF NOT EXISTS blocks_by_payload"
              + " ON blocks (payload_commitment, payload_state, height)",
          // Payloads have their own table, so that storing one later does not move its block's row.
          "CREATE TABLE IF NOT EXISTS payloads (height INTEGER PRIMARY KEY, content BLOB NOT NULL)",
          // Namespace tables are separate too, so that a namespace's absence is proven without
          // reading the payload. A block from an earlier release gets its row when it is first
          // read.
          "CREATE TABLE IF NOT EXISTS namespaces (height INTEGER PRIMARY KEY, entries BLOB NOT NULL)",
          "CREATE TABLE IF NOT EXISTS namespace_blocks ("
              + "namespace INTEGER NOT NULL,"
              + " height INTEGER NOT NULL,"
              + " PRIMARY KEY (namespace, height)) WITHOUT ROWID",
          "CREATE TABLE IF NOT EXISTS missing_payloads (height INTEGER PRIMARY KEY)",
          "CREATE TABLE IF NOT EXISTS totals ("
              + "level INTEGER NOT NULL,"
              + " position INTEGER NOT NULL,"
              + " transactions INTEGER NOT NULL,"
              + " payload_bytes INTEGER NOT NULL,"
              + " PRIMARY KEY (level, position)) WITHOUT ROWID",
          "CREATE TABLE IF NOT EXISTS transactions ("
              + "hash BLOB PRIMARY KEY,"
              + " height INTEGER NOT NULL,"
              + " position INTEGER NOT NULL) WITHOUT ROWID",
          // Roots of the complete subtrees of the tree over blocks; level 0 is in blocks.leaf.
          "CREATE TABLE IF NOT EXISTS tree_nodes ("
              + "level INTEGER NOT NULL,"
              + " position INTEGER NOT NULL,"
              + " hash BLOB NOT NULL,"
              + " PRIMARY KEY (level, position)) WITHOUT ROWID");

  /**
   * A migration from one version to the next.
   *
   * @param version the schema version after the statements have run
   * @param statements idempotent SQL statements
   */
  record Step(int version, List<String> statements) {}

  /**
   * The migrations, by ascending version. Add new ones at the end, and never change a released one.
   */
  private static final List<Step> STEPS = List.of(new Step(4, TABLES));

  static final String VERSION = "" + STEPS.getLast().version();

  /**
   * The migration to version 5, for SQLite files only. It adds the tables in which each {@link
   * FileIndex} journals its recent entries; that index replaces the {@code transactions} table. A
   * server stays at version 4, because an earlier release would refuse version 5 there, whereas it
   * rebuilds such a file.
   */
  private static final Step IN_FILES =
      new Step(
          5,
          Stream.of("transactions_journal", "second_journal")
              .map(name ->
                  "CREATE TABLE IF NOT EXISTS "
                      + name
                      + " (id INTEGER PRIMARY KEY, entries BLOB NOT NULL)")
              .toList());

  static final String FILE_VERSION = "" + IN_FILES.version();

  /** Matches the name of the table that a migration's SQL statement defines, alters or indexes. */
  private static final Pattern TABLE = Pattern.compile(" (?:TABLE(?: IF NOT EXISTS)?|ON) (\\w+)");

  private Schema() {}

  /**
   * Creates missing tables and migrates older ones; current tables are only read. Returns the
   * resulting schema version. That is not the current one if a later release made the tables, or if
   * they are too old to migrate.
   */
  static String create(Connection connection, Dialect dialect) throws SQLException {
    return create(connection, dialect, STEPS);
  }

  /**
   * Creates or migrates the tables of an SQLite file, like {@code create}, and returns their
   * version.
   */
  static String createInFile(Connection connection) throws SQLException {
    List<Step> steps = Stream.concat(STEPS.stream(), Stream.of(IN_FILES)).toList();
    return create(connection, new SqliteDialect(Optional.empty()), steps);
  }

  static String create(Connection connection, Dialect dialect, List<Step> steps)
      throws SQLException {
    Set<String> existing = existing(connection, dialect);
    if (!existing.contains("settings")) {
      execute(connection, dialect.definition(SETTINGS));
    }
    int first = steps.getFirst().version();
    int last = steps.getLast().version();
    Optional<Integer> stored = setting(connection, "schema").map(Integer::parseInt);
    int found = stored.orElse(first - 1);
    if (stored.isPresent() && (found < first || found > last)) {
      return Integer.toString(found);
    }
    for (Step step : steps) {
      for (String sql : step.statements()) {
        // Run only the statements that are needed. Even one that changes nothing needs ownership of
        // its table, and may lock it.
        if (step.version() > found || (step.version() == found && !existing.contains(table(sql)))) {
          execute(connection, dialect.definition(sql));
        }
      }
    }
    if (found != last) {
      putSetting(connection, "schema", Integer.toString(last));
    }
    return Integer.toString(last);
  }

  /**
   * Returns whether all tables exist and have the current schema version, so that {@link #create}
   * has nothing to do.
   */
  static boolean isCurrent(Connection connection, Dialect dialect) throws SQLException {
    return existing(connection, dialect).containsAll(tables())
        && setting(connection, "schema").equals(Optional.of(VERSION));
  }

  /** The names of all tables of this version. */
  static List<String> tables() {
    return Stream.concat(Stream.of(SETTINGS), STEPS.stream().flatMap(s -> s.statements().stream()))
        .map(Schema::table)
        .distinct()
        .toList();
  }

  private static String table(String sql) {
    return TABLE.matcher(sql).results().findFirst().orElseThrow().group(1);
  }

  private static Set<String> existing(Connection connection, Dialect dialect) throws SQLException {
    Set<String> names = new HashSet<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(dialect.tables())) {
      while (rows.next()) {
        names.add(rows.getString(1));
      }
    }
    return names;
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  static Optional<String> setting(Connection connection, String name) throws SQLException {
    String sql = "SELECT content FROM settings WHERE name = ?";
    return Sql.first(connection, sql, row -> row.getString(1), name);
  }

  static Optional<Long> number(Connection connection, String name) throws SQLException {
    return setting(connection, name).map(Long::parseLong);
  }

  static void putSetting(Connection connection, String name, String content) throws SQLException {
    String sql =
        "INSERT INTO settings (name, content) VALUES (?, ?)"
            + " ON CONFLICT (name) DO UPDATE SET content = excluded.content";
    Sql.update(connection, sql, name, content);
  }
}
