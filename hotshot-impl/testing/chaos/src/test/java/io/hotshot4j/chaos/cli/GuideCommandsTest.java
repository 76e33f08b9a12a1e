package io.hotshot4j.chaos.cli;

import io.hotshot4j.harness.GuideCommands;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The programs take the options that the guides give them. */
class GuideCommandsTest {
  @Test
  void optionsAreParsed() throws Exception {
    for (List<String> call : GuideCommands.of("chaos-proxy")) {
      ChaosProxyProgram.commandLine().parseArgs(call.toArray(String[]::new));
    }
    for (List<String> call : GuideCommands.of("restart-matrix")) {
      RestartMatrixProgram.commandLine().parseArgs(call.toArray(String[]::new));
    }
  }
}
