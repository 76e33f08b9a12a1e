package io.hotshot4j.examples.tutorial.cli;

import io.hotshot4j.server.RollupProgram;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;

/** A program that prints a mark, which a test changes in its jar. */
final class MarkedProgram {
  private MarkedProgram() {}

  static void main(String[] arguments) {
    if (arguments.length == 0) {
      IO.println("old mark");
      return;
    }
    StateMachine<Long> machine = (state, _, _) -> Outcome.done(state.add("calls", 1));
    RollupProgram.of(machine).withoutL1().run(arguments);
  }
}
