package io.hotshot4j.transport.nats.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.transport.nats.Nodes;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The bounds of queues and of unfinished frames. */
class RoomTest {
  private static final int PART = 2_000;
  private static final Bytes FRAME = Nodes.random(4 * PART);

  private final Semaphore shared = new Semaphore(3 * PART);

  private Reassembly reassembly() {
    return new Reassembly(FRAME::length, shared);
  }

  private static NatsEnvelope part(long frame, int offset) {
    return NatsEnvelope.of(
        new NatsEnvelope.Header(
            NatsEnvelope.Kind.FRAME,
            0,
            false,
            new SessionId(0, 0),
            0,
            frame,
            FRAME.length(),
            offset),
        FRAME.slice(offset, PART));
  }

  @Test
  void observersShareRoomThatMembersDoNotNeed() {
    Reassembly first = reassembly();
    Reassembly second = reassembly();
    for (int i = 0; i < 3; i++) {
      first.add(part(0, i * PART), false);
      second.add(part(0, i * PART), false);
    }
    assertTrue(first.bytes() + second.bytes() <= 3 * PART);
    assertEquals(0, shared.availablePermits());
    Reassembly member = reassembly();
    for (int i : new int[] {3, 0, 2}) {
      assertNull(member.add(part(0, i * PART), true));
    }
    assertEquals(FRAME, member.add(part(0, PART), true));
    second.close();
    assertNull(second.add(part(1, 0), false));
    IntStream.rangeClosed(0, Reassembly.MAX_IDLE_TICKS).forEach(_ -> first.tick());
    assertEquals(3 * PART, shared.availablePermits());
  }

  @Test
  void aSenderHoldsAtMostOneFramesBytesAndCannotLeaveGaps() {
    Reassembly member = reassembly();
    for (int i = 0; i < 30; i++) {
      assertNull(member.add(part(i / 3, i % 3 * PART), true));
      assertTrue(member.bytes() <= FRAME.length());
    }
    for (int offset : new int[] {0, PART, PART + 1, 3 * PART}) {
      assertNull(member.add(part(99, offset), true));
    }
  }

  @Test
  void membersKeepTheirQueueAndObserversGetAFifthOfTheLink() {
    long cost = PART + NatsOutbox.OVERHEAD;
    NatsOutbox outbox = new NatsOutbox(8 * cost, 2 * cost);
    assertEquals(2, fill(outbox, false));
    assertEquals(8, fill(outbox, true));
    assertEquals(10 * cost, outbox.bytes());
    StringBuilder order = new StringBuilder();
    for (OutgoingItem item = outbox.current(); item != null; item = outbox.current()) {
      order.append(item.forMember ? 'm' : 'o');
      outbox.done();
    }
    assertEquals("mmmmommmmo", order.toString());
    assertEquals(0, outbox.bytes());
  }

  private static int fill(NatsOutbox outbox, boolean forMember) {
    int added = 0;
    while (added < 100
        && outbox.add(
            new OutgoingItem(NatsEnvelope.Kind.FRAME, "", null, forMember, FRAME.slice(0, PART)))) {
      added++;
    }
    return added;
  }
}
