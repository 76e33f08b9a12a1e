package io.hotshot4j.runtimesim.scale;

import io.hotshot4j.sim.kit.VirtualTime;
import java.util.ArrayDeque;
import java.util.Deque;

/** One direction of the server's link. Connections share it equally, as with TCP. */
final class SharedLink {
  /** A connection sends this much before it is the next one's turn. */
  private static final int QUANTUM_BYTES = 4096;

  private final VirtualTime time;
  private final Deque<Queue> active = new ArrayDeque<>();
  private boolean isBusy;
  long bitsPerSecond;

  private record Frame(int bytes, Runnable arrival) {}

  SharedLink(VirtualTime time, long bitsPerSecond) {
    this.time = time;
    this.bitsPerSecond = bitsPerSecond;
  }

  /** The frames that wait on one connection. */
  final class Queue {
    private final Deque<Frame> frames = new ArrayDeque<>();
    private long bytes;

    /** How much of the first frame has been sent. */
    private int sentBytes;

    private boolean isActive;

    long bytes() {
      return bytes;
    }

    void add(int length, Runnable arrival) {
      frames.add(new Frame(length, arrival));
      bytes += length;
      if (!isActive) {
        isActive = true;
        active.add(this);
      }
      if (!isBusy) {
        serveNext();
      }
    }

    void clear() {
      frames.clear();
      bytes = 0;
      sentBytes = 0;
    }
  }

  private void serveNext() {
    Queue queue = active.poll();
    isBusy = queue != null;
    if (queue == null) {
      return;
    }
    int quantum = (int) Math.min(QUANTUM_BYTES, queue.bytes - queue.sentBytes);
    time.after(
        quantum * 8_000_000_000L / bitsPerSecond,
        () -> {
          queue.sentBytes = (int) Math.min(queue.bytes, queue.sentBytes + quantum);
          while (!queue.frames.isEmpty() && queue.frames.element().bytes() <= queue.sentBytes) {
            Frame sent = queue.frames.remove();
            queue.sentBytes -= sent.bytes();
            queue.bytes -= sent.bytes();
            sent.arrival().run();
          }
          queue.isActive = !queue.frames.isEmpty();
          if (queue.isActive) {
            active.add(queue);
          }
          serveNext();
        });
  }
}
