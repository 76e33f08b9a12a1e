package io.hotshot4j.query.internal.db;

import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.internal.index.DamagedIndexException;
import io.hotshot4j.query.internal.index.Manifest;
import io.hotshot4j.query.internal.index.RunCheck;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.sqlite.SQLiteConfig;

/** Looks for damage in the files of a query database, which may be in use. Changes nothing. */
public final class FileCheck {
  /**
   * How often a checksum mismatch is checked again before it counts as damage. A checkpoint in
   * another process may explain a mismatch once, but not this often.
   */
  private static final int ATTEMPTS = 3;

  private FileCheck() {}

  /**
   * Reads all files of the query database in a directory, and describes each that is damaged.
   *
   * @throws QueryException if they cannot be read for another reason
   */
  public static List<String> of(Path directory) {
    try {
      Optional<String> found = noted(directory);
      found = found.isPresent() ? found : pages(directory);
      if (found.isPresent() || Files.notExists(directory.resolve(PageSums.DATABASE))) {
        return found.stream().toList();
      }
      return withSqlite(directory);
    } catch (SQLException e) {
      return List.of(Damage.shownBy(directory, e).orElseThrow(() -> failure(directory, e)));
    } catch (IOException e) {
      throw failure(directory, e);
    }
  }

  private static QueryException failure(Path directory, Exception cause) {
    return new QueryException(
        "cannot check the query database in " + directory + ": " + cause.getMessage(), cause);
  }

  private static List<String> withSqlite(Path directory) throws IOException, SQLException {
    // Without a write-ahead log, no process has the database open, and this check must not make
    // SQLite create a log.
    String mode = Files.exists(directory.resolve(PageSums.LOG)) ? "?mode=ro" : "?immutable=1";
    SQLiteConfig config = new SQLiteConfig();
    config.setReadOnly(true);
    String url = "jdbc:sqlite:" + directory.resolve(PageSums.DATABASE).toUri() + mode;
    try (Connection connection = config.createConnection(url)) {
      if (Files.notExists(directory.resolve(PageSums.NAME))) {
        Optional<String> defect = structure(directory, connection);
        if (defect.isPresent()) {
          return List.of(defect.get());
        }
      }
    }
    return runs(directory, () -> config.createConnection(url), () -> {});
  }

  /**
   * Returns a description of the damage if the file {@link Damage#MARKER} records any, or if the
   * checksum file exists but the SQLite file is missing or empty.
   */
  static Optional<String> noted(Path directory) throws IOException {
    Path marker = directory.resolve(Damage.MARKER);
    if (Files.exists(marker)) {
      try (InputStream in = Files.newInputStream(marker)) {
        String what =
            new String(in.readNBytes(500), StandardCharsets.UTF_8).replaceAll("\\p{Cc}", "");
        return Optional.of(what.isBlank() ? marker + " marks it as damaged" : what);
      }
    }
    Path file = directory.resolve(PageSums.DATABASE);
    return directory.resolve(PageSums.NAME).toFile().length() > 0 && file.toFile().length() == 0
        ? Optional.of(file + " is missing or empty")
        : Optional.empty();
  }

  /**
   * Compares the SQLite file with its checksums, and describes the first mismatch. Pages that the
   * write-ahead log overrides are skipped.
   */
  static Optional<String> pages(Path directory) throws IOException {
    if (Files.notExists(directory.resolve(PageSums.NAME))
        || Files.notExists(directory.resolve(PageSums.DATABASE))) {
      return Optional.empty();
    }
    try (PageSums sums = new PageSums(directory, false)) {
      for (long first = 0; first < sums.blocks(); first += PageSums.STEP) {
        List<Long> wrong = sums.mismatches(first);
        for (int attempt = 0; attempt < ATTEMPTS && !wrong.isEmpty(); attempt++) {
          SortedSet<Long> logged = logged(directory);
          wrong.removeAll(logged);
          wrong.retainAll(sums.mismatches(first));
          // Ignore blocks past the end of the file: a checkpoint may have just shortened it.
          long length = directory.resolve(PageSums.DATABASE).toFile().length();
          wrong.removeIf(block -> !logged.isEmpty() && block * PageSums.BLOCK_BYTES >= length);
        }
        if (!wrong.isEmpty()) {
          return Optional.of(PageSums.describe(directory, wrong.getFirst()));
        }
      }
      return Optional.empty();
    }
  }

  private static SortedSet<Long> logged(Path directory) throws IOException {
    try (RandomAccessFile file =
        new RandomAccessFile(directory.resolve(PageSums.LOG).toFile(), "r")) {
      return new WriteAheadLog(file).blocks(0, Long.MAX_VALUE, PageSums.BLOCK_BYTES);
    } catch (FileNotFoundException _) {
      return new TreeSet<>();
    }
  }

  /**
   * Runs SQLite's integrity check, and describes the damage if it finds any. No better check is
   * possible for a file without checksums.
   */
  static Optional<String> structure(Path directory, Connection connection) throws SQLException {
    return Sql.first(connection, "PRAGMA integrity_check(1)", row -> row.getString(1))
        .filter(result -> !result.equals("ok"))
        .map(result ->
            directory.resolve(PageSums.DATABASE) + " is damaged: " + result.replace('\n', ' '));
  }

  /**
   * Verifies the sorted files (runs) of both transaction indexes, and describes each damaged one.
   * Calls {@code betweenSteps} after about each MiB.
   */
  static List<String> runs(
      Path directory, SqlChainReader.Connections database, Runnable betweenSteps)
      throws IOException, SQLException {
    List<String> found = new ArrayList<>();
    for (String name : FileIndex.NAMES) {
      try {
        Optional<Manifest> manifest = manifest(database, name);
        for (int i = 0; manifest.isPresent() && i < manifest.get().runs().size(); i++) {
          try {
            RunCheck.verify(directory, name, manifest.get(), i, betweenSteps);
          } catch (DamagedIndexException e) {
            if (stillLists(manifest(database, name), manifest.get(), i)) {
              found.add(String.valueOf(e.getMessage()));
            }
          }
        }
      } catch (DamagedIndexException e) {
        found.add(directory.resolve(PageSums.DATABASE) + ": " + e.getMessage());
      }
    }
    return found;
  }

  /**
   * Returns whether the index's current manifest still lists the file that {@code before} listed at
   * {@code position}. If not, that file was deleted after a merge or pruning, which is not damage.
   */
  private static boolean stillLists(Optional<Manifest> now, Manifest before, int position) {
    return now.isPresent()
        && now.get().key().equals(before.key())
        && now.get().runs().contains(before.runs().get(position));
  }

  private static Optional<Manifest> manifest(SqlChainReader.Connections database, String name)
      throws SQLException, DamagedIndexException {
    try (Connection connection = database.getConnection()) {
      String hasSettings = "SELECT 1 FROM sqlite_master WHERE name = 'settings'";
      return Sql.first(connection, hasSettings, _ -> true).isPresent()
          ? FileIndex.manifest(connection, name)
          : Optional.empty();
    }
  }
}
