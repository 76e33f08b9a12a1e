package io.hotshot4j.examples.l2adaptor.process;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.examples.l2adaptor.demo.FullDemo;
import io.hotshot4j.harness.DemoLauncher;
import io.hotshot4j.harness.Exposure;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code examples/demo --full}, each step of which checks its own result. */
@Tag("slow")
class FullDemoTest {
  @Test
  void everyStepSucceeds(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path state) throws Exception {
    assumeTrue(Programs.present(), Programs.MISSING);
    try (var launcher = new DemoLauncher(state)) {
      Program demo =
          launcher.start("--full --port " + ProcessNetwork.firstOfFreePorts(FullDemo.PORTS));
      for (String step :
          List.of(
              "deployed a light client",
              "4 members run",
              "block 250",
              "block 500",
              "block 750",
              "block 1000",
              "has set the stakes",
              "posts commitments",
              "member-5 has joined",
              "killed the DA member",
              "killed rollup-1",
              "forced through L1",
              "has been pruned",
              "verifies a transaction",
              "has the same state",
              "press Ctrl-C")) {
        demo.awaitLog(step);
      }
      Exposure.requireLoopback(demo);
      demo.stop(Duration.ofSeconds(30));
    }
  }
}
