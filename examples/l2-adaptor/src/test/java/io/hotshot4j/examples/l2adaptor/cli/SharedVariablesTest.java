package io.hotshot4j.examples.l2adaptor.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.harness.SharedVariables;
import io.hotshot4j.program.internal.cli.KnownVariables;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Every command accepts the variables of the others that have its prefix, and no more. */
class SharedVariablesTest {
  @Test
  void theListHasThoseThatHelpNames() {
    Stream<CommandLine> commands =
        Stream.concat(
            Stream.of(L2AdaptorProgram.commandLine(Map.of())),
            Stream.of("deploy", "deploy-inbox", "force", "upgrade", "rebuild", "operator")
                .map(name -> L2AdaptorProgram.subcommand(name, Map.of()).orElseThrow()));
    assertEquals(
        List.of(),
        SharedVariables.differences(
            "ESPRESSO_ZKEVM_",
            KnownVariables.shared(),
            commands
                .flatMap(it -> it.getCommandSpec().options().stream())
                .flatMap(it -> Stream.of(it.description())),
            environment -> L2AdaptorProgram.commandLine(environment).parseArgs()));
  }
}
