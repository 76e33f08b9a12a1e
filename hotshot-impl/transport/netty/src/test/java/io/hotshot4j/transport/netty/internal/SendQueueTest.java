package io.hotshot4j.transport.netty.internal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a node holds for a server that does not read. */
class SendQueueTest {

  private static final int BLOCK = 4 << 20;

  private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);
  private boolean isReading;
  private final EmbeddedChannel channel =
      new EmbeddedChannel() {
        @Override
        protected void doWrite(ChannelOutboundBuffer waiting) throws Exception {
          if (isReading) {
            super.doWrite(waiting);
          }
        }
      };
  private final SendQueue queue = new SendQueue(channel, 5 * BLOCK, TestFrame.SMALL, () -> 0);

  SendQueueTest() {
    int ahead = SendQueue.AHEAD_BYTES;
    channel.config().setAllocator(allocator);
    channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(ahead / 2, ahead));
    channel
        .pipeline()
        .addLast(
            new ChannelInboundHandlerAdapter() {
              @Override
              public void channelWritabilityChanged(ChannelHandlerContext context) {
                queue.drain();
              }
            });
  }

  @Test
  void theOldestFramesMakeRoomForTheNewest() {
    SendQueue small = new SendQueue(channel, 30, -1, () -> 0);
    ByteBuf expected = Unpooled.buffer();
    for (int type = 1; type <= 5; type++) {
      TestFrame frame = new TestFrame(type, ByteBuffer.allocate(5));
      if (type > 2) {
        expected.writeBytes(frame.encoded());
      }
      assertEquals(type > 3 ? 1 : 0, small.offerNewest(frame));
    }
    assertEquals(1, small.offerNewest(new TestFrame(6, ByteBuffer.allocate(26))), "only itself");
    isReading = true;
    channel.runPendingTasks();
    ByteBuf sent = channel.readOutbound();
    assertEquals(expected, sent);
    sent.release();
  }

  @Test
  void aFrameThatFillsTheChannelIsNotInterruptedByTheNext() {
    isReading = true;
    ByteBuf expected = Unpooled.buffer();
    for (int length : new int[] {2 * SendQueue.AHEAD_BYTES, 7}) {
      TestFrame frame = new TestFrame(1, ByteBuffer.allocate(length));
      expected.writeBytes(frame.encoded());
      assertTrue(queue.offer(frame));
    }
    channel.runPendingTasks();
    ByteBuf sent = Unpooled.buffer();
    for (ByteBuf piece = channel.readOutbound(); piece != null; piece = channel.readOutbound()) {
      sent.writeBytes(piece);
      piece.release();
    }
    assertArrayEquals(ByteBufUtil.getBytes(expected), ByteBufUtil.getBytes(sent));
  }

  @Test
  @SuppressWarnings("ReferenceEquality") // A copy of the array must not count.
  void aChannelThatCopiesGetsLargePayloadsThemselvesInOrder() {
    final class Encrypting extends EmbeddedChannel implements SendQueue.Copying {}
    Encrypting encrypting = new Encrypting();
    SendQueue sharing = new SendQueue(encrypting, BLOCK, -1, () -> 0);
    byte[] block = new byte[100_000];
    for (int i = 0; i < block.length; i++) {
      block[i] = (byte) (i % 251);
    }
    ByteBuf expected = Unpooled.buffer();
    for (int length : new int[] {3, SendQueue.COPIED_BYTES + 1, 20_000, SendQueue.COPIED_BYTES}) {
      TestFrame frame = new TestFrame(1, ByteBuffer.wrap(block, 7, length));
      expected.writeBytes(frame.encoded());
      assertTrue(sharing.offer(frame));
    }
    encrypting.runPendingTasks();
    ByteBuf sent = Unpooled.buffer();
    int shared = 0;
    for (Object each : encrypting.outboundMessages()) {
      ByteBuf piece = (ByteBuf) each;
      shared += piece.hasArray() && piece.array() == block ? piece.readableBytes() : 0;
      sent.writeBytes(piece);
    }
    encrypting.finishAndReleaseAll();
    assertEquals(expected, sent);
    assertEquals(SendQueue.COPIED_BYTES + 1 + 20_000, shared);
    assertTrue(
        sharing.offer(new TestFrame(1, ByteBuffer.allocate(BLOCK - 5))), "it is empty again");
  }

  @Test
  @Tag("slow")
  void whatWaitsIsNotInDirectMemoryAndArrivesWhole() {
    ByteBuf expected = Unpooled.buffer();
    for (int length : new int[] {BLOCK, 3, 0, BLOCK, 100_000, BLOCK, 7, BLOCK}) {
      byte[] payload = new byte[length];
      Arrays.fill(payload, (byte) (length >> 1));
      TestFrame frame = new TestFrame(1, ByteBuffer.wrap(payload));
      expected.writeBytes(frame.encoded());
      assertTrue(queue.offer(frame));
    }
    assertFalse(queue.offer(new TestFrame(1, ByteBuffer.allocate(BLOCK))), "the queue is full");
    channel.runPendingTasks();
    long direct = allocator.metric().usedDirectMemory();
    assertTrue(direct <= BLOCK + SendQueue.AHEAD_BYTES, direct + " bytes of direct memory");
    isReading = true;
    channel.flush();
    channel.runPendingTasks();
    ByteBuf sent = Unpooled.buffer();
    for (ByteBuf piece = channel.readOutbound(); piece != null; piece = channel.readOutbound()) {
      sent.writeBytes(piece);
      piece.release();
    }
    assertArrayEquals(ByteBufUtil.getBytes(expected), ByteBufUtil.getBytes(sent));
    assertEquals(0, allocator.metric().usedDirectMemory());
    assertEquals(0, queue.unsentBytes());
  }
}
