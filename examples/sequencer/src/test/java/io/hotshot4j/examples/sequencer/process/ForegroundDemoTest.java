package io.hotshot4j.examples.sequencer.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.examples.sequencer.demo.NodeClient;
import io.hotshot4j.harness.DemoLauncher;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import io.hotshot4j.tiers.Matrix;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs {@code examples/demo} until a signal. {@link SetupRecipesTest} runs it in the background.
 */
@Tag("slow")
@Timeout(600)
class ForegroundDemoTest {
  private static final int PORTS = 7;

  static List<String> options() {
    return Matrix.sample("demo", 1, List.of("", " --commit-votes", " --fast-finality=false"));
  }

  @ParameterizedTest
  @MethodSource("options")
  void decidesUntilASignalStopsAllItsProcesses(String options, @TempDir Path directory)
      throws IOException {
    try (var launcher = new DemoLauncher(directory)) {
      int port = ProcessNetwork.firstOfFreePorts(PORTS);
      Program demo = launcher.startUntil("--port " + port + options, "press Ctrl-C");
      int version = options.endsWith("false") ? 1 : 2;
      NodeClient node = new NodeClient(port + 1);
      Eventually.until(
          "version " + version + " is in force",
          () ->
              node.get("/v0/members/status").orElseThrow().body().path("protocol_version").asInt()
                  == version);
      assertTrue(demo.log().contains("transaction decided in block"), demo::log);
      List<ProcessHandle> children =
          ProcessHandle.of(demo.pid().orElseThrow()).orElseThrow().children().toList();
      assertEquals(6, children.size());
      demo.stop(Duration.ofSeconds(60));
      Eventually.until("all have ended", () -> children.stream().noneMatch(ProcessHandle::isAlive));
    }
  }
}
