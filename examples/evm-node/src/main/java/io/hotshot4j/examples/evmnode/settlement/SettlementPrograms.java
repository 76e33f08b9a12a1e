package io.hotshot4j.examples.evmnode.settlement;

import io.hotshot4j.examples.common.cli.Programs;
import io.hotshot4j.examples.l2adaptor.cli.Subcommand;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine;

/** The subcommands of {@code evm-node} that work with L1. */
public final class SettlementPrograms {
  private static final Map<String, Supplier<Subcommand>> SUBCOMMANDS =
      Map.of("deploy", DeployProgram::new, "prove", ProveProgram::new);

  private SettlementPrograms() {}

  /** Returns the subcommand with this name, if it is {@code deploy} or {@code prove}. */
  public static Optional<CommandLine> subcommand(String name, Map<String, String> environment) {
    Map<String, String> variables = new HashMap<>(SettlementArguments.VARIABLES);
    variables.put("--genesis", "ESPRESSO_SEQUENCER_GENESIS");
    variables.put("--execution-blocks", "ESPRESSO_SEQUENCER_EXECUTION_BLOCKS");
    return Optional.ofNullable(SUBCOMMANDS.get(name))
        .map(program -> Programs.commandLine(program.get(), variables, environment));
  }
}
