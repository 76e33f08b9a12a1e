package io.hotshot4j.transport.nats.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.nats.Nodes;
import io.hotshot4j.transport.nats.internal.Broker.Delivery;
import io.hotshot4j.transport.nats.internal.PeerSessionTable.Change;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Who meets whom, at what cost, and what the handler's answers do. */
class PresenceTest {
  private static final Bytes FRAME = Nodes.random(100);

  private final Broker broker = new Broker();
  private final Broker.Process a = broker.start(0);
  private final Broker.Process b = broker.start(1);

  @Test
  void aGoodbyeEndsPresenceAtOnceAndSilenceAfterThreeSeconds() {
    Broker.Process c = broker.start(2);
    assertEquals(
        Set.of(new Change(b.id, true), new Change(c.id, true)), Set.copyOf(a.peers.changes()));
    b.protocol.goodbye();
    broker.running.removeAll(List.of(b, c));
    broker.settle();
    broker.tick(PeerSessionTable.SILENT_TICKS);
    assertEquals(List.of(new Change(b.id, false)), a.peers.changes());
    broker.tick(1);
    assertEquals(List.of(new Change(c.id, false)), a.peers.changes());
    assertEquals(SendResult.UNREACHABLE, a.protocol.send(c.id, FRAME));
    assertEquals(SendResult.UNREACHABLE, a.protocol.broadcast(Nodes.TOPIC, FRAME));
    broker.running.add(c);
    broker.tick(1);
    assertEquals(List.of(new Change(c.id, true)), a.peers.changes());
  }

  @Test
  void aNewProcessReplacesTheOldOneWhichDoesNotComeBack() {
    a.peers.changes();
    Broker.Process again = broker.start(1);
    broker.tick(3);
    assertEquals(List.of(new Change(b.id, false), new Change(b.id, true)), a.peers.changes());
    assertTrue(a.sees(again));
    broker.running.remove(again);
    broker.tick(PeerSessionTable.SILENT_TICKS + 1);
    assertTrue(a.sees(b));
  }

  @Test
  void anyLostHandshakeMessageIsMadeUpFor() {
    for (int delivered = 0; delivered < 4; delivered++) {
      Broker fresh = new Broker();
      Broker.Process member = fresh.start(0);
      Broker.Process observer = fresh.create(7);
      observer.protocol.heartbeat();
      for (int step = 0; step < delivered; step++) {
        fresh.hold().forEach(fresh::publish);
        fresh.running.forEach(Broker.Process::verifyAll);
      }
      assertEquals(1, fresh.hold().size());
      assertFalse(observer.sees(member));
      fresh.tick(1);
      assertTrue(member.sees(observer) && observer.sees(member), "after " + delivered);
    }
  }

  @Test
  void manyObserversCostLinearTrafficAndGetSignedBroadcasts() {
    int count = PeerSessionTable.MAX_TAGGED_OBSERVERS + 1;
    List<Broker.Process> observers =
        IntStream.range(10, 10 + count).mapToObj(broker::start).toList();
    broker.receptions = 0;
    broker.tick(1);
    // This broker also returns a member's heartbeat to it.
    assertEquals(2 * (count + 2) + 2 * count, broker.receptions);
    a.protocol.broadcast(Nodes.TOPIC, FRAME);
    NatsEnvelope.Header header = broker.pending.element().envelope().header();
    assertTrue(header.signed() && header.tags() == 1, header.toString());
    broker.settle();
    for (Broker.Process observer : observers) {
      assertEquals(List.of(new Delivery(a.id, FRAME)), observer.take());
    }
  }

  @Test
  void twoObserversMeetWhenOneSendsAndThenStayPresent() {
    Broker.Process one = broker.start(7);
    Broker.Process other = broker.start(8);
    assertEquals(SendResult.UNREACHABLE, one.protocol.send(other.id, FRAME));
    broker.settle();
    broker.tick(PeerSessionTable.SILENT_TICKS + 1);
    assertEquals(SendResult.SENT, one.protocol.send(other.id, FRAME));
    broker.settle();
    assertEquals(List.of(new Delivery(one.id, FRAME)), other.take());
  }

  @Test
  void observersFillOnlyTheirOwnPlaces() {
    broker.running.clear();
    broker.maxObservers = 2;
    Broker.Process full = broker.start(0);
    List<Broker.Process> observers = IntStream.range(10, 20).mapToObj(broker::start).toList();
    assertEquals(2 + 3, observers.stream().filter(full::sees).count());
    assertTrue(full.sees(broker.start(1)));
    full.peers.follow(Nodes.genesis(0, 19).committee());
    broker.tick(1);
    assertTrue(full.sees(observers.get(9)));
    broker.running.retainAll(List.of(full));
    broker.tick(PeerSessionTable.FRESH_TICKS);
    full.peers.changes();
    broker.tick(1);
    assertTrue(full.sees(broker.start(30)));
  }

  @Test
  void aBanOutlastsTheSessionAndAnOverloadPausesOnlyObservers() {
    Broker.Process observer = broker.start(7);
    a.answer = Admission.OVERLOADED;
    for (Broker.Process sender : List.of(b, b, observer, observer)) {
      sender.protocol.send(a.id, FRAME);
    }
    broker.settle();
    assertEquals(List.of(b.id, b.id, observer.id), a.take().stream().map(Delivery::from).toList());
    broker.nanos += AuthenticatingReceiver.PAUSE_NANOS;
    a.answer = Admission.BANNED;
    observer.protocol.send(a.id, FRAME);
    observer.protocol.send(a.id, FRAME);
    broker.settle();
    broker.start(7).protocol.send(a.id, FRAME);
    broker.settle();
    assertEquals(1, a.take().size());
  }
}
