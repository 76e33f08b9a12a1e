package io.hotshot4j.runtimesim;

import io.hotshot4j.runtimesim.mutant.RuntimeMutant;

/**
 * What to simulate.
 *
 * @param seed everything random follows from it
 * @param nodes 4 or more; all are members unless members change
 * @param seconds virtual time in which things go wrong
 * @param mutant how the nodes are broken on purpose
 * @param changes whether members and protocol version change
 */
public record RunConfig(long seed, int nodes, int seconds, RuntimeMutant mutant, boolean changes) {
  /** Virtual seconds of the phase with faults unless chosen otherwise. */
  public static final int DEFAULT_SECONDS = 12;

  /** A run whose members do not change. */
  public RunConfig(long seed, int nodes, int seconds, RuntimeMutant mutant) {
    this(seed, nodes, seconds, mutant, false);
  }

  /** Sound nodes whose members change. Faults end with the last change, or after 20 s. */
  public static RunConfig changing(long seed) {
    int nodes = seed % 10 == 0 ? 8 : 4 + Math.floorMod(seed, 3);
    return new RunConfig(seed, nodes, 20, RuntimeMutant.NONE, true);
  }

  /** Sound nodes for the usual time. */
  public static RunConfig of(long seed) {
    return new RunConfig(seed, seed % 10 == 0 ? 7 : 4, DEFAULT_SECONDS, RuntimeMutant.NONE);
  }

  /** The same with broken nodes. */
  public RunConfig with(RuntimeMutant broken) {
    return new RunConfig(seed, nodes, seconds, broken, changes);
  }
}
