package io.hotshot4j.runtime.internal.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.NodeReadiness.Reason;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.Role;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.ReplicaStatus;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.crypto.Ed25519;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Member 0 of four, in virtual time. */
class ReadinessTrackerTest {
  private static final List<PublicKey> KEYS =
      IntStream.range(0, 5).mapToObj(i -> Ed25519.insecureKeyPair(i).publicKey()).toList();
  private static final Genesis GENESIS = Genesis.of(Committee.ofEqualStake(KEYS.subList(0, 4)));

  private final PeerProgressClaims positions =
      new PeerProgressClaims(GENESIS.committee(), KEYS.get(0));
  private Block decided = GENESIS.block();
  private long applied;
  private long certified;
  private long certifiedView;
  private int failedViews;
  private boolean hasBlock = true;
  private long millis;
  private final ReadinessTracker tracker =
      new ReadinessTracker(
          positions, () -> new BlockHeight(applied), Optional::empty, () -> millis * 1_000_000);

  private static QuorumCertificate certificate(long view) {
    QuorumCertificate first = GENESIS.quorumCertificate();
    return new QuorumCertificate(
        Hash.ZERO, new View(view), Epoch.FIRST, first.signers(), first.proof());
  }

  private void hearHeight(int peer, long height) {
    positions.onMessage(
        KEYS.get(peer).toPeerId(),
        new RangeResponse(new BlockHeight(height), List.of(), Optional.empty()));
  }

  private void hearCertificate(int peer, long view) {
    positions.onMessage(
        KEYS.get(peer).toPeerId(), new Certificates(certificate(view), Optional.empty()));
  }

  private void certify(long height) {
    certifiedView += height - certified;
    certified = height;
  }

  private void decide(long height) {
    certify(height + 1);
    while (decided.height().value() < height) {
      decided =
          Block.extending(decided.leaf(), decided.view().next(), Epoch.FIRST, GENESIS.header());
    }
  }

  private void expect(Reason reason) {
    View view = new View(certifiedView + 1);
    SafetyRecord record = SafetyRecord.initial(certificate(certifiedView));
    tracker.onReplica(
        new ReplicaStatus(
            view,
            0,
            record,
            decided,
            new BlockHeight(certified),
            failedViews,
            false,
            true,
            Optional.empty()),
        hasBlock);
    NodeStatus status =
        new NodeStatus(
            NodeState.RUNNING,
            Role.MEMBER,
            view,
            KEYS.get(0),
            record.highQc().view(),
            decided.view(),
            decided.height(),
            decided.commitment(),
            new BlockHeight(applied),
            3,
            0,
            0,
            failedViews,
            0,
            0,
            Optional.empty(),
            Optional.empty(),
            true,
            Optional.empty(),
            decided.height(),
            0,
            false);
    assertEquals(reason, tracker.readiness(status).reason(), "at " + millis + " ms");
  }

  private void becomeReady() {
    hearHeight(1, 0);
    hearHeight(2, 0);
    expect(Reason.READY);
  }

  @Test
  void oneMemberOrAnOutsiderCannotSayHowFarTheNetworkIs() {
    hearHeight(1, 0);
    hearHeight(4, 0);
    millis += 60_000;
    expect(Reason.PROGRESS_UNKNOWN);
    hearHeight(2, 0);
    expect(Reason.READY);
  }

  @Test
  void aMemberThatExaggeratesChangesNothing() {
    hearHeight(3, 1_000_000_000);
    becomeReady();
    millis += 3_600_000;
    expect(Reason.READY);
  }

  @Test
  void aReturningNodeIsReadyOnlyNearTheTop() {
    decide(16);
    applied = 16;
    hearHeight(1, 615);
    hearCertificate(2, 616);
    hearCertificate(3, 616);
    expect(Reason.PROGRESS_UNKNOWN);
    certifiedView = 616;
    hasBlock = false;
    expect(Reason.PROGRESS_UNKNOWN);
    certified = 616;
    hasBlock = true;
    expect(Reason.CATCHING_UP);
    decide(615);
    applied = 600;
    expect(Reason.CATCHING_UP);
    applied = 615;
    expect(Reason.READY);
  }

  @Test
  void aNodeIsUnreadyWhileNobodySuppliesTheCertifiedBlock() {
    becomeReady();
    millis += 3_600_000; // Idle time does not count.
    certifiedView = 5;
    hasBlock = false;
    expect(Reason.READY);
    millis += 59_999;
    expect(Reason.READY);
    millis++;
    expect(Reason.CATCHING_UP);
    hasBlock = true;
    expect(Reason.READY);
  }

  @Test
  void aSlowNodeThatNeverHasTheCertifiedBlockIsReadyWhileItDecides() {
    becomeReady();
    hasBlock = false;
    for (applied = 1; applied < 5; applied++) {
      decide(applied);
      expect(Reason.READY);
      millis += 50_000;
      expect(Reason.READY);
    }
  }

  @Test
  void aBacklogIsReportedEvenIfTheTopIsUnknown() {
    decide(64);
    expect(Reason.CATCHING_UP);
  }

  @Test
  void aSteadyDelayUnderLoadNeverChangesTheAnswer() {
    becomeReady();
    run(200, 20, Reason.READY);
  }

  @Test
  void aNodeThatFellBehindStaysUnreadyUntilItIsClose() {
    becomeReady();
    decide(400);
    expect(Reason.READY);
    millis += 3_001;
    expect(Reason.CATCHING_UP);
    run(200, 20, Reason.CATCHING_UP);
    applied = decided.height().value();
    expect(Reason.READY);
  }

  /** The network decides 100 blocks a second, and the application trails by so many. */
  private void run(int trailing, int seconds, Reason reason) {
    for (int step = 0; step < 10 * seconds; step++) {
      millis += 100;
      decide(decided.height().value() + 10);
      applied = Math.max(0, decided.height().value() - trailing);
      expect(reason);
    }
  }

  @Test
  void blocksThatFaultyLeadersKeepUndecidedAreNoLag() {
    becomeReady();
    for (int i = 0; i < 30; i++) {
      certify(certified + 1);
      certifiedView++;
      failedViews++;
      millis += 2_000;
      expect(Reason.READY);
    }
  }

  @Test
  void progressIsLearnedAgainOnlyAfterTheQuorumWasLost() {
    becomeReady();
    tracker.onAbsent(KEYS.get(1).toPeerId(), true);
    expect(Reason.READY);
    tracker.onAbsent(KEYS.get(3).toPeerId(), false);
    expect(Reason.PROGRESS_UNKNOWN);
    hearCertificate(1, 0);
    expect(Reason.READY);
  }
}
