package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.Vote;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Just under a third of the members try to keep honest leaders' blocks out. They vote only for
 * their own blocks and answer no requests, so an honest block needs the vote of every honest
 * member.
 */
@SuppressWarnings("NullAway.Init") // Each test begins by setting the fields.
class CensorshipTest {
  private Cluster cluster;
  private Timing timing = Timing.defaults();
  private int members;
  private IntPredicate faulty;
  private BiPredicate<Integer, Message> withheld = (_, _) -> false;
  private int sender;

  /** The faulty members lead views 1, 1 + {@code apart} and so on. */
  private void committee(int size, int apart) {
    members = size;
    int count = (size - 1) / 3;
    faulty = seat -> seat >= 1 && (seat - 1) % apart == 0 && (seat - 1) / apart < count;
    cluster = new Cluster(size, 0, timing);
    cluster.lost =
        (from, _) -> {
          sender = from;
          return false;
        };
    Set<List<Object>> abstained = new HashSet<>(); // They accept it once it is certified.
    cluster.accepted =
        (node, block) ->
            !faulty.test(node)
                || isFaulty(block.view())
                || !abstained.add(List.of(node, block.view()));
    Set<View> proposed = new HashSet<>();
    cluster.messageLost =
        (to, message) -> {
          if (message instanceof Proposal proposal && proposed.add(proposal.view())) {
            cluster.agenda.after(0, () -> cluster.node(0).submit("after " + proposal.view()));
          }
          boolean request = message instanceof BlockRequest || message instanceof RangeRequest;
          return faulty.test(to) && request || faulty.test(sender) && withheld.test(to, message);
        };
  }

  private boolean isFaulty(View view) {
    return faulty.test((int) (view.value() % members));
  }

  /** Runs so many rounds, and returns the views of honest leaders that the chain skips. */
  private List<Long> lostViews(int rounds, long millis) {
    cluster.start();
    cluster.node(0).submit("first");
    Cluster.Node node = cluster.node(0);
    cluster.runUntil(
        rounds + " rounds",
        () -> node.replica.status().decided().view().value() > (long) rounds * members,
        millis);
    return Outcomes.lostViews(node, members, faulty.negate());
  }

  /** The victim is a voter, or the leader that follows the faulty ones. */
  @ParameterizedTest
  @Tag("slow")
  @CsvSource({"4, 1, 3", "4, 1, 2", "17, 1, 13", "17, 1, 6", "19, 3, 2", "31, 1, 11"})
  void withheldPayloadsCostNoHonestView(int size, int apart, int victim) {
    committee(size, apart);
    cluster.payloadLost = (from, to) -> faulty.test(from) && to == victim;
    assertEquals(List.of(), lostViews(2, 5_000));
  }

  @ParameterizedTest
  @CsvSource({"7, 5", "7, 3", "19, 15", "31, 25"})
  @Tag("slow")
  void withheldBlocksCostNoHonestView(int size, int victim) {
    committee(size, 1);
    cluster.payloadLost = (from, to) -> faulty.test(from) && to == victim;
    withheld = (to, _) -> to == victim;
    assertEquals(List.of(), lostViews(2, 5_000));
  }

  /** One member leaves the view, so the others cannot form the certificate from their votes. */
  @Test
  void aCollectorThatShowsTheCertificateToOneMemberCostsNoHonestView() {
    committee(19, 3);
    withheld =
        (to, message) ->
            to != 0 && (message instanceof Proposal || message instanceof Certificates);
    assertEquals(List.of(), lostViews(1, 10_000));
    for (Cluster.Node node : cluster.nodes) {
      assertTrue(
          faulty.test(node.index)
              || node.traces.stream()
                  .noneMatch(
                      it -> it instanceof TraceEvent.ViewTimedOut out && !isFaulty(out.view())),
          "member " + node.index + " timed out in an honest leader's view");
    }
  }

  /** That member has no vote to answer the others with, and most of them are not its to answer. */
  @Test
  void aCertificateThatOnlyANonVoterIsShownCostsNoHonestView() {
    members = 31;
    cluster = new Cluster(members, 0, timing);
    cluster.start();
    cluster.node(0).submit("before");
    cluster.run(1_000);
    View first = cluster.node(0).view();
    long collector = first.value() + 1;
    Set<Integer> late = Set.of(0, 22, 23, 24, 25, 26, 27, 28, 29, 30);
    cluster.lost = (from, to) -> from != 0 && late.contains(from) || from == collector && to != 0;
    cluster.messageLost =
        (to, message) -> to == 0 && message instanceof Proposal it && it.view().equals(first);
    cluster.node(0).submit("first");
    cluster.runUntil(
        "the certificate",
        () -> IntStream.range(0, 22).allMatch(it -> cluster.node(it).view().isAfter(first)),
        400);
  }

  /** The last voter forms the certificate from the others' retransmissions, before its own. */
  @Test
  void aWithheldCertificateCostsOnlyOneRetransmissionIfAMemberVotesLate() {
    committee(19, 3);
    withheld = (_, message) -> message instanceof Proposal || message instanceof Certificates;
    cluster.distance = (from, to) -> from == 3 && to == 0 ? 20 : 0;
    cluster.start();
    cluster.node(0).submit("first");
    Cluster.Node late = cluster.node(0);
    cluster.runUntil(
        "vote", () -> late.replica.status().record().lastVotedView().value() == 3, 10_000);
    cluster.distance = (_, _) -> 0;
    cluster.runUntil("view 5", () -> late.view().value() >= 5, 2_000);
    for (Cluster.Node node : cluster.nodes) {
      long votes =
          node.sent.stream()
              .filter(it -> it instanceof Vote vote && vote.view().value() == 3)
              .count();
      assertTrue(
          faulty.test(node.index) || votes <= 2, node.index + " sent its vote " + votes + " times");
    }
  }

  /** Without its parent, the leader cannot see that the others expect a block at once. */
  @Test
  void aLeaderLooksForAWithheldParentBeforeItsProposalIsDue() {
    timing = timing.withProposeTimes(Duration.ofMillis(450), timing.maxProposeTime());
    committee(31, 1);
    withheld = (to, _) -> to == 11;
    cluster.start();
    cluster.node(0).submit("first");
    Cluster.Node leader = cluster.node(11);
    cluster.runUntil("view 11", () -> leader.view().value() == 11, 10_000);
    cluster.runUntil(
        "its ancestors", () -> leader.replica.status().decided().view().value() == 9, 400);
  }

  /** Views need 3 s of one honest member, and the faulty leaders' decisions need none. */
  @Test
  void faultyLeadersDecisionsDoNotKeepTheTimeoutShort() {
    committee(7, 1);
    cluster.distance = (_, to) -> to == 5 ? 3_000 : 0;
    List<Long> lost = lostViews(8, 600_000);
    assertEquals(List.of(), lost.stream().filter(view -> view > 3 * members).toList());
  }
}
