package io.hotshot4j.runtime.internal.inbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MessageInboxTest {
  private static final PeerId ALICE = PeerId.of(new byte[] {1});
  private static final PeerId BOB = PeerId.of(new byte[] {2});
  private static final PeerId FLOODER = PeerId.of(new byte[] {3});
  private static final PeerId OBSERVER = PeerId.of(new byte[] {4});

  /** The version and kind with which a range's frame begins. */
  private static final String RANGE = "\1\t";

  private final MessageInbox inbox = new MessageInbox(List.of(ALICE, BOB), new InboxLimits(4, 100));

  @Test
  void aPeerHasRoomForTwoOfTheLargestBlocksAndNoMoreThanBeforeForTheDefault() {
    assertEquals(16 << 20, InboxLimits.of(5, (4 << 20) + (64 << 10)).bytes());
    assertEquals(34 << 20, InboxLimits.of(5, 17 << 20).bytes());
    assertEquals(17 << 20, InboxLimits.of(100, 17 << 20).bytes());
  }

  @Test
  void aFloodDelaysOthersByOneFrameEach() {
    for (int i = 0; i < 4; i++) {
      assertTrue(inbox.offer(ALICE, Bytes.ofUtf8("a" + i)));
    }
    inbox.offer(BOB, Bytes.ofUtf8("b0"));
    assertEquals(List.of("a0", "b0", "a1", "a2", "a3"), drain());
    assertTrue(inbox.isEmpty());
  }

  @Test
  void messagesOfAPeerAreBoundedUntilReleased() {
    for (int i = 0; i < 4; i++) {
      assertTrue(inbox.offer(ALICE, Bytes.EMPTY));
    }
    assertFalse(inbox.offer(ALICE, Bytes.EMPTY));
    assertTrue(inbox.offer(BOB, Bytes.EMPTY), "others have room of their own");
    InboxFrame taken = inbox.poll();
    assertFalse(inbox.offer(ALICE, Bytes.EMPTY), "taken is not yet dealt with");
    inbox.release(java.util.Objects.requireNonNull(taken));
    assertTrue(inbox.offer(ALICE, Bytes.EMPTY));
  }

  @Test
  void bytesOfAPeerAreBounded() {
    assertTrue(inbox.offer(ALICE, Bytes.wrap(new byte[60])));
    assertFalse(inbox.offer(ALICE, Bytes.wrap(new byte[60])));
  }

  @Test
  void nonMembersShareOneQueue() {
    for (int i = 0; i < 4; i++) {
      assertTrue(inbox.offer(PeerId.of(new byte[] {(byte) (10 + i)}), Bytes.EMPTY));
    }
    assertFalse(inbox.offer(PeerId.of(new byte[] {20}), Bytes.EMPTY));
    assertTrue(inbox.offer(ALICE, Bytes.EMPTY));
  }

  @Test
  void aNonMemberThatFillsTheQueueLosesItsLatestFrameToAnother() {
    for (int i = 0; i < 4; i++) {
      assertTrue(inbox.offer(FLOODER, Bytes.ofUtf8("f" + i)));
    }
    assertTrue(inbox.offer(OBSERVER, Bytes.ofUtf8("o")));
    assertFalse(inbox.offer(FLOODER, Bytes.ofUtf8("f4")));
    assertEquals(List.of("f0", "o", "f1", "f2"), drain());
  }

  @Test
  void aNonMemberWithTheMostBytesLosesThemToAnother() {
    assertTrue(inbox.offer(FLOODER, Bytes.wrap(new byte[100])));
    assertTrue(inbox.offer(OBSERVER, Bytes.ofUtf8("o")));
    assertFalse(inbox.offer(FLOODER, Bytes.wrap(new byte[100])));
    assertEquals(List.of("o"), drain());
  }

  @Test
  void keysOfOneAccountShareItsPart() {
    MessageInbox shared =
        new MessageInbox(
            List.of(), new InboxLimits(4, 100), peer -> peer.equals(OBSERVER) ? peer : FLOODER);
    for (int i = 0; i < 10; i++) {
      assertEquals(i < 4, shared.offer(PeerId.of(new byte[] {0, (byte) i}), Bytes.EMPTY));
    }
    assertTrue(shared.offer(OBSERVER, Bytes.EMPTY));
  }

  @Test
  void rangesOvertakeAndDisplaceOnlyTheirOwnPeersFrames() {
    inbox.offer(BOB, Bytes.ofUtf8("b0"));
    for (int i = 0; i < 4; i++) {
      inbox.offer(ALICE, Bytes.ofUtf8("a" + i));
    }
    assertTrue(inbox.offer(ALICE, range("first")));
    assertTrue(inbox.offer(ALICE, range("second")));
    assertEquals(List.of("b0", RANGE + "first", RANGE + "second", "a0", "a1"), drain());
  }

  @Test
  void rangesAreBoundedToo() {
    assertTrue(inbox.offer(ALICE, Bytes.wrap(new byte[90])));
    assertTrue(inbox.offer(ALICE, range("x".repeat(60))));
    assertFalse(inbox.offer(ALICE, range("y".repeat(60))));
    for (int i = 1; i < 5; i++) {
      assertEquals(i < 4, inbox.offer(ALICE, range("")));
    }
  }

  @Test
  void aRangeHasRoomWhileTheOtherFramesAreBeingVerified() {
    MessageInbox large = new MessageInbox(List.of(ALICE), InboxLimits.of(1, 100));
    while (large.offer(ALICE, Bytes.EMPTY)) {
      large.poll();
    }
    assertTrue(large.offer(ALICE, range("")));
  }

  /** A frame may displace all that wait, and still find no room beside those being processed. */
  @Test
  void everyListedQueueHasAFrameWhateverIsRefused() {
    long seed = 47;
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    List<PeerId> peers = List.of(ALICE, BOB, FLOODER, OBSERVER);
    List<InboxFrame> taken = new ArrayList<>();
    for (int step = 0; step < 20_000; step++) {
      int action = random.nextInt(4);
      if (action < 2) {
        String content = "x".repeat(random.nextInt(90));
        inbox.offer(
            peers.get(random.nextInt(4)), action == 0 ? range(content) : Bytes.ofUtf8(content));
      } else if (action == 2 && !inbox.isEmpty()) {
        Bytes next = inbox.peek(4).getFirst();
        InboxFrame frame = Objects.requireNonNull(inbox.poll());
        assertEquals(next, frame.bytes());
        taken.add(frame);
      } else if (!taken.isEmpty()) {
        inbox.release(taken.removeFirst());
      }
    }
  }

  private static Bytes range(String content) {
    return Bytes.ofUtf8(RANGE + content);
  }

  private List<String> drain() {
    List<String> order = new ArrayList<>();
    for (InboxFrame frame = inbox.poll(); frame != null; frame = inbox.poll()) {
      order.add(frame.bytes().utf8());
      inbox.release(frame);
    }
    return order;
  }
}
