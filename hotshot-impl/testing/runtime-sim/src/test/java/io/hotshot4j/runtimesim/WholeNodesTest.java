package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.hotshot4j.runtimesim.node.Incarnation;
import io.hotshot4j.runtimesim.node.Refusal;
import io.hotshot4j.sim.kit.FreshSeeds;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sound nodes under everything that can go wrong with them. The fast tier runs the regression seeds
 * and the first seeds; the slow tier runs the other fixed seeds, and fresh ones, half of which
 * change members.
 */
@DisplayName("A-01 A-02 A-04 A-05 A-06 A-14 B-50 C-03 C-04 C-07 C-08 C-11 C-24 C-25")
class WholeNodesTest {
  private static final int FIXED = Integer.getInteger("rtsim.fixed", 60);
  private static final int FRESH = Integer.getInteger("rtsim.fresh", 60);
  private static final int FAST_SEEDS = 3;

  /** Seeds up to this one run twice. */
  private static final int REPEATED_SEEDS = 10;

  /**
   * Seeds that have found something: a node whose disk went on hanging after all had healed; a vote
   * that was made up for after its view was given up; a payload that was in the storage's queue
   * only; a node that stayed down after all had healed; one that was killed while it sent and went
   * on sending to the end of its turn; a vote said again for a block that later decisions made
   * useless; a member that came late, and another whose disk was damaged before it had come in; a
   * block to be judged while the decision on its parent waited for a payload.
   */
  private static final List<Long> REGRESSIONS =
      List.of(
          979_341_199_042L,
          1_598_499_857_220L,
          795_508_071_049L,
          955_941_550_310L,
          842_614_682_358L,
          1_567_829_876_007L,
          1_615_346_693_056L,
          7_000_003_704L);

  /** Seeds that change members. All but the first have found a fault. */
  private static final List<Long> CHANGING =
      List.of(
          1L,
          // A read error stopped a node that had retrieved a payload.
          107L,
          // A read error made a node give up a payload.
          161L,
          // A new member announced that it was ready before its record was durable.
          251L,
          // New members that had fallen behind the pruned blocks never looked for a snapshot.
          10565L,
          // Only a former member had a snapshot, and nobody asked it.
          20149L,
          // A starting node waited for the snapshots of former members that had stopped.
          20600L,
          // An observer with a slow disk queued any number of small blocks.
          101368L,
          // One read error made the only member give up a certified payload for good.
          106687L);

  /** Seeds that change members and have found a fault, in the version that each selects. */
  private static final List<Long> CHANGING_IN_EITHER_VERSION =
      List.of(
          // Stakes that moved in every block prevented the change.
          1004L,
          // Nothing was decided after the death of a member that the DA committee needed.
          2069L,
          // The only founder lost its disk and bootstrapped again.
          2082L,
          // Former members stopped with the only copies of payloads.
          2617L,
          // A member whose own shares were enough waited forever for other shares.
          7_200_165L,
          // Repeated forwards kept a returning member's slow link full.
          900_290L,
          // Read errors of different blocks had lengthened the pause before a block was read again.
          7_601_948L,

          // A new disk seemed caught up in an old epoch, of which it was the only member.
          8_201_364L,
          // A new member lacked payloads of the only founder, whose disk was then replaced.
          8_300_098L,
          // A share fitted the sender's limit on frames, but not the receiver's limit on shares.
          104_000_353L,
          // Only a node outside the committee had the blocks that a member waited for.
          296_899_979_050L);

  @Test
  @Tag("slow")
  void seedsOfAllFaultsViolateNothing() throws InterruptedException {
    // HS-2: disks, applications and links that take their time.
    long fresh = FreshSeeds.first("whole nodes");
    System.out.printf("seeds %d..%d and %d..%d%n", FAST_SEEDS + 1, FIXED, fresh, fresh + FRESH - 1);
    long half = fresh + FRESH / 2;
    List<RunReport> reports =
        run(
            LongStream.concat(
                LongStream.rangeClosed(FAST_SEEDS + 1, FIXED), LongStream.range(fresh, half)));
    // The fixed ones wipe a disk, so that every kind of fault occurs.
    List<ChangingRun> changing =
        change(
            LongStream.concat(LongStream.of(3, 4, 8), LongStream.range(half, fresh + FRESH))
                .boxed()
                .toList(),
            ChangingRun::ofEitherVersion);
    Tally tally = new Tally();
    reports.forEach(tally::add);
    changing.forEach(tally::add);
    System.out.print(tally);
    failOnViolation(reports);
    tally.faults().forEach((kind, count) -> assertTrue(count > 0, "no " + kind + " at all"));
    assertReproducible(reports);
    assertCommitCertificates(reports);
  }

  @Test
  @Tag("slow")
  void seedsThatOnceFailedDoNotFailAgain() throws InterruptedException {
    failOnViolation(Runs.inParallel(REGRESSIONS.stream().map(RunConfig::of).toList()));
  }

