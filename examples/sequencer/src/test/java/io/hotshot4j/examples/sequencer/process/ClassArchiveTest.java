package io.hotshot4j.examples.sequencer.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Without the archive every program works as well, only later: nobody else would notice. */
@Timeout(60)
class ClassArchiveTest {
  @Test
  void theLaunchersTakeOurClassesFromTheArchiveThatTheBuildMade()
      throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(Path.of("..", "bin", "keygen").toString(), "--version")
            .redirectErrorStream(true);
    // An archive is for the JDK that made it.
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("HOTSHOT4J_JAVA_OPTS", "-Xlog:class+load");
    Process keygen = builder.start();
    String output = new String(keygen.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, keygen.waitFor(), output);
    assertTrue(
        output
            .lines()
            .filter(line -> line.contains("io.hotshot4j.examples.common.cli.Programs "))
            .anyMatch(line -> line.contains("shared objects file")),
        output);
  }
}
