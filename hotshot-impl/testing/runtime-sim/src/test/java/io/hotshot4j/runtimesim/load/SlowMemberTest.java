package io.hotshot4j.runtimesim.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.StepListener;
import io.hotshot4j.api.StepListener.Step;
import io.hotshot4j.api.types.Transaction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One member's disk, signer or application is far slower than those of the others. */
@Tag("slow")
class SlowMemberTest extends LoadScenario {
  /** A part of a member that is slow. */
  enum Part {
    DISK("its disk needs"),
    SIGNER("its signer needs");

    final String reason;

    Part(String reason) {
      this.reason = reason;
    }

    void set(LoadNode node, boolean isSlow) {
      node.syncMillis = isSlow && this == DISK ? 100 : 0;
      node.signMillis = isSlow && this == SIGNER ? 100 : 0;
    }
  }

  private LoadNode last() {
    return network().nodes.get(workload.members - 1);
  }

  private double meanMillis(int count, long pauseMillis) {
    network().waits.clear();
    steadyLoad(count, pauseMillis);
    requireDecidedWithin(5_000);
    return network().waits.stream().mapToLong(each -> each).average().orElseThrow();
  }

  /** Returns the transactions decided in a second, with 16 in flight. */
  private int decidedWith16InFlight() {
    network().waits.clear();
    for (int millis = 0; millis < 1_000; millis++) {
      while (network().open.size() < 16) {
        network().submit(network().open.size() % 3, "good", 0);
      }
      network().pass(1);
    }
    return network().waits.size();
  }

  private long blocksOfLastIn(int transactions) {
    long before = network().blocksOfLast;
    steadyLoad(transactions, 50);
    return network().blocksOfLast - before;
  }

  @ParameterizedTest
  @CsvSource({"DISK,1", "DISK,2", "SIGNER,1"})
  void theOthersKeepTheirLatencyAndRate(Part part, int version) {
    workload.version = version;
    start();
    double healthyMillis = meanMillis(50, 50);
    int healthyRate = decidedWith16InFlight();

    part.set(last(), true);
    steadyLoad(100, 50);
    double millis = meanMillis(100, 50);
    int rate = decidedWith16InFlight();

    String figures =
        "%s, version %d: %.1f ms against %.1f, %d transactions against %d"
            .formatted(part, version, millis, healthyMillis, rate, healthyRate);
    System.out.println(figures);
    assertTrue(millis <= 3 * healthyMillis && 2 * rate >= healthyRate, figures);
  }

  @ParameterizedTest
  @EnumSource(Part.class)
  void itSaysWhyItStandsBackAndLeadsAgainOnceHealed(Part part) {
    start();
    List<Step> causes = new ArrayList<>();
    last()
        .engine()
        .addStepListener(
            new StepListener() {
              @Override
              public void onStep(Step step, long nanos) {}

              @Override
              public void onStoodBack(Step cause) {
                causes.add(cause);
              }
            });
    part.set(last(), true);
    steadyLoad(12, 2_000);

    NodeReadiness readiness = last().engine().readiness();
    assertTrue(readiness.isReady() && readiness.detail().contains(part.reason), readiness::detail);
    Step cause = List.of(Step.SYNC, Step.SIGN).get(part.ordinal());
    assertEquals(Set.of(cause), Set.copyOf(causes));

    part.set(last(), false);
    assertTrue(blocksOfLastIn(20) >= 5);
    assertFalse(last().standsBack());
  }

  @ParameterizedTest
  @EnumSource(Part.class)
  void ifAllAreSlowAllKeepLeading(Part part) {
    workload.members = 7;
    start();
    steadyLoad(20, 50);
    long timedOut = last().engine().status().viewsTimedOut();

    network().nodes.forEach(each -> part.set(each, true));
    steadyLoad(20, 2_000);

    assertEquals(timedOut, last().engine().status().viewsTimedOut());
  }

  @Test
  void itLeadsForTheTransactionsOfItsOwnPool() {
    workload.kind = Workload.Kind.OWN_POOL;
    start();
    last().syncMillis = 100;
    requestBlocksAtFirstMember(30);
    assertTrue(last().standsBack());

    last().addToOwnPool(Transaction.ofUtf8("good 0 private"));
    network().pass(1_500);

    assertEquals(Set.of(), last().counter.pool);
  }

  @Test
  void aMemberWithAHungDiskIsNotWaitedForAlthoughItRequestsBlocks() {
    start();
    steadyLoad(20, 50);
    last().syncMillis = 3_600_000;
    steadyLoad(100, 50);
    network().waits.clear();

    for (int i = 0; i < 100; i++) {
      last().engine().requestBlock();
      steadyLoad(1, 50);
    }
    requireDecidedWithin(5_000);

    assertEquals(List.of(), network().waits.stream().filter(each -> each > 300).toList());
  }

  private void requestBlocksAtFirstMember(int count) {
    for (int i = 0; i < count; i++) {
      network().nodes.getFirst().engine().requestBlock();
      network().pass(100);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aSlowApplicationKeepsUpAndLeadsForItsOwnPool(int version) {
    workload.kind = Workload.Kind.OWN_POOL;
    workload.version = version;
    start();
    last().callMillis = 130;
    requestBlocksAtFirstMember(100);
    assertFalse(last().standsBack());

    last().addToOwnPool(Transaction.ofUtf8("good 0 private"));
    requestBlocksAtFirstMember(250);

    assertEquals(Set.of(), last().counter.pool);
    assertTrue(last().isReady(), network()::toString);
  }

  private void restartLastAfter(int transactions, long pauseMillis) {
    steadyLoad(50, pauseMillis);
    last().kill();
    steadyLoad(transactions, pauseMillis);
    last().restart();
    while (!last().isUp()) {
      network().runUntil(network().millis() + 100);
    }
  }

  @ParameterizedTest
  @CsvSource({"1, true", "1, false", "2, true", "2, false"})
  void aRestartedMemberCatchesUpUnderLoad(int version, boolean commitBlocks) {
    workload.version = version;
    workload.commitMillis = 100;
    workload.commitBlocks = commitBlocks;
    start();
    restartLastAfter(400, 50);

    steadyLoad(900, 50);

    assertTrue(last().isReady() && last().lag() <= LoadRun.MAX_LAG, network()::toString);
  }

  @Test
  void oneThatIsFarBehindIsWaitedForOnlyOnceInTenRounds() {
    start();
    restartLastAfter(1_500, 10);
    last().callMillis = 100;
    steadyLoad(500, 10);
    long height = network().height;

    steadyLoad(1_000, 10);

    // Each wait takes a second, and is followed by 40 blocks.
    long blocks = network().height - height;
    assertTrue(last().lag() > 1_000 && blocks > 250 && blocks < 450, blocks + " blocks");
  }

  @Test
  void itLeadsForItsClientsIfItsForwardsAreLost() {
    start();
    last().syncMillis = 100;
    steadyLoad(40, 50);
    assertEquals(0, blocksOfLastIn(40));
    network().net.tap =
        (from, _, frame) -> {
          String text = StandardCharsets.ISO_8859_1.decode(frame.duplicate()).toString();
          boolean isForward = from == 3 && text.contains("good 0 ") && last().standsBack();
          return Optional.of(frame).filter(_ -> !isForward);
        };

    network().submit(3, "good", 0);

    requireDecidedWithin(5_000);
  }
}
