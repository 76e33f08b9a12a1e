package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.commands.StakesProgram;
import java.util.List;
import java.util.function.UnaryOperator;

/** The entry point of {@code stake}, the command-line tool for the validator registry on L1. */
public final class StakeProgram {
  private StakeProgram() {}

  /** Runs the program. */
  public static void main(String[] arguments) {
    System.exit(
        StakesProgram.run(
            ProgramNames.SEQUENCER, List.of(arguments), System.getenv(), UnaryOperator.identity()));
  }
}
