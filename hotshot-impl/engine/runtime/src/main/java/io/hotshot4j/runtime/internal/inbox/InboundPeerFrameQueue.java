package io.hotshot4j.runtime.internal.inbox;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The frames of one member, or of all non-members together. Accounts (single peers, or groups of
 * non-members) are served round-robin, and when the queue is full, the account that holds the most
 * loses its latest frames. Guarded by its {@link MessageInbox}.
 *
 * <p>Ranges of decided blocks overtake and displace the other frames of their own account. A node
 * that is behind has no use for those, and the network can produce more blocks while a range waits
 * behind them than the range contains.
 */
public final class InboundPeerFrameQueue {
  /**
   * One in this many queue slots is reserved for block ranges, because frames that are already
   * being processed cannot be evicted to make space.
   */
  private static final int RANGE_RESERVE = 32;

  private final Map<PeerId, AccountQueue> queues = new HashMap<>();

  /**
   * The queues of the accounts (peers, or groups of non-members) that have frames, in round-robin
   * order.
   */
  private final ArrayDeque<AccountQueue> ring = new ArrayDeque<>();

  private InboxLimits limits;

  /**
   * The member whose queue this is. Its {@code AccountQueue} is kept while empty, to save
   * allocations.
   */
  private final @Nullable PeerId owner;

  private int messages;
  private long bytes;
  private boolean listed;

  /**
   * The waiting frames of one account: a peer, or a group of non-members that are limited together.
   */
  private static final class AccountQueue {
    final PeerId account;
    final ArrayDeque<InboxFrame> ranges = new ArrayDeque<>(0);
    final ArrayDeque<InboxFrame> others = new ArrayDeque<>();
    long bytes;

    AccountQueue(PeerId account) {
      this.account = account;
    }

    int size() {
      return ranges.size() + others.size();
    }

    ArrayDeque<InboxFrame> next() {
      return ranges.isEmpty() ? others : ranges;
    }
  }

  InboundPeerFrameQueue(InboxLimits limits, @Nullable PeerId owner) {
    this.owner = owner;
    this.limits = limits;
  }

  void setLimits(InboxLimits now) {
    limits = now;
  }

  boolean add(PeerId account, InboxFrame frame) {
    int length = frame.bytes().length();
    AccountQueue queue = queues.get(account);
    if (queue == null) {
      queue = new AccountQueue(account);
    }
    int max = limits.messages() - (frame.isRange() ? 0 : limits.messages() / RANGE_RESERVE);
    while (messages >= max || bytes + length > limits.bytes()) {
      AccountQueue victim = largerThan(queue, length, messages >= max);
      if (victim == null && (!frame.isRange() || queue.others.isEmpty())) {
        return false;
      }
      dropLatest(victim == null ? queue : victim);
    }
    if (queue.size() == 0) {
      queues.put(account, queue);
      ring.add(queue);
    }
    messages++;
    bytes += length;
    queue.bytes += length;
    (frame.isRange() ? queue.ranges : queue.others).add(frame);
    return true;
  }

  /** Returns the queue with the most frames or bytes, if it has more than this one would have. */
  private @Nullable AccountQueue largerThan(AccountQueue queue, int length, boolean byCount) {
    long max = byCount ? queue.size() + 1 : queue.bytes + length;
    AccountQueue largest = null;
    for (AccountQueue each : ring) {
      long held = byCount ? each.size() : each.bytes;
      if (held > max) {
        max = held;
        largest = each;
      }
    }
    return largest;
  }

  private void dropLatest(AccountQueue queue) {
    InboxFrame dropped = (queue.others.isEmpty() ? queue.ranges : queue.others).removeLast();
    queue.bytes -= dropped.bytes().length();
    release(dropped);
    if (queue.size() == 0) {
      ring.remove(queue);
      queues.remove(queue.account);
    }
  }

  @Nullable InboxFrame poll() {
    AccountQueue queue = ring.poll();
    if (queue == null) {
      return null;
    }
    InboxFrame frame = queue.next().remove();
    queue.bytes -= frame.bytes().length();
    if (queue.size() > 0) {
      ring.add(queue);
    } else if (!Objects.equals(queue.account, owner)) {
      queues.remove(queue.account);
    }
    return frame;
  }

  Bytes first() {
    return ring.element().next().element().bytes();
  }

  boolean isEmpty() {
    return ring.isEmpty();
  }

  void release(InboxFrame frame) {
    messages--;
    bytes -= frame.bytes().length();
  }

  /**
   * Sets whether this queue is in the inbox's round-robin list of non-empty queues, and returns the
   * previous value.
   */
  boolean setListed(boolean now) {
    boolean before = listed;
    listed = now;
    return before;
  }
}
