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
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Runs {@code examples/demo} until a signal, follows the README, and uses the live page in
 * Chromium. The tests share one network. {@link SetupRecipesTest} runs the demo in the background.
 */
@Tag("slow")
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ForegroundDemoTest {
  private static final int PORTS = 7;
  private static final String README = "../README.md";

  private int port;
  private DemoLauncher launcher;
  private Site site;
  private Program demo;

  @BeforeAll
  @Timeout(600)
  void start(@TempDir Path directory) throws IOException {
    port = ProcessNetwork.firstOfFreePorts(PORTS);
    launcher = new DemoLauncher(directory);
    site = new Site(directory);
    demo = launcher.startUntil("--port " + port, "press Ctrl-C");
  }

  @AfterAll
  void close() {
    site.close();
    launcher.close();
  }

  @Test
  @Order(1)
  void decidesAsTheReadmeShows() {
    assertEquals("examples/demo\n", Recipe.of(README, "examples/demo\n").text());
    assertEquals(
        SigningDomain.NEWEST_VERSION,
        get(1, "/v0/members/status").path("protocol_version").asInt());
    List<String> shown = masked(Recipe.file(README, "text").text());
    assertEquals(
        shown, masked(demo.log()).stream().filter(shown::contains).distinct().toList(), demo::log);
    submitAsInTheReadme(site.machine("reader"), port);
  }

  @Test
  @Order(2)
  void goesOnWithoutAMemberWhichThenCatchesUp() {
    List<String> commands =
        Recipe.of(README, "demo stop").text().replace("examples/demo ", "").lines().toList();
    launcher.run(commands.getFirst());
    demo.awaitLog("sequencer-4 has stopped; start it again with: examples/demo start sequencer-4");
    long missed = height(1) + 2;
    demo.await("the others decide", () -> height(1) > missed);

    launcher.run(commands.getLast());
    demo.awaitLog("sequencer-4 has started again");
    demo.await("it catches up", () -> height(4) > missed);
  }

  @Test
  @Order(3)
  void theLivePageWorksInABrowser() throws Exception {
    PageTools.browse(launcher.script(), port);
  }

  @Test
  @Order(4)
  void theLivePageHasConsistentTypes() throws Exception {
    PageTools.checkTypes();
  }

  @Test
  @Order(5)
  void aSignalStopsAllProcessesIncludingRestartedOnes() {
    String status = launcher.run("status");
    assertEquals(6, status.lines().filter(line -> line.contains(" pid ")).count(), status);
    List<ProcessHandle> children =
        ProcessHandle.of(demo.pid().orElseThrow()).orElseThrow().children().toList();
    assertEquals(5, children.size(), "another command has started sequencer-4");
    demo.stop(Duration.ofSeconds(60));
    Eventually.until("all have ended", () -> children.stream().noneMatch(ProcessHandle::isAlive));
    assertEquals(Optional.empty(), new NodeClient(port + 4).get("/healthz"));
  }

  private long height(int sequencer) {
    return get(sequencer, "/v0/status/block-height").longValue(0);
  }

  private JsonNode get(int sequencer, String path) {
    return demo.awaitValue(path, () -> new NodeClient(port + sequencer).get(path)).body();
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
