package io.hotshot4j.runtime.internal.epoch;

import static io.hotshot4j.runtime.internal.epoch.Chains.FIRST;
import static io.hotshot4j.runtime.internal.epoch.Chains.GENESIS;
import static io.hotshot4j.runtime.internal.epoch.Chains.committee;
import static io.hotshot4j.runtime.internal.epoch.Chains.key;
import static io.hotshot4j.runtime.internal.epoch.Chains.peer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.runtime.internal.epoch.EpochChangeReadiness.Violation;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Announcement;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Ready;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Rule V7, and the part of V5 that asks the application. */
class ReadinessRuleTest {
  private static final Committee NAMED = committee(2, 3, 4, 5);
  private static final NextEpoch NEXT = NextEpoch.of(1, NAMED);
  private static final Duration TIMEOUT = Duration.ofSeconds(100);
  private static final StateRef STATE = StateRef.of(Hash.ZERO);

  private long now;
  private Map<Committee, Map<PublicKey, String>> discounted = Map.of();
  private final EpochChangeReadiness book =
      new EpochChangeReadiness(
          FIRST,
          Chains.CRYPTO.verifier(),
          TIMEOUT,
          () -> now,
          it -> discounted.getOrDefault(it, Map.of()));
  private final List<EpochChangeMessage> broadcast = new ArrayList<>();
  private final EpochEndVotingPolicy rules =
      new EpochEndVotingPolicy(
          new Epochs(GENESIS, Chains.CRYPTO.quorums()),
          new NextEpochQuery(new Naming(), Chains.CRYPTO.verifier(), _ -> {}),
          () -> book,
          broadcast::add);

