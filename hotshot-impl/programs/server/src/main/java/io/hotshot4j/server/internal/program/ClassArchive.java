package io.hotshot4j.server.internal.program;

import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.support.internal.file.DirectoryLock;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the class data archive with which a packaged rollup starts faster. If the archive is
 * missing, {@code launcher.sh} names it, and has the JVM list the classes that it loads.
 *
 * @param file the archive, in a directory that belongs to this program's file
 */
record ClassArchive(Path file) {
  private static final Logger LOG = LoggerFactory.getLogger(ClassArchive.class);
  private static final Duration POLL = Duration.ofSeconds(1);

  /** Returns the archive that the launcher asks for, if any. */
  static Optional<ClassArchive> requested() {
    return Optional.ofNullable(System.getProperty("hotshot4j.archive"))
        .map(Path::of)
        .map(ClassArchive::new);
  }

  /** Makes the archive in the background once the node is ready, so that the list is complete. */
  void makeWhen(BooleanSupplier isReady) {
    DaemonThreads.start(
        "class-archive",
        () -> {
          try {
            do {
              Thread.sleep(POLL);
            } while (!isReady.getAsBoolean());
            make();
          } catch (IOException | InterruptedException e) {
            // Failure policy: the node works without the archive, and the next start tries again.
            LOG.info(
                "cannot make the class archive for faster starts: {}", FailureText.describe(e));
          }
        });
  }

  private void make() throws IOException, InterruptedException {
    Path directory = file.resolveSibling("");
    String process = Long.toString(ProcessHandle.current().pid());
    Path list = directory.resolve(process + ".classes");
    Path draft = directory.resolve(process + ".draft");
    // Of several nodes that start together, one makes it.
    try (DirectoryLock lock = DirectoryLock.tryLock(directory, "lock").orElse(null)) {
      if (lock != null && Files.notExists(file)) {
        deleteOldArchives(directory);
        dump(list, draft);
        try (InputStream dumped = Files.newInputStream(draft)) {
          DurableFiles.rewrite(file, dumped::transferTo);
        }
        LOG.info("later starts are faster with the class archive {}", file);
      }
    } finally {
      Files.deleteIfExists(list);
      Files.deleteIfExists(draft);
    }
  }

  /** Deletes the archives of earlier jars and JVMs, and what killed nodes have left. */
  private static void deleteOldArchives(Path directory) throws IOException {
    try (DirectoryStream<Path> old = Files.newDirectoryStream(directory, "*.{jsa,new,draft}")) {
      for (Path each : old) {
        Files.deleteIfExists(each);
      }
    }
  }

  /** Runs a second JVM, with the lowest priority, that archives the listed classes. */
  private static void dump(Path list, Path draft) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(
                "nice",
                "-n",
                "19",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xshare:dump",
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:SharedClassListFile=" + list,
                "-XX:SharedArchiveFile=" + draft,
                "-cp",
                System.getProperty("java.class.path"))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    // It needs neither the node's secrets nor its JVM options, which may open a port.
    builder.environment().keySet().removeIf(name -> !name.matches("PATH|LANG|LC_.*"));
    Process dump = builder.start();
    try {
      Programs.closeAtExit(dump::destroyForcibly);
      if (dump.waitFor() != 0) {
        throw new IOException("java -Xshare:dump has exited with " + dump.exitValue());
      }
    } catch (IllegalStateException e) {
      throw new IOException("the program is stopping", e);
    } finally {
      dump.destroyForcibly();
    }
  }
}
