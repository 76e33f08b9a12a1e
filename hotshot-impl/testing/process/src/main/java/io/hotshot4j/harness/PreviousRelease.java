package io.hotshot4j.harness;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Builds the last release on the upgrade page from the repository's history, for upgrade tests. */
public final class PreviousRelease {
  private static final String PAGE = "doc/upgrading.md";
  private static final Pattern ROW = Pattern.compile("(?m)^\\| Release \\d+ \\| `([0-9a-f]+)` \\|");

  /** Not {@code install}: a test must not replace the jars in the user's repository. */
  private static final String BUILD =
      "mvn -B -ntp -DskipTests -pl examples/sequencer,examples/hello-consensus -am package";

  private PreviousRelease() {}

  /**
   * Returns the release's source tree, with the sequencer and {@code hello-consensus} packaged. The
   * first call takes minutes, and keeps the tree in {@code HOTSHOT4J_CACHE}.
   */
  public static Path tree() throws IOException, InterruptedException {
    Path userCache =
        variable("XDG_CACHE_HOME").orElse(Path.of(System.getProperty("user.home"), ".cache"));
    return tree(
        Program.launchers().resolve("../..").toRealPath(),
        variable("HOTSHOT4J_CACHE").orElse(userCache.resolve("hotshot4j")),
        BUILD.split(" "));
  }

  /**
   * Each build has its own directory, and only a complete one gets the link. Concurrent or killed
   * builds therefore do no harm. Renaming the directory would invalidate its class data archive.
   */
  static Path tree(Path repository, Path cache, String... build)
      throws IOException, InterruptedException {
    String commit = commit(repository);
    Path link = cache.resolve("release-" + commit).toAbsolutePath();
    if (Files.isDirectory(link)) {
      return link.toRealPath();
    }
    Files.deleteIfExists(link); // Its directory may have been deleted.
    Files.createDirectories(cache);
    Path tree = Files.createTempDirectory(cache, commit + "-").toRealPath();
    try {
      extract(repository, commit, tree);
      run(tree, build);
      Files.createSymbolicLink(link, tree.getFileName());
    } catch (FileAlreadyExistsException _) {
      ProcessNetwork.wipe(tree); // A concurrent build has finished first.
    } catch (IOException | InterruptedException | ScenarioException e) {
      ProcessNetwork.wipe(tree);
      throw e;
    }
    return link.toRealPath();
  }

  private static String commit(Path repository) throws IOException {
    return ROW.matcher(Files.readString(repository.resolve(PAGE)))
        .results()
        .reduce((_, later) -> later)
        .orElseThrow(() -> new ScenarioException(PAGE + " has no row '| Release N | `COMMIT` |'"))
        .group(1);
  }

  private static void extract(Path repository, String commit, Path tree)
      throws IOException, InterruptedException {
    Path archive = tree.resolve("source.tar");
    try {
      run(tree, "git", "-C", repository.toString(), "archive", "--output=" + archive, commit);
    } catch (ScenarioException e) {
      throw new ScenarioException(
          "cannot read release %s from the history of %s. The upgrade tests need a complete clone; in a shallow one, run 'git fetch --unshallow'"
              .formatted(commit, repository),
          e);
    }
    run(tree, "tar", "-xf", archive.toString());
    Files.delete(archive);
  }

  /** A build outlasts the waits of {@link Program}, so only the test's timeout limits this. */
  private static void run(Path tree, String... command) throws IOException, InterruptedException {
    Path log = tree.resolve("build.log");
    ProcessBuilder builder = new ProcessBuilder(command).directory(tree.toFile());
    // The flags of a test job may name another class data archive than the one that is built.
    builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      process.getOutputStream().close();
      if (process.waitFor() != 0) {
        throw new ScenarioException(
            String.join(" ", command) + " failed:\n" + Files.readString(log));
      }
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().onExit().join();
    }
  }

  private static Optional<Path> variable(String name) {
    return Optional.ofNullable(System.getenv(name)).filter(it -> !it.isEmpty()).map(Path::of);
  }
}
