package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.fail;

import io.hotshot4j.runtimesim.mutant.RuntimeMutant;
import org.junit.jupiter.api.Test;

/** Runs one seed again and tells what happens: {@code -Drtsim.seed=...}. */
class ReplayRuntimeTest {
  @Test
  void again() {
    Long seed = Long.getLong("rtsim.seed");
    if (seed == null) {
      return;
    }
    boolean raises = Boolean.getBoolean("rtsim.raises");
    boolean changes = raises || Boolean.getBoolean("rtsim.changes");
    RunConfig usual = changes ? ChangingRun.config(seed) : RunConfig.of(seed);
    RunConfig config =
        new RunConfig(
            seed,
            Integer.getInteger("rtsim.nodes", usual.nodes()),
            Integer.getInteger("rtsim.seconds", usual.seconds()),
            RuntimeMutant.valueOf(System.getProperty("rtsim.mutant", "NONE")));
    ChangingRun changing =
        raises
            ? ChangingRun.raising(config, System.out::println)
            : changes ? ChangingRun.of(config, System.out::println) : null;
    RunReport report =
        changing != null ? changing.report() : RuntimeSimulation.run(config, System.out::println);
    String summary = changing != null ? changing.summary() : report.summary();
    System.out.println(summary);
    report.violation().ifPresent(violation -> fail(summary, violation));
  }
}
