package io.hotshot4j.examples.chaos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The programs take the options that the guides give them. */
class GuideCommandsTest {
  @Test
  void optionsAreParsed() throws Exception {
    for (List<String> call : calls("chaos-proxy")) {
      ChaosProxyProgram.commandLine().parseArgs(call.toArray(String[]::new));
    }
    for (List<String> call : calls("restart-matrix")) {
      RestartMatrixProgram.commandLine().parseArgs(call.toArray(String[]::new));
    }
  }

  private static List<List<String>> calls(String program) throws Exception {
    Process script =
        new ProcessBuilder("../../hotshot-impl/testing/checks/guide-commands", program)
            .redirectErrorStream(true)
            .start();
    List<String> lines = script.inputReader().lines().toList();
    assertEquals(0, script.waitFor(), lines::toString);
    assertFalse(lines.isEmpty(), "no guide calls " + program);
    return lines.stream()
        .map(line -> line.isEmpty() ? List.<String>of() : List.of(line.split("\t")))
        .toList();
  }
}
