package io.hotshot4j.program.internal.commands;

import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.members.ChangeException;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.LogLevel;
import io.hotshot4j.program.internal.cli.Program;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.members.ChangeText;

/** The base class of the commands that do one job and exit. */
public abstract class StateProgram extends Program {
  /** Does the command's work and prints its result. Expected failures are shown in one line. */
  protected abstract void run();

  @Override
  public final Integer call() {
    LogLevel.ERROR.apply();
    Programs.expecting(
        () -> {
          try {
            run();
          } catch (ChangeException e) {
            throw new ProgramException(e.getMessage() + ChangeText.advice(e.code(), names()), e);
          }
          return this;
        },
        NodeException.class);
    return 0;
  }
}
