package io.hotshot4j.runtime.internal.inbox;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Queues received frames and hands them out round-robin by peer, so a peer that floods fills only
 * its own queue and delays the others by one frame each. Each member has a queue. All other peers
 * share one queue, which is served round-robin by account. An account is the identity that a
 * non-member's traffic is charged to.
 */
public final class MessageInbox {
  // All guarded by this.
  private final Map<PeerId, InboundPeerFrameQueue> members = new HashMap<>();
  private final ArrayDeque<InboundPeerFrameQueue> ring = new ArrayDeque<>();
  private final InboundPeerFrameQueue nonMembers;
  private final UnaryOperator<PeerId> accounts;

  /** Creates a queue for each of these members, and one that all other peers share fairly. */
  public MessageInbox(Collection<PeerId> memberPeers, InboxLimits limits) {
    this(memberPeers, limits, UnaryOperator.identity());
  }

  /**
   * Creates a queue for each of these members, and one that all other peers share. {@code accounts}
   * maps a non-member to the identity that its traffic is charged to.
   */
  public MessageInbox(
      Collection<PeerId> memberPeers, InboxLimits limits, UnaryOperator<PeerId> accounts) {
    memberPeers.forEach(peer -> members.put(peer, new InboundPeerFrameQueue(limits, peer)));
    this.nonMembers = new InboundPeerFrameQueue(limits, null);
    this.accounts = accounts;
  }

  /** Replaces the peers that have a queue of their own. Frames that wait are still delivered. */
  public synchronized void setMembers(Collection<PeerId> memberPeers, InboxLimits limits) {
    members.keySet().retainAll(Set.copyOf(memberPeers));
    memberPeers.forEach(
        peer -> members.computeIfAbsent(peer, key -> new InboundPeerFrameQueue(limits, key)));
    members.values().forEach(queue -> queue.setLimits(limits));
    nonMembers.setLimits(limits);
  }

  /**
   * Queues a frame and returns whether it was accepted. A full queue evicts frames of an account (a
   * peer, or a group of non-members) that holds more than the sender's, if there is one.
   */
  public synchronized boolean offer(PeerId from, Bytes frame) {
    InboundPeerFrameQueue queue = members.getOrDefault(from, nonMembers);
    PeerId account = members.containsKey(from) ? from : accounts.apply(from);
    boolean added = queue.add(account, new InboxFrame(from, frame, queue));
    // Check the queue even if the frame was refused: the attempt may have evicted all waiting
    // frames.
    boolean waits = !queue.isEmpty();
    if (queue.setListed(waits) != waits) {
      if (waits) {
        ring.add(queue);
      } else {
        ring.remove(queue);
      }
    }
    return added;
  }

  /** Removes the next frame, which counts against its queue until it is released. */
  public synchronized @Nullable InboxFrame poll() {
    InboundPeerFrameQueue queue = ring.poll();
    if (queue == null) {
      return null;
    }
    InboxFrame frame = queue.poll();
    if (queue.isEmpty()) {
      queue.setListed(false);
    } else {
      ring.add(queue);
    }
    return frame;
  }

  /** Returns up to this many of the next frames, one per peer, without removing them. */
  public synchronized List<Bytes> peek(int max) {
    return max <= 0 || ring.isEmpty()
        ? List.of()
        : ring.stream().limit(max).map(InboundPeerFrameQueue::first).toList();
  }

  /** Frees the capacity that a processed frame has used. */
  public synchronized void release(InboxFrame frame) {
    frame.queue().release(frame);
  }

  /** Whether no frame waits. */
  public synchronized boolean isEmpty() {
    return ring.isEmpty();
  }
}
