package io.hotshot4j.transport.netty.internal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which frames do without the event loop. All arrive, and in order. */
class ShortcutTest {

  private static final int VOTE = 150;

  private static final class Socket extends EmbeddedChannel implements SendQueue.DirectWriter {
    final ByteBuf sent = Unpooled.buffer();
    boolean isFull;
    int shortcuts;

    @Override
    public boolean tryWrite(Consumer<ByteBuf> frame) {
      if (!isFull) {
        frame.accept(sent);
        shortcuts++;
      }
      return !isFull;
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer flushed) {
      while (flushed.current() instanceof ByteBuf piece) {
        sent.writeBytes(piece);
        flushed.remove();
      }
    }
  }

  private long now;
  private final Socket socket = new Socket();
  private final SendQueue queue = new SendQueue(socket, 1 << 20, TestFrame.SMALL, () -> now);
  private final ByteBuf offered = Unpooled.buffer();

  private void offer(long afterNanos, int length) {
    now += afterNanos;
    ByteBuffer payload = ByteBuffer.allocate(length).putInt(0, offered.writerIndex());
    TestFrame frame = new TestFrame(1, payload);
    offered.writeBytes(frame.encoded());
    assertTrue(queue.offer(frame));
  }

  @AfterEach
  void allHaveArrived() {
    socket.runPendingTasks();
    assertArrayEquals(ByteBufUtil.getBytes(offered), ByteBufUtil.getBytes(socket.sent));
    assertEquals(0, queue.unsentBytes());
  }

  @Test
  void smallFramesThatComeAloneDo() {
    offer(0, VOTE);
    offer(SendQueue.BURST_NANOS, TestFrame.SMALL);
    assertEquals(2, socket.shortcuts);
  }

  @Test
  void ofABurstOnlyTheFirstDoes() {
    for (int i = 0; i < 10; i++) {
      offer(SendQueue.BURST_NANOS - 1, VOTE);
      socket.runPendingTasks();
    }
    assertEquals(1, socket.shortcuts);
  }

  @Test
  void largeFramesDoNot() {
    offer(0, TestFrame.SMALL + 1);
    assertEquals(0, socket.shortcuts);
  }

  @Test
  void noneOvertakesOneThatWaits() {
    socket.isFull = true;
    offer(0, VOTE);
    socket.isFull = false;
    offer(SendQueue.BURST_NANOS, VOTE);
    assertEquals(0, socket.shortcuts);
    socket.runPendingTasks();
    offer(SendQueue.BURST_NANOS, VOTE);
    assertEquals(1, socket.shortcuts);
  }
}
