package io.hotshot4j.runtimesim.committee;

import io.hotshot4j.runtimesim.SeedRunner;
import io.hotshot4j.runtimesim.kit.SimScheduler;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Violation;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs consecutive seeds for {@code soak --committee}. */
public final class CommitteeSoak {
  private CommitteeSoak() {}

  /**
   * Returns how often each event took effect, or throws with the {@link Violation} as the cause.
   */
  static Map<String, Long> play(long seed, Mutant mutant, Consumer<String> log) {
    Dice dice = Dice.of(seed);
    Universe universe = new Universe(dice.split(), null);
    universe.faults.only(List.of(), dice);
    try {
      SimScheduler.run(
          universe,
          dice.split(),
          time -> new Story(new World(universe, time, dice, mutant, seed % 2 == 0, log)).play());
    } catch (Violation e) {
      throw new AssertionError(
          "Seed %d fails: %s%nReplay it with: hotshot-impl/testing/runtime-sim/soak --committee 1 1 %d"
              .formatted(seed, e.getMessage(), seed),
          e);
    }
    log.accept("trace " + universe.trace);

    return universe.notes();
  }

  /** Returns the names of all that a run can count. */
  static List<String> events() {
    return Stream.<Enum<?>>concat(
            Stream.of(Event.values()), Stream.of(Defect.values()).filter(it -> it != Defect.NONE))
        .map(Enum::name)
        .toList();
  }

  /** Takes the number of seeds, the number of threads and the first seed. */
  public static void main(String[] args) throws InterruptedException {
    SeedRunner.run(args, events(), (seed, log) -> play(seed, Mutant.NONE, log));
  }
}
