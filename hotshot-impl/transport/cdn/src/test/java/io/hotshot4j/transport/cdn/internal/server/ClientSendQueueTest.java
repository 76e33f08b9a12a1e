package io.hotshot4j.transport.cdn.internal.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.transport.cdn.Await;
import io.hotshot4j.transport.cdn.TestServer;
import io.hotshot4j.transport.netty.internal.FrameDecoder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClientSendQueueTest {
  private static final int LIMIT = 1 << 20;

  /** With blocks of this size, any wait is too long. */
  private static final int NO_BYTES = 0;

  /** On a slow link, seconds pass before a frame leaves the queue, although the client reads. */
  @Test
  void aClientIsNotCutOffWhileItsQueueHasRoomForEverySender() throws IOException {
    EmbeddedChannel channel = new EmbeddedChannel();
    channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(LIMIT / 2, LIMIT));
    ByteBuf frame = Unpooled.wrappedBuffer(new byte[LIMIT / 10]);
    try (RelayServer server = TestServer.start(1, Optional.empty(), TestServer.ROOMY)) {
      FrameDecoder decoder = new FrameDecoder(FrameMemory.HANDSHAKES, 1, () -> 0);
      AcceptedClientConnection connection =
          new AcceptedClientConnection(server.hub(), decoder, channel);
      PublicKey key = Ed25519.insecureKeyPair(0).publicKey();
      var claim = new ClientJoinRequest(key, 0, Hash.ZERO, false, Optional.empty(), Bytes.EMPTY, 0);
      ClientSession sender = new ClientSession(1, claim, connection);
      ClientSendQueue outlet = connection.outlet();

      for (int i = 0; i < 7; i++) {
        outlet.write(frame, sender, 4);
      }
      assertTrue(outlet.queuedBytes() > LIMIT / 2);
      assertFalse(outlet.isStuck(NO_BYTES));

      outlet.write(frame, sender, 4);
      Await.until("the client counts as stuck", () -> outlet.isStuck(NO_BYTES));
    } finally {
      channel.flush();
      channel.finishAndReleaseAll();
    }
  }
}
