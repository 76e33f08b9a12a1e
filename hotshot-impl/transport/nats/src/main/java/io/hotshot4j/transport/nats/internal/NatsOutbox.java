package io.hotshot4j.transport.nats.internal;

import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The outbound queue of one connection. Items for members and for non-members have separate
 * capacity, and while both kinds wait, members get four fifths of the bytes sent.
 */
final class NatsOutbox {
  /** The bytes that an item counts in addition to its payload. */
  static final int OVERHEAD = 128;

  private static final int MEMBERS_SHARE = 4;

  private final Queue<OutgoingItem> members = new ArrayDeque<>();
  private final Queue<OutgoingItem> observers = new ArrayDeque<>();
  private long membersRoom;
  private long observersRoom;
  private @Nullable OutgoingItem current;
  private long membersBytes;
  private long observersBytes;

  /** The bytes sent to members while the first queued item for a non-member has been waiting. */
  private long passed;

  NatsOutbox(long membersRoom, long observersRoom) {
    this.membersRoom = membersRoom;
    this.observersRoom = observersRoom;
  }

  /** Raises the capacities to these, where they are lower. */
  synchronized void growTo(long forMembers, long forObservers) {
    membersRoom = Math.max(membersRoom, forMembers);
    observersRoom = Math.max(observersRoom, forObservers);
  }

  synchronized boolean add(OutgoingItem item) {
    long free = item.forMember ? membersRoom - membersBytes : observersRoom - observersBytes;
    if (cost(item) > free) {
      return false;
    }
    (item.forMember ? members : observers).add(item);
    count(item, 1);
    return true;
  }

  /** Returns the item to publish, which stays the same until it is {@linkplain #done done}. */
  synchronized @Nullable OutgoingItem current() {
    if (current == null) {
      OutgoingItem waiting = observers.peek();
      if (waiting != null && (members.isEmpty() || passed >= MEMBERS_SHARE * cost(waiting))) {
        passed = 0;
        current = observers.remove();
      } else {
        current = members.poll();
        passed += current == null || waiting == null ? 0 : cost(current);
      }
    }
    return current;
  }

  synchronized void done() {
    if (current != null) {
      count(current, -1);
      current = null;
    }
  }

  synchronized void clear() {
    members.clear();
    observers.clear();
    current = null;
    membersBytes = 0;
    observersBytes = 0;
  }

  synchronized long bytes() {
    return membersBytes + observersBytes;
  }

  private void count(OutgoingItem item, int sign) {
    if (item.forMember) {
      membersBytes += sign * cost(item);
    } else {
      observersBytes += sign * cost(item);
    }
  }

  private static long cost(OutgoingItem item) {
    return (long) item.payload.length() + OVERHEAD;
  }
}
