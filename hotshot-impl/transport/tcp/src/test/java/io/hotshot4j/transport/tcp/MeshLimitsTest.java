package io.hotshot4j.transport.tcp;

import static io.hotshot4j.transport.SendResult.BACK_PRESSURED;
import static io.hotshot4j.transport.SendResult.SENT;
import static io.hotshot4j.transport.tcp.Networks.peer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.support.internal.transport.FrameLimit;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.tcp.internal.address.AddressRecord;
import io.hotshot4j.transport.tcp.internal.wire.MeshTrafficLane;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What peers that are silent, slow or greedy can cost a node. */
@Timeout(30)
class MeshLimitsTest {
  private static final int MIB = 1 << 20;

  private final Networks network = new Networks(3, MIB);
  private final MeshTransport mesh =
      network.open(network.options(0).withObservers(3), MIB / 4, InetAddress::getAllByName);
  private final Inbox inbox = Inbox.of(mesh);
  private final List<RawPeer> opened = new ArrayList<>();

  @AfterEach
  void close() throws IOException {
    network.close();
    for (RawPeer raw : opened) {
      raw.close();
    }
  }

  private RawPeer keep(RawPeer raw) {
    opened.add(raw);
    return raw;
  }

  private RawPeer plain() throws IOException {
    return keep(new RawPeer(new Socket(mesh.address().host(), mesh.address().port())));
  }

  private RawPeer join(int number, MeshTrafficLane lane) throws IOException {
    return keep(RawPeer.join(mesh.address(), network.genesis, number, lane));
  }

  private static byte[] claim(int length) {
    return ByteBuffer.allocate(5).putInt(length).put((byte) MeshWireFormat.DATA).array();
  }

  @Test
  @Tag("slow") // Waits for a real timeout.
  void silentConnectionsAreClosedAndDoNotKeepMembersOut() throws Exception {
    for (int i = 0; i < 200; i++) {
      plain();
    }
    opened.get(0).awaitEnd(1_500);
    join(1, MeshTrafficLane.CONTROL);
    opened.get(199).awaitEnd(6_000);
  }

  @Test
  void oversizedClaimsEndTheConnectionAtOnce() throws Exception {
    RawPeer outside = plain();
    outside.write(claim(512 * MIB));
    outside.awaitEnd(4_000);
    RawPeer unidentified = keep(RawPeer.connect(mesh.address(), RawPeer.TLS));
    unidentified.write(claim(MeshWireFormat.HELLO_BYTES + 1));
    unidentified.awaitEnd(4_000);
    for (MeshTrafficLane lane : MeshTrafficLane.values()) {
      int longest =
          lane == MeshTrafficLane.CONTROL ? MeshWireFormat.CONTROL_BYTES : FrameLimit.MAX_BYTES;
      RawPeer member = join(1, lane);
      member.write(claim(longest + MeshWireFormat.PREFIX_BYTES + 1));
      member.awaitEnd(4_000);
    }
  }

  @Test
  void keysMayBeUpdatedButNotAllTheTime() throws Exception {
    RawPeer control = join(1, MeshTrafficLane.CONTROL);
    join(1, MeshTrafficLane.BULK);
    inbox.awaitPeers(1);
    Bytes vote = Bytes.ofUtf8("vote");
    control.updateKeys();
    control.send(MeshWireFormat.DATA, vote);
    inbox.awaitFrame(1, vote.toFrame());
    mesh.send(peer(1), vote.toFrame());
    assertEquals(vote, control.next(MeshWireFormat.DATA));
    try {
      for (int i = 0; i < 100; i++) {
        control.updateKeys();
      }
    } catch (IOException _) {
      // The connection has been closed already.
    }
    inbox.awaitPeers();
  }

  @Test
  @Tag("slow")
  void aSlowMemberLosesItsOldestPayloadsAndGetsVotesAtOnce() throws Exception {
    RawPeer control = join(1, MeshTrafficLane.CONTROL);
    RawPeer bulk = join(1, MeshTrafficLane.BULK);
    inbox.awaitPeers(1);
    int sent = 8;
    for (int i = 1; i <= sent; i++) {
      assertEquals(SENT, mesh.send(peer(1), ByteBuffer.allocate(4 * MIB).put(0, (byte) i)));
    }
    mesh.send(peer(1), Bytes.ofUtf8("vote").toFrame());
    assertEquals("vote", control.next(MeshWireFormat.DATA).utf8());
    long dropped = mesh.status().droppedFrames();
    assertTrue(dropped > 0);
    int last = 0;
    for (int i = 0; i < sent - dropped; i++) {
      int next = bulk.next(MeshWireFormat.DATA).get(0);
      assertTrue(next > last);
      last = next;
    }
    assertEquals(sent, last);
  }

