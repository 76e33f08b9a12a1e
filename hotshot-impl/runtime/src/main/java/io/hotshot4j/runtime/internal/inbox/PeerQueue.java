package io.hotshot4j.runtime.internal.inbox;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The frames of one member, or of all non-members together. Accounts take turns, and when the queue
 * is full, the account that holds the most loses its latest frames. Guarded by its {@link
 * MessageInbox}.
 */
public final class PeerQueue {
  private final Map<PeerId, Line> lines = new HashMap<>();

  /** The lines that have frames, in the order of their turns. */
  private final ArrayDeque<Line> ring = new ArrayDeque<>();

  private InboxLimits limits;

  /** The member whose queue this is. Its line is kept while it is empty, to save allocations. */
  private final @Nullable PeerId owner;

  private int messages;
  private long bytes;
  private boolean listed;

  /** The waiting frames of one account. */
  private static final class Line {
    final PeerId account;
    final ArrayDeque<Frame> frames = new ArrayDeque<>();
    long bytes;

    Line(PeerId account) {
      this.account = account;
    }
  }

  PeerQueue(InboxLimits limits, @Nullable PeerId owner) {
    this.owner = owner;
    this.limits = limits;
  }

  void setLimits(InboxLimits now) {
    limits = now;
  }

  boolean add(PeerId account, Frame frame) {
    int length = frame.bytes().length();
    Line line = lines.get(account);
    if (line == null) {
      line = new Line(account);
    }
    while (messages >= limits.messages() || bytes + length > limits.bytes()) {
      if (!evictFor(line, length)) {
        return false;
      }
    }
    if (line.frames.isEmpty()) {
      lines.put(account, line);
      ring.add(line);
    }
    messages++;
    bytes += length;
    line.bytes += length;
    line.frames.add(frame);
    return true;
  }

  /** Drops a frame of the account with the most of what is short, if it has more than this one. */
  private boolean evictFor(Line line, int length) {
    boolean byCount = messages >= limits.messages();
    long most = byCount ? line.frames.size() + 1 : line.bytes + length;
    Line largest = null;
    for (Line each : ring) {
      long held = byCount ? each.frames.size() : each.bytes;
      if (held > most) {
        most = held;
        largest = each;
      }
    }
    if (largest == null) {
      return false;
    }
    Frame dropped = largest.frames.removeLast();
    largest.bytes -= dropped.bytes().length();
    release(dropped);
    if (largest.frames.isEmpty()) {
      ring.remove(largest);
      lines.remove(largest.account);
    }
    return true;
  }

  @Nullable Frame poll() {
    Line line = ring.poll();
    if (line == null) {
      return null;
    }
    Frame frame = line.frames.remove();
    line.bytes -= frame.bytes().length();
    if (!line.frames.isEmpty()) {
      ring.add(line);
    } else if (!Objects.equals(line.account, owner)) {
      lines.remove(line.account);
    }
    return frame;
  }

  Bytes first() {
    return ring.element().frames.element().bytes();
  }

  boolean isEmpty() {
    return ring.isEmpty();
  }

  void release(Frame frame) {
    messages--;
    bytes -= frame.bytes().length();
  }

  /** Whether it is in the ring of queues to be served, after having set that. */
  boolean setListed(boolean now) {
    boolean before = listed;
    listed = now;
    return before;
  }
}
