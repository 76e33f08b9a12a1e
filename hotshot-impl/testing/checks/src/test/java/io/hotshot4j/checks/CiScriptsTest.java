package io.hotshot4j.checks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts that choose and run tests lose no test and no failure. */
class CiScriptsTest {
  private static final String CHECKS = "hotshot-impl/testing/checks";
  private static final String PASS = "echo '2 passed, 0 failed, 1 skipped' >\"$1\"";
  private static final String COMMIT =
      "git add . && git -c user.name=test -c user.email= commit -qm test";

  /** A line of {@code .ci/jobs}. */
  private record Job(String line) {
    String module() {
      return line.split(" ")[1];
    }

    List<String> classes() {
      return Stream.of(line.split(" ")).skip(2).filter(word -> word.matches("\\w+")).toList();
    }

    String name() {
      return module().replaceFirst(".*/", "")
          + (classes().isEmpty() ? "" : "-" + classes().getFirst());
    }

    boolean isOptional() {
      return line.startsWith("130 ") && !line.contains(" +");
    }

    List<Path> sources() {
      return SourceTree.files(SourceTree.root().resolve(module() + "/src/test"), ".java");
    }

    boolean runs(Path source, List<Job> all) {
      return classes().isEmpty()
          ? all.stream().noneMatch(job -> job.module().equals(module()) && job.names(source))
          : names(source);
    }

    private boolean names(Path source) {
      return classes().stream().anyMatch(name -> source.endsWith(name + ".java"));
    }
  }

  @TempDir Path project;

  @BeforeEach
  void copyScripts() throws IOException {
    for (String script : List.of(".ci/tests", ".ci/affected", ".ci/budget.awk", ".ci/times")) {
      write(script, SourceTree.text(SourceTree.root().resolve(script)));
    }
  }

  @Test
  void jobsNameExistingClassesOnce() {
    Set<String> named = new HashSet<>();
    for (Job job : jobs()) {
      assertTrue(
          job.line().matches("(0|23|70|130) \\S+( \\+(release|always|full))*( \\w+(=\\S+)?)*"),
          job.line());
      for (String name : job.classes()) {
        assertTrue(job.sources().stream().anyMatch(file -> file.endsWith(name + ".java")), name);
        assertTrue(named.add(job.module() + " " + name), name + " is in two jobs");
      }
    }
  }

  @Test
  void noTestOfAReleaseIsOptional() {
    Pattern release = Pattern.compile("[Rr]elease[ -]?\\d|Released?[A-Z]|PreviousRelease");
    List<Job> jobs = jobs();
    for (Job job : jobs.stream().filter(Job::isOptional).toList()) {
      for (Path file : job.sources()) {
        String source = SourceTree.text(file);
        assertFalse(
            job.runs(file, jobs)
                && source.contains("@Tag(\"slow\")")
                && release.matcher(source).find(),
            file + " needs a job with the mark +release");
      }
    }
  }

  @Test
  void everyOptionalJobHasBeenMeasured() {
    String times = SourceTree.text(SourceTree.root().resolve(".ci/times"));
    for (Job job : jobs()) {
      assertTrue(
          !job.isOptional() || times.contains("\n" + job.name() + " "),
          "run .ci/tests slow " + job.module() + ", and copy target/tests/times to .ci");
    }
  }

  /** The candidate took 300 s, and the budget is 1,000 s on two processors. */
  @ParameterizedTest
  @Tag("slow")
  @CsvSource({
    "700, , true",
    "701, , false",
    // The machine has proved twice as fast, or twice as slow.
    "850, done other 440 440, true",
    "851, done other 440 440, false",
    "400, done other 2120 0, true",
    "401, done other 2120 0, false",
    // Other jobs need their places in the queue.
    "350, waiting other 70, true",
    "351, waiting other 70, false",
    "600, waiting other 23, true",
    "700, running other 70 0, true",
    "700, running other 70 2, false",
    // A job without a load needs no place, but it needs CPU time.
    "700, waiting other 0, true",
    "0, waiting heavy 0, false",
    "0, done unknown 1 1501, false"
  })
  void aJobFitsIfItAndAllRequiredJobsEndInTime(int now, @Nullable String job, boolean fits)
      throws Exception {
    write(".ci/times", "candidate 300 300\nother 1000 1000\nheavy 1000 1501\n");
    write("state", job == null ? "" : job + "\n");
    String variables = "-v candidate=candidate -v budget=1000 -v processors=2 -v now=" + now;
    assertEquals("", run("awk -f .ci/budget.awk " + variables + " .ci/times state", fits ? 0 : 1));
  }

  @Test
  @Tag("slow")
  void aBudgetLeavesOutOnlyNetworksAndListsThem() throws Exception {
    write(".ci/jobs", "130 a ATest\n130 a +release BTest\n0 a CTest\n130 a +full DTest\n");
    write(".ci/times", "a-ATest 500 400\na-BTest 500 400\n");
    testModule(
        "a", "echo \"$2 $3\" >>ran; printf 'CPU seconds: 700\\n1 passed, 0 failed\\n' >\"$1\"");

    String output = run(".ci/tests --budget 0 slow", 0);
    assertTrue(output.contains("left out 1 of 4 jobs\nleft out: a-ATest, of a\n"), output);
    assertEquals(".* -|ATest|BTest|CTest\nBTest -\nCTest -", run("sort ran", 0));
    assertEquals(
        "a 700\na-ATest 400\na-BTest 700\na-CTest 700",
        run("cut -d ' ' -f 1,3 target/tests/times", 0));
    assertTrue(run(".ci/tests --budget 9999 slow", 0).contains("left out 0 of 4 jobs"));
    assertTrue(run(".ci/tests full", 0).endsWith("\n5 passed, 0 failed, 0 skipped"));
    assertTrue(run(".ci/tests --budget 1h slow", 2).contains("whole seconds"));
  }

