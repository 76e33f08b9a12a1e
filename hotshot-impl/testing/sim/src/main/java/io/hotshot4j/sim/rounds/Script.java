package io.hotshot4j.sim.rounds;

/** Controls everything in a run except the replicas' own behavior. */
public interface Script {
  /** Returns the index of the leader of a view. Views start at 1. */
  int leader(long view);

  /** Returns the faults of a round. Rounds start at 1. */
  Round round(int number);

  /** Called in each phase of each round; may crash and start seats. */
  default void at(RoundRun run, int round, Phase phase) {}

  /** Returns whether a seat crashes at this point: between two effects or around a disk write. */
  default boolean diesHere(RoundRun run, Seat seat) {
    return false;
  }

  /** Returns whether the run ends after this round. */
  boolean isOver(RoundRun run, int round);
}
