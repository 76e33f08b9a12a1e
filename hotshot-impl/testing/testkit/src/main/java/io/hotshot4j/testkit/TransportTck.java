package io.hotshot4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.TransportException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Checks how a {@link io.hotshot4j.transport.Transport} delivers frames and presence notifications;
 * {@link TransportLifecycleTck} covers starting and closing. A transport may lose frames, so the
 * tests resend any frame that must arrive.
 */
public abstract class TransportTck extends TransportFixture {
  private static final int MANY = 500;

  /** The bytes that the engine adds to a block in a small committee. */
  private static final int HEADER_BYTES = 64 << 10;

  @Test
  @DisplayName("a frame of any length arrives unaltered and with the sender's identity")
  void framesArriveUnaltered() {
    Endpoint a = started(0);
    Endpoint b = started(1);
    meet(a, b);
    Random random = new Random(1);
    for (int length : new int[] {1, 255, 16_384, 16_385, 65_537, 1 << 20, a.maxFrameLength()}) {
      byte[] bytes = new byte[length];
      random.nextBytes(bytes);
      deliver(a, b, bytes);
    }
    assertTrue(a.maxFrameLength() >= 1 << 20, "maxFrameLength must be at least 1 MiB");
  }

  @Test
  @DisplayName("blocks of 8 and 16 MiB arrive after a raise, if the transport follows the limit")
  void raisedBlocksArrive() {
    Endpoint a = started(0);
    Endpoint b = started(1);
    meet(a, b);
    for (int blockBytes : followsBlockLimit() ? List.of(8 << 20, 16 << 20) : List.<Integer>of()) {
      raise(a, blockBytes);
      raise(b, blockBytes);
      deliver(a, b, block(blockBytes));
    }
    int longest = a.maxFrameLength();
    a.transport().onBlockLimit(1024);
    assertEquals(longest, a.maxFrameLength(), "a lower limit has changed maxFrameLength");
  }

  @Test
  @DisplayName("a peer that learns of a raise late stays connected, and then gets large blocks")
  void laggingPeersAreNotCutOff() {
    Endpoint a = started(0);
    Endpoint late = started(1);
    meet(a, late);
    if (!followsBlockLimit()) {
      return;
    }
    int blockBytes = 8 << 20;
    byte[] block = block(blockBytes);
    raise(a, blockBytes);
    waiting()
        .until(
            "sending a large block",
            () -> a.transport().send(late.peer(), ByteBuffer.wrap(block)) == SendResult.SENT);
    // A fence that is long enough to take the same connection as the block.
    deliver(a, late, new byte[100_000]);
    assertEquals(List.of(true), late.inbox().notices(a.peer()), "the sender was disconnected");
    raise(late, blockBytes);
    deliver(a, late, block);
  }

  private void raise(Endpoint endpoint, int blockBytes) {
    raiseBlockLimit(endpoint.transport(), blockBytes);
    assertTrue(
        endpoint.maxFrameLength() >= blockBytes + HEADER_BYTES,
        "maxFrameLength does not allow for blocks of " + blockBytes + " bytes");
    waiting()
        .until(
            "the end of the blockLimitProblem",
            () -> endpoint.transport().blockLimitProblem(blockBytes).isEmpty());
  }

  private static byte[] block(int blockBytes) {
    byte[] frame = new byte[blockBytes + HEADER_BYTES];
    new Random(blockBytes).nextBytes(frame);
    return frame;
  }

  @Test
  @DisplayName("only a buffer's remaining bytes are sent, and its position is unchanged")
  void onlyTheReadableBytesAreSent() {
    Endpoint a = started(0);
    Endpoint b = started(1);
    meet(a, b);
    ByteBuffer frame = ByteBuffer.wrap("before|the frame|after".getBytes(ASCII), 7, 9);
    waiting()
        .until(
            "delivery",
            () -> {
              a.transport().send(b.peer(), frame);
              return b.inbox().has(a.peer(), "the frame");
            });
    assertEquals(9, frame.remaining(), "the sender's buffer has been consumed");
    ByteBuffer slice = frame.slice();
    waiting()
        .until(
            "delivery of a slice",
            () -> {
              a.transport().broadcast(TOPIC, slice);
              return b.inbox().texts(a.peer()).size() > 1;
            });
    assertEquals(List.of("the frame"), b.inbox().texts(a.peer()).stream().distinct().toList());
  }

  @Test
  @DisplayName("the receiver may keep a received frame")
  void receivedFramesStayWhatTheyAre() {
    Endpoint a = started(0);
    Endpoint b = started(1);
    meet(a, b);
    for (int i = 0; i < 50; i++) {
      deliver(a, b, ("frame " + i + " ".repeat(i)).getBytes(ASCII));
    }
    for (Receiver.Arrival arrival : b.inbox().arrivals()) {
      assertEquals(
          arrival.text(), Receiver.text(arrival.frame()), "the frame changed after delivery");
    }
    assertEquals(List.of(), b.inbox().faults());
  }

