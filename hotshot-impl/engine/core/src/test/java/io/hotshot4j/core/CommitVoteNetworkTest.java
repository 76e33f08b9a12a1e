package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.Vote;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Four members and an observer with commit votes. Every message takes a millisecond. */
class CommitVoteNetworkTest {
  @Test
  void aBlockIsFinalAfterThreeMessageDelaysInsteadOfFour() {
    assertEquals(4, millisToDecide(started(Availability.ALL, 1)));
    assertEquals(3, millisToDecide(started(Availability.ALL, 2)));
  }

  @Test
  void lostCommitVotesLeaveTheLatencyOfVersion1() {
    Cluster cluster = started(Availability.ALL, 2);
    cluster.messageLost = (_, message) -> message instanceof CommitVote;
    assertEquals(4, millisToDecide(cluster));
  }

  @Test
  void aTransactionNeedsOneBlockWhileCommitVotesArePrompt() {
    Cluster cluster = started(Availability.ALL, 2);
    millisToDecide(cluster);
    cluster.run(1_000);
    long height = cluster.node(0).height();

    for (int i = 0; i < 8; i++) {
      assertEquals(3, millisToDecide(cluster));
      cluster.run(1_000);
    }

    assertEquals(height + 8, cluster.node(0).height());
  }

  @Test
  void onlyOneTransactionWaitsForCommitVotesThatStayAway() {
    Cluster cluster = started(Availability.ALL, 2);
    millisToDecide(cluster);
    cluster.run(1_000);
    cluster.messageLost = (_, message) -> message instanceof CommitVote;

    assertEquals(104, millisToDecide(cluster));
    cluster.run(1_000);
    assertEquals(4, millisToDecide(cluster));
  }

  @Test
  void dispersedPayloadsAreDecidedOneDelaySoonerToo() {
    Availability dispersed = Availability.committee(3);
    assertEquals(millisToDecide(started(dispersed, 1)) - 1, millisToDecide(started(dispersed, 2)));
  }

  /** The next leader, member 2, gets its QC after the commit votes and sees nothing undecided. */
  @Test
  void aMemberThatMissedTheCommitVotesWakesTheIdleLeader() {
    Cluster cluster = started(Availability.ALL, 2);
    cluster.messageLost =
        (to, message) ->
            to == 0 && message instanceof CommitVote || to == 2 && message instanceof Vote;
    cluster.node(0).submit("one");
    cluster.run(5);
    cluster.messageLost = (_, _) -> false;
    cluster.node(1).input(new Input.PeerChanged(cluster.node(2).peer(), true));
    cluster.run(5);
    assertEquals(1, cluster.node(2).height());
    assertEquals(0, cluster.node(0).height());

    cluster.runUntil("member 0 decides", () -> cluster.node(0).height() > 0, 300);
    assertEquals(View.GENESIS, cluster.node(0).replica.status().record().lastTimeoutView());
  }

  @Test
  void aMemberThatCaughtUpWithoutAQcGetsOneWhenItIsNeeded() {
    Cluster cluster = started(Availability.ALL, 2);
    Cluster.Node late = cluster.node(0);
    late.kill();
    millisToDecide(cluster);
    cluster.run(20);
    cluster.messageLost = (to, message) -> to == 0 && !(message instanceof RangeResponse);
    late.restart();
    cluster.runUntil("it catches up", () -> late.height() == cluster.node(1).height(), 2_000);
    assertEquals(View.GENESIS, late.replica.status().record().highQc().view());

    cluster.messageLost = (_, _) -> false;
    cluster.node(3).kill();
    millisToDecide(cluster);
    new Spoken(cluster).assertSameChain();
  }

  @Test
  void theNetworkRestartsWithNoUndecidedBlock() {
    Cluster cluster = started(Availability.ALL, 2);
    millisToDecide(cluster);
    cluster.run(20);
    ReplicaStatus status = cluster.node(0).replica.status();
    assertEquals(status.decided().commitment(), status.record().highQc().leaf());

    cluster.nodes.forEach(Cluster.Node::kill);
    cluster.nodes.forEach(Cluster.Node::restart);
    cluster.run(20);

    assertEquals(3, millisToDecide(cluster));
    new Spoken(cluster).assertConsistent();
    new Spoken(cluster).assertSameChain();
  }

  private static Cluster started(Availability availability, int version) {
    Timing patient =
        Timing.defaults()
            .withViewTimeout(Duration.ofSeconds(60))
            .withProposeTimes(Duration.ZERO, Duration.ofSeconds(30));
    Cluster cluster = new Cluster(new long[] {1, 1, 1, 1}, 1, patient, availability, version);
    cluster.start();
    cluster.run(10);
    return cluster;
  }

  /** Submits a transaction, and runs until every live node has decided it. */
  private static long millisToDecide(Cluster cluster) {
    long start = cluster.now();
    long before = transactions(cluster.node(1));
    cluster.node(1).submit("at " + start);
    cluster.runUntil(
        "a decision",
        () -> cluster.nodes.stream().allMatch(node -> !node.alive || transactions(node) > before),
        20_000);
    return (cluster.now() - start) / Cluster.MILLI;
  }

  private static long transactions(Cluster.Node node) {
    return node.decided.stream().mapToLong(each -> each.block().header().transactionCount()).sum();
  }
}
