package io.hotshot4j.runtime.internal.epoch;

import static io.hotshot4j.runtime.internal.epoch.Chains.committee;
import static io.hotshot4j.runtime.internal.epoch.Chains.key;
import static io.hotshot4j.runtime.internal.epoch.Chains.peer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.runtime.internal.application.EpochEndEligibility.Objection;
import io.hotshot4j.runtime.internal.epoch.EpochChangeReadiness.Violation;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Announcement;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Ready;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Rules V5 and V7 for an end that raises the limits. */
class RaiseReadinessTest {
  private static final Genesis GENESIS = Chains.GENESIS.withProtocolVersion(4);
  private static final Membership FIRST = Membership.of(GENESIS);
  private static final BlockLimits HIGHER = new BlockLimits(8 << 20, 20_000);
  private static final NextEpoch RAISE = FIRST.nextEpoch(4, FIRST.committee(), HIGHER);
  private static final NextEpoch BOTH = FIRST.nextEpoch(4, committee(2, 3, 4, 5), HIGHER);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final StateRef STATE = StateRef.of(Hash.ZERO);
  private static final Optional<Violation> MISSING =
      Optional.of(Violation.MEMBERS_MISSING_FOR_RAISE);

  private long now;
  private Committee namedCommittee = BOTH.committee();
  private BlockLimits namedLimits = HIGHER;
  private final List<String> trouble = new ArrayList<>();
  private final List<EpochChangeMessage> broadcast = new ArrayList<>();
  private final EpochChangeReadiness book = newBook();
  private final NextEpochQuery query =
      new NextEpochQuery(new Naming(), Chains.CRYPTO.verifier(), trouble::add);
  private final EpochEndVotingPolicy rules =
      new EpochEndVotingPolicy(
          new Epochs(GENESIS, Chains.CRYPTO.quorums()), query, () -> book, broadcast::add);

  private final class Naming implements Application {
    @Override
    public Optional<Committee> committee(StateRef after) {
      return Optional.of(namedCommittee);
    }

