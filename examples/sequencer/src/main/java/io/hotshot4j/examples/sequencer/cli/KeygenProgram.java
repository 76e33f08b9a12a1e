package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.commands.KeyProgram;

/** The entry point of {@code keygen}, the command-line tool for node keys. */
public final class KeygenProgram {
  private KeygenProgram() {}

  /** Runs the program. */
  public static void main(String[] arguments) {
    System.exit(KeyProgram.commandLine(ProgramNames.SEQUENCER, System.getenv()).execute(arguments));
  }
}
