package io.hotshot4j.runtime.internal.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Limits;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.runtime.internal.wire.Samples;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MessageTriageTest {
  private static final ReplicaConsensusPosition HORIZON =
      new ReplicaConsensusPosition(new View(100), new View(98), new View(97), new BlockHeight(50));

  private static MessageTriage vote(long view) {
    return MessageTriage.of(
        new Vote(new View(view), Epoch.FIRST, Samples.hash(1), 0, Samples.SIGNATURE),
        HORIZON,
        committee(4));
  }

  private static MessageTriage timeout(long view, long highQc, Optional<TimeoutCertificate> tc) {
    return timeout(view, highQc, tc, 0, 4);
  }

  private static MessageTriage timeout(
      long view, long highQc, Optional<TimeoutCertificate> tc, int signer, int members) {
    return MessageTriage.of(
        new Timeout(
            new View(view),
            Epoch.FIRST,
            signer,
            qc(highQc),
            tc,
            Optional.empty(),
            Samples.SIGNATURE),
        HORIZON,
        committee(members));
  }

  private static Committee committee(int members) {
    return Committee.ofEqualStake(
        Ed25519.publicKeys(
            IntStream.range(0, members).mapToObj(Ed25519::insecureKeyPair).toList()));
  }

  @Test
  void farTimeoutsAreVerifiedOnlyFromAMemberThatIsInEveryQuorum() {
    assertEquals(MessageTriage.VERIFY, timeout(1000, 98, Optional.empty(), 2, 3));
    assertEquals(MessageTriage.STALE, timeout(99, 98, Optional.empty(), 2, 3));
    assertEquals(MessageTriage.TOO_FAR, timeout(1000, 98, Optional.empty(), 3, 3), "no member");
    assertEquals(MessageTriage.TOO_FAR, timeout(1000, 98, Optional.empty(), 2, 4));
  }

  @Test
  void aLargeCommitteeVerifiesOldTimeoutsUnlessTheirCertificateIsFarOlder() {
    assertEquals(MessageTriage.STALE, timeout(99, 98, Optional.empty(), 2, 16));
    assertEquals(MessageTriage.VERIFY, timeout(99, 98, Optional.empty(), 2, 17));
    var far =
        new ReplicaConsensusPosition(
            new View(900), new View(898), new View(897), new BlockHeight(50));
    var old =
        new Timeout(
            new View(99),
            Epoch.FIRST,
            2,
            qc(98),
            Optional.empty(),
            Optional.empty(),
            Samples.SIGNATURE);
    assertEquals(MessageTriage.STALE, MessageTriage.of(old, far, committee(17)));
  }

  private static QuorumCertificate qc(long view) {
    return new QuorumCertificate(
        Samples.hash(1), new View(view), Epoch.FIRST, SignerSet.of(0), Bytes.EMPTY);
  }

  @Test
  void votesForCertifiedViewsAreNotVerified() {
    assertEquals(MessageTriage.STALE, vote(98));
    assertEquals(MessageTriage.VERIFY, vote(99));
  }

  @Test
  void payloadsAreTakenUntilTheirViewIsDecidedAndNotFarAhead() {
    assertFalse(HORIZON.wantsPayloadOf(new View(97)), "decided");
    assertTrue(HORIZON.wantsPayloadOf(new View(98)), "certified, but the votes overtook it");
    assertTrue(HORIZON.wantsPayloadOf(new View(100 + Limits.PAYLOAD_WINDOW)));
    assertFalse(HORIZON.wantsPayloadOf(new View(101 + Limits.PAYLOAD_WINDOW)));
    ReplicaConsensusPosition stuck =
        new ReplicaConsensusPosition(new View(100), new View(98), new View(1), new BlockHeight(1));
    assertFalse(stuck.wantsPayloadOf(new View(99 - Limits.PAYLOAD_MEMORY)), "long passed");
  }

  @Test
  void votesBeyondTheWindowAreNotKept() {
    assertEquals(MessageTriage.VERIFY, vote(100 + Limits.VIEW_WINDOW));
    assertEquals(MessageTriage.TOO_FAR, vote(101 + Limits.VIEW_WINDOW));
  }

  @Test
  void certificatesCountWhateverTheirView() {
    assertEquals(MessageTriage.STALE, timeout(99, 98, Optional.empty()));
    assertEquals(MessageTriage.VERIFY, timeout(100, 98, Optional.empty()));
    assertEquals(MessageTriage.TOO_FAR, timeout(1000, 98, Optional.empty()));
    assertEquals(MessageTriage.VERIFY, timeout(1000, 99, Optional.empty()), "a higher certificate");
    TimeoutCertificate tc = new TimeoutCertificate(new View(999), Epoch.FIRST, List.of(), qc(98));
    assertEquals(MessageTriage.VERIFY, timeout(1000, 98, Optional.of(tc)), "a timeout certificate");
  }

  @Test
  void commitVotesCountUntilTheirViewIsDecidedOrForgotten() {
    assertEquals(MessageTriage.SURPLUS, commitVote(97, HORIZON));
    assertEquals(MessageTriage.VERIFY, commitVote(98, HORIZON));
    assertEquals(MessageTriage.VERIFY, commitVote(100 + Limits.VIEW_WINDOW, HORIZON));
    assertEquals(MessageTriage.TOO_FAR, commitVote(101 + Limits.VIEW_WINDOW, HORIZON));
    var stuck =
        new ReplicaConsensusPosition(new View(100), new View(98), new View(1), new BlockHeight(1));
    assertEquals(MessageTriage.SURPLUS, commitVote(100 - Limits.VIEW_MEMORY, stuck));
    assertEquals(MessageTriage.VERIFY, commitVote(101 - Limits.VIEW_MEMORY, stuck));
  }

  private static MessageTriage commitVote(long view, ReplicaConsensusPosition progress) {
    var vote = new CommitVote(new View(view), Epoch.FIRST, Samples.hash(1), 0, Samples.SIGNATURE);
    return MessageTriage.of(vote, progress, committee(4));
  }
}
