package io.hotshot4j.sim.internal.fairness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.core.Limits;
import io.hotshot4j.sim.internal.pacing.PacingPlan;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.FreshSeeds;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real replicas against members that try to censor honest leaders. */
class FairnessTest {
  private static final int FRESH_SEEDS = 60;

  private static FairnessReport runAndCheck(long seed) {
    FairnessReport report = FairnessRun.run(seed);
    System.out.println(report.summary());
    assertTrue(report.violation().isEmpty(), report::summary);
    return report;
  }

  /**
   * Cheap seeds. The first two starve an honest leader under the timeout rule of release c486f2dc.
   * The last one raises the timeout under the rule of release 1a0ed743.
   */
  @Test
  @Tag("slow")
  void fixedSeedsDecideHonestBlocksAndTransactionsInTime() {
    for (long seed : new long[] {57, 116, 344, 1731, 3177, 29}) {
      assertTrue(runAndCheck(seed).usage().containsKey(FairnessChecker.SHARE));
    }
  }

  @Test
  void aSeedWithBlockSpacingDecidesThemInTimeToo() {
    long seed = 321;
    assertFalse(PacingPlan.of(seed).spacing().isZero());
    runAndCheck(seed);
  }

  /** An honest leader lacks its ancestors, and the next leader withholds its certificate. */
  @Test
  @Tag("slow")
  void aViewBetweenTwoFaultyLeadersDoesNotRaiseTheTimeout() {
    runAndCheck(724156969009L);
  }

  /** The leader began to fetch its parent before it knew who had voted for it. */
  @Test
  @Tag("slow")
  void aLeaderAsksTheVotersFirstForItsParent() {
    runAndCheck(1542242355001L);
  }

  /** A faulty leader shows the certificate only to the second collector, before that forms it. */
  @Test
  @Tag("slow")
  void aCollectorBroadcastsACertificateThatItHasReceived() {
    runAndCheck(1618223322039L);
  }

  @Test
  @Tag("slow")
  void freshSeedsDecideHonestBlocksAndTransactionsInTime() {
    long first = FreshSeeds.first("fairness");
    LongStream.range(first, first + FRESH_SEEDS).forEach(FairnessTest::runAndCheck);
  }

  @Test
  void aSeedOfVersion2GivesTheSameRunWithAndWithoutALog() {
    long seed = 4;
    List<String> lines = new ArrayList<>();
    FairnessReport logged = FairnessRun.run(seed, RunLog.Detail.VIEWS, lines::add);
    assertEquals(FairnessRun.run(seed), logged);
    assertTrue(logged.violation().isEmpty(), logged::summary);
    assertTrue(logged.commitDecisions() > 0, "no decision by a commit certificate");
    assertTrue(lines.size() > logged.views());
    assertTrue(logged.summary().endsWith("sim/run --log statements 1 " + seed), logged::summary);
  }

  @Test
  void seedsCoverCommitteesOf4To31WithLessThanAThirdFaulty() {
    Dice dice = Dice.of(1);
    BitSet sizes = new BitSet();
    int large = 0;
    for (int i = 0; i < 2_000; i++) {
      Seating seating = Seating.draw(dice);
      sizes.set(seating.size());
      large += seating.size() > Limits.VOTE_TO_EVERYONE_MEMBERS ? 1 : 0;
      long faulty = seating.faulty().stream().mapToLong(seating::stake).sum();
      assertTrue(3 * faulty < seating.totalStake(), seating::toString);
    }
    assertEquals(IntStream.rangeClosed(4, 31).boxed().toList(), sizes.stream().boxed().toList());
    assertTrue(large > 600, large + " committees have a collector");
  }
}
