package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.ForkEvidence;
import io.hotshot4j.api.ForkException;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitCertificate;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.EpochFixture.Node;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Equivocation and forks that involve commit votes. */
class CommitVoteEvidenceTest {
  private final EpochFixture epoch = EpochFixture.VERSION_2;
  private final Block first = epoch.ordinary(epoch.root(), 1);
  private final Block second = epoch.ordinary(first, 2);
  private final Block rival = epoch.ordinary(epoch.root(), 2);
  private final Node node = epoch.start('a');

  @Test
  void aSecondCommitVoteInAViewIsReportedOnceAndNotCounted() {
    node.follow(first, second);
    node.hearCertificate(second);
    node.hearCommitVotes(rival, 1, 1);
    node.hearCommitVotes(second, 1, 1, 2, 2, 3);

    assertEquals(
        List.of(
            new TraceEvent.Equivocation(
                1, epoch.commitVote(1, rival), epoch.commitVote(1, second))),
        node.traces(TraceEvent.Equivocation.class));
    assertEquals(List.of(first), node.decided());
  }

  @Test
  void membersThatCommittedAndTimedOutWithALowerQcAreAccused() {
    node.follow(first);
    node.hearCertificate(first);
    node.hearCommitVotes(first, 0, 1, 2);
    node.hear('b', new Certificates(epoch.qc(first), Optional.of(epoch.tc(2, epoch.qc(first)))));
    node.follow(rival);

    ForkEvidence evidence =
        assertThrows(ForkException.class, () -> node.hearCertificate(rival)).evidence();

    CommitCertificate commits = epoch.committed(first, 0, 1, 2).commitCertificate().orElseThrow();
    assertEquals(
        List.of(new ForkEvidence.BrokenCommit(commits, epoch.tc(1, epoch.qc(epoch.root())))),
        evidence.accusations());
    assertEquals(SignerSet.of(1, 2), evidence.culprits());
  }

  @Test
  void aCommittedBlockThatWaitsForItsPayloadIsNotReplaced() {
    Payload payload = Payload.of(List.of(Transaction.ofUtf8("late")));
    Block waiting = epoch.child(epoch.root(), 1, Fixture.header(payload, Hash.ZERO, 0));
    node.follow(waiting);
    node.hearCertificate(waiting);
    node.hearCommitVotes(waiting, 0, 1, 2);
    node.follow(rival);
    node.hearCertificate(rival);

    ForkException fork =
        assertThrows(ForkException.class, () -> node.hearCommitVotes(rival, 1, 2, 3));

    assertEquals(SignerSet.of(1, 2), fork.evidence().culprits());
    assertTrue(fork.toString().matches(".*likely cause is a recovery from backups.*Byzantine.*"));
    assertEquals(List.of(), node.decided());
  }

  /** An honest member may vote for one leaf and then learn the QC of the other. */
  @Test
  void aCommitCertificateAndAQcForDifferentLeavesOfAViewAreAForkWithoutCulprits() {
    Message qc = new Certificates(epoch.qc(second), Optional.empty());
    Message range = epoch.range(epoch.committed(rival, 1, 2, 3), rival);
    Message vote = epoch.commitVote(3, rival);
    for (List<Message> order :
        List.of(List.of(qc, range), List.of(range, qc), List.of(qc, vote), List.of(vote, qc))) {
      Node witness = epoch.start('a');
      witness.hearCommitVotes(rival, 1, 2);
      witness.hear('b', order.get(0));
      ForkException fork = assertThrows(ForkException.class, () -> witness.hear('b', order.get(1)));
      assertEquals(List.of(), fork.evidence().accusations());
    }
  }
}