  @Test
  void aBurstOfSmallForwardsDoesNotQueueAheadOfAVote() throws Exception {
    RawPeer control = join(1, MeshTrafficLane.CONTROL);
    RawPeer bulk = join(1, MeshTrafficLane.BULK);
    inbox.awaitPeers(1);
    ByteBuffer forward = ByteBuffer.allocate(10_000).put(0, (byte) 1).put(1, (byte) 10);
    IntStream.range(0, 300).forEach(_ -> mesh.send(peer(1), forward));
    mesh.send(peer(1), Bytes.ofUtf8("vote").toFrame());
    int ahead = 0;
    while (control.next(MeshWireFormat.DATA).length() == forward.remaining()) {
      ahead++;
    }
    assertTrue(ahead < 100, ahead + " forwards were ahead of the vote");
    assertEquals(forward.remaining(), bulk.next(MeshWireFormat.DATA).length());
  }

  @Test
  void observersShareOneRateThatMembersDoNotUse() throws Exception {
    try (Networks large = new Networks(3)) {
      MeshTransport other = large.open(large.options(0).withObservers(3));
      Inbox itsInbox = Inbox.of(other);
      for (int number : new int[] {5, 6, 7, 1}) {
        for (MeshTrafficLane lane : MeshTrafficLane.values()) {
          keep(RawPeer.join(other.address(), large.genesis, number, lane));
        }
      }
      itsInbox.awaitPeers(1, 5, 6, 7);
      ByteBuffer frame = ByteBuffer.allocate(8 * MIB);
      List<SendResult> results =
          IntStream.of(5, 6, 7, 1).mapToObj(to -> other.send(peer(to), frame)).toList();
      assertEquals(List.of(SENT, SENT), List.of(results.get(0), results.get(3)));
      assertTrue(results.contains(BACK_PRESSURED));
    }
  }

  @Test
  void anObserverThatDoesNotReadIsDroppedAndAMemberIsNot() throws Exception {
    for (int number : new int[] {5, 6, 1}) {
      join(number, MeshTrafficLane.CONTROL);
      join(number, MeshTrafficLane.BULK);
    }
    inbox.awaitPeers(1, 5, 6);
    ByteBuffer frame = ByteBuffer.allocate(5 * MIB);
    IntStream.of(1, 1, 5, 5).forEach(to -> mesh.send(peer(to), frame));
    assertEquals("it reads too slowly", opened.get(0).next(MeshWireFormat.CLOSE).utf8());
    inbox.awaitPeers(1, 6);
  }

  /**
   * Each frame is below the limit, and any two exceed it. Three are needed, because the oldest
   * frame may grow beyond the limit, and the node may read the connections in any order.
   */
  @Test
  void incompleteFramesOfNonMembersShareOneLimit() throws Exception {
    List<RawPeer> senders = new ArrayList<>();
    for (int number : new int[] {5, 6, 7}) {
      join(number, MeshTrafficLane.CONTROL);
      senders.add(join(number, MeshTrafficLane.BULK));
    }
    inbox.awaitPeers(5, 6, 7);
    try {
      for (RawPeer sender : senders) {
        sender.write(Arrays.copyOf(claim(MIB), MIB / 7));
      }
    } catch (IOException _) {
      // The node has closed this connection already.
    }
    inbox.await(() -> mesh.status().connected().size() < 3);
  }

  /** All connections are decrypted into one array, while an observer's frames wait for time. */
  @Test
  void framesThatWaitForTheirTurnAreNotOverwritten() throws Exception {
    join(5, MeshTrafficLane.CONTROL);
    RawPeer observer = join(5, MeshTrafficLane.BULK);
    join(1, MeshTrafficLane.CONTROL);
    RawPeer member = join(1, MeshTrafficLane.BULK);
    inbox.awaitPeers(1, 5);
    int count = 2_000;
    for (int i = 0; i < count; i++) {
      observer.send(MeshWireFormat.DATA, Bytes.ofUtf8("observer " + i));
      member.send(MeshWireFormat.DATA, Bytes.ofUtf8("member " + i));
    }
    inbox.await(() -> inbox.frameCount() == 2 * count);
    for (int i = 0; i < count; i++) {
      inbox.awaitFrame(5, Bytes.ofUtf8("observer " + i).toFrame());
    }
  }

  @Test
  @Tag("slow")
  void recordsBeyondAPeersBudgetAreSkippedAndRequestedAgain() throws Exception {
    RawPeer member = join(1, MeshTrafficLane.CONTROL);
    Signature wrong = RawPeer.sign(network.genesis, 1, Hash.ZERO);
    for (int i = 0; i < 100; i++) {
      member.send(
          MeshWireFormat.ADDRESS, new AddressRecord(peer(2), 1, false, List.of(), wrong).encoded());
    }
    member.next(MeshWireFormat.ADDRESS_REQUEST);
    member.send(MeshWireFormat.ADDRESS_REQUEST, Bytes.EMPTY);
    assertEquals(peer(0), AddressRecord.decode(member.next(MeshWireFormat.ADDRESS)).key());
  }
}
