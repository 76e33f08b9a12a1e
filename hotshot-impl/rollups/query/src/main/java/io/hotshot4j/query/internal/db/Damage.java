package io.hotshot4j.query.internal.db;

import io.hotshot4j.support.internal.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Records that the files of a query database are damaged, until they are replaced. A marker file in
 * their directory preserves that finding across restarts. Thread-safe.
 */
final class Damage {
  private static final Logger LOG = LoggerFactory.getLogger(Damage.class);
  static final String MARKER = "chain.damaged";

  private static final List<SQLiteErrorCode> CODES =
      List.of(SQLiteErrorCode.SQLITE_CORRUPT, SQLiteErrorCode.SQLITE_NOTADB);

  private static final List<SQLiteErrorCode> UNREADABLE =
      List.of(
          SQLiteErrorCode.SQLITE_IOERR_READ,
          SQLiteErrorCode.SQLITE_IOERR_SHORT_READ,
          SQLiteErrorCode.SQLITE_IOERR_CORRUPTFS);

  final Path directory;
  private volatile @Nullable String found;

  Damage(Path directory) {
    this.directory = directory;
  }

  /** Returns a description of the damage that was found in the database's files, if any. */
  Optional<String> found() {
    return Optional.ofNullable(found);
  }

  /**
   * Returns a description of the damage if an SQL failure proves that the database file is damaged;
   * empty for any other failure.
   */
  static Optional<String> shownBy(Path directory, SQLException failure) {
    SQLException origin = failure.getCause() instanceof SQLiteException cause ? cause : failure;
    boolean isDamage =
        origin instanceof SQLiteException sqlite
            ? UNREADABLE.contains(sqlite.getResultCode())
                || CODES.stream()
                    .anyMatch(code -> (sqlite.getResultCode().code & 0xff) == code.code)
            : origin instanceof SQLDataException;
    return isDamage
        ? Optional.of(directory.resolve(PageSums.DATABASE) + " is damaged: " + origin.getMessage())
        : Optional.empty();
  }

  /** Records and logs damage, unless some is recorded already. */
  synchronized void note(String what) {
    if (found == null) {
      found = what;
      LOG.warn(
          "rebuilding the query database in {} from the chain: {}. If this repeats, check"
              + " the disk",
          directory,
          what);
      try {
        Files.writeString(
            PrivateFiles.prepare(directory.resolve(MARKER)), what + System.lineSeparator());
      } catch (IOException e) {
        LOG.debug("cannot record the damage for the next start: {}", e.toString());
      }
    }
  }

  /**
   * Clears the recorded damage and deletes its marker file. Called once the database's files have
   * been replaced.
   */
  synchronized void clear() throws IOException {
    Files.deleteIfExists(directory.resolve(MARKER));
    found = null;
  }
}
