package io.hotshot4j.explore;

import java.util.List;
import java.util.Optional;

/** The states and steps that an {@link Explorer} searches, and their properties. */
interface Model {
  /** Returns the normalized state of a network that has not started. */
  State initial();

  /** Passes every step out of a state to the sink. */
  void successors(State state, Successors.Sink sink);

  /** Returns where each member was before the latest successor was normalized. */
  int[] order();

  /** Returns what is wrong with a state, if anything. */
  Optional<String> violation(State state);

  /** Returns what is wrong with a step, if anything. */
  Optional<String> violation(State before, int member, long act);

  /** Returns what went wrong inside a replica. */
  List<String> complaints();

  /** Returns the number of different questions that real replicas have answered. */
  int asked();

  /** Describes an act without naming any honest member. */
  String action(long act);

  /** Describes a step; {@code names} has a letter for each member of the state before it. */
  String describe(State from, State next, int member, long act, boolean sent, String names);

  /** Returns the honest nodes of a state on a reliable network. */
  Revival revival(State state);
}