  @Test
  @DisplayName("receivers of one broadcast have independent buffer positions")
  void receiversHaveTheirOwnCursor() {
    Endpoint a = started(0);
    Endpoint first = started(1);
    Endpoint second = started(2);
    meet(a, first);
    meet(a, second);
    announce("delivery", a, TOPIC, "to all", first, second);
    first.inbox().arrivals().forEach(arrival -> arrival.frame().position(0).limit(0));
    for (Receiver.Arrival arrival : second.inbox().arrivals()) {
      assertEquals(
          "to all".length(), arrival.frame().remaining(), "receivers share a buffer position");
    }
  }

  @Test
  @DisplayName("a broadcast reaches exactly the topic's subscribers, except the sender")
  void broadcastReachesSubscribersOnly() {
    Endpoint a = started(0);
    Endpoint b = started(1);
    Endpoint c = started(2);
    Endpoint elsewhere = started(3, new Topic("elsewhere"));
    meet(a, b, c, elsewhere);
    announce("delivery to all subscribers", a, TOPIC, "news", b, c);
    // A fence: what was sent before it to the same receiver would mostly have arrived.
    deliver(a, elsewhere, "fence".getBytes(ASCII));
    deliver(b, a, "fence".getBytes(ASCII));
    assertFalse(elsewhere.inbox().has(a.peer(), "news"), "received a frame of another topic");
    assertFalse(a.inbox().has(a.peer(), "news"), "the sender received its own broadcast");
  }

  @Test
  @DisplayName("subscribe replaces the topics, if the transport implements it, and loses no peer")
  void subscribeReplacesTheTopics() {
    Topic other = new Topic("other");
    Endpoint a = started(0);
    Endpoint b = started(1);
    meet(a, b);
    b.transport().subscribe(Set.of(other));
    if (changesTopics()) {
      announce("delivery on the new topic", a, other, "new topic", b);
      a.transport().broadcast(TOPIC, frame("old topic"));
    }
    deliver(a, b, "fence".getBytes(ASCII));
    assertFalse(b.inbox().has(a.peer(), "old topic"), "received a frame of a former topic");
    b.transport().subscribe(Set.of(TOPIC, other));
    announce("delivery on the first topic", a, TOPIC, "again", b);
    meet(a, b);
  }

  @Test
  @DisplayName(
      "frames between two peers arrive in order and without loss, if the transport promises it")
  void orderIsKeptWherePromised() {
    Endpoint a = started(0);
    Endpoint b = started(1);
    meet(a, b);
    List<String> sent = new ArrayList<>();
    for (int i = 0; i < MANY; i++) {
      if (a.transport().send(b.peer(), frame("n" + i)) == SendResult.SENT) {
        sent.add("n" + i);
      }
    }
    assertFalse(sent.isEmpty(), "nothing was sent on an idle network");
    deliver(a, b, "fence".getBytes(ASCII));
    List<String> heard =
        b.inbox().texts(a.peer()).stream().filter(text -> text.startsWith("n")).toList();
    if (keepsOrder()) {
      assertEquals(sent, heard);
    }
    assertTrue(sent.containsAll(heard), "received frames that were never sent");
  }

  @Test
  @DisplayName("A-04: several threads may send at once; calls for one peer are serial")
  void sendersMayBeConcurrent() {
    Endpoint a = started(0);
    Endpoint b = started(1);
    Endpoint c = started(2);
    meet(a, b, c);
    // Each call takes a moment, in which another one would be seen.
    b.inbox()
        .answering((_, _) -> {
          LockSupport.parkNanos(10_000);
          return Admission.ACCEPTED;
        });
    waiting()
        .inParallel(
            "sending",
            "tck-sender-",
            i -> {
              Endpoint from = i % 2 == 0 ? a : c;
              for (int n = 0; n < MANY / 2; n++) {
                from.transport().send(b.peer(), frame("t" + i + "-" + n));
                from.transport().broadcast(TOPIC, frame("t" + i + "+" + n));
              }
            });
    deliver(a, b, "fence".getBytes(ASCII));
    deliver(c, b, "fence".getBytes(ASCII));
    assertEquals(List.of(), b.inbox().faults());
    for (String text : b.inbox().texts(a.peer())) {
      assertTrue(text.matches("fence|t[02][-+][0-9]+"), "from a: " + text);
    }
    for (String text : b.inbox().texts(c.peer())) {
      assertTrue(text.matches("fence|t[13][-+][0-9]+"), "from c: " + text);
    }
  }

  @Test
  @DisplayName("sending to oneself is unreachable; sending to an unknown peer does not throw")
  void strangersAndOneselfGetNothing() {
    Endpoint a = started(0);
    Endpoint b = started(1);
    meet(a, b);
    assertEquals(SendResult.UNREACHABLE, a.transport().send(a.peer(), frame("to myself")));
    assertTrue(a.transport().send(peer(9), frame("to a stranger")) != SendResult.CLOSED);
    deliver(b, a, "fence".getBytes(ASCII));
    assertFalse(a.inbox().has(a.peer(), "to myself"));
    assertFalse(b.inbox().has(a.peer(), "to a stranger"));
  }

