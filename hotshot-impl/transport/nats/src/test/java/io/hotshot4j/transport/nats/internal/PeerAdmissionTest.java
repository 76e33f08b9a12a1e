package io.hotshot4j.transport.nats.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.support.internal.transport.EndsFrames;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.nats.Nodes;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Members ignore keys that are neither the network's nor listed. */
class PeerAdmissionTest {
  private static final Bytes FRAME = Bytes.ofUtf8("a transaction");

  private final Broker broker = new Broker();
  private final Broker.Process member;
  private final Broker.Process other;

  PeerAdmissionTest() {
    broker.isListed = _ -> false;
    member = broker.start(0);
    other = broker.start(9);
  }

  private boolean isHeard() {
    broker.tick(PeerSessionTable.REFUSAL_TICKS + 2);
    member.take();
    other.protocol.send(member.id, FRAME);
    broker.settle();
    return !member.take().isEmpty();
  }

  @Test
  void anUnlistedKeyIsAbsentUnheardAndToldSo() {
    // It has not got the refusal yet, so it still sends.
    assertEquals(SendResult.SENT, other.protocol.send(member.id, FRAME));
    other.protocol.broadcast(Nodes.TOPIC, FRAME);
    broker.tick(2 * PeerSessionTable.SILENT_TICKS);
    assertEquals(List.of(), member.take());
    assertEquals(List.of(), member.peers.changes());
    assertEquals(SendResult.UNREACHABLE, member.protocol.send(other.id, FRAME));
    assertFalse(member.admission.admits(other.id));
    assertTrue(other.peers.isRefused());
  }

  @Test
  void theListAppliesWhileTheNodesRun() {
    assertFalse(isHeard());
    broker.isListed = other.id::equals;
    assertTrue(isHeard());
    assertFalse(other.peers.isRefused());
    assertEquals(List.of(new PeerSessionTable.Change(other.id, true)), member.peers.changes());
    broker.isListed = _ -> false;
    assertFalse(isHeard());
    assertEquals(List.of(new PeerSessionTable.Change(other.id, false)), member.peers.changes());
  }

  @Test
  void anIgnoredKeyDoesNotShortenTheMembersMessages() {
    broker.tick(2);
    member.peers.limit(Objects.requireNonNull(member.peers.session(other.id)), 1);
    broker.tick(1);
    assertEquals(Long.MAX_VALUE, member.peers.maxMessage());
  }

  @Test
  void ignoredKeysDoNotTakeThePlaceOfANamedOne() {
    broker.maxObservers = 0;
    Broker.Process crowded = broker.start(1);
    IntStream.range(20, 24).forEach(broker::start);
    Broker.Process newcomer = broker.create(5);
    assertFalse(crowded.peers.hasRoomFor(newcomer.id));
    crowded.admission.change(keys -> keys.naming(Set.of(newcomer.id)));
    assertTrue(crowded.peers.hasRoomFor(newcomer.id));
  }

  @Test
  void namedAndLeavingKeysNeedNoList() {
    member.admission.change(keys -> keys.naming(Set.of(other.id)));
    assertTrue(isHeard());
    member.admission.change(keys -> keys.naming(Set.of()).keeping(Set.of(other.id)));
    assertTrue(isHeard());
    member.admission.change(keys -> keys.keeping(Set.of()));
    assertFalse(isHeard());
  }

  @Test
  void aMemberOfALaterEpochIsAskedForItsProof() {
    other.peers.follow(Nodes.genesis(0, 9).committee());
    broker.tick(2);
    assertEquals(new Broker.Delivery(member.id, EndsFrames.request(1)), other.take().getLast());
    Bytes ends = Bytes.ofHex("0115");
    other.protocol.send(member.id, ends);
    broker.settle();
    assertEquals(List.of(new Broker.Delivery(other.id, ends)), member.take());
    member.peers.follow(Nodes.genesis(0, 9).committee());
    assertTrue(isHeard());
  }
}