  @Test
  @Tag("slow")
  void firstSeedsViolateNothingAndGiveTheSameTraceTwice() throws InterruptedException {
    List<RunReport> first = run(LongStream.rangeClosed(1, FAST_SEEDS));
    failOnViolation(first);
    assertReproducible(first);
    assertCommitCertificates(first);
  }

  @Test
  @Tag("slow")
  void seedsThatChangeMembersViolateNothingAndGiveTheSameTraceTwice() throws InterruptedException {
    List<ChangingRun> runs = change(CHANGING, ChangingRun::of);
    runs.forEach(run -> assertTrue(run.epochs() > 0, run::summary));
    assertEquals(runs.getFirst(), ChangingRun.of(CHANGING.getFirst()));
  }

  @Test
  @Tag("slow")
  void seedsThatLoseFoundersOrPayloadHoldersViolateNothing() throws InterruptedException {
    change(CHANGING_IN_EITHER_VERSION, ChangingRun::ofEitherVersion);
  }

  /** One network starts in version 3, and the other switches to it. */
  @Test
  @Tag("slow")
  void dispersedSeedsOfVersion3ViolateNothing() throws InterruptedException {
    for (ChangingRun run : change(List.of(146L, 200L), ChangingRun::ofEitherVersion)) {
      assertTrue(run.notes().containsKey(Operator.WITH_SETTLEMENT_TREE), run::summary);
    }
  }

  /** The first seed has found repeated transactions, and the second a lost payload. */
  @Test
  @Tag("slow")
  void returningMembersRepeatNothingAndNewDisksLoseNothing() throws InterruptedException {
    for (ChangingRun run : change(List.of(71L, 60L), ChangingRun::ofEitherVersion)) {
      assertTrue(run.notes().containsKey(Maintenance.RETURNS), run::summary);
      assertTrue(run.notes().containsKey(Maintenance.DISKS), run::summary);
    }
  }

  /**
   * In seed 7 a database ahead of the log erased it, and in seed 208 a peer's snapshot did. In the
   * third, an older database met a log that began at a newer one. Seeds shift with the code, so a
   * last run is steered into the rare cases.
   */
  @Test
  @Tag("slow")
  void repairsLoseNoRetainedBlock() throws InterruptedException {
    List<ChangingRun> runs =
        new ArrayList<>(
            change(List.of(7L, 208L, 1_799_124_531_000_118L), ChangingRun::ofEitherVersion));
    runs.addAll(change(List.of(208L), ChangingRun::withRareRepairs));
    for (String note :
        List.of(
            Repairs.ROLLED_BACK,
            Repairs.REFUSED + Refusal.IGNORED_SNAPSHOT,
            Repairs.REFUSED + Refusal.OLD_DATABASE)) {
      assertTrue(runs.stream().anyMatch(run -> run.notes().containsKey(note)), note);
    }
  }

  /** Runs seeds that change members, and fails on a violation. */
  private static List<ChangingRun> change(List<Long> seeds, Function<Long, ChangingRun> how)
      throws InterruptedException {
    List<ChangingRun> runs = Runs.inParallel(seeds, how);
    runs.forEach(run -> run.report().violation().ifPresent(found -> fail(run.summary(), found)));
    return runs;
  }

  /** Commit certificates occur in version 2, and only there. */
  private static void assertCommitCertificates(List<RunReport> reports) {
    assertEquals(
        List.of(2),
        reports.stream()
            .filter(report -> report.scenario().contains(Incarnation.BY_COMMIT_VOTES))
            .map(report -> report.config().version())
            .distinct()
            .toList());
  }

  /** Different seeds have different traces, and the first seeds have the same trace again. */
  private static void assertReproducible(List<RunReport> reports) throws InterruptedException {
    List<RunReport> first =
        reports.stream().filter(report -> report.config().seed() <= REPEATED_SEEDS).toList();
    List<RunConfig> configs = first.stream().map(RunReport::config).toList();
    assertEquals(traces(first), traces(Runs.inParallel(configs)));
    assertEquals(first.size(), traces(first).stream().distinct().count());
  }

  private static List<RunReport> run(LongStream seeds) throws InterruptedException {
    return Runs.inParallel(
        seeds.mapToObj(RunConfig::of).map(RunConfig::withVersionOfSeed).toList());
  }

  private static List<String> traces(List<RunReport> reports) {
    return reports.stream().map(RunReport::traceHash).toList();
  }

  private static void failOnViolation(List<RunReport> reports) {
    List<RunReport> broken =
        reports.stream().filter(report -> report.violation().isPresent()).toList();
    broken.forEach(report -> System.out.println(report.summary()));
    broken.stream()
        .findFirst()
        .ifPresent(report -> fail(report.summary(), report.violation().get()));
  }
}
