package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.core.EpochFixture.Node;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned;
import io.hotshot4j.core.safety.Unsigned.UnsignedCommitVote;
import io.hotshot4j.core.verify.Verification;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Rules C1, C3 and C4 in one replica: member a, in seat 0. */
class CommitVoteHandlerTest {
  private final EpochFixture epoch = EpochFixture.VERSION_2;
  private final Block first = epoch.ordinary(epoch.root(), 1);
  private final Block second = epoch.ordinary(first, 2);
  private final Node node = epoch.start('a');

  @Test
  void aQcCausesOneCommitVoteToEveryoneWithThatQcInTheRecord() {
    node.follow(first);
    assertEquals(List.of(), node.committedViews());
    SafetyRecord locked = node.replica.status().record().learning(epoch.qc(first));
    node.effects.clear();

    node.hearCertificate(first);
    node.hearCertificate(first);

    Unsigned vote = new UnsignedCommitVote(first.view(), Epoch.FIRST, first.commitment(), 0);
    assertEquals(
        List.of(new Effect.Attest(locked, vote, Recipients.EVERYONE)),
        node.all(Effect.Attest.class));
    node.step(new Input.Attested(epoch.commitVote(0, first)));
    node.fire(TimerKind.RESEND);
    assertEquals(List.of(), node.recipients(CommitVote.class));
    node.hearCommitVotes(first, 1, 2);
    assertEquals(List.of(epoch.committed(first, 0, 1, 2)), node.proofs());
  }

  @Test
  void aCommitVoteWaitsForTheHeaderAndIsOnlyForTheHighestQc() {
    node.hearCertificate(first);
    node.hearCertificate(second);
    node.follow(first);
    assertEquals(List.of(), node.committedViews());
    node.follow(first, second);
    assertEquals(List.of(2L), node.committedViews());
  }

  @Test
  void aTimeoutForbidsACommitVoteInItsView() {
    node.follow(first);
    node.fire(TimerKind.VIEW);
    node.follow(first, second);
    node.hearCertificate(second);
    assertEquals(List.of(2L), node.committedViews());
  }

  @Test
  void aTimeoutForbidsACommitVoteInAnEarlierView() {
    node.hearCertificate(first);
    node.fire(TimerKind.VIEW);
    node.follow(first);
    assertEquals(List.of(), node.committedViews());
  }

  @Test
  void endingAndClosingBlocksGetNoCommitVotesAndAreNotDecidedByThem() {
    Block ending = epoch.ending(first, 2, "wxyz");
    Block late = epoch.closing(ending, 5);
    Block last = epoch.closing(late, 6);
    node.follow(first, ending, late, last);
    node.hearCommitVotes(ending, 1, 2, 3);
    node.hearCommitVotes(late, 1, 2, 3);
    assertEquals(List.of(first), node.decided());

    node.hearCertificate(last);
    assertEquals(List.of(first, ending), node.decided());
    assertEquals(Optional.of(epoch.qc(last)), node.proofs().get(1).quorumCertificate());
    assertEquals(List.of(1L), node.committedViews());
  }

  @Test
  void commitVotesBeginWithTheFirstEpochOfVersion2() {
    EpochFixture old = EpochFixture.FIRST;
    NextEpoch upgrade = NextEpoch.of(2, old.membership.committee());
    EpochFixture next = old.next(old.child(old.root(), 1, first.header().ending(upgrade)));
    assertFalse(casts(old, old.start('a')));
    assertTrue(casts(next, next.start('a')));
  }

  @Test
  void commitVotesOfAnEarlierEpochAreIgnored() {
    Node later = epoch.next(epoch.ending(epoch.root(), 1, "abdc")).start('a');
    Verification checked = epoch.check('b', epoch.commitVote(1, second));
    later.step(new Input.Received(assertInstanceOf(Verification.Passed.class, checked).message()));
    assertEquals(0, later.replica.footprint().votes());
  }

