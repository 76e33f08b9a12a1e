package io.hotshot4j.examples.l2adaptor.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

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
    for (List<String> call : calls("l2-adaptor")) {
      Optional<CommandLine> subcommand = L2AdaptorProgram.subcommand(call.get(0), environment);
      if (subcommand.isPresent()) {
        subcommand.get().parseArgs(call.stream().skip(1).toArray(String[]::new));
      } else {
        L2AdaptorProgram.commandLine(environment).parseArgs(call.toArray(String[]::new));
      }
    }
    for (List<String> call : calls("demo")) {
      if (call.contains("--rollup")) {
        new CommandLine(RollupDemoProgram.class).parseArgs(call.toArray(String[]::new));
      }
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
