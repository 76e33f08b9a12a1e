package io.hotshot4j.program.internal.cli;

import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.file.FileTrees;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Chooses the directory from which the SQLite driver loads its native library. */
public final class SqliteLibrary {
  private static final String DIRECTORY = "org.sqlite.tmpdir";

  private SqliteLibrary() {}

  /**
   * Loads SQLite's native library. If the temporary directory does not allow execution, the library
   * is extracted to the data directory {@code storage} instead.
   *
   * @throws ProgramException if no directory allows it
   */
  public static void place(Optional<Path> storage) {
    place(storage, System.getProperties(), SqliteLibrary::allowsExecution);
    if (File.separatorChar == '/') { // Windows cannot delete a loaded library.
      load();
    }
  }

  /**
   * Loads SQLite's native library, and deletes the copy that the driver has extracted. The driver
   * would delete it only at a normal exit, so each kill would leave one behind.
   */
  private static synchronized void load() {
    Properties properties = System.getProperties();
    String chosen = properties.getProperty(DIRECTORY);
    try {
      Path own = Files.createTempDirectory(Path.of(directory(properties)), "hotshot4j-sqlite");
      properties.setProperty(DIRECTORY, own.toString());
      try {
        DriverManager.getConnection("jdbc:sqlite::memory:").close();
      } finally {
        properties.compute(DIRECTORY, (_, _) -> chosen);
        FileTrees.delete(own);
      }
    } catch (IOException | SQLException e) {
      // Failure policy: opening the database reports a missing library, and a copy does no harm.
      LoggerFactory.getLogger(SqliteLibrary.class).debug("cannot preload SQLite's library", e);
    }
  }

  /** Returns the directory for native libraries, which {@link #place} may have changed. */
  static synchronized Path directory() {
    return Path.of(directory(System.getProperties()));
  }

  private static String directory(Properties properties) {
    return properties.getProperty(DIRECTORY, properties.getProperty("java.io.tmpdir"));
  }

  static void place(Optional<Path> storage, Properties properties, Predicate<Path> isUsable) {
    String tried = directory(properties);
    if (properties.containsKey("org.sqlite.lib.path") || isUsable.test(Path.of(tried))) {
      return;
    }
    if (storage.isPresent() && !properties.containsKey(DIRECTORY)) {
      Path own = emptied(storage.get());
      if (isUsable.test(own)) {
        properties.setProperty(DIRECTORY, own.toAbsolutePath().toString());
        return;
      }
      tried += " or " + own;
    }
    throw new ProgramException(
        ("cannot load SQLite's native library from %s (mounted noexec, read-only or missing): name"
                + " another directory with HOTSHOT4J_JAVA_OPTS=-D%s=DIR")
            .formatted(tried, DIRECTORY));
  }

  /**
   * Returns an empty directory for SQLite's native library inside the data directory. It removes
   * any copy left by a process that was killed while loading.
   */
  private static Path emptied(Path storage) {
    try (NodeHome state = Programs.expecting(NodeHome.of(storage)::lock, NodeException.class)) {
      Path directory = state.path().resolve(".native");
      DurableFiles.createDirectories(directory);
      try (Stream<Path> files = Files.list(directory)) {
        for (Path file : files.toList()) {
          FileTrees.delete(file);
        }
      }
      return directory;
    } catch (IOException e) {
      throw new ProgramException(
          "cannot use the data directory " + storage + ": " + FailureText.describe(e), e);
    }
  }

  /** Returns whether files in a directory can be executed, which a noexec mount prevents. */
  static boolean allowsExecution(Path directory) {
    try {
      Path probe = Files.createTempFile(directory, "hotshot4j", ".probe");
      try {
        return probe.toFile().setExecutable(true) && Files.isExecutable(probe);
      } finally {
        Files.delete(probe);
      }
    } catch (IOException _) {
      return false;
    }
  }
}
