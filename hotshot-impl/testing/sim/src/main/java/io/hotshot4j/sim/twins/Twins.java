package io.hotshot4j.sim.twins;

import io.hotshot4j.sim.check.Checkers;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.sim.mutant.Mutant;
import io.hotshot4j.sim.rounds.Checked;
import io.hotshot4j.sim.rounds.Members;
import io.hotshot4j.sim.rounds.RoundRun;
import io.hotshot4j.sim.rounds.Seat;
import io.hotshot4j.sim.rounds.Watch;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** Runs scenarios for one committee under all checkers, and counts the situations they cover. */
public final class Twins {
  private final Members members;
  private final Mutant mutant;
  private final Map<Sight, Long> sights = new EnumMap<>(Sight.class);
  private long scenarios;
  private long decidedByCommitVotes;

  /** Creates a runner whose replicas have the given defect, or none. */
  public Twins(Members members, Mutant mutant) {
    this.members = members;
    this.mutant = mutant;
  }

  /** Runs one scenario and returns the violation, if any. */
  public Optional<Violation> run(TwinsScenario scenario) {
    scenarios++;
    try {
      Checkers checkers = members.checkers(scenario.twins(), new TwinsScript(scenario));
      RoundRun run = play(scenario, new Checked(checkers));
      decidedByCommitVotes += checkers.decidedByCommitVotes();
      checkLiveness(run, scenario);
      return Optional.empty();
    } catch (Violation e) {
      return Optional.of(e);
    } catch (RuntimeException e) {
      // Failure policy: no scenario may make a replica throw, so whatever it throws is a finding.
      Violation thrown = new Violation("total", "a replica threw " + e);
      thrown.initCause(e);
      return Optional.of(thrown);
    }
  }

  /** Runs one scenario under the caller's watch. */
  public RoundRun play(TwinsScenario scenario, Watch watch) {
    RoundRun[] run = new RoundRun[1];
    Watch counting = new TwinsWatch(watch, sights, () -> run[0]);
    run[0] = new RoundRun(members, scenario.twins(), mutant, new TwinsScript(scenario), counting);
    run[0].play();
    return run[0];
  }

  /** The tail has at least two honest leaders in a row who reach everybody. */
  private static void checkLiveness(RoundRun run, TwinsScenario scenario) {
    for (Seat seat : run.seats()) {
      Violation.unless(
          !seat.isHonest() || seat.status().decided().view().value() > scenario.turns().size(),
          "liveness",
          () -> "seat " + seat.index() + " decided nothing in the tail: " + seat.status());
    }
  }

  /** Returns the number of scenarios run so far. */
  public long scenarios() {
    return scenarios;
  }

  /** Returns how often each situation has occurred. */
  public Map<Sight, Long> sights() {
    return sights;
  }

  /** Returns how often a seat has decided a block by a commit certificate in {@link #run}. */
  public long decidedByCommitVotes() {
    return decidedByCommitVotes;
  }
}
