package io.hotshot4j.runtimesim.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.sim.kit.FreshSeeds;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Seeds of applications that take time and fail. */
@Tag("slow")
class LoadRunTest {
  /**
   * In the first, a leader beside a dead member lost every other turn to new bad transactions. In
   * the others, a member whose application hangs or lags demanded blocks for them without end.
   */
  @Test
  void seedsThatOnceFailedDoNotFailAgain() {
    assertEquals(Optional.empty(), LoadRun.violation(95_000_036));
    assertEquals(Optional.empty(), LoadRun.violation(95_100_089));
    assertEquals(Optional.empty(), LoadRun.violation(95_200_034));
    assertEquals(Optional.empty(), LoadRun.violation(95_230_010));
  }

  /** Each leader's draft failed after a long time, so that no block showed the backlog's cost. */
  @Test
  void slowDraftsThatFailStillShowTheirCost() {
    assertEquals(Optional.empty(), LoadRun.violation(95_500_095));
    assertEquals(Optional.empty(), LoadRun.violation(95_500_814));
    assertEquals(Optional.empty(), LoadRun.violation(96_200_209));
  }

  /** One member left a view before its build was known, and the others waited for 30 s. */
  @Test
  void aViewDoesNotOutlastItsBuildByTheWholeBuildTime() {
    assertEquals(Optional.empty(), LoadRun.violation(95_601_024));
  }

  /** It demanded blocks for its own pool, or for a skipped copy, and so never got to build. */
  @Test
  void aSlowMemberDoesNotDemandBlocksWithoutEnd() {
    assertEquals(Optional.empty(), LoadRun.violation(96_300_040));
    assertEquals(Optional.empty(), LoadRun.violation(96_200_541));
    assertEquals(Optional.empty(), LoadRun.violation(716_670_034_015L));
  }

  /** A slow member's turns take half of the time, and a tenth of the backlog is bad. */
  @Test
  void leadersBesideASlowMemberFindBadTransactionsInTime() {
    assertEquals(Optional.empty(), LoadRun.violation(99_100_228));
  }

  /** Its reminders to slow leaders got it a wait of four builds in each round. */
  @Test
  void aHungMemberIsNotWaitedForBesideSlowBuilds() {
    assertEquals(Optional.empty(), LoadRun.violation(1_799_124_531_000_105L));
  }

  @Test
  void freshSeeds() {
    long first = Long.getLong("load.first", FreshSeeds.first("application load"));
    long end = first + Long.getLong("load.seeds", 30);
    System.out.printf("seeds %d..%d%n", first, end - 1);
    assertEquals(
        "",
        LongStream.range(first, end)
            .mapToObj(LoadRun::violation)
            .flatMap(found -> found.stream())
            .collect(Collectors.joining("\n")));
  }
}
