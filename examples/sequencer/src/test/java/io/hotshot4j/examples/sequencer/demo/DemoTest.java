package io.hotshot4j.examples.sequencer.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoTest {
  @Test
  void aRefusedStartLeavesTheRunningDemoAlone(@TempDir Path state) throws IOException {
    StringWriter output = new StringWriter();
    Process running = new ProcessBuilder("cat").start();
    try {
      DemoFiles files = new DemoFiles(state);
      files.clear();
      files.put(Started.of("cdn-server", running, 20_000));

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
