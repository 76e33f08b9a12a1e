package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.transport.PeerId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Queues the {@link Message}s from peers between two calls of {@link #drain}. In that time, each
 * current or former member has its own byte budget. All other peers share one, and each of them may
 * send only a few frames. Thread-safe.
 */
final class PeerMessageQueue {
  private static final int BUDGET_BYTES = 64 << 10;

  /**
   * The least number of bytes that a frame takes from its sender's budget: even a short one costs a
   * signature check or an answer.
   */
  private static final int MIN_COST = 4 << 10;

  /**
   * The most frames to accept from one non-member between two calls of {@link #drain}. A non-voting
   * node asks for the signatures of up to this many epochs at once.
   */
  private static final int MAX_FRAMES_OF_STRANGER = 8;

  record Received(PeerId from, boolean isMember, Message message) {}

  private final Set<PeerId> members = new HashSet<>();
  private final Map<Optional<PeerId>, Integer> used = new HashMap<>();
  private final Map<PeerId, Integer> frames = new HashMap<>();
  private final List<Received> received = new ArrayList<>();

  /** Gives each member of a committee its own byte budget for incoming messages. */
  synchronized void admit(Committee committee) {
    committee.members().forEach(member -> members.add(member.key().toPeerId()));
  }

  /** Queues a frame, unless it is malformed or over budget. Senders repeat what is needed. */
  synchronized void offer(PeerId from, ByteBuffer frame) {
    Optional<PeerId> account = Optional.of(from).filter(members::contains);
    if (frame.remaining() > Message.MAX_BYTES
        || used.getOrDefault(account, 0) >= BUDGET_BYTES
        || (account.isEmpty() && frames.merge(from, 1, Integer::sum) > MAX_FRAMES_OF_STRANGER)) {
      return;
    }
    used.merge(account, Math.max(MIN_COST, frame.remaining()), Integer::sum);
    try {
      received.add(new Received(from, account.isPresent(), Message.decode(Bytes.wrap(frame))));
    } catch (DecodeException _) {
      // It may be a message of a later release.
    }
  }

  /** Removes and returns all queued messages, and resets the senders' byte budgets. */
  synchronized List<Received> drain() {
    List<Received> all = List.copyOf(received);
    received.clear();
    used.clear();
    frames.clear();
    return all;
  }
}
