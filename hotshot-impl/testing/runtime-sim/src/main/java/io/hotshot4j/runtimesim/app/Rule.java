package io.hotshot4j.runtimesim.app;

/** The rules that a simulation checks for an application. */
enum Rule {
  A1("A1 (validate depends only on the block and its parent's state)"),
  A3("A3 (a block that build produces passes validate)"),
  A4("A4 (across restarts, each decided block takes effect exactly once)"),
  A5("A5 (restore produces the state that the block commits to)"),
  A6("A6 (rejections are permanent)"),
  OWN_POOL("Own pool (build leaves out the transactions of undecided ancestors)"),
  SAME_STATE("Same state (the same blocks give every node the same state)"),
  DETERMINISM(
      "Determinism (a state machine uses only its arguments: no clock, randomness or mutable field)"),
  CHUNKS("Chunks (a snapshot depends only on the state, and passes its verifier)"),
  NO_FAILURE("No failure (calls complete normally and nodes keep running)"),
  PROGRESS("Progress (transactions are decided, and every node catches up)");

  private final String text;

  Rule(String text) {
    this.text = text;
  }

  /** Returns the rule that a state machine has broken if its application breaks this one. */
  Rule forStateMachine() {
    return this == A1 || this == A3 || this == SAME_STATE ? DETERMINISM : this;
  }

  @Override
  public String toString() {
    return text;
  }
}
