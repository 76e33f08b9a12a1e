package io.hotshot4j.runtimesim.internal.rollup;

import java.util.Collections;
import java.util.List;
import java.util.Objects;

/** Runs directed scenarios, with the users and checks of every seed. */
public final class Scenes {
  /** From HOTSHOT4J_SEED, so that each commit tries other seeds. */
  public static final long SEED =
      1_000 * Integer.toUnsignedLong(Objects.hashCode(System.getenv("HOTSHOT4J_SEED")));

  private Scenes() {}

  static RollupRun play(int members, Workload workload, Story.Scene scene, Event... events) {
    return play(members, Bridge.BRIDGE_WITH_EXIT, workload, scene, events);
  }

  static RollupRun play(
      int members, Bridge bridge, Workload workload, Story.Scene scene, Event... events) {
    String replay =
        "Replay it with HOTSHOT4J_SEED=" + System.getenv().getOrDefault("HOTSHOT4J_SEED", "");
    Plan plan = new Plan(SEED, Collections.nCopies(members, 1L), false, bridge, List.of(events));
    RollupRun run = RollupRun.play(plan, scene, workload, _ -> {}, replay);
    System.out.println(run);
    return run;
  }
}
