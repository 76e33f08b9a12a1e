package io.hotshot4j.runtimesim;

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
 */
record ChangingRun(RunReport report, long epochs, Map<String, Long> notes) {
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
    var simulation = new RuntimeSimulation(config, true, UnaryOperator.identity(), log);
    return of(simulation);
  }

  /** Runs a seed with snapshots, whose repairs are the rare ones. */
  static ChangingRun withRareRepairs(long seed) {
    var simulation =
        new RuntimeSimulation(
            config(seed).withVersionOfSeed(), true, UnaryOperator.identity(), null);
    simulation.repairs = Repairs::playRareCases;
    return of(simulation);
  }

  private static ChangingRun of(RuntimeSimulation simulation) {
    RunReport report = simulation.run();
    return new ChangingRun(report, simulation.epochsEnded(), simulation.universe().notes());
  }

  /** Returns one paragraph for a log, which ends with the command that replays the run. */
  String summary() {
    return report.summary() + " -Drtsim.changes=true";
  }
}