  @Test
  void nodesThatCastNoCommitVotesStillCountThem() {
    Recovered fresh = Recovered.fresh(epoch.membership.genesis());
    Node turnedOff = epoch.new Node(epoch.replica(epoch.config('a', true), fresh));
    for (Node silent : List.of(turnedOff, epoch.start('z'), epoch.startWithoutRecord('a'))) {
      assertFalse(casts(epoch, silent));
      silent.hearCommitVotes(first, 1, 2, 3);
      assertEquals(List.of(first), silent.decided());
    }
  }

  @Test
  void aMemberInEveryQuorumCastsNone() {
    EpochFixture unequal = withStakes(1, 2, 2, 1);
    assertTrue(casts(unequal, unequal.start('a')));
    assertFalse(casts(unequal, unequal.start('b')));
  }

  @Test
  void aMemberCastsNoneUnlessItBroadcastsItsVotes() {
    EpochFixture large = withStakes(1, 20, 20, 20, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1);
    assertFalse(casts(large, large.start('a')));
    Replica broadcasting =
        new Replica(
            large
                .config('a', true)
                .withCommitVotes()
                .withTuning(new Tuning(17, Duration.ZERO, false, Optional.empty(), _ -> false)),
            Recovered.fresh(large.membership.genesis()));
    assertTrue(casts(large, large.new Node(broadcasting)));
  }

  @Test
  void aQuorumIsCountedByStake() {
    EpochFixture unequal = withStakes(1, 4, 4, 4, 1, 1);
    Block block = unequal.ordinary(unequal.root(), 1);
    Node member = unequal.start('a');
    assertTrue(casts(unequal, member));
    member.hearCommitVotes(block, 1, 2, 2, 4, 5);
    assertEquals(List.of(), member.decided());
    member.hearCommitVotes(block, 0);
    assertEquals(List.of(block), member.decided());
  }

  @Test
  void aCommitCertificateHasNoEffectUntilTheQcArrives() {
    node.follow(first);
    node.effects.clear();
    node.hearCommitVotes(first, 1, 2, 3);
    assertEquals(List.of(), node.effects);
    node.hearCertificate(first);
    assertEquals(List.of(epoch.committed(first, 1, 2, 3)), node.proofs());
  }

  @Test
  void aCommitCertificateWaitsForTheAncestorsAndDecidesThem() {
    Block third = epoch.ordinary(first, 3);
    node.hear('b', epoch.proposal(third, first));
    node.hearCertificate(third);
    node.hearCommitVotes(epoch.ordinary(second, 3), 3);
    node.hearCommitVotes(third, 0, 1, 2);
    assertEquals(List.of(), node.decided());

    node.follow(first);
    CommitProof top = epoch.committed(third, 0, 1, 2);
    CommitProof below =
        CommitProof.of(List.of(first.leaf(), third.leaf()), top.commitCertificate().orElseThrow());
    assertEquals(List.of(below, top), node.proofs());
  }

  @Test
  void commitVotesAreKeptOnlyForUndecidedViewsInTheWindow() {
    node.follow(first, second);
    node.hearCertificate(second);
    flood();
    assertEquals(2 + Limits.VIEW_WINDOW, node.replica.footprint().votes(), "from view 2 on");

    node.hear('b', new Certificates(epoch.qc(second), Optional.of(epoch.tc(99, epoch.qc(second)))));
    assertEquals(0, node.replica.footprint().votes());
    flood();
    assertEquals(Limits.VIEW_MEMORY + Limits.VIEW_WINDOW, node.replica.footprint().votes());
  }

  private void flood() {
    for (int view = 1; view < 150; view++) {
      node.hearCommitVotes(epoch.ordinary(epoch.root(), view), 1);
      node.hearCommitVotes(epoch.closing(epoch.root(), view), 1);
    }
  }

  private static EpochFixture withStakes(long... stakes) {
    return EpochFixture.of(new Fixture(stakes).genesis.withProtocolVersion(2));
  }

  /** Certifies the epoch's first block, and returns whether the node casts a commit vote. */
  private static boolean casts(EpochFixture in, Node member) {
    Block block = in.ordinary(in.root(), in.root().view().value() + 1);
    member.follow(block);
    member.hearCertificate(block);
    return !member.committedViews().isEmpty();
  }
}