  @Test
  @DisplayName("B-34: only frames that are too long or have no backing array are rejected")
  void badFramesAreRefused() {
    Endpoint a = started(0);
    Endpoint b = started(1);
    meet(a, b);
    ByteBuffer tooLong = ByteBuffer.allocate(a.maxFrameLength() + 1);
    ByteBuffer direct = ByteBuffer.allocateDirect(8);
    for (ByteBuffer bad : List.of(tooLong, direct)) {
      assertThrows(IllegalArgumentException.class, () -> a.transport().send(b.peer(), bad), "send");
      assertThrows(
          IllegalArgumentException.class, () -> a.transport().broadcast(TOPIC, bad), "broadcast");
    }
    deliver(a, b, "after".getBytes(ASCII));
  }

  @Test
  @DisplayName("presence is reported once per peer and at each change, never for oneself")
  void presenceIsTold() {
    Endpoint a = started(0);
    Endpoint b = started(1);
    meet(a, b);
    assertEquals(List.of(true), b.inbox().notices(a.peer()));
    b.transport().close();
    waiting().until("an absence notification", () -> !a.inbox().isPresent(b.peer()));
    Endpoint again = started(1);
    meet(a, again);
    assertEquals(List.of(true, false, true), a.inbox().notices(b.peer()));
    assertEquals(List.of(true), again.inbox().notices(a.peer()));
    assertFalse(a.inbox().known().contains(a.peer()), "a peer was notified about itself");
    deliver(a, again, "hello again".getBytes(ASCII));
  }

  @Test
  @DisplayName("R-06: a receiver that does not read blocks no sender and uses bounded memory")
  void slowReceiverBlocksNobody() {
    Endpoint a = started(0);
    Endpoint slow = started(1);
    Endpoint c = started(2);
    meet(a, slow, c);
    var gate = slow.inbox().block();
    byte[] bulk = new byte[65_536];
    long frames = 2 * maxQueuedBytes() / bulk.length;
    try {
      waiting()
          .returns(
              "flooding a receiver that does not read",
              () -> {
                for (long i = 0; i < frames; i++) {
                  a.transport().send(slow.peer(), ByteBuffer.wrap(bulk));
                }
              });
      deliver(a, c, "past the slow one".getBytes(ASCII));
    } finally {
      gate.countDown();
    }
    waiting()
        .until(
            "a presence notification for the slow receiver",
            () -> a.inbox().isPresent(slow.peer()));
    deliver(a, slow, "now it reads".getBytes(ASCII));
    long heard = slow.inbox().texts(a.peer()).stream().filter(t -> t.startsWith("65536 ")).count();
    assertTrue(heard < frames, "the queue is unbounded: it held " + heard + " frames of 64 KiB");
  }

  @Test
  @DisplayName("an overloaded receiver gets frames again once it has capacity")
  void overloadPasses() {
    Endpoint a = started(0);
    Endpoint b = started(1);
    meet(a, b);
    b.inbox()
        .answering(
            (_, text) -> text.startsWith("busy") ? Admission.OVERLOADED : Admission.ACCEPTED);
    for (int i = 0; i < 20; i++) {
      deliver(a, b, ("busy" + i).getBytes(ASCII));
    }
    deliver(a, b, "free".getBytes(ASCII));
  }

  @Test
  @DisplayName("B-32: a banned peer is muted or disconnected, and other peers are unaffected")
  void bannedPeersAreSilent() {
    Endpoint a = started(0);
    Endpoint judge = started(1);
    Endpoint c = started(2);
    meet(a, judge, c);
    judge
        .inbox()
        .answering((from, _) -> from.equals(a.peer()) ? Admission.BANNED : Admission.ACCEPTED);
    deliver(a, judge, "evil".getBytes(ASCII));
    for (int i = 0; i < MANY; i++) {
      a.transport().send(judge.peer(), frame("more of it"));
    }
    deliver(a, c, "fence".getBytes(ASCII));
    deliver(c, judge, "good".getBytes(ASCII));
    long heard = judge.inbox().texts(a.peer()).size();
    assertTrue(heard < MANY / 2, "still delivered after the ban: " + heard + " frames");
  }

  @Test
  @DisplayName("A-10: send returns on an interrupted thread and keeps the interrupt status")
  void interruptedCallersMaySend() {
    Endpoint a = started(0);
    Endpoint b = started(1);
    meet(a, b);
    Thread.currentThread().interrupt();
    try {
      a.transport().send(b.peer(), frame("interrupted"));
      a.transport().broadcast(TOPIC, frame("interrupted"));
      assertTrue(Thread.currentThread().isInterrupted(), "the interrupt status was cleared");
    } finally {
      Thread.interrupted();
    }
    deliver(a, b, "after".getBytes(ASCII));
  }

  @Test
  @DisplayName("A-07: a second start fails with a TransportException and changes nothing")
  void startsOnce() {
    Endpoint a = started(0);
    Endpoint b = started(1);
    meet(a, b);
    Receiver second = new Receiver();
    assertInstanceOf(
        TransportException.class,
        waiting().failure("a second start", b.transport().start(Set.of(TOPIC), second)));
    deliver(a, b, "to the first handler".getBytes(ASCII));
    assertEquals(0, second.callbacks(), "the second handler was called");
  }
}
