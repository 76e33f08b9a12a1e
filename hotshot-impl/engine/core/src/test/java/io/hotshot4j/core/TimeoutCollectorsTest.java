package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.Timeout;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Timeouts in a committee that sends them to collectors, of which just under a third fail. */
class TimeoutCollectorsTest {
  private static final int MEMBERS = 25;
  private static final int FAULTY = 8;

  private final Cluster cluster = new Cluster(MEMBERS, 0, Timing.defaults());

  private void decide(String transaction, long millis) {
    Cluster.Node node = cluster.node(0);
    long height = node.height();
    node.submit(transaction);
    cluster.runUntil(transaction, () -> node.height() > height, millis);
  }

  private void start() {
    cluster.start();
    decide("first", 1_000);
    cluster.run(1_000);
  }

  private int leaderIn(int views) {
    return (int) ((cluster.node(0).view().value() + views) % MEMBERS);
  }

  /** Counts the timeouts that are delivered from now on. */
  private AtomicInteger countTimeouts() {
    AtomicInteger count = new AtomicInteger();
    cluster.messageLost =
        (_, message) -> {
          count.addAndGet(message instanceof Timeout ? 1 : 0);
          return false;
        };
    return count;
  }

  @Test
  void aSilentLeaderCostsTwoTimeoutsForEachMember() {
    start();
    int silent = leaderIn(0);
    cluster.lost = (from, _) -> from == silent;
    AtomicInteger timeouts = countTimeouts();
    decide("second", 1_000);
    assertTrue(
        timeouts.get() >= MEMBERS * 2 / 3 && timeouts.get() <= 2 * MEMBERS, timeouts::toString);
  }

  /** The first collector is the last leader. Every other collector is faulty at first, too. */
  @Test
  void aViewEndsAlthoughAllOfItsRegularCollectorsAreFaulty() {
    start();
    Set<Integer> faulty = new HashSet<>(Set.of(leaderIn(0)));
    cluster.lost = (from, _) -> faulty.contains(from);
    cluster.messageLost =
        (to, message) -> {
          if (message instanceof Timeout && faulty.size() < FAULTY) {
            faulty.add(to);
          }
          return faulty.contains(to);
        };
    View failed = cluster.node(0).view();
    cluster.node(0).submit("second");
    cluster.runUntil(
        "the next view",
        () ->
            cluster.nodes.stream()
                .allMatch(it -> faulty.contains(it.index) || it.view().isAfter(failed)),
        3_000);
    assertEquals(FAULTY, faulty.size());
  }

  /** A fixed wait would cause more than a hundred transmissions in these 20 s. */
  @Test
  void timeoutsThatGetNoAnswerAreRepeatedLessAndLessOften() {
    start();
    int silent = leaderIn(0);
    int watched = leaderIn(5);
    Set<Long> instants = new HashSet<>();
    cluster.lost =
        (from, to) -> {
          if (from == watched && to != silent) {
            instants.add(cluster.now());
          }
          return from == silent;
        };
    cluster.messageLost = (_, message) -> message instanceof Timeout;
    cluster.node(watched).submit("second");
    cluster.run(20_000);
    assertTrue(instants.size() >= 5 && instants.size() <= 15, instants.size() + " transmissions");
  }

  @Test
  @Tag("slow")
  void anIdleMemberThatRestoresTheQuorumTimesOutSoon() {
    start();
    List<Cluster.Node> down = cluster.nodes.subList(MEMBERS - FAULTY - 1, MEMBERS);
    down.forEach(Cluster.Node::kill);
    cluster.run(100_000);
    View stuck = cluster.node(0).view();
    down.get(4).restart();
    cluster.runUntil("the next view", () -> cluster.node(0).view().isAfter(stuck), 2_000);
  }

  @Test
  void aMemberThatHasTimedOutAndKnowsTheEndOfItsEpochSurvivesAConnection() {
    EpochFixture epoch = EpochFixture.of(Genesis.of(EpochFixture.committee("abcdefghijklmnopq")));
    EpochFixture.Node member = epoch.start('a');
    member.fire(TimerKind.VIEW);
    Timeout own =
        new Timeout(
            new View(1),
            Epoch.FIRST,
            0,
            epoch.qc(epoch.root()),
            Optional.empty(),
            Optional.empty(),
            new Signature(Bytes.ofHex("01")));
    member.step(new Input.Attested(own));
    member.learn(epoch.end(epoch.ending(epoch.root(), 1, "abcd")));
    assertDoesNotThrow(() -> member.step(new Input.PeerChanged(EpochFixture.peer('z'), true)));
  }

  @Test
  @Tag("slow")
  void membersThatMissedATimeoutCertificateMeetTheOthers() {
    start();
    int silent = leaderIn(0);
    cluster.lost = (from, _) -> from == silent;
    cluster.messageLost =
        (to, message) ->
            to % 2 == 0 && (message instanceof Certificates || message instanceof Proposal);
    cluster.node(0).submit("second");
    cluster.run(5_000);
    cluster.messageLost = (_, _) -> false;
    decide("third", 10_000);
  }
}
