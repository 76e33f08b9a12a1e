package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.EpochFixture.Node;
import io.hotshot4j.core.Recovered.Undecided;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.core.message.ReportRequest;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned.UnsignedReport;
import io.hotshot4j.core.safety.Unsigned.UnsignedVote;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * What a node takes from one epoch into the next: its record, its stored chain, its measurements.
 */
class NextEpochTest {
  private final EpochFixture old = EpochFixture.FIRST;
  private final Block first = old.ordinary(old.root(), 1);
  private final Block ending = old.ending(first, 6, "bwad");
  private final EpochFixture next = old.next(ending);
  private final Membership second = next.membership;
  private final Membership third = second.next(next.ending(ending, 20, "abcd"));
  private final SafetyRecord initial = SafetyRecord.initial(old.membership.rootCertificate());

  private View endOf(Epoch epoch) {
    return (epoch.equals(Epoch.FIRST) ? second : third).root().view();
  }

  private SafetyGuard entering(Membership membership, SafetyRecord record) {
    SafetyGuard guard = new SafetyGuard(record);
    guard.enter(membership, this::endOf);
    return guard;
  }

  @Test
  void theGuardBeginsAnEpochWithNothingSignedAndNeverGoesBack() {
    SafetyRecord voted = initial.withFloor(new View(3)).withVote(new View(9), first.commitment());
    SafetyGuard guard = entering(second, voted);
    SafetyRecord fresh = SafetyRecord.initial(second.rootCertificate()).withFloor(new View(3));
    assertEquals(fresh, guard.record());
    assertFalse(guard.maySignIn(Epoch.FIRST));

    View view = new View(7);
    SafetyRecord after = fresh.withVote(view, Hash.ZERO);
    assertTrue(
        guard.objection(after, new UnsignedVote(view, Epoch.FIRST, Hash.ZERO, 0)).isPresent());
    assertEquals(
        Optional.empty(),
        guard.objection(after, new UnsignedVote(view, second.epoch(), Hash.ZERO, 0)));
    guard.enter(second, this::endOf);
    guard.enter(old.membership, this::endOf);
    assertEquals(after, guard.record());
  }

  @Test
  void aFloorIsGoodInLaterEpochsOnlyUpToTheViewAfterTheEndOfItsOwn() {
    for (Membership later : List.of(second, third)) {
      assertTrue(entering(later, initial.withFloor(new View(7))).maySignIn(later.epoch()));
      assertFalse(entering(later, initial.withFloor(new View(8))).hasRecord());
    }
  }

  @Test
  void catchingUpDoesNotReplaceALostRecord() {
    SafetyGuard guard = SafetyGuard.withoutRecord(initial);
    guard.enter(second, this::endOf);
    assertFalse(guard.maySignIn(second.epoch()));

    SafetyRecord returned = SafetyRecord.initial(second.rootCertificate()).withFloor(new View(30));
    assertTrue(
        guard.objectionToReturn(returned, reports(old, first), second.committee(), 0).isPresent());
    assertEquals(
        Optional.empty(),
        guard.objectionToReturn(returned, reports(next, ending), second.committee(), 0));
  }

  private static List<Report> reports(EpochFixture epoch, Block certified) {
    return Stream.of(1, 2, 3).map(seat -> epoch.report(seat, 0, Hash.ZERO, certified)).toList();
  }

  @Test
  void recoveryLeavesOutTheBlocksAndTheProofOfTheLastEpoch() {
    Undecided closing = new Undecided(old.closing(ending, 7), old.qc(ending), true);
    Undecided own = new Undecided(next.ordinary(ending, 7), next.qc(ending), true);
    Recovered stored =
        new Recovered(
            initial,
            ending,
            Optional.of(old.end(ending).proof()),
            List.of(closing, own),
            Optional.empty());

    assertEquals(
        new Recovered(
            SafetyRecord.initial(second.rootCertificate()),
            ending,
            Optional.empty(),
            List.of(own),
            Optional.empty()),
        stored.in(second, entering(second, initial), () -> Hash.ZERO));
    assertEquals(
        Optional.of(Hash.ZERO),
        stored
            .in(second, entering(second, initial.withFloor(new View(8))), () -> Hash.ZERO)
            .wayBack());
  }

  @Test
  void aNodeWhoseRecordIsAheadOfItsLogOnlyFollows() {
    SafetyGuard guard = entering(old.membership, SafetyRecord.initial(second.rootCertificate()));
    Recovered fresh = Recovered.fresh(second.genesis());

    assertFalse(guard.maySignIn(Epoch.FIRST));
    assertEquals(fresh, fresh.in(old.membership, guard, () -> Hash.ZERO));
  }

