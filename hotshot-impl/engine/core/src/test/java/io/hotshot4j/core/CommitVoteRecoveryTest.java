package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.EpochFixture.Node;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.ReportRequest;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned.UnsignedReport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Restarts, catch-up and lost records in protocol version 2. The node is member a, in seat 0. */
class CommitVoteRecoveryTest {
  private final EpochFixture epoch = EpochFixture.VERSION_2;
  private final Block first = epoch.ordinary(epoch.root(), 1);
  private final Block second = epoch.ordinary(first, 2);
  private final CommitProof proof = epoch.committed(second, 1, 2, 3);
  private final SafetyRecord initial = SafetyRecord.initial(epoch.qc(epoch.root()));

  @Test
  void aRestartedMemberRepeatsItsCommitVoteButNotBeforeItHasStarted() {
    Recovered stored = withFirst(initial.learning(epoch.qc(first)));
    Replica replica = epoch.replica(epoch.config('a', true).withCommitVotes(), stored);
    assertFalse(
        replica.step(0, new Input.MembersNamed(Set.of())).stream()
            .anyMatch(Effect.Attest.class::isInstance));
    Node node = epoch.new Node(replica);
    assertEquals(List.of(1L), node.committedViews());
  }

  @Test
  void aStoredTimeoutOrFloorForbidsACommitVoteUpToItsView() {
    for (SafetyRecord record :
        List.of(initial.withTimeout(first.view()), initial.withFloor(first.view()))) {
      Node node = epoch.start(withFirst(record));
      node.follow(first, second);
      node.hearCertificate(second);
      assertEquals(List.of(2L), node.committedViews());
    }
  }

  @Test
  void aCommitCertificateFromARangeASnapshotOrTheLogIsNoQc() {
    Node ranged = epoch.start('a');
    ranged.hear('b', epoch.range(proof, first, second));
    Node restored = epoch.start('a');
    restored.step(new Input.SnapshotRestored(second, proof));
    Node restarted =
        epoch.start(
            new Recovered(initial, second, Optional.of(proof), List.of(), Optional.empty()));

    for (Node node : List.of(ranged, restored, restarted)) {
      node.follow(first);
      assertEquals(second, node.replica.status().decided());
      assertEquals(initial, node.replica.status().record());

      node.hear('b', epoch.proposal(epoch.ordinary(second, 3), second));
      assertEquals(epoch.qc(second), node.replica.status().record().highQc());
      assertEquals(new View(3), node.replica.status().record().lastVotedView());
    }
    assertEquals(List.of(first.leaf(), second.leaf()), ranged.proofs().getFirst().path());
    assertEquals(proof.commitCertificate(), ranged.proofs().getFirst().commitCertificate());
  }

  @Test
  void aMemberWithADecidedBlockNeverReportsThatTheNetworkIsNew() {
    for (Node node : List.of(epoch.startWithoutRecord('a'), epoch.start('a'))) {
      node.hear('b', epoch.range(proof, first, second));
      node.hear('c', new ReportRequest(node.nonce));
      assertEquals(List.of(), node.signed(UnsignedReport.class));
    }
  }

  @Test
  void aMemberWithADecidedBlockDoesNotBootstrapTheNetworkAgain() {
    assertTrue(bootstraps(epoch.startWithoutRecord('a')));
    Node node = epoch.startWithoutRecord('a');
    node.hear('b', epoch.range(proof, first, second));
    assertFalse(bootstraps(node));
  }

  private boolean bootstraps(Node node) {
    for (char name : List.of('b', 'c', 'd')) {
      UnsignedReport blank = UnsignedReport.blank(initial, node.nonce, 0, name - 'a');
      node.hear(
          name,
          blank.signed(
              ToyCrypto.sign(EpochFixture.key(name), blank.statement(epoch.membership.domain()))));
    }
    return !node.all(Effect.Return.class).isEmpty();
  }

  @Test
  void itsOwnUnknownCommitVoteShowsARollbackEvenAfterAPeerHasSentTheQc() {
    for (Message own : ownCommitVotes()) {
      Node node = epoch.start('a');
      node.hearCertificate(second);
      node.hear('b', own);
      assertEquals(
          List.of(new TraceEvent.Forgotten("commit vote", second.view(), View.GENESIS)),
          node.traces(TraceEvent.Forgotten.class));
    }
  }

  @Test
  void aCommitVoteThatItMayHaveCastShowsNoRollback() {
    Node voter = epoch.start('a');
    voter.follow(first, second);
    voter.hearCertificate(second);
    Node restarted = epoch.start(withFirst(initial.learning(epoch.qc(second))));
    Node rejoined = epoch.start(withFirst(initial.withFloor(second.view())));
    for (Node node : List.of(voter, restarted, rejoined, epoch.startWithoutRecord('a'))) {
      ownCommitVotes().forEach(own -> node.hear('b', own));
      assertEquals(List.of(), node.traces(TraceEvent.Forgotten.class));
    }
  }

  private List<Message> ownCommitVotes() {
    return List.of(
        epoch.commitVote(0, second), epoch.range(epoch.committed(second, 0, 1, 2), first, second));
  }

  private Recovered withFirst(SafetyRecord record) {
    return new Recovered(
        record,
        epoch.root(),
        Optional.empty(),
        List.of(new Recovered.Undecided(first, initial.highQc(), true)),
        Optional.empty());
  }
}
