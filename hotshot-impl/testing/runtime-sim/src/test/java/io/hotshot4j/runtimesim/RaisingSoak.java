package io.hotshot4j.runtimesim;

import io.hotshot4j.runtimesim.check.BoundaryWatch;
import io.hotshot4j.runtimesim.node.Incarnation;
import io.hotshot4j.sim.check.LimitsChecker.Coverage;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs consecutive seeds for {@code soak --limits}. */
public final class RaisingSoak {
  private RaisingSoak() {}

  /** Returns the notes that a set of runs should have between them. */
  static List<String> cases() {
    return Stream.concat(
            Stream.of(Coverage.values())
                .flatMap(
                    it -> Stream.of(BoundaryWatch.note(it, false), BoundaryWatch.note(it, true))),
            Stream.of(
                BoundaryWatch.RAISE_LEFT_OUT,
                Incarnation.EMPTY_AFTER_RAISE,
                Incarnation.SNAPSHOT_ACROSS_RAISE,
                Shortages.OF_HEAP,
                Shortages.OF_TRANSPORT))
        .toList();
  }

  /** Returns the notes of a seed, or throws with the violation as the cause. */
  static Map<String, Long> play(long seed, @Nullable Consumer<String> log) {
    ChangingRun run = ChangingRun.raising(ChangingRun.config(seed), log);
    run.report()
        .violation()
        .ifPresent(found -> {
          throw new AssertionError(run.summary(), found);
        });
    return run.notes();
  }

  /** Takes the number of seeds, the number of threads and the first seed. */
  public static void main(String[] args) throws InterruptedException {
    SeedRunner.run(args, cases(), RaisingSoak::play);
  }
}
