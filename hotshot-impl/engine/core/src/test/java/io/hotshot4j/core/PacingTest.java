package io.hotshot4j.core;

import static io.hotshot4j.core.Cluster.MILLI;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.core.internal.BlockPacing;
import io.hotshot4j.core.message.Certificates;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The limit on the rate of blocks, and the trailing block. */
class PacingTest {
  private static final BlockPacing USUAL = spacing(55);
  private static final int LARGE_BYTES = Genesis.DEFAULT_MAX_BLOCK_BYTES / 32;

  private int submitted;

  private static BlockPacing spacing(long millis) {
    return new BlockPacing(Duration.ofMillis(millis), true);
  }

  private static Cluster start(
      int members, Timing timing, int version, Consumer<Cluster.Node> setUp) {
    long[] stakes = LongStream.generate(() -> 1).limit(members).toArray();
    Cluster cluster = new Cluster(stakes, 0, timing, Availability.ALL, version);
    cluster.nodes.forEach(setUp);
    cluster.nodes.forEach(Cluster.Node::restart);
    cluster.run(10);
    return cluster;
  }

  private static Cluster start(int members, BlockPacing pacing) {
    return start(members, Timing.defaults(), 1, node -> node.pacing = pacing);
  }

  /** Submits 100 transactions per second, and returns the number of blocks decided meanwhile. */
  private long load(Cluster cluster, int seconds) {
    long before = cluster.node(0).height();
    for (int i = 0; i < 100 * seconds; i++) {
      cluster.node(0).submit("load " + submitted++);
      cluster.run(10);
    }
    return cluster.node(0).height() - before;
  }

  private static int decidedTransactions(Cluster cluster) {
    return cluster.node(0).decided.stream()
        .map(each -> each.block().header())
        .mapToInt(BlockHeader::transactionCount)
        .sum();
  }

  /** Returns the milliseconds until everything that was submitted is decided. */
  private long drain(Cluster cluster) {
    long begun = cluster.now();
    cluster.runUntil("decided", () -> decidedTransactions(cluster) == submitted, 10_000);
    return (cluster.now() - begun) / MILLI;
  }

