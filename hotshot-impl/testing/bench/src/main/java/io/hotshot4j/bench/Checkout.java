package io.hotshot4j.bench;

import io.hotshot4j.bench.load.Child;
import io.hotshot4j.support.internal.file.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A copy of this project, of any release. */
record Checkout(Path root) {
  /** Extracts a commit below {@code target/drift} and builds its benchmark, unless that is done. */
  Checkout build(String commit, String maven) throws IOException, InterruptedException {
    String hash;
    try {
      hash = git("rev-parse", "--verify", "--quiet", "--end-of-options", commit + "^{commit}");
    } catch (IOException e) {
      throw new IOException(commit + " is neither a directory nor a commit of " + root, e);
    }
    Path copy = root.resolve("target/drift").resolve(hash);
    Path built = copy.resolve("built");
    if (!Files.exists(built)) {
      Measurement.progress("building " + commit + " in " + copy);
      DurableFiles.createDirectories(copy);
      Path archive = copy.resolve("source.tar");
      git("archive", "--output", archive.toString(), hash);
      Child.output(copy, "tar", "-xf", archive.toString());
      Files.delete(archive);
      // The profile jdk25 holds the linters. Test classes are compiled, as modules share them.
      String options = "-q -B -DskipTests -P!jdk25 -Denforcer.skip -pl :hotshot-bench -am package";
      Child.output(copy, command(maven, options.split(" ", -1)));
      Files.createFile(built);
    }
    return new Checkout(copy);
  }

  /** Returns the command of its benchmark's {@code run}. */
  List<String> run() throws IOException {
    if (!Files.isDirectory(jars())) {
      throw new IOException(root + " is not built; run mvn -DskipTests package there");
    }
    return List.of(bench().resolve("run").toString());
  }

  /** Returns the directory of the libraries that its benchmark runs on. */
  Path jars() {
    return bench().resolve("target/lib");
  }

  /** Before release 3, the benchmark was not below {@code testing}. */
  private Path bench() {
    Path bench = root.resolve("hotshot-impl/testing/bench");
    return Files.isDirectory(bench) ? bench : root.resolve("hotshot-impl/bench");
  }

  /** Returns a source file that is newer than the jar in which the benchmark runs its module. */
  Optional<String> unbuiltSource() throws IOException, InterruptedException {
    return git("ls-files", "--cached", "--others", "--exclude-standard", "*/src/main/*")
        .lines()
        .filter(this::isUnbuilt)
        .findFirst();
  }

  private boolean isUnbuilt(String source) {
    Path target = root.resolve(source.substring(0, source.indexOf("/src/main/")) + "/target");
    Path used = target.startsWith(bench()) ? target : jars();
    long changed = root.resolve(source).toFile().lastModified();
    String[] jars = target.toFile().list((_, name) -> name.endsWith(".jar"));
    return jars != null
        && Stream.of(jars)
            .map(jar -> used.resolve(jar).toFile())
            .filter(File::exists)
            .anyMatch(jar -> jar.lastModified() < changed);
  }

  /** Returns its commit, for a report. */
  String describe() throws InterruptedException {
    try {
      // Documents affect no figure, and headline rewrites them.
      boolean isClean =
          git("status", "--porcelain", "--untracked-files=no", "--", ":!*.md").isEmpty();
      return git("rev-parse", "--short=8", "HEAD") + (isClean ? "" : " with uncommitted changes");
    } catch (IOException _) {
      return "unknown";
    }
  }

  private String git(String... arguments) throws IOException, InterruptedException {
    return Child.output(root, command("git", arguments));
  }

  private static String[] command(String program, String... arguments) {
    return Stream.concat(Stream.of(program), Stream.of(arguments)).toArray(String[]::new);
  }
}
