package io.hotshot4j.settlement.internal.seats;

import static io.hotshot4j.settlement.internal.seats.SampleSeats.key;
import static io.hotshot4j.settlement.internal.seats.SampleSeats.seat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.support.internal.text.TextFileDecoder;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AgreementTest {
  private final SampleSeats net = new SampleSeats();

  private void until(String what, int rounds, BooleanSupplier condition) {
    until(what, rounds, condition, () -> {});
  }

  private void until(String what, int rounds, BooleanSupplier condition, Runnable faults) {
    for (int i = 0; i < rounds && !condition.getAsBoolean(); i++) {
      faults.run();
      net.run(1);
    }
    assertTrue(
        condition.getAsBoolean(),
        () -> what + ": " + net.nodes.values().stream().map(node -> node.detail).toList());
  }

  private boolean sit(Integer... keys) {
    return Plan.stakes(net.membership.committee())
        .keySet()
        .equals(Stream.of(keys).map(SampleSeats::key).collect(Collectors.toSet()));
  }

  private boolean isDue(int index) {
    return net.due.filter(it -> it.next().committee().indexOf(key(index)).isPresent()).isPresent();
  }

  private void assertReports(int node, String text) {
    assertTrue(net.node(node).detail.contains(text), net.node(node).detail);
  }

  /** Leaves the first step due. */
  private void nameFirstStep(long... stakes) {
    net.endsEpochs = false;
    net.seal(stakes);
    net.start(0, 4 + stakes.length);
    until("a change is due", 15, () -> net.due.isPresent());
  }

  @Test
  @Tag("slow")
  void theFoundersAreReplacedInFourChangesAndThenNothingHappens() {
    SealAtPosition seal = net.seal(10, 20, 30, 40);
    net.start(0, 8);
    until("the table's members", 50, () -> net.node(4).isCurrent);
    net.run(20);
    assertEquals(new Roster(seal.seats()), net.roster());
    assertEquals(List.of(1L, 2L, 3L, 4L), net.decided.stream().map(Change::number).toList());
    assertEquals(seal.expires(), net.decided.getFirst().expires());
  }

  @Test
  @Tag("slow")
  void aKeyThatNeverRunsBlocksNeitherTheFirstChangesNorLaterOnes() {
    net.seal(10, 10, 10, 10, 0, 1L << 55);
    net.start(1, 9);
    until("the first seats", 80, () -> sit(4, 5, 6, 7));
    assertReports(4, "not ready: " + key(9));
    net.seal(0, 10, 10, 10, 10, 1L << 55);
    until("a later change", 30, () -> sit(5, 6, 7, 8));
  }

  @Test
  void aNodeThatIsBehindOrUnfitIsNotReady() {
    net.seal(10, 10, 10, 10, 10);
    net.start(0, 9);
    net.node(7).stale = Optional.of("it is catching up");
    net.node(8).obstacle = Optional.of("the broker denies it");
    net.run(20);
    assertReports(0, "3 seats count");
    assertReports(7, "this node is not ready: it is catching up");
  }

  @Test
  void onlyARecentStatementForThisTableAndEpochCounts() {
    net.seal(10, 10, 10, 10, 10);
    net.start(0, 8);
    Frame.Ready ofFirstEpoch = net.ready(8, net.now + 20_000);
    until("the second epoch", 15, () -> !net.membership.epoch().equals(Epoch.FIRST));
    net.endsEpochs = false;
    Bytes other = Bytes.ofUtf8("another stake table.");
    List<Supplier<Frame.Ready>> wrong =
        List.of(
            () -> ofFirstEpoch,
            () -> net.ready(8, net.now - 36_000),
            () -> net.ready(8, net.now + 3_600_000),
            () -> new Frame.Ready(key(8), net.now, net.ready(9, net.now).signature()),
            () ->
                new Frame.Ready(
                    key(8),
                    net.now,
                    SampleSeats.sign(8, Frame.Ready.statement(net.membership, other, net.now))));
    for (Supplier<Frame.Ready> statement : wrong) {
      net.send(8, 4, statement.get());
      net.run(2);
      assertReports(4, "not ready: " + key(8));
    }
    net.send(8, 4, net.ready(8, net.now));
    net.run(2);
    assertFalse(net.node(4).detail.contains("not ready"));
  }

  @Test
  @Tag("slow")
  void aKeyThatStopsAfterItWasNamedIsLeftOut() {
    nameFirstStep(10, 10, 10, 10, 9_000);
    net.stop(8);
    net.endsEpochs = true;
    until("the change is replaced", 30, () -> !isDue(8));
    until("the others", 60, () -> sit(4, 5, 6, 7));
  }

  @Test
  void readinessInOneEpochGivesNoGainInTheNext() {
    net.seal(10, 10, 10, 10, 9_000);
    net.start(0, 9);
    until("the second epoch", 15, () -> !net.membership.epoch().equals(Epoch.FIRST));
    net.stop(8);
    until("the second change", 15, () -> net.due.isPresent());
    Committee next = net.due.orElseThrow().next().committee();
    assertFalse(Plan.gains(net.membership.committee(), next).containsKey(key(8)));
  }

  @Test
  @Tag("slow")
  void aLargeMemberThatStopsBetweenStepsGainsNoMore() {
    net.seal(10, 10, 10, 10, 9_000);
    net.start(0, 9);
    until("the second change", 30, () -> net.decided.size() == 2);
    net.stop(8);
    until("the founders leave", 80, () -> sit(4, 5, 6, 7, 8));
    assertEquals(13, Plan.stakes(net.membership.committee()).get(key(8)));
  }

  @Test
  @Tag("slow")
  void aKeyThatClaimsToBeReadyAndThatTheEngineNeverHearsIsLeftOut() {
    nameFirstStep(10, 10, 10, 10, 9_000);
    net.engines.remove(key(8));
    net.endsEpochs = true;
    until("the others", 120, () -> sit(4, 5, 6, 7));
    net.engines.add(key(8));
    net.now += Readiness.PAUSE_MILLIS;
    until("it gets another chance", 15, () -> isDue(8));
  }

  @Test
  @Tag("slow")
  void aMemberThatTheEngineNeverHearsGainsNothingAndBlocksNoChange() {
    net.seal(10, 10, 10, 10, 9_000);
    net.start(0, 9);
    until("the second epoch", 15, () -> !net.membership.epoch().equals(Epoch.FIRST));
    net.engines.remove(key(8));
    until("the founders leave", 120, () -> sit(4, 5, 6, 7, 8));
    assertEquals(13, Plan.stakes(net.membership.committee()).get(key(8)));
  }

  @Test
  @Tag("slow")
  void aNewerSealReplacesTheDueChangeOrWithdrawsIt() {
    nameFirstStep(10, 10, 10, 10, 10);
    net.seal(10, 10, 10, 10);
    until("the leaver is not named", 15, () -> net.due.isPresent() && !isDue(8));
    net.seal(10, 10, 10);
    until("the withdrawal", 15, () -> net.due.isEmpty());
    net.run(10);
    assertEquals(3, net.decided.size());
  }

  @Test
  void membersThatHaveRestartedWithoutAProviderWithdrawAChangeWhenItExpires() {
    nameFirstStep(10, 10, 10, 10);
    net.sealed = Optional.empty();
    net.start(0, 4);
    net.nodes.values().forEach(node -> node.problem = Optional.of("down"));
    net.run(15);
    assertTrue(net.due.isPresent());
    net.now += SampleSeats.DELAY.toMillis();
    until("the withdrawal", 15, () -> net.due.isEmpty());
  }

  @Test
  @Tag("slow")
  void aManualChangeStaysUntilItExpiresOnEitherClockOrTheTableHasAStep() {
    net.start(0, 8);
    net.seal(10);
    Roster manual = new Roster(List.of(seat(0, 1), seat(20, 1)));
    Instant expires = Instant.ofEpochMilli(net.now).plusSeconds(3_600);
    net.decide(net.change(1_000_000, expires, manual));
    net.run(15);
    assertReports(0, "change 1000000 is due");
    net.sealed =
        Optional.of(
            new SealAtPosition(2, List.of(), 40, expires.plusSeconds(9), expires.plusSeconds(1)));
    until("the withdrawal", 15, () -> net.due.isEmpty());

    net.decide(net.change(2_000_000, expires, manual));
    net.seal(10, 10, 10, 10);
    until("the table's members", 50, () -> sit(4, 5, 6, 7));
    assertEquals(2_000_004, net.number);
  }

  @Test
  @Tag("slow")
  void aStaleSealUndoesAManualChangeOnlyUntilItExpires() {
    net.seal(10, 10, 10, 10);
    net.start(0, 8);
    Committee manual = net.membership.committee();
    until("the table's members", 50, () -> sit(4, 5, 6, 7));
    net.end(manual);
    until("the table's members again", 50, () -> sit(4, 5, 6, 7));
    net.now += SampleSeats.DELAY.toMillis();
    net.end(manual);
    net.run(15);
    assertEquals(manual, net.membership.committee());
    assertEquals(Optional.empty(), net.due);
  }

  @Test
  @Tag("slow")
  void aLeaverIsToldToStayAlsoAfterItsRemoval() {
    net.seal(10, 10, 10, 10);
    net.start(0, 8);
    until("the table's members", 50, () -> net.node(0).isCurrent);
    assertReports(0, "until L1 has the end of its last epoch");
    assertFalse(net.node(4).detail.contains("last epoch"));
    net.node(0).neededFor = Optional.of("a reason");
    net.run(1);
    assertReports(0, "must keep running: a reason");
  }

  @Test
  @Tag("slow")
  void aNewcomerWithAWrongKeyGetsNoSeat() {
    net.seal(10, 10, 10, 10, 10);
    net.start(0, 9);
    net.node(8).wrongKey = Optional.of("a wrong key");
    until("the other seats", 50, () -> sit(4, 5, 6, 7));
    assertReports(8, "not ready: a wrong key");
  }

  @Test
  void nothingIsApprovedWithAProblemOrAnExpiredSeal() {
    net.seal(10, 10, 10, 10);
    net.start(0, 8);
    List.of(0, 1).forEach(index -> net.node(index).problem = Optional.of("an open table"));
    net.run(15);
    assertReports(
        2, "change 1 lacks the approvals of " + TextFileDecoder.some(List.of(key(0), key(1))));
    net.now += SampleSeats.DELAY.toMillis();
    net.run(3);
    assertReports(2, "would have expired");
    assertEquals(List.of(), net.decided);
  }

  @Test
  @Tag("slow")
  void laggingProvidersRestartsAndClocksOnlyDelayAChange() {
    SealAtPosition old = net.seal(90, 10, 10, 10, 10);
    net.seal(10, 10, 10, 10);
    net.start(0, 9);
    List.of(0, 1).forEach(index -> net.node(index).lagging = Optional.of(old));
    net.run(15);
    assertEquals(List.of(), net.decided);
    net.start(1, 3);
    net.node(2).skew = 3_000;
    net.node(5).skew = -20_000;
    until("the newer seal", 60, () -> sit(4, 5, 6, 7));
  }

  /** Founder 3 offers the change for these keys, with true statements of those that run. */
  private boolean isApproved(Set<Integer> keys, Set<Integer> planned) {
    Set<PublicKey> ready = planned.stream().map(SampleSeats::key).collect(Collectors.toSet());
    SealAtPosition seal = net.sealed.orElseThrow();
    Roster next =
        Plan.of(Genesis.of(net.membership.committee()), net.roster(), seal, ready)
            .next()
            .orElseThrow();
    Hash hash = net.change(net.number + 1, seal.expires(), next).hash();
    List<Frame.Ready> statements =
        keys.stream()
            .map(index ->
                new Frame.Ready(
                    key(index), net.now, net.ready(index == 9 ? 3 : index, net.now).signature()))
            .sorted(Comparator.comparing(it -> it.key().equals(key(9))))
            .toList();
    net.intercepted.clear();
    net.send(3, 0, new Frame.Offer(hash, statements));
    net.run(2);
    return !net.intercepted.isEmpty();
  }

  @Test
  void aFaultyMemberCanNeitherOmitNorInventAReadyKey() {
    net.seal(10, 10, 10, 10, 500, 500);
    net.start(0, 3);
    net.start(4, 9);
    net.nodes
        .values()
        .forEach(node -> node.sends = (to, it) -> to == 3 || it instanceof Frame.Ready);
    Set<Integer> honest = Set.of(0, 1, 2, 4, 5, 6, 7, 8);
    Set<Integer> fewer = Set.of(0, 1, 2, 4, 5, 6, 7);
    Set<Integer> more = Set.of(0, 1, 2, 4, 5, 6, 7, 8, 9);
    for (int i = 0; i < 6; i++) {
      assertFalse(isApproved(fewer, fewer), "also right after the start");
    }
    assertFalse(isApproved(more, more));
    assertFalse(isApproved(honest, fewer));
    assertTrue(isApproved(honest, honest));
  }

  @Test
  void forgedApprovalsAndFramesOfOthersDoNotCount() {
    SealAtPosition seal = net.seal(10, 10, 10, 10);
    net.start(0, 8);
    List.of(2, 3).forEach(i -> net.node(i).sends = (_, frame) -> frame instanceof Frame.Ready);
    Set<PublicKey> all =
        IntStream.range(0, 8).mapToObj(SampleSeats::key).collect(Collectors.toSet());
    Roster next =
        Plan.of(Genesis.of(net.membership.committee()), net.roster(), seal, all)
            .next()
            .orElseThrow();
    Change change = net.change(1, seal.expires(), next);
    for (int i = 0; i < 15; i++) {
      for (int from : List.of(3, 4, 30)) {
        net.send(
            from,
            0,
            new Frame.Consent(change.hash(), SampleSeats.sign(4, Approvals.statement(change))));
      }
      net.node(0).mailbox.offer(key(3).toPeerId(), ByteBuffer.wrap(new byte[] {(byte) 0xE8, 2, 1}));
      net.run(1);
    }
    assertEquals(List.of(), net.decided);
    net.send(
        3, 0, new Frame.Consent(change.hash(), SampleSeats.sign(3, Approvals.statement(change))));
    until("the true approval counts", 2, () -> net.due.isPresent());
  }

  /**
   * Every round, each honest founder alone hears of another faulty seat, whose statement is about
   * to lapse. No two founders ever offer the same. The faulty founder approves nothing, and relays
   * such statements too.
   */
  @Test
  void membersAgreeAlthoughFaultyKeysComeAndGoAndTellOnlySome() {
    for (long seed = 0; seed < 2; seed++) {
      System.out.println("seed " + seed);
      Random random = new Random(seed);
      AgreementTest test = new AgreementTest();
      SampleSeats run = test.net;
      run.seal(LongStream.range(0, 36).map(i -> i < 4 ? 100 : 1).toArray());
      run.start(0, 3);
      run.start(4, 8);
      Runnable faults =
          () -> {
            for (int to = 0; to < 3; to++) {
              int faulty = 8 + (int) ((run.now / 1_000 * 3 + to) % 32);
              run.send(faulty, to, run.ready(faulty, run.now - 20_000 - random.nextInt(3_000)));
            }
            Frame.Ready own = run.ready(3, run.now - random.nextInt(40_000));
            run.send(3, random.nextInt(3), new Frame.Offer(Hash.ZERO, List.of(own)));
          };
      test.until("a change is due", 12, () -> run.due.isPresent(), faults);
      assertTrue(IntStream.range(4, 8).allMatch(test::isDue));
    }
  }
}