    @Override
    public Optional<BlockLimits> limits(StateRef after) {
      return Optional.of(namedLimits);
    }

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      throw new AssertionError();
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      throw new AssertionError();
    }
  }

  private EpochChangeReadiness newBook() {
    return new EpochChangeReadiness(
        FIRST, Chains.CRYPTO.verifier(), TIMEOUT, () -> now, _ -> Map.of());
  }

  private Ready ready(int member, NextEpoch next) {
    Hash hash = next.committeeHash();
    Signature signature = Chains.sign(key(member), book.statement(hash, 4));
    return new Ready(new Epoch(2), List.of(new Announcement(key(member), hash, 4, signature)));
  }

  private void announce(NextEpoch next, int... members) {
    for (int member : members) {
      assertTrue(book.add(peer(member), ready(member, next)));
    }
  }

  private Optional<NextEpoch> proposal(NextEpoch due) {
    return book.proposal(due.committee(), FIRST.limitsAfter(due));
  }

  @Test
  void aRaiseWaitsForEveryNextMemberWithoutATimeout() {
    book.setDue(Optional.of(RAISE));
    now = 100 * TIMEOUT.toNanos();
    announce(RAISE, 0, 1, 2);
    announce(RAISE.withoutRaise(), 3);
    assertEquals(MISSING, book.objection(RAISE));
    assertEquals(Optional.empty(), proposal(RAISE));
    assertEquals(Optional.empty(), book.timeLeft(List.of(key(3))));
    announce(RAISE, 3);
    assertEquals(Optional.empty(), book.objection(RAISE));
    assertEquals(Optional.of(RAISE), proposal(RAISE));
  }

  @Test
  void membersThatLeaveNeedNotTakeTheLimits() {
    book.setDue(Optional.of(BOTH));
    announce(BOTH, 2, 3, 4, 5);
    assertEquals(Optional.of(Violation.NO_CURRENT_QUORUM), book.objection(BOTH));
    announce(BOTH.withoutRaise(), 0);
    assertEquals(Optional.of(BOTH), rules.endToPropose(Epoch.FIRST, STATE));

    EpochChangeReadiness voter = newBook();
    voter.setDue(Optional.of(BOTH));
    assertTrue(voter.add(peer(1), (Ready) broadcast.getFirst()));
    assertEquals(Optional.empty(), voter.objection(BOTH), "the leader relays all that is needed");
  }

  @Test
  void theMembersChangeWithoutARaiseThatOneCannotTake() {
    book.setDue(Optional.of(BOTH));
    announce(BOTH, 2, 3, 4);
    announce(BOTH.withoutRaise(), 0, 5);
    assertEquals(Optional.of(BOTH.withoutRaise()), proposal(BOTH));
    assertEquals(MISSING, book.objection(BOTH));
  }

  @Test
  void theTimeoutForASilentMemberAppliesOnlyToTheMembers() {
    book.setDue(Optional.of(BOTH));
    announce(BOTH, 0, 2, 3, 4);
    assertEquals(Optional.of(Violation.MEMBERS_MISSING), book.objection(BOTH.withoutRaise()));
    now = 2 * TIMEOUT.toNanos();
    assertEquals(Optional.empty(), book.objection(BOTH.withoutRaise()));
    assertEquals(MISSING, book.objection(BOTH));
  }

  @Test
  void aWaitingRaiseDoesNotUseUpTheTimeoutOfALaterChange() {
    book.setDue(Optional.of(RAISE));
    announce(RAISE, 0, 1, 2);
    now = 3 * TIMEOUT.toNanos();
    NextEpoch later = FIRST.nextEpoch(4, committee(0, 1, 2, 5), HIGHER);
    book.setDue(Optional.of(later));
    announce(later, 0, 1, 2);
    assertEquals(Optional.of(Violation.MEMBERS_MISSING), book.objection(later.withoutRaise()));
  }

  @Test
  void anAnnouncementCountsOnlyForLimitsThatAreNoHigher() {
    book.setDue(Optional.of(RAISE));
    announce(RAISE, 0, 1, 2, 3);
    assertEquals(
        Optional.empty(), book.objection(RAISE.raisingTo(HIGHER.withMaxBlockBytes(5 << 20))));
    assertEquals(MISSING, book.objection(RAISE.raisingTo(HIGHER.withMaxBlockBytes(9 << 20))));
    assertEquals(MISSING, book.objection(RAISE.raisingTo(HIGHER.withMaxTransactions(20_001))));
  }

  @Test
  void aMemberWithdrawsByAnnouncingLessAndAReplayDoesNotUndoThat() {
    book.setDue(Optional.of(RAISE));
    announce(RAISE, 0, 1, 2, 3);
    now++;
    announce(RAISE.withoutRaise(), 3);
    assertTrue(book.add(peer(0), ready(3, RAISE)));
    assertEquals(MISSING, book.objection(RAISE));
    now++;
    announce(RAISE, 3);
    assertTrue(book.add(peer(0), ready(3, RAISE.withoutRaise())));
    assertEquals(Optional.empty(), book.objection(RAISE));
  }

  @Test
  void aWithdrawalOutlastsItsMembersAbsence() {
    book.setDue(Optional.of(RAISE));
    announce(RAISE, 0, 1, 2, 3);
    now++;
    announce(RAISE.withoutRaise(), 3);
    book.onAbsent(peer(3));
    assertEquals(MISSING, book.objection(RAISE));
    book.setDue(Optional.of(RAISE));
    assertEquals(MISSING, book.objection(RAISE));
    announce(RAISE, 3);
    book.onAbsent(peer(3));
    assertEquals(Optional.empty(), book.objection(RAISE));
  }

  @Test
  void aReplayDoesNotUndoAnOldWithdrawal() {
    book.setDue(Optional.of(RAISE));
    announce(RAISE.withoutRaise(), 3);
    now += Duration.ofHours(1).toNanos();
    announce(RAISE, 0, 1, 2);
    assertTrue(book.add(peer(0), ready(3, RAISE)));
    assertEquals(MISSING, book.objection(RAISE));
  }

  /** A faulty member may announce the raise to each leader in turn, and withdraw it afterwards. */
  @Test
  void aLeaderWhoseRaiseFailedProposesTheMembersWithoutIt() {
    book.setDue(Optional.of(BOTH));
    announce(BOTH, 0, 2, 3, 4, 5);
    assertEquals(List.of(BOTH, BOTH.withoutRaise(), BOTH), proposedEnds(3));
  }

  @Test
  void aLeaderRepeatsARaiseThatChangesNothingElse() {
    namedCommittee = FIRST.committee();
    book.setDue(Optional.of(RAISE));
    announce(RAISE, 0, 1, 2, 3);
    assertEquals(List.of(RAISE, RAISE), proposedEnds(2));
  }

  private List<NextEpoch> proposedEnds(int count) {
    return IntStream.range(0, 100)
        .mapToObj(_ -> rules.endToPropose(Epoch.FIRST, STATE))
        .flatMap(Optional::stream)
        .limit(count)
        .toList();
  }

  @Test
  void aVoterAcceptsOnlyTheNamedLimitsOrTheCurrentOnes() {
    book.setDue(Optional.of(BOTH));
    announce(BOTH, 0, 2, 3, 4, 5);
    assertEquals(Optional.empty(), objectionToEnd(BOTH));
    assertEquals(Optional.empty(), objectionToEnd(BOTH.withoutRaise()));
    var invalid =
        Optional.of(
            new Objection(
                "V5: it ends the epoch with other limits than the application names", true));
    assertEquals(invalid, objectionToEnd(BOTH.raisingTo(HIGHER.withMaxBlockBytes(5 << 20))));
    namedLimits = FIRST.limits();
    assertEquals(invalid, objectionToEnd(BOTH));
  }

  private Optional<Objection> objectionToEnd(NextEpoch next) {
    return rules.objectionToEnd(
        Chains.child(FIRST, FIRST.root(), 1, GENESIS.header().ending(next)), STATE);
  }

  @Test
  void impossibleLimitsAreReportedOnceAndDoNotHoldUpTheMembers() {
    namedLimits = HIGHER.withMaxTransactions(1);
    assertEquals(Optional.of(BOTH.withoutRaise()), query.in(FIRST, STATE));
    namedCommittee = committee(1, 2);
    assertEquals(Optional.of(NextEpoch.of(4, namedCommittee)), query.in(FIRST, STATE));
    assertEquals(1, trouble.size());
    assertTrue(trouble.getFirst().contains("only rise"), trouble::toString);
  }

  /** A JVM may report as little as 94% of its option's value. */
  @Test
  void theDocumentedHeapsAreEnoughAndTheNextSmallerOnesAreNot() {
    Map.of(4, 512L, 8, 1024L, 16, 2048L)
        .forEach((blockMib, heapMib) -> {
          BlockLimits limits = FIRST.limits().withMaxBlockBytes(blockMib << 20);
          long reported = (heapMib << 20) * 94 / 100;
          assertEquals(Optional.empty(), HeapRequirement.objection(reported, limits));
          assertTrue(HeapRequirement.objection(reported / 2, limits).isPresent());
        });
    String advice = HeapRequirement.objection(500 << 20, HIGHER).orElseThrow();
    assertTrue(advice.endsWith("-Xmx1024m"), advice);
    assertTrue(
        HeapRequirement.objection(1 << 30, HIGHER.withMaxTransactions(1_000_000)).isPresent());
  }
}
