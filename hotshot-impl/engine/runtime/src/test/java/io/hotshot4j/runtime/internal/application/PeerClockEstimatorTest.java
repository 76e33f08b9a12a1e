package io.hotshot4j.runtime.internal.application;

import static io.hotshot4j.runtime.internal.application.ClockWorld.LATENCY;
import static io.hotshot4j.runtime.internal.application.ClockWorld.MINUTE;
import static io.hotshot4j.runtime.internal.application.ClockWorld.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Limits;
import io.hotshot4j.core.rules.LeaderSchedule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** N-16: networks whose members have wrong clocks, or lie about the time. */
@Tag("slow")
class PeerClockEstimatorTest {
  private static final int SEEDS = Integer.getInteger("clocks.seeds", 100);
  private static final int VIEWS = 400;

  /** Plays with other networks, each of which its seed brings back. */
  private static void forAll(BiConsumer<ClockWorld, Random> test) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      Random dice = new Random(seed);
      ClockWorld world = new ClockWorld(4 + 3 * dice.nextInt(3), -seed);
      world.wait = dice.nextBoolean() ? 0 : 30_000;
      try {
        test.accept(world, dice);
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed + ", " + world + ": " + e.getMessage(), e);
      }
    }
  }

  private static int third(ClockWorld world) {
    return (world.clocks.length - 1) / 3;
  }

  /** Mostly off by minutes, sometimes by weeks. */
  private static long anyClock(Random dice) {
    return (dice.nextInt(1_201) - 600) * (dice.nextInt(4) == 0 ? 100 * MINUTE : SECOND);
  }

  @Test
  void aThirdWithWrongClocksOrThatLiesIsOfNoConsequence() {
    forAll((world, dice) -> {
      int wrong = third(world);
      Arrays.setAll(world.clocks, i -> i < wrong ? anyClock(dice) : dice.nextInt(1_000));
      for (int i = 0; i < wrong; i++) {
        if (dice.nextBoolean()) {
          world.liars.add(i);
        }
      }
      for (int i = 0; i < VIEWS; i++) {
        long before = world.timestamp();
        world.play();
        assertTrue(world.ahead() <= 1_000 + Limits.CLOCK_DRIFT_MILLIS, "far ahead");
        if (world.leader() >= wrong) {
          assertTrue(world.certified, "the block of a leader with a right clock is refused");
          assertTrue(
              world.timestamp() == before || Math.abs(world.ahead()) <= 1_000 + LATENCY,
              "a leader with a right clock does not write its time");
        }
      }
    });
  }

  @Test
  void whateverTheClocksShowNobodyStopsTheNetworkByTimestamps() {
    forAll((world, dice) -> {
      int members = world.clocks.length;
      Arrays.setAll(world.clocks, _ -> anyClock(dice));
      while (world.liars.size() < third(world)) {
        world.liars.add(dice.nextInt(members));
      }
      long highest = world.honest().mapToLong(i -> world.clocks[i]).max().orElseThrow();
      for (int i = 0; i < VIEWS; i++) {
        world.play();
        assertTrue(world.view - world.decided <= 2 * members + 4, "nothing is decided");
        assertTrue(
            world.ahead() <= highest + Limits.CLOCK_DRIFT_MILLIS, "ahead of all honest clocks");
      }
    });
  }

  /** A third is dead, so the votes of all others are needed. */
  @Test
  void membersWithWrongClocksVoteAndLeadLikeOthers() {
    forAll((world, dice) -> {
      int members = world.clocks.length;
      Arrays.setAll(world.clocks, _ -> (dice.nextInt(61) - 30) * MINUTE);
      while (world.dead.size() < third(world)) {
        world.dead.add(dice.nextInt(members));
      }
      for (int i = 0; i < VIEWS; i++) {
        world.play();
        assertTrue(
            world.certified || i < 4 * members || world.dead.contains(world.leader()),
            "a block is refused");
      }
    });
  }

  @Test
  void timestampsAreThoseOfTheRightClocks() {
    forAll((world, dice) -> {
      int wrong = third(world);
      int members = world.clocks.length;
      Arrays.setAll(world.clocks, i -> i < wrong ? (dice.nextInt(121) - 60) * MINUTE : 0);
      while (world.dead.size() < third(world)) {
        world.dead.add(wrong + dice.nextInt(members - wrong));
      }
      for (int i = 0; i < VIEWS; i++) {
        world.play();
        if (i >= 2 * members && !world.dead.contains(world.leader())) {
          assertTrue(world.ahead() <= 0, "ahead");
          assertTrue(
              world.clocks[world.leader()] < 0 || world.ahead() >= -2 * SECOND,
              "behind although the leader's clock is not");
        }
      }
    });
  }

  /** Clocks that were all wrong by the same are set right, at once or one after the other. */
  @Test
  void timestampsFollowWhenClocksAreSet() {
    forAll((world, dice) -> {
      int members = world.clocks.length;
      Arrays.fill(world.clocks, (dice.nextBoolean() ? -1 : 1) * (5 + dice.nextInt(60)) * MINUTE);
      int pause = dice.nextBoolean() ? 0 : dice.nextInt(3 * members);
      for (int i = 0; i < members; i++) {
        for (int j = 0; j < pause; j++) {
          world.play();
        }
        world.clocks[i] = 0;
      }
      for (int i = 0; i < VIEWS; i++) {
        long before = world.timestamp();
        world.play();
        if (i > 2 * members) {
          assertTrue(world.certified, "a block is refused");
          assertTrue(
              world.timestamp() == before || Math.abs(world.ahead()) <= 2 * SECOND,
              "the timestamp is not that of the clocks");
        }
      }
    });
  }

  private static PeerClockEstimator firstOfFourMembers() {
    Genesis genesis =
        Genesis.of(
            Committee.ofEqualStake(
                Stream.of("a", "b", "c", "d").map(Bytes::ofUtf8).map(PublicKey::new).toList()));
    return new PeerClockEstimator(Membership.of(genesis), 0, View.GENESIS);
  }

  @Test
  void aNodeSaysOnceThatItsClockIsWrongAndOnceThatItIsRightAgain() {
    PeerClockEstimator time = firstOfFourMembers();
    List<String> news = new ArrayList<>();
    for (int view = 1; view < 40; view++) {
      long clock = view * SECOND - (view < 20 ? 5 * MINUTE : 0) + 10 * MINUTE;
      long timestamp = view * SECOND + 10 * MINUTE + 7;
      time.onProposal(new View(view), timestamp, timestamp - SECOND, clock, 0).ifPresent(news::add);
    }
    assertEquals(
        List.of(
            "this node's clock is 300 s behind the other members' clocks; correct it",
            "this node's clock agrees with the other members' clocks again"),
        news);
  }

  @Test
  void aWrongClockIsReportedAlthoughBuildsAreSlow() {
    PeerClockEstimator time = firstOfFourMembers();
    List<String> news = new ArrayList<>();
    for (View view = new View(1); view.value() < 9; view = view.next()) {
      for (int beat = 0; beat < 200; beat++) {
        time.onHeartbeat(view);
      }
      long timestamp = view.value() * MINUTE + 7;
      long clock = timestamp + 20 * SECOND + 15 * SECOND;
      time.onProposal(view, timestamp, 0, clock, time.buildMillis(view)).ifPresent(news::add);
    }
    assertEquals(
        List.of("this node's clock is 15 s ahead of the other members' clocks; correct it"), news);
    assertEquals(0, time.buildMillis(new View(9)));
  }

  /** As after a forced rejoin or an outage. The leaders may decide a few views after this node. */
  @Test
  void anOldTimestampThatLeadersRepeatForLackOfDecisionsShowsNoClock() {
    Genesis genesis =
        Genesis.of(
            Committee.ofEqualStake(
                Stream.of("a", "b", "c").map(Bytes::ofUtf8).map(PublicKey::new).toList()));
    PeerClockEstimator time = new PeerClockEstimator(Membership.of(genesis), 0, View.GENESIS);
    long now = 10 * MINUTE + 7;
    for (int view = 1000; view < 1006; view++) {
      if (view >= 1003) {
        time.decided(new View(view - 2));
      }
      assertEquals(Optional.empty(), time.onProposal(new View(view), MINUTE, MINUTE, now, 0));
    }
    assertEquals(now, time.timestamp(new View(1006), MINUTE, now));
  }

  /** Stakes 6, 1, 1, 2 and 2: it takes 5 to be more than a third. Two clocks are the same. */
  @Test
  void clocksCountByTheStakeOfTheirMembers() {
    long now = 1_800_000_000_001L;
    assertEquals(now + 2 * MINUTE, heard(now, 0, 1, 4, 2, 2).present(0, now));
    assertEquals(now + 3 * MINUTE, heard(now, 0, 1, 3, 4, 5).present(0, now));
    assertEquals(
        now - 1 - 3 * MINUTE, heard(now, 0, -1, -3, -4, -5).timestamp(new View(1), 0, now));
  }

  /** What member 0 knows of clocks that are so many minutes ahead of its own. */
  private static PeerClockEstimator heard(long now, long... minutes) {
    long[] stakes = {6, 1, 1, 2, 2};
    Genesis genesis =
        Genesis.of(
            Committee.of(
                IntStream.range(0, stakes.length)
                    .mapToObj(
                        i -> new Member(new PublicKey(Bytes.ofUtf8("member " + i)), stakes[i]))
                    .toList()));
    PeerClockEstimator time = new PeerClockEstimator(Membership.of(genesis), 0, View.GENESIS);
    LeaderSchedule leaders = LeaderSchedule.of(genesis);
    for (View view = new View(1); view.value() < VIEWS; view = view.next()) {
      time.onProposal(view, now + minutes[leaders.leader(view)] * MINUTE, 0, now, 0);
    }
    return time;
  }
}
