package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SmallHeapTest {
  /** limits that fit into a heap keep the nodes in it, however much they are offered. */
  @Test
  void r12_fourNodesUnderOverloadFitInto96Mebibytes() throws IOException, InterruptedException {
    String output = run("-Xmx96m", "-XX:+ExitOnOutOfMemoryError", SmallHeap.class.getName(), "60");
    assertTrue(output.contains(SmallHeap.DONE), output);
    assertTrue(!output.contains("refused 0"), output);
  }

  @Test
  void aMemoryErrorInBuildEndsTheNodeOnlyIfTheHeapIsExhausted()
      throws IOException, InterruptedException {
    String output = run("-Xmx48m", "-XX:+UseSerialGC", FullHeap.class.getName());
    assertTrue(output.contains(FullHeap.SURVIVED), output);
    assertTrue(
        output
            .lines()
            .anyMatch(it -> it.startsWith(FullHeap.ENDED) && it.contains("OutOfMemoryError")),
        output);
  }

  /** Runs a JVM that must succeed, and returns its output. */
  private static String run(String... arguments) throws IOException, InterruptedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var command = new ArrayList<>(List.of(java, "-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(arguments));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertTrue(process.waitFor(60, TimeUnit.SECONDS), output);
      assertEquals(0, process.exitValue(), output);
      return output;
    } finally {
      process.destroyForcibly();
    }
  }
}
