package io.hotshot4j.sim;

import io.hotshot4j.sim.check.LimitsChecker.Coverage;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.sim.mutant.Mutant;
import io.hotshot4j.sim.plan.FaultKind;
import io.hotshot4j.sim.plan.Restriction;
import io.hotshot4j.sim.plan.SimConfig;
import java.util.Map;
import java.util.Optional;

/**
 * The result of a simulation.
 *
 * @param config the configuration that was run
 * @param violation the first violation, if any
 * @param traceHash a digest of all events
 * @param views the views that the most advanced honest node entered in the safety phase
 * @param events the number of events run
 * @param virtualNanos the elapsed virtual time
 * @param decidedBlocks the height of the decided chain
 * @param decidedTransactions the number of transactions in that chain
 * @param payloadsAhead the number of payloads sent before their parent was certified
 * @param faults how often each kind of fault was injected
 * @param struck how often each kind was drawn, including faults that the restriction suppressed
 * @param limits how often the chain reached each case of the limits
 * @param scenario a description of the scenario that the seed generated
 */
public record SimReport(
    SimConfig config,
    Optional<Violation> violation,
    String traceHash,
    long views,
    long events,
    long virtualNanos,
    long decidedBlocks,
    long decidedTransactions,
    long payloadsAhead,
    Map<FaultKind, Long> faults,
    Map<FaultKind, Long> struck,
    Map<Coverage, Long> limits,
    String scenario) {
  /** Copies the maps. */
  public SimReport {
    faults = Map.copyOf(faults);
    struck = Map.copyOf(struck);
    limits = Map.copyOf(limits);
  }

  /** Returns the Maven command that replays this run. */
  public String replayCommand() {
    return "mvn -pl :hotshot-sim -am test -Dtest=ReplayTest -Dsim.seed="
        + config.seed()
        + " -Dsim.nodes="
        + config.nodes()
        + (config.views() == SimConfig.DEFAULT_VIEWS ? "" : " -Dsim.views=" + config.views())
        + (config.dispersed() ? " -Dsim.dispersed=true" : "")
        + (config.mutant() == Mutant.NONE ? "" : " -Dsim.mutant=" + config.mutant())
        + (config.restriction().equals(Restriction.NONE)
            ? ""
            : " '-Dsim.restriction=" + config.restriction() + "'")
        + " -Dsurefire.failIfNoSpecifiedTests=false";
  }

  /** Returns a summary for a log, including the replay command. */
  public String summary() {
    return "seed %s, n=%s, mutant %s: %s; %s views, %s events, %s blocks, trace %s\n  %s\n  replay: %s"
        .formatted(
            config.seed(),
            config.nodes(),
            config.mutant(),
            violation.map(Violation::getMessage).orElse("no violation"),
            views,
            events,
            decidedBlocks,
            traceHash,
            scenario,
            replayCommand());
  }
}
