package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.api.types.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reassembles the fragmented frames of one sender on one lane. It holds only bytes that have
 * arrived, and in total at most the maximum frame length.
 */
final class Reassembly {
  /**
   * The maximum number of incomplete frames. Frames are sent in sequence, and overlap only while a
   * node moves to another server.
   */
  private static final int MAX_FRAMES = 2;

  /** A frame that has not grown for this many ticks has lost a fragment. */
  static final int MAX_IDLE_TICKS = 20;

  private static final class Partial {
    final int total;
    final TreeMap<Integer, Bytes> parts = new TreeMap<>();
    int bytes;
    int charged;
    int idleTicks;

    Partial(int total) {
      this.total = total;
    }
  }

  private final TreeMap<Long, Partial> frames = new TreeMap<>();
  private final IntSupplier maxFrame;
  private final Semaphore sharedRoom;
  private boolean closed;

  /**
   * Creates a reassembly buffer for one sender. {@code sharedRoom} is the memory budget, in bytes,
   * for the incomplete frames of all non-members.
   */
  Reassembly(IntSupplier maxFrame, Semaphore sharedRoom) {
    this.maxFrame = maxFrame;
    this.sharedRoom = sharedRoom;
  }

  /** Adds an authenticated fragment, and returns the frame if that completes it. */
  synchronized @Nullable Bytes add(NatsEnvelope fragment, boolean fromMember) {
    NatsEnvelope.Header header = fragment.header();
    Bytes part = fragment.payload();
    if (closed) {
      return null;
    }
    Partial frame = frames.computeIfAbsent(header.frame(), _ -> new Partial(header.total()));
    if (frame.total != header.total()
        || overlaps(frame, header.offset(), part.length())
        || !(fromMember || sharedRoom.tryAcquire(part.length()))) {
      drop(header.frame());
      return null;
    }
    // Copy the payload if the message's overhead is large: a slice would keep the whole message
    // with its MAC tags in memory, while only the payload counts against the limit.
    boolean isPadded = fragment.message().length - part.length() > part.length() / 8;
    frame.parts.put(header.offset(), isPadded ? Bytes.wrap(part.toByteArray()) : part);
    frame.bytes += part.length();
    frame.charged += fromMember ? 0 : part.length();
    frame.idleTicks = 0;
    if (frame.bytes == frame.total) {
      drop(header.frame());
      byte[] whole = new byte[frame.total];
      frame.parts.forEach((offset, each) -> each.copyTo(whole, offset));
      return Bytes.wrap(whole);
    }
    while (frames.size() > MAX_FRAMES || bytes() > maxFrame.getAsInt()) {
      drop(frames.firstKey());
    }
    return null;
  }

  private static boolean overlaps(Partial frame, int offset, int length) {
    Map.Entry<Integer, Bytes> before = frame.parts.lowerEntry(offset + length);
    return before != null && before.getKey() + before.getValue().length() > offset;
  }

  synchronized long bytes() {
    long bytes = 0;
    for (Partial frame : frames.values()) {
      bytes += frame.bytes;
    }
    return bytes;
  }

  private void drop(long number) {
    sharedRoom.release(Objects.requireNonNull(frames.remove(number)).charged);
  }

  synchronized void tick() {
    for (long number : List.copyOf(frames.keySet())) {
      if (++Objects.requireNonNull(frames.get(number)).idleTicks > MAX_IDLE_TICKS) {
        drop(number);
      }
    }
  }

  synchronized void close() {
    closed = true;
    List.copyOf(frames.keySet()).forEach(this::drop);
  }
}
