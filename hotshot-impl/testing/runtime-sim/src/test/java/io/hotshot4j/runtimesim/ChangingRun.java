package io.hotshot4j.runtimesim;

import io.hotshot4j.runtimesim.RuntimeSimulation.Changes;
import io.hotshot4j.runtimesim.mutant.RuntimeMutant;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A finished run in which members and protocol version change. Its faults end with the last change,
 * or after the configured time.
 *
 * @param report what every run reports
 * @param epochs how many ended
 * @param notes how often other things of interest occurred
 * @param raises whether it has small limits, and raises them
 */
record ChangingRun(RunReport report, long epochs, Map<String, Long> notes, boolean raises) {
  private static final int SECONDS = 20;

  /** Returns the usual configuration for a seed. */
  static RunConfig config(long seed) {
    int nodes = seed % 10 == 0 ? 8 : 4 + Math.floorMod(seed, 3);
    return new RunConfig(seed, nodes, SECONDS, RuntimeMutant.NONE);
  }

  /** Runs a seed with sound nodes. */
  static ChangingRun of(long seed) {
    return of(config(seed), null);
  }

  /** The same, starting in the protocol version that the seed selects. */
  static ChangingRun ofEitherVersion(long seed) {
    return of(config(seed).withVersionOfSeed(), null);
  }

  /** Runs a simulation to its end or to the first violation, optionally with a log. */
  static ChangingRun of(RunConfig config, @Nullable Consumer<String> log) {
    var simulation = new RuntimeSimulation(config, Changes.MEMBERS, UnaryOperator.identity(), log);
    return of(simulation, false);
  }

  /** Runs a seed with sound nodes that also raise their limits. */
  static ChangingRun raising(long seed) {
    return raising(config(seed), null);
  }

  /** The same for any configuration, optionally with a log. */
  static ChangingRun raising(RunConfig config, @Nullable Consumer<String> log) {
    return of(
        new RuntimeSimulation(config, Changes.MEMBERS_AND_LIMITS, UnaryOperator.identity(), log),
        true);
  }

  /** Runs a fresh seed. Three in seven raise their limits. */
  static ChangingRun ofAnyKind(long seed) {
    return seed % 7 < 3 ? raising(seed) : ofEitherVersion(seed);
  }

  /** Runs a seed with snapshots, whose repairs are the rare ones. */
  static ChangingRun withRareRepairs(long seed) {
    var simulation =
        new RuntimeSimulation(
            config(seed).withVersionOfSeed(), Changes.MEMBERS, UnaryOperator.identity(), null);
    simulation.repairs = Repairs::playRareCases;
    return of(simulation, false);
  }

  private static ChangingRun of(RuntimeSimulation simulation, boolean raises) {
    RunReport report = simulation.run();
    return new ChangingRun(report, simulation.epochsEnded(), simulation.universe().notes(), raises);
  }

  /** Returns one paragraph for a log, which ends with the command that replays the run. */
  String summary() {
    return report.summary() + (raises ? " -Drtsim.raises=true" : " -Drtsim.changes=true");
  }
}
