package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.runtimesim.internal.link.Links;
import io.hotshot4j.sim.kit.FreshSeeds;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A burst on slow links is decided in time, and is not sent many times over. */
@Tag("slow")
class BurstTest {
  /** The bytes that all nodes may send for each other node, as a multiple of those decided. */
  private static final int MAX_MULTIPLE = 8;

  @ParameterizedTest
  @ValueSource(longs = {10 * Links.MEGABIT, Links.UNLIMITED})
  void aMemberSendsAtMostFourTimesItsBurst(long rate) {
    for (int origin = 0; origin < 4; origin++) {
      var result = run(new BurstPlan(origin, 4, 0, origin, rate, false, 12, 500_000, true));
      assertTrue(result.byOrigin() <= 4 && result.millis() <= 40_000, result::toString);
    }
  }

  /** In this seed, a member with a slow link falls behind, and asks everyone for each payload. */
  @Test
  void aSlowMemberIsNotFloodedWithAnswers() {
    assertTrue(run(BurstPlan.of(20)).perNode() <= 4);
  }

  /** In this seed, only the member outside the DA committee is too slow for its own proposals. */
  @Test
  void aSlowLeaderDoesNotJamItsOwnForwards() {
    run(BurstPlan.of(821_567_702_004L));
  }

  /** In these seeds, a member and an observer lag, and every answer takes longer than a turn. */
  @ParameterizedTest
  @ValueSource(longs = {1007, 1029})
  void aLaggingNodeWaitsForTheAnswersOnItsLink(long seed) {
    run(BurstPlan.of(seed));
  }

  /** In these seeds, one transaction needs a longer timeout, with a DA committee and without. */
  @ParameterizedTest
  @ValueSource(longs = {1128, 1141, 2016})
  void aLargePayloadIsNotSentInEveryRound(long seed) {
    run(BurstPlan.of(seed));
  }

  /** In these seeds, quick views separate transactions that each need a longer timeout. */
  @ParameterizedTest
  @ValueSource(longs = {3062, 3128, 3133})
  void theTimeoutDoesNotHaveToGrowAgainForEachPayload(long seed) {
    run(BurstPlan.of(seed));
  }

  /** In these seeds, a leader needs several transit times to send its payload to everyone. */
  @ParameterizedTest
  @ValueSource(longs = {8543, 7071})
  void votersDoNotRequestAPayloadThatIsStillBeingSent(long seed) {
    run(BurstPlan.of(seed));
  }

  /** In this seed, the only member of the DA committee accepts the burst. */
  @Test
  void repeatedForwardsLeaveRoomForPayloads() {
    run(BurstPlan.of(9138));
  }

  /** Forwards that the other leaders cannot propose would fill the link that supplies them. */
  @ParameterizedTest
  @ValueSource(longs = {1, 3})
  void theOnlyDaMemberProposesItsBurstItself(long seed) {
    run(new BurstPlan(seed, 7, 1, 0, 2 * Links.MEGABIT, false, 12, 500_000, true));
  }

  /** The other leaders get no forward, and so must be reminded. */
  @Test
  void idleLeadersOutsideTheDaCommitteeCostNoTimeout() {
    try (var network = new QuietNetwork(1, 7, 7, new Availability(1), 1)) {
      var codec = new WireCodec(WireLimits.of(network.genesis, network.crypto));
      network.start(0, 1, 2, 3, 4, 5, 6);
      network.decide(0);
      network.run(Duration.ofSeconds(1));
      long timeouts = network.node(0).status().viewsTimedOut();
      network.net.tap =
          (_, _, frame) ->
              Optional.of(frame)
                  .filter(_ ->
                      !(assertDoesNotThrow(() -> codec.decode(Bytes.wrap(frame)))
                          instanceof TransactionForward));
      for (int i = 0; i < 12; i++) {
        assertEquals(
            SubmitResult.ACCEPTED,
            network
                .node(0)
                .submit(Transaction.ofUtf8(i + ".".repeat(500_000)))
                .toCompletableFuture()
                .join());
      }
      network.require("the burst", () -> network.node(0).status().poolTransactions() == 0);
      assertEquals(timeouts, network.node(0).status().viewsTimedOut());
    }
  }

  /** In this seed, the forwards alone would fit on the origin's link, but not with their copies. */
  @Test
  void copiesCountTowardsTheBacklog() {
    run(BurstPlan.of(10_070));
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 8, 10, 12, 16, 18, 31, 40})
  void fixedSeeds(long seed) {
    run(BurstPlan.of(seed));
  }

  @Test
  @Tag("full")
  void freshSeeds() {
    long first = Long.getLong("burst.first", FreshSeeds.first("burst"));
    assertAll(
        LongStream.range(first, first + Integer.getInteger("burst.seeds", 20))
            .mapToObj(seed -> () -> run(BurstPlan.of(seed))));
  }

  private static BurstRun.Result run(BurstPlan plan) {
    System.out.println(plan);
    BurstRun.Result result = BurstRun.run(plan);
    System.out.println(result);
    assertTrue(
        result.perNode() <= MAX_MULTIPLE && result.millis() <= 4 * plan.millisToSend() + 40_000,
        () ->
            ("%s in %s%nReplay: mvn -pl :hotshot-runtime-sim -am test -Dtest=BurstTest#freshSeeds"
                    + " -Dburst.first=%d -Dburst.seeds=1 -Dsurefire.failIfNoSpecifiedTests=false")
                .formatted(result, plan, plan.seed()));
    return result;
  }
}
