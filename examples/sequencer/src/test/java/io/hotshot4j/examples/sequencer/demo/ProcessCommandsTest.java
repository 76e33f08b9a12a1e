package io.hotshot4j.examples.sequencer.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Uses processes that only sleep. {@code ForegroundDemoTest} restarts real members. */
class ProcessCommandsTest {
  private static final Path SLEEP = Path.of("sleep");
  private static final String STOPPED =
      "rollup-1 has stopped; start it again with: examples/demo start rollup-1";

  private final List<String> output = new ArrayList<>();
  private ServerSocket taken;
  private DemoFiles files;
  private Demo demo;
  private ProcessCommands commands;
  private Process rollup;
  private Process l1;

  @BeforeEach
  void start(@TempDir Path state) throws IOException {
    taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    files = new DemoFiles(state);
    commands = new ProcessCommands(files, output::add);
    demo = new Demo(state, state, new PrintWriter(new StringWriter()));
    rollup = demo.start("rollup-1", taken.getLocalPort(), SLEEP, List.of("60"), Map.of("A", "b c"));
    l1 = demo.startInMemory("l1", taken.getLocalPort(), SLEEP, List.of("60"), Map.of());
  }

  @AfterEach
  void stop() throws IOException {
    demo.down();
    taken.close();
  }

  @Test
  void stopsOnlyTheNamedProcess() {
    commands.stop(List.of("rollup-1"));
    assertEquals(List.of(STOPPED), output);
    assertEquals(List.of(false, true), files.started().stream().map(Started::isRunning).toList());
    commands.status();
    assertTrue(
        output.get(1).endsWith("stopped; start it again with: examples/demo start rollup-1"));
  }

  @Test
  void anInterruptedThreadStillStopsTheDemo() {
    List<Started> processes = files.started();
    Thread.currentThread().interrupt();
    try {
      demo.down();
    } finally {
      assertTrue(Thread.interrupted());
    }
    assertEquals(List.of(false, false), processes.stream().map(Started::isRunning).toList());
  }

  @Test
  void storesTheCommandForALaterStart() {
    Launch launch =
        Launch.of("rollup-1", taken.getLocalPort(), SLEEP, List.of("60"), Map.of("A", "b c"));
    assertEquals(Optional.of(launch), files.launch("rollup-1"));
  }

  @Test
  void aMistakeStopsNothing() {
    assertRefused("it has rollup-1, l1", () -> commands.stop(List.of("rollup-1", "rollup-2")));
    assertRefused("examples/demo down", () -> commands.stop(List.of()));
    assertRefused("l1 keeps its state in memory", () -> commands.stop(List.of("rollup-1", "l1")));
    assertTrue(rollup.isAlive() && l1.isAlive());
  }

  @Test
  void explainsWhyAProcessCannotStart() {
    rollup.destroyForcibly().onExit().join();
    l1.destroyForcibly().onExit().join();
    assertRefused("free that port", () -> commands.start(List.of("rollup-1")));
    assertRefused("l1 keeps its state in memory", () -> commands.start(List.of("l1")));
    demo.down();
    assertRefused("the demo is not running", () -> commands.start(List.of("rollup-1")));
  }

  @Test
  void theForegroundReportsEachChangeOnceAndEndsWithTheDemo() {
    ProcessWatch watch = new ProcessWatch(files, output::add);
    assertTrue(watch.poll());
    rollup.destroyForcibly().onExit().join();
    assertTrue(watch.poll());
    assertTrue(watch.poll());
    demo.start("rollup-1", taken.getLocalPort(), SLEEP, List.of("60"), Map.of());
    assertTrue(watch.poll());
    assertTrue(watch.poll());
    demo.down();
    assertFalse(watch.poll());
    assertEquals(
        List.of(
            STOPPED,
            "the demo goes on; the log of rollup-1 is " + files.log("rollup-1"),
            "rollup-1 has started again"),
        output);
  }

  @Test
  void aStepFailsOnlyForAProcessThatItHasNotKilled() {
    rollup.destroyForcibly().onExit().join();
    assertRefused("rollup-1 has exited", demo::requireAlive);
    demo.killed("rollup-1");
    demo.requireAlive();
  }

  private static void assertRefused(String words, Executable command) {
    String message = String.valueOf(assertThrows(DemoException.class, command).getMessage());
    assertTrue(message.contains(words), message);
  }
}
