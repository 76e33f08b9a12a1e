package io.hotshot4j.examples.sequencer.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DemoTest {
  /** The sequencers are scripts that print their arguments and exit, which the demo reports. */
  @ParameterizedTest
  @CsvSource({
    "false, , --fast-finality=true",
    "false, false, --fast-finality=false",
    "true, , --commit-votes=true",
    "true, true, --fast-finality=true",
    "true, false, --fast-finality=false"
  })
  void aResumedNetworkKeepsItsVersionUnlessAsked(
      boolean isResumed, @Nullable Boolean choice, String option, @TempDir Path state)
      throws IOException {
    script(state.resolve("cdn-server"), "exec sleep 60");
    script(state.resolve("sequencer"), "echo \"$@\"");
    if (isResumed) {
      Files.createDirectory(new DemoFiles(state).sequencer("demo", 3));
    }
    Demo demo = new Demo(state, state, new PrintWriter(new StringWriter()));
    demo.useFastFinality(Optional.ofNullable(choice));
    String log = assertThrows(DemoException.class, () -> demo.up(Optional.empty())).getMessage();
    assertTrue(String.valueOf(log).matches("(?s).*--storage \\S+ " + option), log);
  }

  private static void script(Path file, String command) throws IOException {
    assertTrue(Files.writeString(file, "#!/bin/sh\n" + command).toFile().setExecutable(true));
  }

  @Test
  void aRefusedStartLeavesTheRunningDemoAlone(@TempDir Path state) throws IOException {
    StringWriter output = new StringWriter();
    Process running = new ProcessBuilder("cat").start();
    try {
      DemoFiles files = new DemoFiles(state);
      files.clear();
      files.add(Started.of("cdn-server", running, 20_000));

      Demo second = new Demo(state, state, new PrintWriter(output));
      DemoException refusal = assertThrows(DemoException.class, () -> second.up(Optional.empty()));
      assertTrue(String.valueOf(refusal.getMessage()).contains("already running"));
      second.stop(); // A demo in the foreground does this when its program exits.
      assertTrue(running.isAlive());

      new Demo(state, state, new PrintWriter(output)).down();
      assertEquals("stopped 1 processes", output.toString().strip());
    } finally {
      running.destroyForcibly();
    }
  }
}
