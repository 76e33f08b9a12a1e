package io.hotshot4j.runtimesim.scale;

import static io.hotshot4j.runtimesim.scale.LargeNetwork.GIGABIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.View;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Large committees behind one CDN server. {@code -Dscale=true} adds those that take minutes. */
class HundredsOfMembersTest {
  private static final long SEED = Long.getLong("scale.seed", 1);
  private static final int PROPOSAL = 1;
  private static final int VOTE = 3;
  private static final int TIMEOUT = 4;
  private static final int CERTIFICATES = 5;
  private static final int RANGE_REQUEST = 8;

  private static LargeNetwork started(int members, int delayMillis, long bitsPerSecond) {
    var network = new LargeNetwork(SEED, members, delayMillis, bitsPerSecond);
    network.decide(10);
    assertAtMost("start, ms", 15_000, network.takeLongestGapMillis());
    network.awaitReadiness(0);
    return network;
  }

  private static void assertAtMost(String what, double most, double found) {
    System.out.printf("%s: %.1f%n", what, found);
    assertTrue(found <= most, what + ": " + found + " is more than " + most);
  }

  private static void play(LargeNetwork network, long bitsPerSecond, Event... events) {
    for (Event event : events) {
      assertAtMost(event + ", ms", event.mostGapMillis, event.play(network, bitsPerSecond));
    }
  }

  private static long bytesOf(LargeNetwork network, int blocks) {
    long before = network.bytes();
    network.decide(blocks);
    return network.bytes() - before;
  }

  /**
   * Runs until a member that is not the victim has entered a view, and returns the bytes so far.
   */
  private static long bytesUntil(LargeNetwork network, RelayedNode member, View view) {
    assertTrue(
        network.runUntil(
            () -> !view.isAfter(member.engine().orElseThrow().status().view()), 30_000));
    return network.bytes();
  }

  /**
   * A killed or silent leader is also charged with what it adds to the next ten blocks. A hung one
   * is not, because those contain the transactions of many seconds.
   */
  private static void checkFailedViews(LargeNetwork network) {
    network.decide(5);
    double healthy = bytesOf(network, 10) / 10.0;

    long before = network.bytes();
    network.nodes.get(network.leaderIn(5)).kill();
    long entered =
        bytesUntil(network, network.nodes.get(network.leaderIn(1)), network.decided.view().plus(5));
    assertAtMost("up to a killed leader, healthy views", 20, (entered - before) / healthy);
    assertAtMost("killed leader, healthy views", 8, bytesOf(network, 10) / healthy - 10);
    assertAtMost("killed leader, ms", 3_000, network.takeLongestGapMillis());

    RelayedNode mute = network.nodes.get(network.leaderIn(5));
    mute.isMute = true;
    assertAtMost("silent leader, healthy views", 20, bytesOf(network, 10) / healthy - 10);
    mute.isMute = false;

    network.decide(5);
    View hung = network.decided.view().plus(5);
    RelayedNode other = network.nodes.get(network.leaderIn(1));
    network.nodes.get(network.leaderIn(5)).hangsInBuild = true;
    entered = bytesUntil(network, other, hung);
    assertAtMost(
        "hung leader, healthy views",
        20,
        (bytesUntil(network, other, hung.next()) - entered) / healthy);
    network.decide(10);
  }

  @ParameterizedTest
  @Tag("slow")
  @CsvSource({"64, 50", "128, 20"})
  void aFailedViewCostsAFewHealthyOnes(int members, int delayMillis) {
    try (LargeNetwork network = started(members, delayMillis, GIGABIT)) {
      checkFailedViews(network);
    }
  }

  @Test
  void aHealthyViewBetweenDistantMembersRepeatsNothing() {
    int members = 20;
    try (LargeNetwork network = started(members, 50, GIGABIT)) {
      long[] before = network.relay.frames.clone();
      network.decide(10);
      long[] after = network.relay.frames;
      assertEquals(
          List.of(10L * (members - 1), 10L * (members - 1), 0L, 0L, 0L),
          IntStream.of(PROPOSAL, VOTE, TIMEOUT, CERTIFICATES, RANGE_REQUEST)
              .mapToObj(kind -> after[kind] - before[kind])
              .toList());
    }
  }

  /** The link is as tight for these members as 1 Gbit/s is for 256. */
  @Test
  @Tag("slow")
  void fewMembersOnASlowLinkSurviveEveryEvent() {
    long link = GIGABIT / 64;
    try (LargeNetwork network = started(32, 50, link)) {
      play(network, link, Event.values());
    }
  }

  @ParameterizedTest
  @EnabledIfSystemProperty(named = "scale", matches = "true")
  @ValueSource(ints = {20, 50})
  void hundredsSurviveEveryEvent(int delayMillis) {
    try (LargeNetwork network = started(256, delayMillis, GIGABIT)) {
      play(network, GIGABIT, Event.values());
    }
  }

  @ParameterizedTest
  @EnabledIfSystemProperty(named = "scale", matches = "true")
  @CsvSource({"64, 20", "128, 50", "256, 20", "256, 50"})
  void aFailedViewCostsAFewHealthyOnesAtOtherSizes(int members, int delayMillis) {
    aFailedViewCostsAFewHealthyOnes(members, delayMillis);
  }

  /** Release 6 needs 500, 250 and then 125 ms and one message delay each, on an unlimited link. */
  @ParameterizedTest
  @EnabledIfSystemProperty(named = "scale", matches = "true")
  @ValueSource(ints = {20, 50})
  void aRunOfSilentLeadersCostsLittleMoreThanTheirTimeouts(int delayMillis) {
    int silent = 85;
    try (LargeNetwork network = started(256, delayMillis, GIGABIT)) {
      IntStream.range(0, silent)
          .forEach(i -> network.nodes.get(network.leaderIn(5 + i)).isMute = true);
      network.decide(10);
      assertAtMost(
          "silent run, ms",
          2 * (500 + silent * (125 + delayMillis)),
          network.takeLongestGapMillis());
    }
  }

  @ParameterizedTest
  @EnabledIfSystemProperty(named = "scale", matches = "true")
  @ValueSource(ints = {20, 50})
  void aThousandSurviveAKilledMemberAndARestartOfTheServer(int delayMillis) {
    try (LargeNetwork network = started(1_000, delayMillis, 10 * GIGABIT)) {
      play(network, 10 * GIGABIT, Event.MEMBER_KILLED, Event.SERVER_RESTART);
    }
  }
}
