package io.hotshot4j.checks;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Each shell block of the operator's guides is run with real processes, or says why it is not. The
 * tests that run them are slow, so this one also finds a block that they no longer find.
 */
class RecipesTest {
  private static final Path ROOT = SourceTree.root();
  private static final String TESTS =
      "examples/sequencer/src/test/java/io/hotshot4j/examples/sequencer/process";

  /** Pages that operators are sent to, besides their own book. */
  private static final List<String> MORE_PAGES =
      List.of(
          "embedding/application.md",
          "embedding/node.md",
          "upgrading.md",
          "rollups/l1.md",
          "rollups/paying.md",
          "rollups/staking.md",
          "reference/monitoring.md",
          "contributing/testing.md");

  private static final Pattern BLOCK =
      Pattern.compile("(?ms)^( *<!-- not run: \\S[^\n]* -->\n)? *```sh\n(.*?)^ *```");
  private static final Pattern CALL =
      Pattern.compile("Recipe\\.of\\(\\s*\"([^\"]+)\",\\s*\"([^\"]+)\"\\)");

  private static final String NOT_RUN =
      """
      %s:%d: no test runs this shell block. Either
        - add machine.run(Recipe.of("%1$s", "WORDS THAT ONLY THIS BLOCK HAS")) to a step of
          %s/ProductionRecipesTest.java, or
        - if it cannot run in a test (systemd, Docker, Kubernetes, a firewall), put the line
          <!-- not run: REASON --> above it.\
      """;
  private static final String NOT_FOUND =
      """
      %s: %d shell blocks contain "%s", by which a *RecipesTest selects one.
        Change the words in its Recipe.of(...) to some that only that block has; see %s\
      """;

  @Test
  void everyRecipeIsRun() {
    String tests =
        Stream.of(TESTS, "hotshot-impl/testing/chaos/src", "hotshot-impl/testing/process/src")
            .flatMap(directory -> SourceTree.files(ROOT.resolve(directory), ".java").stream())
            .map(SourceTree::text)
            .collect(joining());
    List<String> complaints = new ArrayList<>();
    for (String page : pages()) {
      complaints.addAll(
          complaints(page, SourceTree.text(ROOT.resolve("doc").resolve(page)), tests));
    }
    assertTrue(complaints.isEmpty(), () -> "\n" + String.join("\n", complaints));
  }

  @Test
  void aBlockThatIsNotRunOrNotFoundIsReported() {
    String test = "Recipe.of(\"a.md\", \"keygen\")";
    String run = "```sh\nkeygen\n```\n";
    String other = "  ```sh\n  ufw\n  ```\n";
    assertEquals(List.of(), complaints("a.md", run + "  <!-- not run: root -->\n" + other, test));
    assertEquals(1, complaints("a.md", run + other, test).size());
    assertEquals(1, complaints("a.md", run + "<!-- not run:  -->\n" + other, test).size());
    assertEquals(1, complaints("a.md", run + run, test).size());
    assertEquals(1, complaints("a.md", "", test).size());
    assertEquals(1, complaints("b.md", run, test).size());
  }

  private static Set<String> pages() {
    Set<String> pages = new TreeSet<>(MORE_PAGES);
    SourceTree.files(ROOT.resolve("doc/network"), ".md")
        .forEach(page -> pages.add("network/" + page.getFileName()));
    return pages;
  }

  private static List<String> complaints(String page, String text, String tests) {
    List<MatchResult> blocks = BLOCK.matcher(text).results().toList();
    List<String> selectors =
        CALL.matcher(tests)
            .results()
            .filter(call -> call.group(1).equals(page))
            .map(call -> call.group(2).translateEscapes())
            .toList();
    List<String> complaints = new ArrayList<>();
    for (String words : selectors) {
      long count = blocks.stream().filter(block -> block.group(2).contains(words)).count();
      if (count != 1) {
        complaints.add(NOT_FOUND.formatted(page, count, words, TESTS));
      }
    }
    for (MatchResult block : blocks) {
      if (block.group(1) == null && selectors.stream().noneMatch(block.group(2)::contains)) {
        long line = text.substring(0, block.start(2)).lines().count();
        complaints.add(NOT_RUN.formatted(page, line, TESTS));
      }
    }
    return complaints;
  }
}
