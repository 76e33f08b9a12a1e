package io.hotshot4j.transport.tcp.internal.fallback;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DuplicateFrameFilterTest {
  private final AtomicLong free = new AtomicLong(100);
  private final DuplicateFrameFilter duplicateFilter = new DuplicateFrameFilter(free);

  @Test
  void aFrameCancelsOneEqualFrameOfTheOtherTransport() {
    duplicateFilter.add(true, ByteBuffer.allocate(4), 0);
    assertFalse(duplicateFilter.cancels(true, ByteBuffer.allocate(4)));
    assertFalse(duplicateFilter.cancels(false, ByteBuffer.allocate(4).putInt(0, 1)));
    assertTrue(duplicateFilter.cancels(false, ByteBuffer.allocate(4)));
    assertFalse(duplicateFilter.cancels(false, ByteBuffer.allocate(4)));
    assertEquals(100, free.get());
  }

  @Test
  void framesAreLimitedInNumberBytesAndAge() {
    for (int i = 0; i < 90; i++) {
      duplicateFilter.add(true, ByteBuffer.allocate(1), 0);
    }
    duplicateFilter.add(false, ByteBuffer.allocate(50), 0);
    duplicateFilter.expire(DuplicateFrameFilter.WINDOW_NANOS - 1);
    assertEquals(100 - DuplicateFrameFilter.MAX_FRAMES, free.get());
    duplicateFilter.expire(DuplicateFrameFilter.WINDOW_NANOS);
    assertEquals(100, free.get());
  }
}
