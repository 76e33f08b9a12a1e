package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.core.message.Proposal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One block takes far longer to execute than the adaptive timeout, and all others take no time. */
@SuppressWarnings("NullAway.Init") // Each test begins by setting the fields.
class SlowBlockTest {
  private Cluster cluster;
  private Client client;
  private boolean slow;
  private boolean validatingSlowBlock;

  private void start(int members, long buildMillis, IntToLongFunction validationMillis) {
    cluster = new Cluster(members, 0, Timing.defaults());
    client = new Client(cluster);
    cluster.buildMillis = payload -> slow && !payload.equals(Payload.EMPTY) ? buildMillis : 0;
    cluster.accepted =
        (_, block) -> {
          validatingSlowBlock = slow && block.header().transactionCount() > 0;
          return true;
        };
    cluster.judgeMillis = node -> validatingSlowBlock ? validationMillis.applyAsLong(node) : 0;
    cluster.start();
  }

  /** Decides some quick blocks and then a slow one, and returns the milliseconds that it took. */
  private long slowBlockMillis() {
    client.decide(2);
    slow = true;
    long millis = client.decide(1);
    slow = false;
    return millis;
  }

  @ParameterizedTest
  @CsvSource({"4, 0, 1500", "4, 0, 55000", "31, 0, 5000", "31, 2200, 2200"})
  void itCostsOnlyItsExecutionEveryTime(int members, long build, long validation) {
    start(members, build, _ -> validation);
    for (int i = 0; i < 3; i++) {
      long millis = slowBlockMillis();
      assertTrue(millis <= build + validation + 50, "the block took " + millis + " ms");
    }
    assertEquals(0, Outcomes.timeouts(cluster));
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"0", "1500"})
  void itCostsOnlyItsExecutionAmongAHundred(long build) {
    itCostsOnlyItsExecutionEveryTime(100, build, 1_500);
  }

  /** Leaders with a third of the stake must run out of time before one of them is believed. */
  @ParameterizedTest
  @Tag("slow")
  @CsvSource({
    "4, 1100, 0",
    "4, 3000, 0",
    "4, 5000, 5000",
    "7, 4100, 0",
    "17, 14000, 14000",
    "19, 900, 0",
    "31, 3000, 3000"
  })
  void aSlowBuildCostsAtMostFiveTimesItsTimeEveryTime(int members, long build, long validation) {
    start(members, build, _ -> validation);
    for (int i = 0; i < 3; i++) {
      long millis = slowBlockMillis();
      assertTrue(millis <= 5 * build, "the block took " + millis + " ms");
    }
  }

  /** An earlier leader of the round has used the whole budget, as a faulty one can. */
  @ParameterizedTest
  @Tag("slow")
  @CsvSource({"7, 1000, 1390, 1100", "19, 500, 1490, 550", "31, 500, 2290, 550"})
  void withoutTheBudgetItCostsOneTimeoutMoreForEachToleratedFault(
      int members, long timeout, long earlierBuild, long build) {
    start(members, earlierBuild, _ -> 0);
    assertTrue(slowBlockMillis() <= earlierBuild + 50);
    cluster.buildMillis = payload -> payload.equals(Payload.EMPTY) ? 0 : build;
    long millis = client.decide(1);
    System.out.printf("%d members, %d ms to build: %d ms%n", members, build, millis);
    assertTrue(millis > build + timeout, "the budget was not spent");
    assertTrue(millis <= build + (members - 1) / 3 * timeout, "the block took " + millis + " ms");
  }

  @ParameterizedTest
  @CsvSource({"4, 14000", "7, 3000"})
  void viewsStopFailingIfEveryBuildIsSlow(int members, long build) {
    start(members, 0, _ -> 0);
    cluster.buildMillis = _ -> build;
    client.decide(members);
    long timeouts = Outcomes.timeouts(cluster);
    client.decide(members);
    assertEquals(timeouts, Outcomes.timeouts(cluster));
  }

  @Test
  void aLargeCommitteeSoonDecidesIfEveryBuildIsSlowFromTheStart() {
    start(31, 0, _ -> 0);
    cluster.buildMillis = _ -> 10_000;
    long millis = client.decide(1);
    assertTrue(millis <= 30_000, "the first decision took " + millis + " ms");
  }

  /**
   * Failed views take longer if the ordinary ones are slow. The first case just exceeds the budget.
   */
  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"31, 2400", "31, 5000", "100, 2200"})
  void aSlowBlockAmongViewsOf100MillisecondsCostsAtMostFiveTimesItsValidation(
      int members, long each) {
    start(members, 0, _ -> each);
    cluster.buildMillis = payload -> slow && !payload.equals(Payload.EMPTY) ? each : 98;
    client.decide(members / 2);
    long millis = slowBlockMillis();
    System.out.printf("%d members, %d ms to build and to validate: %d ms%n", members, each, millis);
    assertTrue(millis <= 5 * each, "the block took " + millis + " ms");
  }

  /** The slowest member is needed for a quorum, because another one is silent. */
  @Test
  void fasterMembersWaitForSlowerOnes() {
    start(4, 0, node -> node == 1 ? 15_000 : 4_000);
    client.decide(2);
    cluster.byzantine.put(3, (_, _) -> {});
    long millis = slowBlockMillis();
    assertTrue(millis <= 15_200, "the block took " + millis + " ms");
  }

  @Test
  void membersWaitForALeaderThatIsStillValidatingTheParent() {
    start(4, 0, node -> node == (cluster.node(0).view().value() + 1) % 4 ? 12_000 : 4_000);
    slowBlockMillis();
    assertEquals(0, Outcomes.timeouts(cluster));
  }

  @Test
  void aLeaderThatGetsTheParentLateDoesNotTimeOutWhileItValidates() {
    start(4, 0, _ -> 3_000);
    cluster.payloadLost = (from, to) -> to == (from + 1) % 4;
    cluster.messageLost =
        (to, message) -> message instanceof Proposal it && to == it.view().next().value() % 4;
    slowBlockMillis();
    assertEquals(List.of(), Outcomes.lostViews(cluster.node(0), 4, _ -> true));
  }

  @Test
  void membersWaitBeyondTheViewTimeoutForALeaderThatValidatesTheParentSlowly() {
    start(4, 0, node -> node == (cluster.node(0).view().value() + 1) % 4 ? 100_000 : 30_000);
    slowBlockMillis();
    assertEquals(0, Outcomes.timeouts(cluster));
  }

  @Test
  void aValidationThatNeverFinishesEndsTheViewAfterThreeViewTimeouts() {
    start(4, 0, _ -> 3_600_000);
    client.decide(2);
    slow = true;
    cluster.node(0).submit("endless");
    cluster.run(179_000);
    assertEquals(0, Outcomes.timeouts(cluster));
    cluster.run(2_000);
    assertTrue(Outcomes.timeouts(cluster) > 0);
  }

  /** The wait is the minimum, the own validation, and a quarter of that instead of 3 times. */
  @Test
  void aValidationSpreadLimitsTheWaitForSlowerMembers() {
    start(4, 0, node -> node < 2 ? 2_000 : 3_600_000);
    for (Cluster.Node node : cluster.nodes) {
      node.validationSpread = Optional.of(Duration.ofMillis(200));
      node.restart();
    }
    client.decide(2);
    slow = true;
    cluster.node(0).submit("slow");
    cluster.run(3_400);
    assertEquals(0, Outcomes.timeouts(cluster));
    cluster.run(200);
    assertTrue(Outcomes.timeouts(cluster) > 0);
  }

  /** Half of the members time out after voting. The others vote before they would join them. */
  @Test
  void aMemberThatIsValidatingDoesNotJoinATimeout() {
    start(4, 0, node -> node < 2 ? 0 : 5_000);
    long millis = slowBlockMillis();
    assertTrue(millis <= 5_050, "the block took " + millis + " ms");
  }

  @Test
  void aLeaderThatNeverFinishesBuildingCostsOneTimeout() {
    start(4, 0, _ -> 0);
    // The leader that builds is in the highest view, which the others may not have entered yet.
    LongSupplier view =
        () -> cluster.nodes.stream().mapToLong(node -> node.view().value()).max().orElseThrow();
    cluster.buildMillis = _ -> view.getAsLong() % 4 == 2 ? 3_600_000 : 0;
    long first = client.decide(2);
    assertTrue(first <= 1_100, "the first turn took " + first + " ms");
    cluster.run(600_000);
    long later = client.decide(12);
    assertTrue(later <= 1_100, "a later turn took " + later + " ms");
  }

  @ParameterizedTest
  @CsvSource({"4", "17"})
  void aLeaderWhoseApplicationHangsIsSilent(int members) {
    start(members, 0, _ -> 0);
    cluster.judgeMillis = node -> node == 2 ? 3_600_000 : 0;
    client.decide(4);
    long later = client.decide(members + 8);
    assertTrue(later <= 150, "a later turn took " + later + " ms");
  }
}