  private static void assertBetween(long least, long most, long actual) {
    assertTrue(least <= actual && actual <= most, actual + " is not in " + least + ".." + most);
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "4, 1", "4, 2", "17, 1"})
  @Tag("slow")
  void aSteadyLoadGetsOneBlockPerInterval(int members, int version) {
    Cluster cluster = start(members, Timing.defaults(), version, node -> node.pacing = USUAL);
    assertBetween(5_000 / 55, 5_000 / 55 + BlockRateLimiter.INITIAL_TOKENS + 1, load(cluster, 5));
    assertBetween(0, 2 * 55 + 10, drain(cluster));
    assertEquals(0, Outcomes.timeouts(cluster));
  }

  @Test
  void withoutSpacingEachTransactionGetsTwoBlocks() {
    assertBetween(198, 200, load(start(4, spacing(0)), 1));
  }

  @Test
  void idleTimeAllowsOnlyOneBurst() {
    Cluster cluster = start(4, spacing(1_000));
    cluster.run(300_000);
    assertBetween(60 - 2, 60 + 1, load(cluster, 1));
    assertEquals(2, load(cluster, 2));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  @Tag("slow")
  void aBurstAfterAQuietMinuteIsNotSpacedUntilItHasMadeAMinutesBlocks(int version) {
    Cluster cluster = start(4, Timing.defaults(), version, node -> node.pacing = USUAL);
    cluster.run(60_000);
    long burst = load(cluster, 5);
    assertBetween(1_000 / version - 2, 1_000 / version, burst);
    assertBetween(75_000 / 55 - 3, 75_000 / 55 + 1, burst + load(cluster, 10));
    assertBetween(1_000 / 55, 1_000 / 55 + 1, load(cluster, 1));
    assertEquals(0, Outcomes.timeouts(cluster));
  }

  @Test
  void aRestartDoesNotFillTheBucket() {
    Cluster cluster = start(4, spacing(1_000));
    load(cluster, 1);
    drain(cluster);
    cluster.nodes.forEach(Cluster.Node::kill);
    cluster.nodes.forEach(Cluster.Node::restart);
    // Each member's first proposal after a restart does not wait.
    assertBetween(1, BlockRateLimiter.INITIAL_TOKENS + 2 + 4, load(cluster, 2));
  }

  /**
   * Restarted members have as few tokens as those of earlier releases, and the others have many.
   */
  @ParameterizedTest
  @CsvSource({"55, 1", "55, 3", "1000, 1", "1000, 3"})
  @Tag("slow")
  void noViewTimesOutBetweenFullAndEmptyBuckets(long spacing, int restarted) {
    Cluster cluster = start(4, spacing(spacing));
    load(cluster, 1);
    cluster.run(70_000);
    for (int member = 1; member <= restarted; member++) {
      cluster.node(member).kill();
      cluster.node(member).restart();
    }
    load(cluster, 6);
    drain(cluster);
    assertEquals(0, Outcomes.timeouts(cluster));
  }

  @ParameterizedTest
  @ValueSource(ints = {110, 200, 300, 5_000})
  @Tag("slow")
  void aLoneTransactionIsAsFastAsWithoutPacing(int pauseMillis) {
    long[][] millis = new long[2][3 * BlockRateLimiter.INITIAL_TOKENS];
    for (int paced = 0; paced < 2; paced++) {
      Cluster cluster = start(4, paced == 1 ? USUAL : BlockPacing.NONE);
      Client client = new Client(cluster);
      for (int i = 0; i < millis[paced].length; i++) {
        millis[paced][i] = client.decide(1);
        cluster.run(pauseMillis);
      }
    }
    assertEquals(Arrays.toString(millis[0]), Arrays.toString(millis[1]));
  }

  @Test
  @Tag("slow")
  void aBlockWithManyTransactionsAndTheTwoAfterItDoNotWait() {
    Cluster cluster = start(4, spacing(1_000));
    load(cluster, 1);
    for (int i = 0; i < Genesis.DEFAULT_MAX_TRANSACTIONS / 32 + 10; i++) {
      cluster.node(0).submit("many " + submitted++);
    }
    assertBetween(0, 10, drain(cluster));
    cluster.node(0).submit("late " + submitted++);
    assertBetween(1_900, 2_010, drain(cluster));
  }

  @Test
  void theChildOfABlockWithManyBytesDoesNotWait() {
    Cluster cluster = start(4, USUAL);
    load(cluster, 2);
    drain(cluster);
    cluster.node(0).submit(submitted++ + "x".repeat(LARGE_BYTES));
    assertBetween(45, 55 + 10, drain(cluster)); // The pool of this cluster reports no bytes.
  }

  @Test
  void blocksThatDidNotWaitLeaveNoDebt() {
    Cluster cluster =
        start(
            4,
            Timing.defaults(),
            1,
            node -> node.pacing = node.index == 0 ? USUAL : BlockPacing.NONE);
    load(cluster, 3);
    assertBetween(0, 55 + 10, drain(cluster));
  }

  @Test
  void theLimitHoldsWhileAMemberIsOffline() {
    Cluster cluster = start(4, USUAL);
    cluster.node(3).kill();
    load(cluster, 3);
    assertBetween(5_000 / 55 - 2, 5_000 / 55 + 2, load(cluster, 5));
  }

  @Test
  void membersWithTheSameSpacingSendNoReminders() {
    Cluster cluster = start(4, spacing(1_000));
    load(cluster, 1);
    cluster.nodes.forEach(node -> node.sent.clear());
    assertEquals(4, load(cluster, 4));
    drain(cluster);
    cluster.run(5_000);
    assertTrue(
        cluster.nodes.stream()
            .flatMap(node -> node.sent.stream())
            .noneMatch(Certificates.class::isInstance));
  }

  /** The others run without pacing, and with a minimum propose time as in earlier releases. */
  @ParameterizedTest
  @Tag("slow")
  @CsvSource({
    "4, 55, 0, 60000", "4, 55, 55, 60000", "4, 55, 1000, 60000", "4, 1000, 0, 60000",
    "17, 1000, 0, 60000", "4, 55, 0, 8", "4, 1000, 0, 100", "4, 1000, 1000, 1000"
  })
  void noViewTimesOutInAMixedNetwork(int members, long spacing, long othersWait, long timeout) {
    Timing timing = Timing.defaults().withViewTimeout(Duration.ofMillis(timeout));
    Timing old = timing.withProposeTimes(Duration.ofMillis(othersWait), timing.maxProposeTime());
    Cluster cluster =
        start(
            members,
            timing,
            1,
            node -> {
              node.pacing = node.index % 4 == 1 ? spacing(spacing) : BlockPacing.NONE;
              node.ownTiming = Optional.of(node.index % 4 == 1 ? timing : old);
            });
    load(cluster, 4);
    drain(cluster);
    cluster.run(2_000);
    assertEquals(0, Outcomes.timeouts(cluster));
  }

  @Test
  void theMaximumProposeTimeLimitsTheSpacing() {
    Timing timing = Timing.defaults().withProposeTimes(Duration.ZERO, Duration.ofMillis(20));
    Cluster cluster = start(4, timing, 1, node -> node.pacing = USUAL);
    load(cluster, 1);
    assertBetween(49, 51, load(cluster, 1));
  }

  /** Where only some members want it, they remind the leader. */
  @ParameterizedTest
  @CsvSource({"1, 1, 1", "4, 4, 1", "4, 4, 2", "4, 1, 1", "17, 17, 1"})
  void oneTrailingBlockIsDecidedSoonAndNoMore(int members, int trailing, int version) {
    Cluster cluster =
        start(
            members,
            Timing.defaults(),
            version,
            node -> node.pacing = new BlockPacing(Duration.ZERO, node.index < trailing));
    Client client = new Client(cluster);
    for (int round = 0; round < 5; round++) {
      client.decide(1);
      long height = cluster.node(0).height();
      cluster.run(400);
      assertEquals(height + 1, cluster.node(0).height());
      cluster.run(20_000);
      assertEquals(height + 1, cluster.node(0).height());
    }
    assertEquals(0, Outcomes.timeouts(cluster));
  }

  @Test
  void aSilentLeaderDoesNotWithholdTheTrailingBlock() {
    Cluster cluster = start(4, USUAL);
    new Client(cluster).decide(1);
    long height = cluster.node(0).height();
    cluster.byzantine.put(3, (_, _) -> {});
    cluster.lost = (from, _) -> from == 3;
    cluster.runUntil("a trailing block", () -> cluster.node(0).height() > height, 3_000);
  }

  @Test
  void thereIsNoTrailingBlockByDefault() {
    Cluster cluster = start(4, BlockPacing.NONE);
    new Client(cluster).decide(1);
    cluster.run(20_000);
    assertEquals(1, cluster.node(0).height());
  }
}
