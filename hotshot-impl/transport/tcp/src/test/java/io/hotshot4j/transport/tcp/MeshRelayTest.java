package io.hotshot4j.transport.tcp;

import static io.hotshot4j.transport.tcp.Networks.peer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.testkit.FreePorts;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.tcp.internal.wire.MeshTrafficLane;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Members 0 and 1 cannot reach each other, but both reach the others. */
@Tag("slow") // A connection serves as a relay only after a second.
@Timeout(60)
class MeshRelayTest {
  private static final ByteBuffer VOTE = Bytes.ofUtf8("vote").toFrame();

  /** Nobody can dial this address, because members never dial a wildcard. */
  private static final List<PeerAddress> NOWHERE = List.of(new PeerAddress("0.0.0.0", 1));

  @AutoClose private final Networks network = new Networks(7);
  private final MeshTransport relay = network.open(network.options(2).withObservers(1));
  private final Inbox atRelay = Inbox.of(relay);

  private MeshOptions seeded(int number) {
    return network.options(number).withPeers(List.of(relay.address()));
  }

  private MeshTransport hidden(int number) {
    return network.open(seeded(number).withAdvertised(NOWHERE).withPiecesFrom(0));
  }

  @Test
  void framesAndBroadcastsOfEverySizeArriveAlsoAfterARestart() throws Exception {
    MeshTransport zero = hidden(0);
    MeshTransport one = hidden(1);
    Inbox atZero = Inbox.of(zero);
    List<Inbox> others = new ArrayList<>(List.of(Inbox.of(one), atRelay));
    IntStream.of(3, 4, 5).forEach(i -> others.add(Inbox.of(network.open(seeded(i)))));
    atZero.awaitPeers(1, 2, 3, 4, 5);
    atZero.await(() -> zero.status().connected().size() == 4);
    others.getFirst().awaitPeers(0, 2, 3, 4, 5);
    for (int length : new int[] {0, MeshWireFormat.CONTROL_BYTES, 300_000, zero.maxFrameLength()}) {
      ByteBuffer frame = ByteBuffer.allocate(length);
      assertEquals(SendResult.SENT, one.send(peer(0), frame));
      atZero.awaitFrame(1, frame);
    }
    ByteBuffer block = ByteBuffer.allocate(300_000).put(7, (byte) 7);
    zero.broadcast(Inbox.TOPIC, block);
    for (Inbox inbox : others) {
      inbox.awaitFrame(0, block);
      assertEquals(1, inbox.frameCount());
    }
    one.close();
    MeshTransport restarted = hidden(1);
    Inbox.of(restarted).awaitPeers(0, 2, 3, 4, 5);
    restarted.send(peer(0), VOTE);
    atZero.awaitFrame(1, VOTE);
  }

  @Test
  void theLargestBlockPassesARelayAfterARaise() throws Exception {
    MeshTransport zero = hidden(0);
    MeshTransport one = hidden(1);
    Inbox atOne = Inbox.of(one);
    Inbox.of(zero).awaitPeers(1, 2);
    atOne.awaitPeers(0, 2);
    List.of(zero, one, relay).forEach(each -> each.onBlockLimit(Genesis.MOST_BLOCK_BYTES));
    ByteBuffer block = ByteBuffer.allocate(zero.maxFrameLength()).put(17 << 20, (byte) 7);
    assertTrue(zero.isRelayed(peer(1)));
    assertEquals(SendResult.SENT, zero.send(peer(1), block));
    atOne.awaitFrame(0, block);
  }

  @Test
  void aSilentLinkIsBypassedBeforeItIsGivenUp() throws Exception {
    int port = FreePorts.next();
    try (Cable cable = new Cable(port)) {
      MeshTransport one = network.open(seeded(1).withPort(port).withAdvertised(NOWHERE));
      Inbox atOne = Inbox.of(one);
      MeshTransport zero = hidden(0);
      zero.addPeer(cable.address());
      Inbox.of(zero);
      // After a slow handshake, a path from before the connection may still be in use.
      atOne.await(() -> zero.status().connected().size() == 2 && !zero.isRelayed(peer(1)));
      cable.cut();
      atOne.await(() -> zero.isRelayed(peer(1)));
      assertTrue(zero.status().connected().contains(peer(1)));
      atOne.await(() -> zero.send(peer(1), VOTE) != SendResult.CLOSED && atOne.frameCount() > 0);
    }
  }

