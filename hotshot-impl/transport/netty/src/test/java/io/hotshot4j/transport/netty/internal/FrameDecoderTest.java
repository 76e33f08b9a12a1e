package io.hotshot4j.transport.netty.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class FrameDecoderTest {
  private static final int PART = 64 << 10;
  private static final int UNTRUSTED = 4 << 10;
  private static final int TRUSTED = 5 << 20;

  private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(false);
  private long now;
  private final PartialFrameLimiter unfinished = new PartialFrameLimiter(1 << 20, 0);
  private boolean hasRoom = true;
  private boolean isWaitedFor;
  private final ConnectionGroupCpuLimiter time = new ConnectionGroupCpuLimiter(0.5, 0);
  private final FrameDecoder decoder = decoder();
  private final EmbeddedChannel channel = new EmbeddedChannel(decoder);

  private FrameDecoder decoder() {
    return new FrameDecoder(
        new InboundFrameAllocatorAndLimits(
            bytes -> hasRoom ? allocator.buffer(bytes, bytes) : null,
            PART,
            unfinished,
            isWaitedFor,
            time),
        UNTRUSTED,
        () -> now);
  }

  private void receive(byte... bytes) {
    channel.writeInbound(Unpooled.wrappedBuffer(bytes));
  }

  private long held() {
    return allocator.metric().usedHeapMemory();
  }

  /** what is allocated follows what has arrived, not what is claimed. */
  @Test
  void r09_aClaimOfMegabytesCostsWhatHasArrived() {
    decoder.trust(() -> TRUSTED);
    receive((byte) 0, (byte) 0x40, (byte) 0, (byte) 0);
    assertEquals(0, held());
    receive((byte) 1);
    assertTrue(held() <= 1024, held() + " bytes for one");
    for (int arrived = 1; arrived < 1 << 19; arrived += 16 << 10) {
      assertTrue(held() <= 1024 + 2L * arrived, held() + " bytes for " + arrived);
      receive(new byte[16 << 10]);
    }
    channel.finishAndReleaseAll();
    assertEquals(0, held());
  }

  /** a byte a second, for ever, from somebody who is authenticated. */
  @Test
  void r08_aFrameThatDribblesInEndsAfterAMinute() {
    decoder.trust(() -> TRUSTED);
    receive((byte) 0, (byte) 0x40, (byte) 0, (byte) 0);
    for (int second = 1; second <= 60; second++) {
      now = TimeUnit.SECONDS.toNanos(second);
      receive((byte) 7);
    }
    now++;
    CloseConnectionException refused =
        assertThrows(CloseConnectionException.class, () -> receive((byte) 7));
    assertEquals(CloseConnectionException.Kind.TIMEOUT, refused.kind());
    assertEquals(0, held(), "what had arrived is let go of");
    receive(new byte[100]);
    assertNull(channel.readInbound());
  }

  @Test
  void framesInPiecesArriveWholeHoweverLongTheConnectionLasts() {
    for (int i = 0; i < 5; i++) {
      now += TimeUnit.SECONDS.toNanos(59);
      receive((byte) 0, (byte) 0, (byte) 0);
      receive((byte) 3, (byte) 1);
      now += TimeUnit.SECONDS.toNanos(59);
      receive((byte) 2, (byte) 3, (byte) 0);
      ByteBuf frame = channel.readInbound();
      assertEquals(7, frame.readableBytes());
      frame.release();
      receive((byte) 0, (byte) 0, (byte) 1, (byte) 9);
      ByteBuf.class.cast(channel.readInbound()).release();
    }
    assertFalse(channel.inboundMessages().iterator().hasNext());
  }

  @Test
  void theMiddleOfAFrameCanBeWrittenInPlace() {
    assertEquals(0, decoder.rest().remaining());
    receive((byte) 0, (byte) 0, (byte) 0, (byte) 5, (byte) 1);
    assertEquals(3, decoder.rest().remaining(), "only a read completes a frame");
    decoder.filled(decoder.rest().put((byte) 2).put((byte) 3));
    decoder.filled(decoder.rest().put((byte) 4));
    receive((byte) 5);
    ByteBuf frame = channel.readInbound();
    assertEquals(Unpooled.wrappedBuffer(new byte[] {0, 0, 0, 5, 1, 2, 3, 4, 5}), frame);
    frame.release();
  }

  @Test
  void writingInPlaceGetsNeitherMoreMemoryNorMoreTime() {
    decoder.trust(() -> TRUSTED);
    receive((byte) 0, (byte) 0x40, (byte) 0, (byte) 0, (byte) 1);
    assertEquals(1024 - 5, decoder.rest().remaining());
    now = TimeUnit.SECONDS.toNanos(60) + 1;
    decoder.filled(decoder.rest().put((byte) 2));
    CloseConnectionException refused =
        assertThrows(CloseConnectionException.class, channel::checkException);
    assertEquals(CloseConnectionException.Kind.TIMEOUT, refused.kind());
    assertEquals(0, decoder.rest().remaining());
    assertEquals(0, held());
  }

  /** many who are authenticated hold back the ends of their frames. */
  @Test
  void r08_unfinishedFramesOfAllTogetherAreBoundedAndTheEldestGoes() {
    byte[] part = new byte[300_000];
    part[1] = 0x30;
    FrameDecoder second = decoder();
    EmbeddedChannel other = new EmbeddedChannel(second);
    decoder.trust(() -> TRUSTED);
    second.trust(() -> TRUSTED);
    receive(part);
    other.writeInbound(Unpooled.wrappedBuffer(part));
    assertEquals(10 * PART, unfinished.total(), "what is held, not what has arrived");
    other.writeInbound(Unpooled.wrappedBuffer(new byte[300_000]));
    assertEquals(15 * PART, unfinished.total());
    other.writeInbound(Unpooled.wrappedBuffer(new byte[300_000]));
    assertEquals(14 * PART, unfinished.total(), "the first has made room");
    channel.runPendingTasks();
    CloseConnectionException refused =
        assertThrows(CloseConnectionException.class, channel::checkException);
    assertEquals(CloseConnectionException.Kind.BUSY, refused.kind());
    other.finishAndReleaseAll();
    assertEquals(0, unfinished.total());
    assertEquals(0, held());
  }

  /** Members wait for memory, and nothing of what they have sent is lost. */
  @Test
  void withoutRoomTheRestWaitsAndIsReadInOrder() {
    isWaitedFor = true;
    FrameDecoder patient = decoder();
    EmbeddedChannel member = new EmbeddedChannel(patient);
    hasRoom = false;
    member.writeInbound(Unpooled.wrappedBuffer(new byte[] {0, 0, 0, 2, 7}));
    member.writeInbound(Unpooled.wrappedBuffer(new byte[] {8, 0, 0, 0, 1, 9}));
    assertFalse(member.config().isAutoRead());
    assertNull(member.readInbound());
    hasRoom = true;
    member.advanceTimeBy(1, TimeUnit.SECONDS);
    member.runPendingTasks();
    for (int length : new int[] {6, 5}) {
      ByteBuf frame = member.readInbound();
      assertEquals(length, frame.readableBytes());
      assertEquals(length == 6 ? 8 : 9, frame.getByte(length - 1));
      frame.release();
    }
    assertTrue(member.config().isAutoRead());
    assertEquals(0, held());
  }

  @Test
  void withoutRoomAStrangerIsSentAway() {
    hasRoom = false;
    CloseConnectionException refused =
        assertThrows(
            CloseConnectionException.class,
            () -> receive((byte) 0, (byte) 0, (byte) 0, (byte) 2, (byte) 7));
    assertEquals(CloseConnectionException.Kind.BUSY, refused.kind());
  }

  /** Frames that cost more than their share of the time stay where they are until there is some. */
  @Test
  void aFrameWaitsForItsTurn() {
    time.take(ConnectionGroupCpuLimiter.SAVED_NANOS + 1_000_000);
    receive((byte) 0, (byte) 0, (byte) 0, (byte) 1, (byte) 7);
    channel.runPendingTasks();
    assertNull(channel.readInbound());
    assertFalse(channel.config().isAutoRead());
    now = 2_000_001;
    channel.advanceTimeBy(10, TimeUnit.MILLISECONDS);
    channel.runScheduledPendingTasks();
    assertTrue(channel.config().isAutoRead());
    ByteBuf frame = channel.readInbound();
    assertEquals(5, frame.readableBytes());
    frame.release();
  }

  @Test
  void aFrameThatOnlyAHigherLimitAllowsIsSkippedWithoutMemory() {
    decoder.trust(() -> 2);
    decoder.skipUpTo(TRUSTED);
    channel.writeInbound(Unpooled.copyInt(TRUSTED));
    receive(new byte[TRUSTED - 1]);
    assertEquals(0, held());
    assertEquals(0, decoder.rest().remaining());
    receive(new byte[] {9, 0, 0, 0, 3, 9, 9, 9, 0, 0, 0, 2, 7, 8});
    ByteBuf next = channel.readInbound();
    assertEquals(Unpooled.wrappedBuffer(new byte[] {0, 0, 0, 2, 7, 8}), next);
    next.release();
    assertEquals(0, channel.inboundMessages().size());
    assertThrows(
        CloseConnectionException.class, () -> channel.writeInbound(Unpooled.copyInt(TRUSTED + 1)));
  }
}
