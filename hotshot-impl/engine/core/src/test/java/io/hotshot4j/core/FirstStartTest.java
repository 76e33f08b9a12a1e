package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.ReportRequest;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.verify.Verification;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Members without any record find out from each other that the network is new, and only then: no
 * one else is asked.
 */
class FirstStartTest {
  private static final long MINUTE = 60_000;

  private static Cluster blank(int members) {
    Cluster cluster = new Cluster(members, 0, Fixture.fastTiming());
    cluster.nodes.forEach(Cluster.Node::wipe);
    return cluster;
  }

  private static void decide(Cluster cluster) {
    List<Cluster.Node> alive = cluster.nodes.stream().filter(node -> node.alive).toList();
    long height = alive.stream().mapToLong(Cluster.Node::height).max().orElseThrow();
    cluster.runUntil(
        "a new block everywhere",
        () -> alive.stream().allMatch(node -> node.height() > height),
        MINUTE);
  }

  @Test
  void aNewNetworkBeginsInTheSecondViewWithinAMessageOrTwo() {
    Cluster cluster = blank(4);
    cluster.nodes.forEach(Cluster.Node::restart);
    cluster.runUntil(
        "everybody has given up the first view",
        () -> cluster.nodes.stream().allMatch(node -> node.view().equals(new View(2))),
        10);
    for (Cluster.Node node : cluster.nodes) {
      assertTrue(node.replica.status().signs());
      assertEquals(new View(1), node.replica.status().record().floor());
    }
    decide(cluster);
    assertEquals(new View(2), cluster.node(0).decided.getFirst().block().view());
    new Spoken(cluster).assertConsistent();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 7})
  void everyCommitteeBegins(int members) {
    Cluster cluster = blank(members);
    cluster.nodes.forEach(Cluster.Node::restart);
    decide(cluster);
  }

  @Test
  void aQuorumBeginsWithoutTheRestAndLetsThemIn() {
    Cluster cluster = blank(4);
    cluster.nodes.stream().limit(3).forEach(Cluster.Node::restart);
    decide(cluster);
    cluster.node(3).restart();
    cluster.runUntil("the last signs", () -> cluster.node(3).replica.status().signs(), MINUTE);
    cluster.node(0).kill();
    decide(cluster);
    new Spoken(cluster).assertConsistent();
  }

  /**
   * Two have told it that they knew of no start. The third, with whom they begin, it never hears.
   */
  @Test
  void whoWasAnsweredBeforeTheStartComesInWithoutAQuorumOfOthers() {
    Cluster cluster = blank(4);
    cluster.lost = (from, to) -> from + to == 2 + 3;
    cluster.nodes.stream().limit(3).forEach(Cluster.Node::restart);
    cluster.run(2_900);
    Cluster.Node late = cluster.node(3);
    late.restart();
    cluster.runUntil(
        "it knows of the start", () -> !late.replica.status().record().knowsNoStart(), 2_000);
    assertFalse(late.replica.status().signs());
    cluster.node(2).kill();
    cluster.runUntil("it signs", () -> late.replica.status().signs(), MINUTE);
    decide(cluster);
    new Spoken(cluster).assertConsistent();
  }

  /** The others answer as faulty members might: they have records, and know of no start. */
  @Test
  void aMemberWithDecidedBlocksAndNoRecordDoesNotBootstrap() {
    Cluster cluster = blank(4);
    cluster.nodes.forEach(Cluster.Node::restart);
    decide(cluster);
    cluster.nodes.forEach(Cluster.Node::loseRecord);
    for (Cluster.Node liar : cluster.nodes.subList(0, 2)) {
      liar.wipe();
      liar.recordLost = false;
      liar.restart();
    }
    cluster.node(3).restart();
    cluster.run(MINUTE);
    assertEquals(
        List.of(0, 1), cluster.node(3).replica.status().homecoming().orElseThrow().reported());
    assertEquals(Optional.empty(), floorAwaitedBy(cluster.node(3)));
  }

  /** The others have to pass its floor without it, and one of them dies before they have. */
  @Test
  void aLateMemberThatIsRestartedBelowItsFloorStillSaysThatItIsNotBack() {
    Cluster cluster = blank(4);
    cluster.nodes.stream().limit(3).forEach(Cluster.Node::restart);
    decide(cluster);
    Cluster.Node late = cluster.node(3);
    late.restart();
    cluster.runUntil("it has a floor", () -> floorAwaitedBy(late).isPresent(), MINUTE);
    Optional<View> floor = floorAwaitedBy(late);
    cluster.node(0).kill();
    cluster.run(MINUTE);
    late.kill();
    late.restart();
    cluster.run(MINUTE);
    assertFalse(late.replica.status().signs());
    assertEquals(floor, floorAwaitedBy(late));
    cluster.node(0).restart();
    cluster.runUntil("it signs", () -> late.replica.status().signs(), MINUTE);
    assertEquals(Optional.empty(), late.replica.status().homecoming());
  }

  private static Optional<View> floorAwaitedBy(Cluster.Node node) {
    return node.replica.status().homecoming().flatMap(Homecoming::floor);
  }

  /**
   * Power is gone after each single step, and gone again a while after the next start. Whatever is
   * on the disks then, the network begins, also with one member that has never been there.
   */
  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  @Tag("slow")
  void aFirstStartThatEndsAtAnyStepIsGoneOnWith(int present) {
    for (int first = 0; first < 120; first += 2) {
      for (int second = 0; second < 100; second += 12) {
        Cluster cluster = blank(4);
        List<Cluster.Node> nodes = cluster.nodes.subList(0, present);
        nodes.forEach(Cluster.Node::restart);
        for (int steps : List.of(first, second)) {
          cluster.agenda.runNext(steps);
          nodes.forEach(Cluster.Node::kill);
          nodes.forEach(Cluster.Node::restart);
        }
        decide(cluster);
        new Spoken(cluster).assertConsistent();
        new Spoken(cluster).assertSameChain();
      }
    }
  }

  /**
   * Some members were told that they found the network and sign at once. Each set of them that is a
   * quorum or leaves one, with the leader of the first view and without; the others come so much
   * later.
   */
  @ParameterizedTest
  @ValueSource(longs = {0, 3, 20_000})
  void membersThatWereToldAndOthersThatWereNotBeginTogether(long later) {
    for (int told = 0; told < 16; told++) {
      if (Integer.bitCount(told) != 2) {
        Cluster cluster = new Cluster(4, 0, Fixture.fastTiming());
        beginAfter(cluster, told, later);
        decide(cluster);
        new Spoken(cluster).assertConsistent();
        new Spoken(cluster).assertSameChain();
      }
    }
  }

  /**
   * The votes of two and one of the others' that it has forgotten would be a certificate. Only the
   * host can know that there never was such a vote.
   */
  @Test
  void twoThatHaveVotedAndTwoWithoutRecordWaitUntilThoseAreToldToo() {
    Cluster cluster = new Cluster(4, 0, Fixture.fastTiming());
    List<Cluster.Node> others = beginAfter(cluster, 0b0011, 20_000);
    cluster.run(MINUTE);
    assertTrue(others.stream().noneMatch(FirstStartTest::hasVotedOrGivenUp));
    for (Cluster.Node node : others) {
      node.kill();
      node.recordLost = false;
      node.restart();
    }
    decide(cluster);
    new Spoken(cluster).assertConsistent();
  }

  /** Starts the members in the set as founders, and the others without a record after a while. */
  private static List<Cluster.Node> beginAfter(Cluster cluster, int told, long later) {
    List<Cluster.Node> others = new ArrayList<>();
    for (Cluster.Node node : cluster.nodes) {
      if ((told >> node.index & 1) == 0) {
        node.wipe();
        others.add(node);
      } else {
        node.kill();
        node.restart();
      }
    }
    cluster.node(0).submit("at once");
    cluster.run(later);
    others.forEach(Cluster.Node::restart);
    return others;
  }

  /** It cannot be told from one that has never run, but its host knows better. */
  @Test
  void whoIsKnownToHaveLostItsRecordFoundsNothingAndComesBackByReports() {
    Cluster cluster = blank(4);
    cluster.node(0).rollBack(SafetyRecord.lost(cluster.genesis.quorumCertificate()));
    cluster.node(1).restart();
    cluster.node(2).restart();
    cluster.node(0).restart();
    cluster.run(MINUTE);
    assertTrue(cluster.nodes.stream().noneMatch(FirstStartTest::hasVotedOrGivenUp));
    cluster.node(3).restart();
    decide(cluster);
    cluster.runUntil("it signs", () -> cluster.node(0).replica.status().signs(), MINUTE);
    new Spoken(cluster).assertConsistent();
  }

  @Test
  void lessThanAQuorumDoesNotBegin() {
    Cluster cluster = blank(4);
    cluster.nodes.stream().limit(2).forEach(Cluster.Node::restart);
    cluster.run(MINUTE);
    assertTrue(cluster.nodes.stream().noneMatch(FirstStartTest::hasVotedOrGivenUp));
  }

  /** Its replica of the first epoch has a placeholder record, and the guard would stop the node. */
  @Test
  void aMemberWhoseRecordIsAheadOfItsLogSendsNoBlankReport() {
    Fixture fixture = new Fixture(1, 1, 1, 1);
    Membership first = Membership.of(fixture.genesis);
    BlockHeader ending = fixture.genesis.header().ending(NextEpoch.of(2, first.committee()));
    Block end = Block.extending(first.root().leaf(), new View(1), Epoch.FIRST, ending);
    SafetyGuard guard = new SafetyGuard(SafetyRecord.initial(first.next(end).rootCertificate()));
    PublicKey self = first.committee().member(0).key();
    Replica replica =
        new Replica(
            ReplicaConfig.of(
                first, self, guard.maySignIn(Epoch.FIRST), Fixture.fastTiming(), fixture.crypto),
            Recovered.fresh(fixture.genesis).in(first, guard, () -> Hash.ZERO));
    replica.step(0, new Input.Started());
    PeerId asker = first.committee().member(1).key().toPeerId();
    var request =
        (Verification.Passed) fixture.verifier().check(asker, new ReportRequest(Hash.ZERO));
    List<Effect> effects = replica.step(0, new Input.Received(request.message()));
    assertEquals(List.of(), effects.stream().filter(Effect.Attest.class::isInstance).toList());
  }

  private static boolean hasVotedOrGivenUp(Cluster.Node node) {
    return node.sent.stream()
        .anyMatch(message -> message instanceof Vote || message instanceof Timeout);
  }
}
