package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.EpochFixture.Node;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.ReportRequest;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned;
import io.hotshot4j.core.safety.Unsigned.UnsignedReport;
import io.hotshot4j.core.safety.Unsigned.UnsignedTimeout;
import io.hotshot4j.core.safety.Unsigned.UnsignedVote;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds and forced rejoins of a single replica. Member c is in every quorum. */
class ForcedMemberTest {
  private static final View FLOOR = new View(1000);

  private final EpochFixture epoch =
      EpochFixture.of(Genesis.of(Fixture.committee(Fixture.keys("member-", 4), 1, 1, 2, 1)));
  private final SafetyRecord initial = SafetyRecord.initial(epoch.qc(epoch.root()));
  private final SafetyRecord forced = initial.withFloor(FLOOR).withTimeout(FLOOR.next());
  private final Block first = epoch.ordinary(epoch.root(), 1);
  private final Block second = epoch.ordinary(first, 2);

  private Replica replica(char name, SafetyRecord record) {
    return epoch.replica(
        epoch.config(name, true),
        new Recovered(record, epoch.root(), Optional.empty(), List.of(), Optional.empty()));
  }

  private Node held(char name, SafetyRecord record) {
    Replica replica = replica(name, record);
    replica.step(0, new Input.Held());
    return epoch.new Node(replica);
  }

  private static List<View> views(Node node, Class<? extends Unsigned> kind) {
    return node.signed(kind).stream().map(Unsigned::view).toList();
  }

  @ParameterizedTest
  @ValueSource(chars = {'a', 'c'})
  void theEndOfAHoldRepeatsATimeoutInItsView(char name) {
    View view = View.GENESIS.next();
    Node node = held(name, initial.withTimeout(view));
    node.execute(node.replica.step(0, new Input.HoldReleased()));
    assertEquals(List.of(view), views(node, UnsignedTimeout.class));
    assertEquals(view, node.replica.status().view());
  }

  /** The guard would refuse the record from before the pause, and stop the node. */
  @ParameterizedTest
  @ValueSource(chars = {'a', 'c'})
  void theEndOfAHoldRepeatsNothingBelowAPause(char name) {
    SafetyRecord stored = initial.withTimeout(View.GENESIS.next());
    Node node = held(name, stored);
    node.execute(node.replica.step(0, new Input.RecordAdopted(stored.withPause(new View(2)))));
    node.execute(node.replica.step(0, new Input.HoldReleased()));
    assertEquals(List.of(), node.all(Effect.Attest.class));
  }

  @Test
  void aForcedMemberDoesNotVoteAgainstALockThatItsTimeoutLacks() {
    Node node = epoch.new Node(replica('c', forced));
    node.hearCertificate(first);
    node.hear('b', epoch.proposal(epoch.ordinary(epoch.root(), FLOOR.value() + 2), epoch.root()));
    assertEquals(FLOOR.plus(2), node.replica.status().view());
    assertEquals(List.of(), views(node, UnsignedVote.class));
  }

  /** The report would store the higher lock, and a restart could not repeat the timeout. */
  @Test
  void aReportWaitsUntilTheViewOfAnOutdatedTimeoutHasEnded() {
    SafetyRecord stored = initial.learning(epoch.tc(2, initial.highQc())).withTimeout(new View(3));
    Node node = epoch.new Node(replica('c', stored));
    node.hearCertificate(first);
    node.hear('a', new ReportRequest(node.nonce));
    assertEquals(List.of(), node.signed(UnsignedReport.class));

    node.hear('b', new Certificates(epoch.qc(first), Optional.of(epoch.tc(3, epoch.qc(first)))));
    node.hear('a', new ReportRequest(node.nonce));
    assertEquals(1, node.signed(UnsignedReport.class).size());
  }

  private Node forcedWithObserver() {
    Node node = epoch.new Node(replica('c', forced));
    node.step(new Input.PeerChanged(EpochFixture.peer('x'), true));
    return node;
  }

  /** Ends the view of the forced timeout. The highest lock of the members is on this block. */
  private void endForcedView(Node node, Block locked) {
    QuorumCertificate lock = epoch.qc(locked);
    node.hear('b', new Certificates(lock, Optional.of(epoch.tc(FLOOR.value() + 1, lock))));
  }

  private void announce(Node node, char observer, Block certified) {
    node.hear(observer, new Certificates(epoch.qc(certified), Optional.empty()));
  }

  /** Answers the requests to observer x, which has decided the first block through the second. */
  private void serve(Node node, boolean sendsSecond) {
    for (int i = 0; i < node.effects.size(); i++) {
      if (node.effects.get(i) instanceof Effect.Send send
          && send.to().equals(Recipients.only(EpochFixture.peer('x')))) {
        if (send.message().equals(new RangeRequest(first.height()))) {
          node.hear('x', epoch.range(second, first));
        } else if (send.message().equals(new BlockRequest(first.commitment(), true))) {
          node.hear('x', new BlockResponse(first, epoch.qc(epoch.root()), Bytes.EMPTY));
        } else if (sendsSecond
            && send.message().equals(new BlockRequest(second.commitment(), true))) {
          node.hear('x', new BlockResponse(second, epoch.qc(first), Bytes.EMPTY));
        }
      }
    }
  }

  @Test
  void aSilentObserverDelaysTheFirstVoteBrieflyAndIsNotAskedAfterIt() {
    Node node = forcedWithObserver();
    node.hear('b', epoch.proposal(epoch.ordinary(epoch.root(), FLOOR.value() + 2), epoch.root()));
    assertEquals(List.of(), views(node, UnsignedVote.class));
    node.now += Duration.ofSeconds(2).toNanos();
    node.step(new Input.PoolChanged(0));
    assertEquals(List.of(FLOOR.plus(2)), views(node, UnsignedVote.class));

    announce(node, 'x', second);
    serve(node, true);
    assertEquals(List.of(), node.decided());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAbandonedBranchIsNotDecided(boolean observerIsFirst) {
    Node node = forcedWithObserver();
    announce(node, 'x', second);
    if (observerIsFirst) {
      serve(node, true);
    }
    endForcedView(node, epoch.ordinary(epoch.root(), 500));
    node.fire(TimerKind.FETCH);
    serve(node, true);
    assertEquals(List.of(), node.decided());
  }

  /** Another forced start, and the next leader, need the child in the last commit proof. */
  @Test
  void aBlockIsDecidedOnlyAfterItsChildIsStored() {
    Node node = forcedWithObserver();
    announce(node, 'x', second);
    endForcedView(node, epoch.root());
    serve(node, false);
    assertEquals(List.of(), node.decided());

    serve(node, true);
    assertEquals(List.of(first), node.decided());
    List<Effect> before =
        node.effects.subList(0, node.effects.indexOf(node.all(Effect.Decide.class).getFirst()));
    assertTrue(
        before.stream()
            .anyMatch(e -> e instanceof Effect.StoreBlock store && store.block().equals(second)));
  }

  @Test
  void anObserverThatKeepsReconnectingDoesNotDelayRequestsToAnother() {
    Node node = forcedWithObserver();
    announce(node, 'x', second);
    endForcedView(node, epoch.root());
    node.effects.clear();
    for (int i = 0; i < 5; i++) {
      node.now += Duration.ofMillis(300).toNanos();
      node.step(new Input.PeerChanged(EpochFixture.peer('y'), true));
      node.step(new Input.PeerChanged(EpochFixture.peer('y'), false));
    }
    serve(node, true);
    assertEquals(List.of(first), node.decided());
  }
}
