package io.hotshot4j.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation")
class TransportTest {
  /** With the methods of the first release only. */
  private static final class Oldest implements Transport {
    @Override
    public CompletionStage<Void> start(Set<Topic> topics, InboundHandler handler) {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public SendResult send(PeerId to, ByteBuffer frame) {
      return SendResult.UNREACHABLE;
    }

    @Override
    public SendResult broadcast(Topic topic, ByteBuffer frame) {
      return SendResult.SENT;
    }

    @Override
    public int maxFrameLength() {
      return 1 << 20;
    }

    @Override
    public void close() {}
  }

  @Test
  void whoDoesNotCountHasNothingUnsent() {
    try (Transport transport = new Oldest()) {
      assertEquals(0, transport.unsentBytes());
    }
  }
}
