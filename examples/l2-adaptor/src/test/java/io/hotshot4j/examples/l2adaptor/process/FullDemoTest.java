package io.hotshot4j.examples.l2adaptor.process;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.examples.l2adaptor.cli.FullDemoProgram;
import io.hotshot4j.examples.l2adaptor.demo.FullDemo;
import io.hotshot4j.examples.sequencer.demo.Demo;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
    Files.createSymbolicLink(
        state.resolve("tools"), Files.createDirectories(Program.tools()).toAbsolutePath());
    List<String> command =
        Program.java(
            "-cp",
            "target/hotshot-l2-adaptor.jar",
            "-Dhotshot4j.state=" + state,
            "-Dhotshot4j.bin=" + Program.launchers(),
            FullDemoProgram.class.getName(),
            "--full",
            "--port=" + ProcessNetwork.firstOfFreePorts(FullDemo.PORTS));
    try (Program demo = new Program("demo", state.resolve("demo.log"), command)) {
      demo.start(Map.of("HOTSHOT4J_JAVA_OPTS", Program.JAVA_OPTIONS));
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
      demo.stop(Duration.ofSeconds(30));
    } finally {
      new Demo(Program.launchers(), state, new PrintWriter(Writer.nullWriter())).down();
    }
  }
}
