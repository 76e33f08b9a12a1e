package io.hotshot4j.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.bench.Programs.Outcome;
import io.hotshot4j.bench.load.Child;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class DriftTest {
  private static final String BENCH = "hotshot-impl/testing/bench";

  @TempDir private Path directory;
  private Path tree = Path.of("");
  private Path log = Path.of("");

  @BeforeEach
  void createRepository() throws Exception {
    tree = Files.createDirectory(directory.resolve("tree"));
    log = directory.resolve("log");
    git("init -q");
  }

  @ParameterizedTest
  @CsvSource({
    "0.90 0.85 0.92 0.88 0.91, SLOWER",
    "0.70 1.10 0.80 1.05 0.85, NO_CLEAR_DIFFERENCE",
    "0.99 0.98 0.99 0.98 0.99, NO_CLEAR_DIFFERENCE",
    "1.01 1.02 1.01 1.02 1.01, NO_CLEAR_DIFFERENCE",
    "1.30 0.90 1.20 0.95 1.15, NO_CLEAR_DIFFERENCE",
    "1.40 1.20 1.50 1.30 1.35, FASTER",
    "0.80 0.90, NO_CLEAR_DIFFERENCE",
    "0.10, TOO_FEW_STARTS"
  })
  void aVerdictNeedsMoreThanNoise(String pairs, Drift.Verdict verdict) {
    Ratio ratio = new Ratio(1, Stream.of(pairs.split(" ")).map(Double::valueOf).toList());
    assertEquals(verdict, Drift.Verdict.of(ratio.estimate()));
  }

  @Test
  void theIntervalIsStudents() {
    Ratio.Estimate estimate = new Ratio(1, List.of(1.0, 2.0, 4.0)).estimate();
    assertEquals(2, estimate.mean(), 1e-9);
    assertEquals(0.358, estimate.low(), 1e-3);
    assertEquals(11.18, estimate.high(), 1e-2);
  }

  @Test
  void startsAlternateAndARegressionInOneModeFails() throws IOException {
    String base = version("base", "hotshot-impl/bench", "rate=1000");
    version("tree", BENCH, "case $* in *durable*) rate=800 ;; *) rate=1000 ;; esac");
    Outcome outcome = drift(base, "--repeat=2");
    assertEquals(Drift.REGRESSION, outcome.exitCode());
    assertTrue(outcome.lines().get(4).endsWith("| no clear difference |"), outcome::toString);
    assertTrue(
        outcome.lines().get(5).endsWith("| 0.800 (0.800–0.800) | 0.800 to 0.800 | slower |"),
        outcome::toString);
    assertEquals("base tree base tree tree base tree base", calls());
    assertEquals(0, drift(base, "--repeat=2", "--storage=memory").exitCode());
    assertEquals(0, drift(tree.toString(), base, "--repeat=2").exitCode());
  }

  @ParameterizedTest
  @CsvSource({"exit 1", "rate=0", "rate=1000 errors=1"})
  void aFailedStartIsReported(String script) throws IOException {
    version("tree", BENCH, script);
    Outcome outcome = drift(version("base", BENCH, "rate=1000"), "--repeat=1", "--storage=memory");
    assertEquals(1, outcome.exitCode());
    assertTrue(outcome.lines().get(6).startsWith("No result: new, memory"), outcome::toString);
  }

  @Test
  @Tag("slow")
  void aStartThatHangsIsEnded() throws IOException {
    String hanging = version("tree", BENCH, "exec cat");
    Drift drift = new Drift();
    drift.graceSeconds = 0;
    String options = "--repeat=1 --storage=memory --warmup=0 --seconds=1";
    Outcome outcome =
        assertTimeoutPreemptively(
            Duration.ofMinutes(2),
            () ->
                Programs.run(
                    drift,
                    Stream.concat(Stream.of(hanging, hanging), Stream.of(options.split(" ")))
                        .toArray(String[]::new)));
    assertEquals(1, outcome.exitCode());
  }

  @Test
  void aCommitIsBuiltUntilThatSucceeds() throws Exception {
    version("tree", BENCH, "rate=1000");
    git("add .");
    git("-c user.name=a -c user.email=a@example.org -c commit.gpgsign=false commit -q -m first");
    Programs.bench(tree.resolve(BENCH), "rate=2000");
    Programs.script(directory.resolve("mvn"), "echo no compiler; exit 1");
    assertRefused("no compiler", "HEAD");
    Programs.script(
        directory.resolve("mvn"), "echo mvn >>" + log + "; mkdir -p " + BENCH + "/target/lib");
    for (int i = 0; i < 2; i++) {
      Outcome outcome = drift("HEAD", "--repeat=1", "--storage=memory");
      assertTrue(outcome.lines().get(4).contains("| 1,000 | 2,000 |"), outcome::toString);
    }
    assertEquals("mvn tree tree", calls());
  }

  @Test
  void aWorkingTreeThatIsNewerThanItsBuildIsRefused() throws IOException {
    version("tree", BENCH, "rate=1000");
    String base = version("base", BENCH, "rate=1000");
    file("core/target/core.jar", 3);
    file("core/src/main/A.java", 2);
    file("unused/target/unused.jar", 1);
    file("unused/src/main/B.java", 2);
    file(BENCH + "/target/lib/core.jar", 1);
    assertRefused("core/src/main/A.java is newer than the build", base);
    assertEquals(0, drift(base, tree.toString(), "--repeat=1").exitCode());
    file(BENCH + "/target/lib/core.jar", 3);
    assertEquals(0, drift(base, "--repeat=1").exitCode());
  }

  @Test
  void badArgumentsAreExplained() throws IOException {
    version("tree", BENCH, "rate=1000");
    assertRefused("Missing required parameter");
    assertRefused("nowhere is neither a directory nor a commit", "nowhere");
    assertRefused("is not built", directory.toString());
    assertRefused("--repeat must be at least 1", "HEAD", "--repeat=0");
  }

  private void assertRefused(String reason, String... arguments) {
    Outcome outcome = drift(arguments);
    assertEquals(2, outcome.exitCode());
    assertTrue(outcome.errors().contains(reason), outcome.errors());
  }

  private Outcome drift(String... arguments) {
    Drift drift = new Drift();
    drift.root = tree;
    drift.maven = directory.resolve("mvn").toString();
    return Programs.run(drift, arguments);
  }

  private String version(String name, String bench, String script) throws IOException {
    Path root = directory.resolve(name);
    Programs.bench(root.resolve(bench), "echo " + name + " >>" + log + "\n" + script);
    return root.toString();
  }

  private String calls() throws IOException {
    return String.join(" ", Files.readAllLines(log));
  }

  private void file(String name, int second) throws IOException {
    Files.setLastModifiedTime(
        Programs.script(tree.resolve(name), ""), FileTime.fromMillis(1000L * second));
  }

  private void git(String arguments) throws IOException, InterruptedException {
    Child.output(tree, ("git " + arguments).split(" "));
  }
}
