package io.hotshot4j.examples.evmnode.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.harness.SharedVariables;
import io.hotshot4j.program.internal.cli.KnownVariables;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * Every command accepts the variables of the others that have its prefix, and no more. The node has
 * all options of the sequencer.
 */
class SharedVariablesTest {
  @Test
  void theListHasThoseThatHelpNames() {
    Stream<CommandLine> commands =
        Stream.concat(
            Stream.of(EvmNodeProgram.commandLine(Map.of())),
            Stream.of("genesis", "fee-key", "deploy", "prove", "deposit", "withdraw")
                .map(name -> EvmNodeProgram.command(name, Map.of()).orElseThrow()));
    assertEquals(
        List.of(),
        SharedVariables.differences(
            "ESPRESSO_SEQUENCER_",
            KnownVariables.shared(),
            commands
                .flatMap(it -> it.getCommandSpec().options().stream())
                .flatMap(it -> Stream.of(it.description())),
            environment -> EvmNodeProgram.commandLine(environment).parseArgs()));
  }
}
