package io.hotshot4j.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.transport.SendResult;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The mesh takes its limits from the genesis. */
class LargeFramesTest {
  @Test
  @Tag("slow")
  @Timeout(120)
  void aFrameAboveTheDefaultLimitArrivesIfTheGenesisAllowsIt() throws InterruptedException {
    try (Networks usual = new Networks(2);
        Networks large = new Networks(2, Genesis.MOST_BLOCK_BYTES)) {
      assertEquals(8 << 20, usual.mesh(0).maxFrameLength());
      MeshTransport sender = large.mesh(0);
      Inbox atSender = Inbox.of(sender);
      Inbox atReceiver = Inbox.of(large.mesh(1));
      atSender.awaitPeers(1);
      assertEquals(20 << 20, sender.maxFrameLength());

      // No longer, because TLS manages a few MB/s without the optimizing compiler.
      byte[] frame = new byte[(8 << 20) + 1024];
      new Random(0).nextBytes(frame);
      atSender.await(
          () -> sender.send(Networks.peer(1), ByteBuffer.wrap(frame)) == SendResult.SENT);
      atReceiver.awaitFrame(0, ByteBuffer.wrap(frame));
    }
  }
}
