package io.hotshot4j.examples.l2adaptor.cli;

import io.hotshot4j.harness.GuideCommands;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The programs take the options that the guides give them. */
class GuideCommandsTest {
  @Test
  void optionsAreParsed() throws Exception {
    Map<String, String> environment = Map.of("ESPRESSO_ZKEVM_SEQUENCER_MNEMONIC", "sample");
    for (List<String> call : GuideCommands.of("l2-adaptor")) {
      Optional<CommandLine> subcommand = L2AdaptorProgram.subcommand(call.getFirst(), environment);
      if (subcommand.isPresent()) {
        subcommand.get().parseArgs(call.stream().skip(1).toArray(String[]::new));
      } else {
        L2AdaptorProgram.commandLine(environment).parseArgs(call.toArray(String[]::new));
      }
    }
    for (List<String> call : GuideCommands.of("demo")) {
      if (call.contains("--rollup")) {
        new CommandLine(RollupDemoProgram.class).parseArgs(call.toArray(String[]::new));
      } else if (call.contains("--full")) {
        new CommandLine(FullDemoProgram.class).parseArgs(call.toArray(String[]::new));
      }
    }
  }
}
