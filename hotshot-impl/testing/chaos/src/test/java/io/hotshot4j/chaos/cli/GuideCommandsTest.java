package io.hotshot4j.chaos.cli;

import io.hotshot4j.harness.GuideCommands;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The programs take the options that the guides give them. */
class GuideCommandsTest {
  private static final String PAGE = "contributing/testing.md";

  @Test
  void optionsAreParsed() throws Exception {
    for (List<String> call : GuideCommands.of("chaos-proxy", PAGE)) {
      ChaosProxyProgram.commandLine().parseArgs(call.toArray(String[]::new));
    }
    for (List<String> call : GuideCommands.of("restart-matrix", PAGE)) {
      RestartMatrixProgram.commandLine().parseArgs(call.toArray(String[]::new));
    }
    for (List<String> call : GuideCommands.of("evm-drill", "rollups/evm.md")) {
      EvmDrillProgram.commandLine().parseArgs(call.toArray(String[]::new));
    }
  }
}
