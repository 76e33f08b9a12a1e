package io.hotshot4j.server.internal.program;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.harness.SharedVariables;
import io.hotshot4j.program.internal.cli.KnownVariables;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.commands.KeyProgram;
import io.hotshot4j.program.internal.commands.StakesProgram;
import io.hotshot4j.server.internal.api.MachineTypes;
import io.hotshot4j.state.machine.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Every command accepts the variables of the others that have its prefix, and no more. */
class SharedVariablesTest {
  @Test
  void theListHasThoseThatHelpNames() {
    Definition rollup =
        new Definition("bank", (_, _, _) -> Outcome.done(""), MachineTypes.NONE, Optional.empty());
    ProgramNames names = rollup.names();
    Stream<CommandLine> commands =
        Stream.of(
            RunProgram.commandLine(rollup, Map.of()),
            DeployProgram.commandLine(rollup, Map.of()),
            KeyProgram.commandLine(names, Map.of()),
            StakesProgram.commandLine(names, "register", Map.of()).orElseThrow());
    assertEquals(
        List.of(),
        SharedVariables.differences(
            "ROLLUP_",
            KnownVariables.shared(),
            commands
                .flatMap(it -> it.getCommandSpec().options().stream())
                .flatMap(it -> Stream.of(it.description())),
            environment -> RunProgram.commandLine(rollup, environment).parseArgs()));
  }
}
