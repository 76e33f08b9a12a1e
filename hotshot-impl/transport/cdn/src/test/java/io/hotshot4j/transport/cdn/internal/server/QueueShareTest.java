package io.hotshot4j.transport.cdn.internal.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.transport.cdn.Await;
import io.hotshot4j.transport.cdn.TestServer;
import io.hotshot4j.transport.cdn.internal.protocol.CdnTrafficLane;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.ControlMessages;
import io.hotshot4j.transport.cdn.internal.protocol.RawPeer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Who may fill the queue of a client that does not read. */
class QueueShareTest {
  private static final Genesis GENESIS =
      Genesis.of(
          Committee.ofEqualStake(
              List.of(
                  Ed25519.insecureKeyPair(0).publicKey(),
                  Ed25519.insecureKeyPair(1).publicKey(),
                  Ed25519.insecureKeyPair(2).publicKey())));

  @Test
  void whatObserversSendLeavesRoomForMembers() throws IOException, DecodeException {
    leavesRoom(9);
  }

  @Test
  void whatOneMemberSendsLeavesRoomForTheOthers() throws IOException, DecodeException {
    leavesRoom(2);
  }

  /** One fills the queue of a client that does not read; then a member has to say something. */
  private static void leavesRoom(int flooding) throws IOException, DecodeException {
    RelayServer server = TestServer.start(3, Optional.of(GENESIS), TestServer.ROOMY);
    try (RawPeer slow = new RawPeer(server.port(), 0);
        RawPeer member = new RawPeer(server.port(), 1);
        RawPeer flood = new RawPeer(server.port(), flooding)) {
      slow.register().subscribe();
      member.register().subscribe();
      flood.register();
      byte[] target = slow.peer().toByteArray();
      while (server.status().droppedFrames() == 0) {
        flood.relay(CdnWireFormat.DIRECT, flood.peer(), target, CdnWireFormat.MAX_CONTROL_PAYLOAD);
      }
      int frames = 5;
      for (int i = 0; i < frames; i++) {
        member.relay(
            CdnWireFormat.DIRECT, member.peer(), target, CdnWireFormat.MAX_CONTROL_PAYLOAD);
      }
      member.socket.shutdownOutput();
      // The notice of its leave comes after all that it has sent.
      int received = 0;
      for (RawPeer.Frame next = slow.next(); !isLeave(next); next = slow.next()) {
        boolean relayed = next.type() == CdnWireFormat.DIRECT;
        received +=
            relayed && next.body().slice(1, 32).equals(member.pair.publicKey().encoded()) ? 1 : 0;
      }
      assertEquals(frames, received);
      assertEquals(0, server.status().slowClients());
    } finally {
      server.close();
    }
  }

  /** Clients that read nothing, none with a queue that is too long by itself. */
  @Test
  void queuesHaveABoundInCommonAndObserversGoFirst() throws IOException, DecodeException {
    RelayServer server = TestServer.start(GENESIS, 24 << 20);
    List<RawPeer> deaf = new ArrayList<>();
    try (RawPeer sender = new RawPeer(server.port(), 1)) {
      sender.register();
      for (int seed : new int[] {0, 10, 11, 12, 13, 14}) {
        RawPeer control = new RawPeer(server.port(), seed);
        deaf.add(control);
        control.register().subscribe();
        deaf.add(
            new RawPeer(server.port(), seed).authenticate(CdnTrafficLane.BULK, control.session));
        ServerStatus before = server.status();
        ServerStatus now = before;
        while (now.droppedFrames() == before.droppedFrames() && now.slowClients() == 0) {
          long relayed = now.relayedFrames();
          sender.relay(CdnWireFormat.DIRECT, sender.peer(), control.peer().toByteArray(), 1 << 20);
          // One by one: a queue that is found full twice would end its client as well.
          Await.until("the relaying", () -> server.status().relayedFrames() > relayed);
          now = server.status();
        }
      }
      Await.until("the end of an observer", () -> server.status().slowClients() > 0);
      assertEquals(2, server.status().connected());
    } finally {
      for (RawPeer peer : deaf) {
        peer.close();
      }
      server.close();
    }
  }

  private static boolean isLeave(RawPeer.Frame frame) throws DecodeException {
    return frame.type() == CdnWireFormat.PEER
        && !ControlMessages.Peer.decode(frame.body()).present();
  }
}
