package io.hotshot4j.query.internal.db;

import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.Connection;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Runs all write-ahead log checkpoints of an SQLite file, and keeps the file's checksums ({@link
 * PageSums}) up to date. Only checkpoints change that file, and the write-ahead log names the pages
 * that they change. SQLite reuses the log from its beginning at the next write, by which time the
 * checksums are synced. After a crash, the next start repeats the checkpoint and the update of the
 * checksums.
 *
 * <p>It holds a connection, because SQLite runs a checkpoint when the last one closes. Thread-safe,
 * but no transaction may write during {@link #run}.
 */
final class Checkpoints implements AutoCloseable {
  /**
   * The number of frames in the write-ahead log at which a checkpoint runs. A checkpoint makes the
   * block being written wait for the disk; at this size, 12 MiB, fewer than 1 in 200 small blocks
   * wait.
   */
  private static final int FRAMES = 3_000;

  private final Path directory;
  private final Connection connection;
  private final PageSums sums;
  private final WriteAheadLog log;
  private final Optional<Object> identity;
  private final SortedSet<Long> unrecorded = new TreeSet<>();
  private PageSums.Mark mark;

  /**
   * Whether the stored checksums match the SQLite file, because the last checkpoint was complete
   * and its checksums were recorded.
   */
  private boolean isSettled;

  /**
   * Opens the checksum file and the write-ahead log, and takes ownership of {@code connection}, the
   * first connection to the database. If this throws, the caller must close the connection.
   */
  Checkpoints(Path directory, Connection connection) throws IOException, SQLException {
    this.directory = directory;
    this.connection = connection;
    // The first read opens the log, and recovers it.
    Sql.first(connection, "SELECT COUNT(*) FROM sqlite_master", _ -> true);
    this.identity = identity();
    this.sums = new PageSums(directory, true);
    try {
      this.mark = sums.mark();
      this.log =
          new WriteAheadLog(new RandomAccessFile(directory.resolve(PageSums.LOG).toFile(), "r"));
    } catch (IOException e) {
      sums.close();
      throw e;
    }
  }

  private Optional<Object> identity() throws IOException {
    Path file = directory.resolve(PageSums.DATABASE);
    return Files.notExists(file)
        ? Optional.empty()
        : Optional.ofNullable(Files.readAttributes(file, BasicFileAttributes.class).fileKey());
  }

  /**
   * Runs a checkpoint if the write-ahead log has reached {@link #FRAMES} frames, or the last
   * checkpoint was incomplete.
   */
  synchronized void runIfDue() throws IOException, SQLException {
    if (!isSettled || log.has(FRAMES)) {
      run();
    }
  }

  /**
   * Copies the write-ahead log into the SQLite file, as far as active readers allow. Returns
   * whether the whole log was copied and the checksums were updated.
   */
  synchronized boolean run() throws IOException, SQLException {
    isSettled = false;
    Sql.Row<Long> copied =
        row -> row.getInt(1) == 0 && row.getLong(2) == row.getLong(3) ? row.getLong(2) : -1;
    long frames = Sql.first(connection, "PRAGMA wal_checkpoint(PASSIVE)", copied).orElse(-1L);
    if (frames < 0) {
      return false;
    }
    long salt = log.salt();
    long done = salt == mark.salt() && frames > 0 ? mark.frames() : 0;
    if (frames < done) {
      // SQLite has cut the log at a damaged frame, and so put older pages over newer ones.
      throw new SQLDataException(PageSums.LOG + " has lost changes");
    }
    unrecorded.addAll(log.blocks(done, frames, PageSums.BLOCK_BYTES));
    if (!unrecorded.isEmpty()) {
      PageSums.Mark next = new PageSums.Mark(salt, frames);
      sums.record(unrecorded, next);
      unrecorded.clear();
      mark = next;
    }
    isSettled = true;
    return true;
  }

  synchronized long blocks() throws IOException {
    return sums.blocks();
  }

  /**
   * Verifies the checksums of {@link PageSums#STEP} 4 KiB blocks of the SQLite file, from block
   * {@code first}, and describes any damage. The checksums are skipped while a checkpoint is
   * incomplete.
   */
  synchronized Optional<String> verify(long first) {
    try {
      if (!identity().equals(identity)) {
        return Optional.of(directory.resolve(PageSums.DATABASE) + " was deleted or replaced");
      }
      return isSettled
          ? sums.mismatches(first).stream()
              .findFirst()
              .map(block -> PageSums.describe(directory, block))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          directory.resolve(PageSums.DATABASE) + " cannot be verified: " + FailureText.describe(e));
    }
  }

  /**
   * Closes the last connection and the files. The caller must close the other connections first.
   */
  @Override
  public synchronized void close() throws IOException, SQLException {
    RandomAccessFile frames = log.file();
    try (sums;
        frames) {
      connection.close();
    }
  }
}
