package io.hotshot4j.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the {@code flame} script, and with it async-profiler's converter. */
@Tag("slow")
class FlameTest {
  @TempDir private Path directory;

  private String flame(int exitCode, String first, String second) throws Exception {
    Path a = Files.writeString(directory.resolve("a"), first);
    Path b = Files.writeString(directory.resolve("b"), second);
    Process process =
        new ProcessBuilder("./flame", "--title", "a <load>", a.toString(), b.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(exitCode, process.waitFor(), output);
    return output;
  }

  @Test
  void mergesTheSameThreadOfDifferentProcesses() throws Exception {
    String page =
        flame(
            0,
            "[replica-6571eac0 tid=17];Any$$Lambda$7.0x0f3.run;step 3",
            "[replica-a192601b tid=18];step 4\n");
    assertTrue(page.contains("<h1>a &lt;load&gt;</h1>"), page);
    assertTrue(page.contains("[replica]"), page);
    assertTrue(page.contains("step"), page);
    assertFalse(page.contains("tid=") || page.contains("Any$$Lambda"), page);
  }

  @Test
  void rejectsALineThatIsNotAStack() throws Exception {
    for (String line : new String[] {"a;b", "", "a;b -1"}) {
      String output = flame(2, "a;b 1\n", "a;b 1\n" + line + "\n");
      assertTrue(output.contains("b:2 is not a collapsed stack"), output);
    }
  }
}