  @Test
  @Tag("slow")
  void affectedNetworksComeFirstAndTheSeedOrdersTheRest() throws Exception {
    write(".ci/jobs", "130 a\n130 b\n130 c\n");
    write(".ci/times", "a 9 9\nb 9 9\nc 9 9\n");
    for (String module : List.of("a", "b", "c", "d")) {
      testModule(module, PASS);
    }
    run("git init -q && export GIT_COMMITTER_DATE=2001-01-01T00:00:00Z && " + COMMIT, 0);
    write(".ci/affected", "#!/bin/sh\n[ $2 = " + run("git rev-parse HEAD", 0) + " ] && echo b\n");
    run(COMMIT + " && touch later && " + COMMIT, 0);

    String order = "HOTSHOT4J_SEED=%s .ci/tests --budget 0 slow | sed -n 's/^left out: .*, of //p'";
    assertEquals("b\na\nc", run(order.formatted(6), 0));
    assertEquals("b\nc\na", run(order.formatted(2), 0));
  }

  @Test
  @Tag("slow")
  void classesThatNoJobNamesRunToo() throws Exception {
    write(".ci/jobs", "99999 a ATest BTest\n0 a CTest SET=x\n50 a\n");
    testModule("a", "echo \"a $2 $3$SET\" >>ran; " + PASS);
    testModule("b", "echo \"b $2 $3\" >>ran; " + PASS);

    assertTrue(run(".ci/tests slow", 0).endsWith("\n8 passed, 0 failed, 4 skipped"));
    assertEquals(
        List.of("a .* -|ATest|BTest|CTest", "a ATest|BTest -", "a CTest -x", "b .* -"),
        Files.readAllLines(project.resolve("ran")).stream().sorted().toList());
  }

  @ParameterizedTest
  @Tag("slow")
  @ValueSource(
      strings = {
        "exit 0",
        "kill -9 $$",
        PASS + "; exit 1",
        "echo '1 passed, 10 failed, 0 skipped' >\"$1\""
      })
  void oneFailedJobFailsTheRun(String job) throws Exception {
    write(".ci/jobs", "");
    testModule("a", job);
    testModule("b", PASS);
    assertTrue(run(".ci/tests slow", 1).endsWith("FAILED: a"));
  }

  @Test
  @Tag("slow")
  void theOutputEndsWithWhatFailed() throws Exception {
    write(".ci/jobs", "");
    testModule("a", "seq 99; printf 'failed: why\\n0 passed, 1 failed, 0 skipped\\n' >\"$1\"");
    String output = run(".ci/tests slow", 1);
    assertTrue(
        output.endsWith("99\nfailed: why\n0 passed, 1 failed, 0 skipped\nFAILED: a"), output);
  }

  @ParameterizedTest
  @Tag("slow")
  @CsvSource({
    "a/src/main/java/A.java, a b c",
    "b/src/main/resources/two words, b c",
    "a/src/test/java/ATest.java, a",
    "a/src/test/java/Fixture.java, a b c",
    "doc/README.md, b",
    ".mvn/jvm.config, . a b c",
    CHECKS + "/src/shared/java/Tier.java, . a b c"
  })
  void aChangeAffectsItsModuleAndTheDependants(String file, String modules) throws Exception {
    write(
        "pom.xml",
        "  <artifactId>root</artifactId>\n    <artifactId>a</artifactId>\n"
            + "<module>a</module>\n<module>b</module>\n<module>c</module>\n");
    String pom = "  <artifactId>%s</artifactId>\n    <artifactId>%s</artifactId>\n";
    write("a/pom.xml", pom.formatted("a", "root"));
    write("b/pom.xml", pom.formatted("b", "a"));
    write("c/pom.xml", pom.formatted("c", "b"));
    write("b/src/test/java/PageTest.java", "read(\"page.md\")");
    run("git init -q && " + COMMIT, 0);
    String expected = (modules + " " + CHECKS).replace(' ', '\n');

    write(file, "");
    assertEquals(expected, run(".ci/affected --list", 0));
    run(COMMIT, 0);
    assertEquals(expected, run(".ci/affected --list HEAD~1", 0));
    assertTrue(run(".ci/affected", 0).startsWith("nothing has changed"));
  }

  private static List<Job> jobs() {
    return SourceTree.text(SourceTree.root().resolve(".ci/jobs"))
        .lines()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(Job::new)
        .toList();
  }

  /** The job gets the three arguments of {@code TestJob}. */
  private void testModule(String name, String job) throws IOException {
    write(name + "/src/test/java/ATest.java", "");
    write(name + "/target/test-java", "#!/bin/sh\nshift $(($# - 3))\n" + job + "\n");
  }

  private void write(String name, String text) throws IOException {
    Path file = project.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    assertTrue(Files.writeString(file, text).toFile().setExecutable(true));
  }

  private String run(String command, int status) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", command).directory(project.toFile());
    // In a hook, Git's variables would lead to the real repository.
    builder.environment().keySet().retainAll(Set.of("PATH"));
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    assertEquals(status, process.waitFor(), output);
    return output;
  }
}
