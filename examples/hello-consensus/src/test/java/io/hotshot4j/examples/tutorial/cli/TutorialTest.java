package io.hotshot4j.examples.tutorial.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.harness.DemoLauncher;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

class TutorialTest {
  private static final Path ROOT = Path.of("../..");

  /**
   * A last step for the demo's copy of the page, which keeps the rollup running for the browser.
   */
  private static final String PAUSE =
      """
      ## Wait for the browser
      ```sh
      until [ -e browsed ]; do sleep 0.2; done
      ```
      """;

  @Test
  @Tag("slow")
  @Timeout(1500)
  void theCommandsPrintWhatThePageShows(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
      throws IOException {
    int first = ProcessNetwork.firstOfFreePorts(TutorialProgram.PORTS);
    String page = "doc/rollups/tutorial.md";
    try (var launcher = new DemoLauncher(directory)) {
      launcher.write(page, Files.readString(ROOT.resolve(page)) + PAUSE);
      Program demo = launcher.startUntil("--exchange --port " + first, "Wait for the browser");
      WebScripts.browse(first);
      launcher.write(".state/demo-exchange/browsed", "");
      assertTrue(demo.awaitSuccess().log().contains("all results are as expected"), demo::log);
    }
  }

  @Test
  void noBlockOfThePageIsSkipped() throws IOException {
    String text = Files.readString(ROOT.resolve("doc/rollups/tutorial.md"));
    Page page = Page.parse(text);
    assertEquals(
        text.lines().filter("```"::equals).count(),
        page.files().size()
            + page.steps().stream().mapToInt(step -> step.expected().isEmpty() ? 1 : 2).sum());
    assertTrue(text.contains("```js\n" + page.files().get("trade.js")));
  }

  @Test
  void itTakes160LinesOfPublicApiAndThreeCommands() throws IOException {
    Page page = Page.parse(Files.readString(ROOT.resolve("doc/rollups/tutorial.md")));
    String java =
        page.files().entrySet().stream()
            .filter(file -> file.getKey().endsWith(".java"))
            .map(Map.Entry::getValue)
            .collect(Collectors.joining());
    assertTrue(java.contains("RollupProgram") && java.lines().count() <= 160);
    assertFalse(java.contains(".internal.") || java.contains(".examples."));
    List<String> commands = page.steps().stream().flatMap(step -> step.commands().lines()).toList();
    assertTrue(commands.get(2).endsWith("='dev'"), commands::toString);
  }

  @Test
  void missingAlteredAndReorderedOutputIsFound() {
    Page.Step step = new Page.Step("", "run\n", List.of("a 1? at ...", "b."));
    step.check(List.of("noise", "a 12 at x", "b."));
    for (List<String> output :
        List.of(
            List.of("a 12 at x"),
            List.of("a 123 at x", "b."),
            List.of("a 12 at x", "bb"),
            List.of("b.", "a 12 at x"))) {
      assertThrows(IllegalStateException.class, () -> step.check(output), output::toString);
    }
  }
}