  @Test
  void aMemberReportsToANewcomerOnlyWhileItIsNamedAndTheEpochLasts() {
    Node member = old.start('a');
    member.hearCertificate(first);
    assertEquals(List.of(), requestersAnswered(member, 'w'));
    member.execute(member.replica.step(0, new Input.MembersNamed(EpochFixture.peers("bwad"))));
    assertEquals(List.of(-1), requestersAnswered(member, 'w'));
    assertEquals(List.of(), requestersAnswered(member, 'x'));
    member.execute(
        member.replica.step(member.now, new Input.MembersNamed(EpochFixture.peers("bxad"))));
    assertEquals(List.of(), requestersAnswered(member, 'w'));
    assertEquals(List.of(2), requestersAnswered(member, 'c'));
    member.learn(old.end(ending));
    assertEquals(List.of(), requestersAnswered(member, 'c'));
  }

  @Test
  void aNewcomerGetsNoBlankReport() {
    Node member = old.start('a');
    member.execute(member.replica.step(0, new Input.MembersNamed(EpochFixture.peers("bwad"))));

    assertEquals(List.of(), requestersAnswered(member, 'w'));
    assertEquals(List.of(2), requestersAnswered(member, 'c'));
  }

  private static List<Integer> requestersAnswered(Node member, char requester) {
    member.effects.clear();
    member.now += RejoinReportSender.MIN_INTERVAL_NANOS;
    member.hear(requester, new ReportRequest(Hash.ZERO));
    return member.signed(UnsignedReport.class).stream()
        .map(report -> report.draft().requester())
        .toList();
  }

  @Test
  void aNewcomerAsksOnceItIsNamedAndGetsAFloorFromAQuorum() {
    Node newcomer = old.startWithoutRecord('w');
    assertEquals(List.of(), newcomer.recipients(ReportRequest.class));
    newcomer.execute(newcomer.replica.step(0, new Input.MembersNamed(EpochFixture.peers("bwad"))));
    assertEquals(List.of(Recipients.EVERYONE), newcomer.recipients(ReportRequest.class));

    newcomer.hear('b', old.report(1, -1, newcomer.nonce, first));
    newcomer.hear('c', old.report(2, -1, newcomer.nonce, first));
    assertEquals(List.of(), newcomer.all(Effect.Return.class));
    newcomer.hear('d', old.report(3, -1, newcomer.nonce, first));
    assertEquals(new View(2), newcomer.all(Effect.Return.class).getFirst().after().floor());
    newcomer.step(new Input.Returned());
    assertFalse(newcomer.replica.status().signs());
  }

  /** Only a leader whose last view failed gets no time to stay idle. View 8 is led by seat 0. */
  @Test
  void aFailedViewIsInheritedByKeyAndNotBySeat() {
    assertTrue(timesOutEarlyAfterFailureOf(1), "b led view 1");
    assertFalse(timesOutEarlyAfterFailureOf(4), "a had seat 0");
  }

  private boolean timesOutEarlyAfterFailureOf(long view) {
    Node before = old.start('w');

    QuorumCertificate highQc = old.qc(view == 1 ? old.root() : old.ordinary(first, 3));
    before.hear('b', new Certificates(highQc, Optional.of(old.tc(view, highQc))));
    return inViewEight(before).deadline(TimerKind.VIEW) < EpochFixture.VIEW_TIMEOUT.toNanos();
  }

  @Test
  void anAbsenceCountsFromBeforeTheBoundary() {
    Node before = old.start('w');
    before.now = 5;
    before.step(new Input.PeerChanged(EpochFixture.peer('b'), true));
    long whenPresent = inViewEight(before).deadline(TimerKind.LEADER_GONE);
    before.step(new Input.PeerChanged(EpochFixture.peer('b'), false));

    assertEquals(whenPresent + 5, inViewEight(before).deadline(TimerKind.LEADER_GONE));
  }

  /** Member w in the next epoch, which can reach a and d but not the leader b. */
  private Node inViewEight(Node before) {
    Node member = next.start('w');
    member.step(new Input.PeerChanged(EpochFixture.peer('a'), true));
    member.step(new Input.PeerChanged(EpochFixture.peer('d'), true));
    member.execute(member.replica.step(0, new Input.EpochBegun(before.replica)));
    Block block = next.ordinary(ending, 7);
    member.follow(block);
    member.hearCertificate(block);
    return member;
  }
}
