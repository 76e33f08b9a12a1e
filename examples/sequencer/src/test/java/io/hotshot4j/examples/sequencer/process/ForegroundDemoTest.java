package io.hotshot4j.examples.sequencer.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.examples.sequencer.demo.NodeClient;
import io.hotshot4j.harness.DemoLauncher;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Machine;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.Recipe;
import io.hotshot4j.harness.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code examples/demo} until a signal, with the README's requests, and compares the output
 * that the README shows. {@link SetupRecipesTest} runs the demo in the background.
 */
@Tag("slow")
@Timeout(600)
class ForegroundDemoTest {
  private static final int PORTS = 7;
  private static final String README = "../README.md";

  @Test
  void decidesUntilASignalStopsAllItsProcesses(@TempDir Path directory) throws IOException {
    assertEquals("examples/demo\n", Recipe.of(README, "examples/demo").text());
    try (var launcher = new DemoLauncher(directory);
        var site = new Site(directory)) {
      int port = ProcessNetwork.firstOfFreePorts(PORTS);
      Program demo = launcher.startUntil("--port " + port, "press Ctrl-C");
      String status = "/v0/members/status";
      assertEquals(
          SigningDomain.NEWEST_VERSION,
          new NodeClient(port + 1)
              .get(status)
              .orElseThrow()
              .body()
              .path("protocol_version")
              .asInt());
      List<String> shown = masked(Recipe.file(README, "text").text());
      assertEquals(
          shown,
          masked(demo.log()).stream().filter(shown::contains).distinct().toList(),
          demo::log);
      submitAsInTheReadme(site.machine("reader"), port);
      List<ProcessHandle> children =
          ProcessHandle.of(demo.pid().orElseThrow()).orElseThrow().children().toList();
      assertEquals(6, children.size());
      demo.stop(Duration.ofSeconds(60));
      Eventually.until("all have ended", () -> children.stream().noneMatch(ProcessHandle::isAlive));
    }
  }

  private static void submitAsInTheReadme(Machine reader, int firstPort) {
    for (int i = 0; i < PORTS; i++) {
      reader.serve(20000 + i, firstPort + i);
    }
    String answer = reader.run(Recipe.of(README, "submit/submit")).output();
    Recipe status = Recipe.of(README, "submit/status/" + answer.replace("\"", "").strip() + "\n");
    List<String> shown = masked(Recipe.file(README, "json").text());
    Eventually.until(
        "the status is " + shown,
        () -> masked(reader.run(status).output()).equals(shown),
        () -> reader.run(status).output());
  }

  /** Returns the lines without the heights, views, ports and hashes, which vary between runs. */
  private static List<String> masked(String output) {
    return output
        .replaceAll("(block |view |\"height\":|localhost:)\\d+", "$1N")
        .replaceAll("0x\\p{XDigit}+(\\.{3})?", "HASH")
        .lines()
        .toList();
  }
}
