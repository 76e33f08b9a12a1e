package io.hotshot4j.transport.tcp.internal.relay;

import static io.hotshot4j.transport.tcp.internal.relay.VirtualMesh.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.support.internal.transport.FrameLimit;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.tcp.internal.wire.MeshTrafficLane;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import io.hotshot4j.transport.tcp.internal.wire.OutgoingFrame;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RelayQueuesTest implements RelayQueues.Links {
  private static final int LONGEST = 1 << 20;
  private static final Bytes VOTE = Bytes.ofUtf8("vote");
  private static final Bytes BLOCK = Bytes.wrap(new byte[LONGEST]);

  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private int longest = LONGEST;
  private final RelayQueues queues = new RelayQueues(id(0), this, tasks::add, () -> longest);
  private final List<OutgoingFrame> written = new ArrayList<>();
  private final Set<PeerId> notReading = new HashSet<>();
  private int dropped;

  @Override
  public boolean write(PeerId to, MeshTrafficLane lane, OutgoingFrame frame, Runnable then) {
    written.add(frame);
    if (!notReading.contains(to)) {
      tasks.add(then);
    }
    return true;
  }

  @Override
  public void onDropped() {
    dropped++;
  }

  private void pass(int origin, int target, MeshTrafficLane lane, Bytes envelope, int times)
      throws DecodeException {
    for (int i = 0; i < times; i++) {
      queues.pass(id(origin), id(target), lane, envelope);
    }
  }

  private List<Integer> lengths() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
    return written.stream().map(frame -> frame.payload().remaining()).toList();
  }

  @Test
  void aVoteDoesNotWaitBehindBlocksOrAnotherMembersFlood() throws Exception {
    notReading.add(id(3));
    pass(1, 3, MeshTrafficLane.BULK, BLOCK, 2);
    pass(1, 3, MeshTrafficLane.CONTROL, BLOCK.slice(0, 8_000), 10_000);
    pass(2, 3, MeshTrafficLane.CONTROL, VOTE, 1);
    assertEquals(List.of(LONGEST, 8_000, VOTE.length(), 8_000), lengths());
    assertTrue(10_000 - dropped <= (1 << 20) / 8_000);
  }

  @Test
  void aTargetThatDoesNotReadLosesOnlyItsOwnFrames() throws Exception {
    notReading.add(id(3));
    pass(1, 2, MeshTrafficLane.BULK, BLOCK.slice(0, 50_000), 1);
    pass(1, 3, MeshTrafficLane.BULK, BLOCK, 100);
    pass(1, 2, MeshTrafficLane.BULK, BLOCK.slice(0, 60_000), 1);
    assertEquals(List.of(50_000, LONGEST, 60_000), lengths());
    assertEquals(99, dropped);
  }

  @Test
  void oneOriginCannotFloodTheControlLanes() throws Exception {
    int ticks = 20;
    for (int tick = 0; tick < ticks; tick++) {
      queues.tick();
      for (int target = 2; target < 6; target++) {
        pass(1, target, MeshTrafficLane.CONTROL, BLOCK.slice(0, 16_000 + target), 10);
      }
      pass(6, 2, MeshTrafficLane.CONTROL, VOTE, 1);
      assertEquals(tick + 1, Collections.frequency(lengths(), VOTE.length()));
    }
    int bytes = lengths().stream().mapToInt(Integer::intValue).sum();
    assertTrue(bytes <= (128 + 16 + 25 * ticks) << 10, bytes + " bytes");
    for (int target = 2; target < 6; target++) {
      assertTrue(Collections.frequency(lengths(), 16_000 + target) >= 4, "target " + target);
    }
  }

  /** The correct target is idle, or still busy with an earlier frame. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void manyTargetsThatDoNotReadCannotDisplaceALargeFrame(boolean isBusy) throws Exception {
    Bytes share = BLOCK.slice(0, 100_000);
    for (int target = 3; target < 9; target++) {
      notReading.add(id(target));
      pass(1, target, MeshTrafficLane.BULK, share, 4);
      lengths();
    }
    if (isBusy) {
      pass(1, 2, MeshTrafficLane.BULK, share, 1);
      tasks.remove().run();
    }
    pass(1, 2, MeshTrafficLane.BULK, BLOCK, 1);
    for (int target = 3; target < 9; target++) {
      pass(1, target, MeshTrafficLane.BULK, share, 4);
    }
    assertTrue(lengths().contains(LONGEST));
  }

  @Test
  void theRateOfAConnectionIsLimited() throws Exception {
    pass(1, 3, MeshTrafficLane.CONTROL, VOTE, 1_000);
    pass(2, 3, MeshTrafficLane.CONTROL, VOTE, 1_000);
    assertEquals(1_024, lengths().size());
    queues.tick();
    assertEquals(2_000, lengths().size());
  }

  @Test
  void theLongestEnvelopeFitsTheTargetsLimitWithAnyKey() throws Exception {
    PeerId origin = PeerId.of(new byte[PeerId.MAX_LENGTH]);
    int longest = MeshWireFormat.CONTROL_BYTES + RelayEnvelope.HEADER_BYTES;
    queues.pass(origin, id(2), MeshTrafficLane.CONTROL, BLOCK.slice(0, longest));
    assertEquals(List.of(longest), lengths());
    assertTrue(
        1 + written.getFirst().prefix().length() + longest
            <= MeshWireFormat.CONTROL_BYTES + MeshWireFormat.PREFIX_BYTES);
    assertThrows(
        DecodeException.class,
        () -> pass(1, 2, MeshTrafficLane.CONTROL, BLOCK.slice(0, longest + 1), 1));
  }

  @Test
  void anEnvelopeAboveTheRelaysLimitIsDroppedUntilThatRises() throws Exception {
    longest = LONGEST / 2;
    pass(1, 2, MeshTrafficLane.BULK, BLOCK, 1);
    assertEquals(List.of(), lengths());
    assertEquals(1, dropped);
    longest = LONGEST;
    pass(1, 2, MeshTrafficLane.BULK, BLOCK, 1);
    assertEquals(List.of(LONGEST), lengths());
    Bytes impossible = Bytes.wrap(new byte[FrameLimit.MAX_BYTES + RelayEnvelope.HEADER_BYTES + 1]);
    assertThrows(DecodeException.class, () -> pass(1, 2, MeshTrafficLane.BULK, impossible, 1));
  }
}
