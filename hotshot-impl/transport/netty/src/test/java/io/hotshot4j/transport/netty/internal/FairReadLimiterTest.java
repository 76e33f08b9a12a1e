package io.hotshot4j.transport.netty.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator.Handle;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class FairReadLimiterTest {
  private final EmbeddedChannel channel = new EmbeddedChannel();

  /** A peer that always has more to say. */
  private static final class Peer implements FairReadLimiter.Progress {
    private final int frameBytes;
    private int read;

    Peer(int frameBytes) {
      this.frameBytes = frameBytes;
    }

    @Override
    public int missing() {
      return frameBytes - read % frameBytes;
    }

    @Override
    public int frames() {
      return read / frameBytes;
    }
  }

  /** The most that is read before others are heard. */
  @SuppressWarnings("deprecation") // Netty has no other name for it.
  private int maxAtATime(int frameBytes) {
    Peer peer = new Peer(frameBytes);
    Handle handle = new FairReadLimiter(peer).newHandle();
    int max = 0;
    for (int turn = 0; turn < 50; turn++) {
      handle.reset(channel.config());
      peer.read = 0;
      do {
        ByteBuf buffer = handle.allocate(UnpooledByteBufAllocator.DEFAULT);
        int length = buffer.writableBytes();
        buffer.release();
        handle.attemptedBytesRead(length);
        handle.lastBytesRead(length);
        handle.incMessagesRead(1);
        peer.read += length;
      } while (handle.continueReading());
      handle.readComplete();
      max = Math.max(max, peer.read);
    }
    return max;
  }

  @Test
  void othersWaitForFewFramesButManyBytes() {
    assertEquals(FairReadLimiter.SMALL, maxAtATime(50));
    assertTrue(maxAtATime(1_000) <= (FairReadLimiter.FRAMES + 16) * 1_000);
    assertTrue(maxAtATime(16_000) >= FairReadLimiter.LARGE);
    assertTrue(maxAtATime(4 << 20) >= 2 << 20);
  }
}