  @Test
  void theOriginIsBannedAndItsRelayIsNot() throws Exception {
    MeshTransport zero = hidden(0);
    MeshTransport one = hidden(1);
    Inbox atOne = Inbox.of(one);
    Inbox.of(zero).awaitPeers(1, 2);
    atOne.awaitPeers(0, 2);
    atOne.ban(VOTE);
    zero.send(peer(1), VOTE);
    atOne.awaitPeers(2);
    ByteBuffer other = ByteBuffer.allocate(1);
    zero.send(peer(1), other);
    relay.send(peer(1), other);
    atOne.awaitFrame(2, other);
    assertEquals(2, atOne.frameCount());
  }

  @Test
  void aRelayNamesTheTrueOriginAndServesOnlyMembers() throws Exception {
    try (Raw observer = new Raw(9);
        Raw target = new Raw(4);
        Raw origin = new Raw(5)) {
      // The relay looks for the members that it misses, once it takes a peer for a relay itself.
      origin.control.next(MeshWireFormat.RELAY);
      observer.control.send(MeshWireFormat.RELAY, addressed(4, "from an observer"));
      observer.control.send(MeshWireFormat.DATA, Bytes.wrap(VOTE));
      atRelay.awaitFrame(9, VOTE);
      origin.control.send(MeshWireFormat.RELAY, addressed(9, "to an observer"));
      origin.bulk.send(MeshWireFormat.RELAY, addressed(4, "to a member"));
      assertEquals(addressed(5, "to a member"), target.bulk.next(MeshWireFormat.RELAYED));
      origin.control.send(MeshWireFormat.DATA, Bytes.wrap(VOTE));
      atRelay.awaitFrame(5, VOTE);
      for (int number : new int[] {4, 9}) {
        relay.send(peer(number), VOTE);
      }
      assertTrue(
          observer.control.typesUntil(MeshWireFormat.DATA).stream()
              .allMatch(it -> it < MeshWireFormat.RELAY));
      assertFalse(target.control.typesUntil(MeshWireFormat.DATA).contains(MeshWireFormat.RELAYED));
    }
  }

  @Test
  void membersRelayOnlyWhileTheFallbackDoesNotReachThePeer() throws Exception {
    FallbackTransport zero = FallbackTransport.of(hidden(0), network.cdn(0));
    try (zero;
        FallbackTransport one = FallbackTransport.of(hidden(1), network.cdn(1))) {
      Inbox.of(zero);
      Inbox atOne = Inbox.of(one);
      atOne.await(() -> zero.path(peer(1)).equals(Optional.of(FallbackTransport.Path.SECOND)));
      network.stopCdn();
      atOne.await(() -> zero.path(peer(1)).equals(Optional.of(FallbackTransport.Path.FIRST)));
      zero.send(peer(1), VOTE);
      atOne.awaitFrame(0, VOTE);
      assertEquals(Set.of(peer(0), peer(1)), relay.status().connected());
    }
  }

  private static Bytes addressed(int number, String envelope) {
    return new CanonicalWriter(64)
        .bytes(MeshWireFormat.bytesOf(peer(number)))
        .raw(Bytes.ofUtf8(envelope))
        .toBytes();
  }

  /** Both lanes of a peer that states a version. */
  private final class Raw implements AutoCloseable {
    final RawPeer control;
    final RawPeer bulk;

    Raw(int number) throws Exception {
      control = join(number, MeshTrafficLane.CONTROL);
      bulk = join(number, MeshTrafficLane.BULK);
      atRelay.await(() -> relay.status().connected().contains(peer(number)));
    }

    private RawPeer join(int number, MeshTrafficLane lane) throws Exception {
      return RawPeer.join(relay.address(), network.genesis, number, lane);
    }

    @Override
    public void close() throws IOException {
      control.close();
      bulk.close();
    }
  }
}