  private static final class Naming implements Application {
    @Override
    public Optional<Committee> committee(StateRef after) {
      return after.equals(STATE) ? Optional.of(NAMED) : Optional.empty();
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

  ReadinessRuleTest() {
    book.setDue(Optional.of(NEXT));
  }

  private Ready ready(int member, NextEpoch next) {
    return ready(book, member, next);
  }

  private static Ready ready(EpochChangeReadiness book, int member, NextEpoch next) {
    Hash hash = next.committeeHash();
    Signature signature = Chains.sign(key(member), book.statement(hash, next.protocolVersion()));
    return new Ready(
        new Epoch(2),
        List.of(new Announcement(key(member), hash, next.protocolVersion(), signature)));
  }

  private void announce(NextEpoch next, int... members) {
    Arrays.stream(members)
        .forEach(member -> assertTrue(book.add(peer(member), ready(member, next))));
  }

  @Test
  void aMemberDoesNotWaitForAQuorumThatNeedsItsOwnAnnouncement() {
    discounted = Map.of(FIRST.committee(), Map.of(key(2), "old"), NAMED, Map.of(key(5), "new"));
    announce(NEXT, 0, 3, 4);
    assertTrue(book.objectionToAnnouncing(key(2), NAMED).isPresent());
    announce(NEXT, 1);
    assertEquals(Optional.empty(), book.objectionToAnnouncing(key(2), NAMED));
    assertTrue(book.objectionToAnnouncing(key(5), NAMED).isPresent());
    announce(NEXT, 2);
    assertEquals(Optional.empty(), book.heldBack(NEXT));
  }

  @Test
  void itNeedsAQuorumOfTheCurrentMembersAndAllOfTheNext() {
    announce(NEXT, 2, 3, 4, 5);
    assertEquals(Optional.of(Violation.NO_CURRENT_QUORUM), book.objection(NEXT));
    announce(NextEpoch.of(1, committee(2, 3, 4)), 0);
    assertEquals(Optional.of(Violation.NO_CURRENT_QUORUM), book.objection(NEXT));
    announce(NEXT, 0);
    assertEquals(Optional.empty(), book.objection(NEXT));
  }

  @Test
  void afterTheTimeoutAQuorumOfTheNextIsEnough() {
    announce(NEXT, 0, 2, 3);
    now = TIMEOUT.toNanos();
    assertEquals(Optional.of(Violation.NO_NEXT_QUORUM), book.objection(NEXT));
    announce(NEXT, 4);
    assertEquals(Optional.empty(), book.objection(NEXT));
    now--;
    assertEquals(Optional.of(Violation.MEMBERS_MISSING), book.objection(NEXT));
  }

  @Test
  void aLeaderWaitsUntilAQuorumIsDoneWaiting() {
    announce(NEXT, 0, 2, 3, 4);
    assertFalse(book.isDoneWaiting(NEXT));
    now = TIMEOUT.toNanos();
    assertTrue(book.isDoneWaiting(NEXT));
    book.addOwn(ready(0, NEXT), true);
    relay(2, 3);
    relay(4, 3); // Not a current member.
    assertEquals(Optional.empty(), book.proposal(NAMED, FIRST.limits()));
    relay(3, 2);
    assertEquals(Optional.of(NEXT), book.proposal(NAMED, FIRST.limits()));
    announce(NEXT, 3); // It has restarted.
    assertEquals(Optional.empty(), book.proposal(NAMED, FIRST.limits()));
    assertEquals(Optional.empty(), book.objection(NEXT), "a vote does not depend on it");
  }

  @Test
  void aMemberThatMissesNobodyIsAlsoDoneWaitingAfterTheTimeout() {
    announce(NEXT, 0, 2, 3, 4, 5);
    assertFalse(book.isDoneWaiting(NEXT));
    now = TIMEOUT.toNanos();
    assertTrue(book.isDoneWaiting(NEXT));
  }

  private void relay(int member, int other) {
    var both = new ArrayList<>(ready(member, NEXT).announcements());
    both.addAll(ready(other, NEXT).announcements());
    assertTrue(book.add(peer(member), new Ready(new Epoch(2), both)));
  }

  /** Without a DA quorum, no block with a transaction could be certified after the boundary. */
  @Test
  void afterTheTimeoutTheNextMembersStillNeedADaQuorum() {
    Membership dispersed = Membership.of(GENESIS.withAvailability(Availability.committee(2)));
    EpochChangeReadiness own =
        new EpochChangeReadiness(
            dispersed, Chains.CRYPTO.verifier(), Duration.ZERO, () -> now, _ -> Map.of());
    NextEpoch missingKeeper = NextEpoch.of(1, committee(5, 0, 1, 2));
    NextEpoch missingOther = NextEpoch.of(1, committee(0, 1, 2, 5));
    for (int member = 0; member < 4; member++) {
      assertTrue(own.add(peer(member), ready(own, member, missingKeeper)));
      assertTrue(own.add(peer(member), ready(own, member, missingOther)));
    }
    own.setDue(Optional.of(missingKeeper));
    assertEquals(Optional.empty(), own.proposal(missingKeeper.committee(), FIRST.limits()));
    assertEquals(Optional.of(Violation.NO_DA_QUORUM), own.objection(missingKeeper));
    own.setDue(Optional.of(missingOther));
    for (int member = 0; member < 3; member++) {
      own.addOwn(ready(own, member, missingOther), true);
    }
    assertEquals(Optional.of(missingOther), own.proposal(missingOther.committee(), FIRST.limits()));
  }

  @Test
  void anAnnouncementCountsForLaterCommitteesThatAreNoLarger() {
    announce(NEXT, 0, 2, 3, 4, 5);
    Committee reordered = committee(5, 4, 3, 2);
    assertEquals(Optional.of(NextEpoch.of(1, reordered)), book.proposal(reordered, FIRST.limits()));
    assertEquals(Optional.empty(), book.objection(NextEpoch.of(1, committee(2, 3, 4))));
    assertEquals(Set.of(), book.ready(NextEpoch.of(1, committee(0, 2, 3, 4, 5)), false));
  }

  @Test
  void anAnnouncementForAnotherCommitteeMustBeFreshAndDirect() {
    NextEpoch reordered = NextEpoch.of(1, committee(5, 4, 3, 2));
    announce(NEXT, 2, 3);
    book.add(peer(0), ready(4, NEXT));
    book.onAbsent(peer(3));
    book.setDue(Optional.of(NEXT));
    assertEquals(Set.of(key(2)), book.ready(reordered, false));
    now = Duration.ofSeconds(150).toNanos();
    assertEquals(Set.of(), book.ready(reordered, false));
  }

  @Test
  void eachNamedMemberHasItsOwnTimeoutUpToTwiceItsLength() {
    NextEpoch withSix = NextEpoch.of(1, committee(2, 3, 4, 6));
    NextEpoch withSeven = NextEpoch.of(1, committee(2, 3, 4, 7));
    announce(NEXT, 0, 2, 3, 4);
    now = TIMEOUT.toNanos() - 1;
    book.setDue(Optional.of(withSix));
    announce(withSix, 0, 2, 3, 4);
    now = 2 * TIMEOUT.toNanos() - 2;
    assertEquals(Optional.of(Violation.MEMBERS_MISSING), book.objection(withSix));
    book.setDue(Optional.of(withSeven));
    now += 2;
    assertEquals(Optional.empty(), book.objection(withSeven));
  }

  @Test
  void aCommitteeThatCouldNotTakeOverDoesNotUseUpTheTimeout() {
    NextEpoch corrected = NextEpoch.of(1, committee(2, 3, 4, 6));
    now = 10 * TIMEOUT.toNanos();
    book.setDue(Optional.of(corrected));
    announce(corrected, 0, 2, 3, 4);
    assertEquals(Optional.of(Violation.MEMBERS_MISSING), book.objection(corrected));
  }

  @Test
  void aBrieflyLargerCommitteeDoesNotRestartTheSecondLimit() {
    NextEpoch withSix = NextEpoch.of(1, committee(0, 2, 3, 4, 6));
    book.setDue(Optional.of(withSix));
    now = 2 * TIMEOUT.toNanos() - 1;
    announce(withSix, 0, 1, 2, 3, 4);
    book.setDue(Optional.of(NextEpoch.of(1, committee(0, 1, 2, 3, 4, 6, 7))));
    NextEpoch withSeven = NextEpoch.of(1, committee(0, 2, 3, 4, 7));
    book.setDue(Optional.of(withSeven));
    now++;
    assertEquals(Optional.empty(), book.objection(withSeven));
  }

  /** Each operator has tried version 2 once and gone back, and a faulty leader has listened. */
  @Test
  void aVoterRefusesAVersionThatItNoLongerAllows() {
    NextEpoch raised = NextEpoch.of(2, GENESIS.committee());
    book.setDue(Optional.empty());
    IntStream.range(0, 4).forEach(member -> book.add(peer(3), ready(member, raised)));
    assertEquals(Optional.of(Violation.VERSION_NOT_ALLOWED), book.objection(raised));
    book.setDue(Optional.of(NEXT));
    assertEquals(Optional.of(Violation.VERSION_NOT_ALLOWED), book.objection(raised));
    book.setDue(Optional.of(raised));
    assertEquals(Optional.empty(), book.objection(raised));
  }

  @Test
  void aReplayDoesNotDisplaceWhatAMemberSaysNow() {
    announce(NEXT, 0, 2, 3, 4, 5);
    book.add(peer(1), ready(0, NextEpoch.of(2, NAMED)));
    assertEquals(Optional.of(NEXT), book.proposal(NAMED, FIRST.limits()));
  }

  @Test
  void b44_aVersionCountsForLowerOnesAndCannotBeForged() {
    book.setDue(Optional.of(NextEpoch.of(3, NAMED)));
    announce(NextEpoch.of(3, NAMED), 0, 2, 3, 4);
    announce(NextEpoch.of(2, NAMED), 5);
    Announcement own = ready(5, NEXT).announcements().getFirst();
    var raised = new Announcement(own.signer(), own.committee(), 3, own.signature());
    assertFalse(book.add(peer(0), new Ready(new Epoch(2), List.of(raised))));
    assertTrue(book.add(peer(0), ready(5, NEXT))); // A replay does not lower it either.
    assertEquals(Optional.of(NextEpoch.of(2, NAMED)), book.proposal(NAMED, FIRST.limits()));
  }

  @Test
  void theTimeoutForAVersionRunsOnlyWhereItIsAllowed() {
    announce(NextEpoch.of(2, NAMED), 0, 2, 3, 4);
    now = TIMEOUT.toNanos();
    assertEquals(
        Optional.of(Violation.VERSION_NOT_ALLOWED), book.objection(NextEpoch.of(2, NAMED)));
  }

  @Test
  void aLeaderDoesNotCountOnMembersThatHaveGone() {
    announce(NEXT, 0, 2, 3, 4, 5);
    book.onAbsent(peer(5));
    book.add(peer(0), ready(5, NEXT));
    assertEquals(Optional.empty(), book.proposal(NAMED, FIRST.limits()));
    assertEquals(Optional.empty(), book.objection(NEXT));

    announce(NEXT, 5);
    assertEquals(Optional.of(NEXT), book.proposal(NAMED, FIRST.limits()));
    now = Duration.ofSeconds(150).toNanos();
    assertEquals(Optional.empty(), book.proposal(NAMED, FIRST.limits()));
  }

  @Test
  void nonMembersAreNotRecordedAndOtherCommitteesDoNotDisplaceTheDueOne() {
    announce(NEXT, 0, 7);
    IntStream.range(0, 8).forEach(other -> announce(NextEpoch.of(1, committee(other)), 0));
    assertEquals(Set.of(key(0)), book.announcements(NEXT, false).keySet());
    assertEquals(Set.of(), book.announcements(NextEpoch.of(1, committee(0)), false).keySet());
  }

  @Test
  void aVoterAcceptsOnlyTheCommitteeThatTheParentsStateNames() {
    announce(NEXT, 0, 2, 3, 4, 5);
    Block ending = Chains.child(FIRST, FIRST.root(), 1, GENESIS.header().ending(NEXT));
    assertEquals(Optional.empty(), rules.objectionToEnd(ending, STATE));
    assertTrue(
        rules
            .objectionToEnd(ending, StateRef.of(GENESIS.hash()))
            .filter(it -> it.isInvalid() && it.reason().startsWith("V5"))
            .isPresent());
  }

  /** Announcements count for any committee that is no larger, so V7 alone would accept it. */
  @Test
  void aVoterRefusesAnUnknownSchemeUnderAVersionThatItAllows() throws DecodeException {
    NextEpoch upgrade = NextEpoch.of(2, NAMED);
    book.setDue(Optional.of(upgrade));
    announce(upgrade, 0, 2, 3, 4, 5);
    byte[] encoded = upgrade.write(new CanonicalWriter(256)).toBytes().toByteArray();
    encoded[Integer.BYTES] = 7;
    NextEpoch unknown = NextEpoch.read(new CanonicalReader(Bytes.wrap(encoded)));
    Block ending = Chains.child(FIRST, FIRST.root(), 1, GENESIS.header().ending(unknown));
    assertEquals(
        "V5: it ends the epoch with an unknown certificate scheme",
        rules.objectionToEnd(ending, STATE).orElseThrow().reason());
  }

  @Test
  void aLeaderRepeatsWhatItHeardAndBacksOffIfTheEpochDoesNotEnd() {
    assertEquals(Optional.empty(), rules.endToPropose(Epoch.FIRST, STATE));
    announce(NEXT, 0, 2, 3, 4, 5);
    List<Integer> ending =
        IntStream.range(0, 16)
            .filter(_ -> rules.endToPropose(Epoch.FIRST, STATE).isPresent())
            .boxed()
            .toList();
    assertEquals(List.of(0, 2, 6, 14), ending);
    assertEquals(5, ((Ready) broadcast.getFirst()).announcements().size());
  }
}
