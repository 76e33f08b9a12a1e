package io.hotshot4j.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every fenced block of the README, the guides and the reference is covered by the build. */
class CodeBlocksTest {
  private static final Path ROOT = SourceTree.root();
  private static final String CHECKED = "<!-- checked: PageTest.java -->\n```json\n{}\n```\n";

  @TempDir private Path tree;

  private record Outcome(int exitCode, String output) {}

  @Test
  @Tag("slow")
  void everyBlockIsCovered() throws Exception {
    List<String> complaints = new ArrayList<>();
    Stream.of(
            "README.md",
            "doc/overview.md",
            "doc/security.md",
            "doc/upgrading.md",
            "doc/embedding",
            "doc/network",
            "doc/rollups",
            "doc/reference",
            "doc/contributing/testing.md")
        .flatMap(path -> SourceTree.files(ROOT.resolve(path), ".md").stream())
        .forEach(page -> complaints.addAll(CodeBlocks.uncovered(ROOT, page)));
    assertEquals(List.of(), complaints);
    Outcome shell = guideCommands("sequencer");
    assertEquals(0, shell.exitCode(), shell.output());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "```\nport = 1\n```\n",
        "~~~sh\nls\n~~~\n",
        "> ```sh\n> ls\n> ```\n",
        "```sh\nverify\n",
        "```bash\nls\n```\n",
        "```xml\n<a/>\n```\n",
        "<!-- snippet: A.java a -->\n  ```java\n  int a;\n  ```\n",
        "<!-- checked: MissingTest.java -->\n```sql\n```\n",
        "<!-- checked: PageTest.java -->\n```yaml\n```\n",
        CHECKED
      })
  void anUncoveredBlockIsFound(String block) throws IOException {
    Files.writeString(tree.resolve("PageTest.java"), "block(\"page.md\", \"json\")");
    assertEquals(List.of(), CodeBlocks.uncovered(tree, page(CHECKED)));
    assertEquals(1, CodeBlocks.uncovered(tree, page(CHECKED + block)).size());
  }

  /** Unlike Bash, zsh passes a pasted comment as arguments, and lists jobs with their commands. */
  @Test
  void everyShellBlockCanBePastedIntoZsh() {
    Pattern block = Pattern.compile("(?ms)^ *```sh\\R(.*?)^ *```");
    for (Path page : SourceTree.files(ROOT, ".md")) {
      String text = SourceTree.text(page);
      assertFalse(text.contains("jobs -p"), page + " stops jobs in a way that only Bash has");
      for (MatchResult each : block.matcher(text).results().toList()) {
        String unquoted = each.group(1).replaceAll("'[^']*'|\"[^\"]*\"", "");
        assertFalse(
            Pattern.compile("(?m)(^|\\s)#|\\?|\\S\\[").matcher(unquoted).find(),
            () -> page + " has a comment, or a ? or [ without quotes, in:\n" + each.group(1));
      }
    }
  }

  @Test
  void callsAreExpandedByTheShell() throws Exception {
    Path page =
        page("```sh\nfor n in 1 2; do examples/bin/verify 'a b' \\\n $n | keygen; done\n```\n");
    assertEquals(new Outcome(0, "a b\t1\na b\t2\n"), guideCommands("verify", page.toString()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"verify 'open", "ls", "ls &", "/bin/ls", "verify $UNSET", "ssh host ls"})
  void aCommandThatNoTestKnowsIsFound(String command) throws Exception {
    Path page = page("```sh\n" + command + "\nverify\n```\n");
    assertEquals(1, guideCommands("verify", page.toString()).exitCode());
  }

  private Path page(String text) throws IOException {
    return Files.writeString(tree.resolve("page.md"), text);
  }

  private static Outcome guideCommands(String... arguments) throws Exception {
    ProcessBuilder script =
        new ProcessBuilder(ROOT.resolve("hotshot-impl/testing/checks/guide-commands").toString());
    script.command().addAll(List.of(arguments));
    Process process = script.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Outcome(process.waitFor(), output);
  }
}
