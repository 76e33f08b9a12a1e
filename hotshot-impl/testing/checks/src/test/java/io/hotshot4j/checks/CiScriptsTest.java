package io.hotshot4j.checks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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

  @TempDir Path project;

  @BeforeEach
  void copyScripts() throws IOException {
    for (String script : List.of(".ci/tests", ".ci/affected")) {
      write(script, SourceTree.text(SourceTree.root().resolve(script)));
    }
  }

  @Test
  void jobsNameExistingClassesOnce() {
    Set<String> named = new HashSet<>();
    for (String line : SourceTree.text(SourceTree.root().resolve(".ci/jobs")).split("\n")) {
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      assertTrue(line.matches(" *\\d+ +\\d+ +\\S.*"), line);
      List<String> words = List.of(line.strip().split(" +"));
      Set<Path> sources = SourceTree.files(SourceTree.root().resolve(words.get(2) + "/src/test"));
      for (String name : words.stream().skip(3).filter(word -> !word.contains("=")).toList()) {
        assertTrue(sources.stream().anyMatch(file -> file.endsWith(name + ".java")), name);
        assertTrue(named.add(words.get(2) + " " + name), name + " is in two jobs");
      }
    }
  }

  @Test
  @Tag("slow")
  void classesThatNoJobNamesRunToo() throws Exception {
    write(".ci/jobs", "9 99999 a ATest BTest\n5 0 a CTest SET=x\n1 50 a\n");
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
    String commit = "git add . && git -c user.name=test -c user.email= commit -qm test";
    run("git init -q && " + commit, 0);
    String expected = (modules + " " + CHECKS).replace(' ', '\n');

    write(file, "");
    assertEquals(expected, run(".ci/affected --list", 0));
    run(commit, 0);
    assertEquals(expected, run(".ci/affected --list HEAD~1", 0));
    assertTrue(run(".ci/affected", 0).startsWith("nothing has changed"));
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
