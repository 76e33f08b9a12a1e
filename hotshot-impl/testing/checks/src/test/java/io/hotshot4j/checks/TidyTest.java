package io.hotshot4j.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The source tree is tidy, and each rule of {@link Tidy} is seen to fail on a tree that is not. */
class TidyTest {
  private static final Path ROOT = SourceTree.root();

  @TempDir private Path untidy;

  @Test
  @Tag("slow")
  void nothingIsLeftUnfinished() throws IOException {
    assertEquals(List.of(), Tidy.unfinished(ROOT));
    write("A.java", "// TO" + "DO later\nint hacksaw;\n// FIX" + "ME\n");
    assertEquals(2, Tidy.unfinished(untidy).size());
  }

  @Test
  void theInternalPackageOfCoreDoesNotImportCore() throws IOException {
    Path internal =
        ROOT.resolve("hotshot-impl/engine/core/src/main/java/io/hotshot4j/core/internal");
    assertEquals(List.of(), Tidy.importsOfCore(internal));
    write("A.java", "import io.hotshot4j.core.Limits;\nimport io.hotshot4j.core.rules.Ruleset;\n");
    assertEquals(1, Tidy.importsOfCore(untidy).size());
  }

  @Test
  void everyTestRuns() throws IOException {
    assertEquals(List.of(), Tidy.testsThatNeverRun(ROOT));
    write("src/test/java/ATest.java", "  @Test\n");
    write("src/test/java/BProperties.java", "  @Property(tries = 1)\n");
    write("src/test/java/CSpec.java", "  @Test\n");
    write("src/test/java/D.java", "  @Property(tries = 1)\n");
    write("src/test/java/Fixture.java", "// no @Test here\n");
    assertEquals(2, Tidy.testsThatNeverRun(untidy).size());
  }

  @Test
  void packagesSayWhatTheyAreFor() throws IOException {
    assertEquals(List.of(), Tidy.packagesWithoutInfo(ROOT));
    write("src/main/java/a/A.java", "package a;");
    write("src/main/java/b/package-info.java", "package b;");
    write("src/main/java/c/package-info.java", "@NullMarked\npackage c;");
    write("src/main/java/d/package-info.java", "/** D. */\n@NullMarked\npackage d;");
    write("src/test/java/e/E.java", "package e;");
    assertEquals(3, Tidy.packagesWithoutInfo(untidy).size());
  }

  @Test
  @Tag("slow")
  void linksResolve() throws IOException {
    assertEquals(List.of(), Tidy.brokenLinks(ROOT));
    write("do" + "c/there.md", "## Part\n");
    write(
        "README.md",
        "# Here\n[a](do"
            + "c/there.md) [b](do"
            + "c/there.md#part) [c](#here) [d](https://example.org/x)"
            + " `[e](code)` [f](do"
            + "c/missing.md)");
    List<String> complaints = Tidy.brokenLinks(untidy);
    assertEquals(1, complaints.size(), complaints::toString);
    assertTrue(complaints.getFirst().endsWith("missing.md"));
    write("README.md", "# Here\n[a](#there) [b](do" + "c/there.md#here)");
    assertEquals(2, Tidy.brokenLinks(untidy).size());
  }

  @Test
  void theReadmeQuotesTheHeadlineFigures() {
    String results = SourceTree.text(ROOT.resolve("doc/reference/performance.md"));
    String readme = SourceTree.text(ROOT.resolve("README.md"));
    assertEquals(List.of(), Tidy.unsupportedFigures(readme, results));
    assertEquals(
        List.of("111 ms", "222 ms"),
        Tidy.unsupportedFigures(readme + "| a | 111 ms | 222 ms (b) |", results));
  }

  @Test
  @Tag("slow")
  void documentsOfTheCodeExist() throws IOException {
    assertEquals(List.of(), Tidy.missingDocuments(ROOT));
    write("do" + "c/a.md", "## A part\n```sh\n# comment\n```\n");
    write("A.java", "/** See do" + "c/a.md and do" + "c/b.md. */");
    assertEquals(1, Tidy.missingDocuments(untidy).size());
    write("A.sol", "/// See do" + "c/a.md#a-part.");
    assertEquals(1, Tidy.missingDocuments(untidy).size());
    write("run", "# See do" + "c/a.md#comment and do" + "c/old/README.md.");
    assertEquals(3, Tidy.missingDocuments(untidy).size());
  }

  @Test
  @Tag("slow")
  void noMachineIsNamed() throws IOException {
    assertEquals(List.of(), Tidy.machinePaths(ROOT));
    write("run", "cd /ho" + "me/someone\n/ro" + "ot/x\n../framework/x a/wo" + "rk/b\n");
    assertEquals(2, Tidy.machinePaths(untidy).size());
  }

  @Test
  @Tag("slow")
  void noRegistryIsNamed() throws IOException {
    assertEquals(List.of(), Tidy.registryHosts(ROOT));
    write("pom.xml", "https://re" + "po.maven.example\nhttp://maven.apache.org/POM/4.0.0\n");
    assertEquals(1, Tidy.registryHosts(untidy).size());
  }

  @Test
  void onlyTheUpgradePageNamesReleases() throws IOException {
    assertEquals(List.of(), Tidy.namedReleases(ROOT.resolve("doc")));
    write("upgrading.md", "From release 2\n");
    write("guide.md", "Releases 1 and 2\nsince release 3\nan earlier release\n");
    assertEquals(2, Tidy.namedReleases(untidy).size());
  }

  @Test
  void everyPageIsInAnIndex() throws IOException {
    assertEquals(List.of(), Tidy.notInIndex(ROOT.resolve("doc")));
    write("README.md", "[a](guide/a.md#part) [specifications](spec/README.md) [c](spec/c.md)");
    write("guide/a.md", "");
    write("spec/README.md", "[b](b.md)");
    write("spec/b.md", "");
    assertEquals(List.of(), Tidy.notInIndex(untidy));
    write("guide/b.md", "");
    write("spec/c.md", "");
    write("other/README.md", "");
    assertEquals(3, Tidy.notInIndex(untidy).size());
  }

  @Test
  void jqwikStaysWhereItIs() {
    assertEquals(List.of(), Tidy.jqwikVersions(SourceTree.text(ROOT.resolve("pom.xml"))));
    assertEquals(1, Tidy.jqwikVersions("<jqwik.version>1." + "10.0</jqwik.version>").size());
    assertEquals(1, Tidy.jqwikVersions("<project/>").size());
  }

  @Test
  void ciScriptIsExecutable() {
    assertTrue(Files.isExecutable(ROOT.resolve(".ci/run")));
  }

  private void write(String name, String content) throws IOException {
    Path file = untidy.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, content);
  }
}
