package io.hotshot4j.core;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Schedules the requests for missing blocks, payloads and shares. When the limit of outstanding
 * requests is reached, it evicts the request with the highest view, because the oldest blocks of a
 * chain are needed first.
 */
final class BlockFetcher {
  private static final long FIRST_RETRY_NANOS = 500_000_000L;
  private static final long LONGEST_RETRY_NANOS = 4_000_000_000L;

  private final Map<Hash, MissingItem> wants = new LinkedHashMap<>();

  /** The items that were evicted after being requested. Their responses are still accepted. */
  private final SequencedMap<Hash, MissingItem> resting = new LinkedHashMap<>();

  /** A request that is due. */
  record Request(PeerId peer, Message message) {}

  private static final class MissingItem {
    final View view;
    final Message request;
    final List<PeerId> candidates;
    final List<PeerId> unasked;
    int attempts;
    long dueNanos;
    long retryNanos = FIRST_RETRY_NANOS;

    // The last stalled view in which this item was requested ahead of schedule, the time of that
    // request, and the number of peers that were asked.
    View hurriedIn = View.GENESIS;
    long hurriedNanos;
    int fanOut;

    MissingItem(View view, Message request, List<PeerId> candidates, long dueNanos) {
      this.view = view;
      this.request = request;
      this.candidates = candidates;
      this.unasked = new ArrayList<>(candidates);
      this.dueNanos = dueNanos;
    }

    /**
     * Returns the next peer that has not been asked for this item, preferring reachable ones.
     * Starts over once all have been asked.
     */
    PeerId next(Predicate<PeerId> isPresent) {
      if (unasked.isEmpty()) {
        unasked.addAll(candidates);
      }
      PeerId next = unasked.stream().filter(isPresent).findFirst().orElse(unasked.getFirst());
      unasked.remove(next);
      return next;
    }

    /**
     * Sorts the peers that have not been asked yet into the given order. A better order can be
     * known later, once it is known which members voted for the block.
     */
    void reorder(List<PeerId> better) {
      Set<PeerId> rest = new LinkedHashSet<>(unasked);
      unasked.clear();
      better.stream().filter(rest::remove).forEach(unasked::add);
      unasked.addAll(rest);
    }

    /** Whether the item is no longer assumed to be in transit. */
    boolean isMissing(long nowNanos) {
      return attempts > 0 || dueNanos <= nowNanos;
    }

    /**
     * Returns an extra request to a peer because a view has stalled, and records the attempt. The
     * normal retry schedule continues after it.
     */
    Request hurried(PeerId peer, View stalled, long nowNanos) {
      attempts++;
      hurriedIn = stalled;
      hurriedNanos = nowNanos;
      dueNanos = nowNanos + FIRST_RETRY_NANOS;
      return new Request(peer, request);
    }
  }

  /** Schedules a request for a block's data, to these peers in turn, not before a given time. */
  void want(Hash leaf, View view, Message request, List<PeerId> candidates, long dueNanos) {
    MissingItem known = wants.get(leaf);
    if (known != null) {
      known.reorder(candidates);
      if (known.attempts == 0) {
        known.dueNanos = Math.min(known.dueNanos, dueNanos);
      }
      return;
    }
    if (candidates.isEmpty()) {
      return;
    }
    if (wants.size() >= Limits.OUTSTANDING_FETCHES && !makeRoom(view)) {
      return;
    }
    MissingItem rested = resting.remove(leaf);
    boolean goesOn = rested != null && rested.request.equals(request);
    wants.put(leaf, goesOn ? rested : new MissingItem(view, request, candidates, dueNanos));
  }

  private boolean makeRoom(View view) {
    Map.Entry<Hash, MissingItem> latest =
        Collections.max(
            wants.entrySet(), Comparator.comparing(missingItem -> missingItem.getValue().view));
    if (!latest.getValue().view.isAfter(view)) {
      return false;
    }
    wants.remove(latest.getKey());
    if (latest.getValue().attempts > 0) {
      rest(latest.getKey(), latest.getValue());
    }
    return true;
  }

  private void rest(Hash leaf, MissingItem missingItem) {
    if (resting.size() >= Limits.OUTSTANDING_FETCHES) {
      resting.pollFirstEntry();
    }
    resting.put(leaf, missingItem);
  }

  int size() {
    return wants.size();
  }

  /** Whether no request is scheduled and no response is expected. */
  boolean isIdle() {
    return wants.isEmpty() && resting.isEmpty();
  }

  /** Whether a response for this block is expected. */
  boolean wants(Hash leaf) {
    return wants.containsKey(leaf) || resting.containsKey(leaf);
  }

  /** Cancels the requests whose leaf and view satisfy the condition. */
  void forgetIf(BiPredicate<Hash, View> condition) {
    wants
        .entrySet()
        .removeIf(missingItem -> condition.test(missingItem.getKey(), missingItem.getValue().view));
    resting
        .entrySet()
        .removeIf(missingItem -> condition.test(missingItem.getKey(), missingItem.getValue().view));
  }

  /**
   * Returns the requests that are due, and schedules a retry of each at another peer. Reachable
   * peers come first. The others are tried too, with a short wait, because the transport may be
   * wrong.
   *
   * @param minWaitNanos the least wait for a reachable peer
   */
  List<Request> due(long nowNanos, long minWaitNanos, Predicate<PeerId> isPresent) {
    List<Request> requests = new ArrayList<>();
    wants.forEach((_, missingItem) -> {
      if (missingItem.dueNanos <= nowNanos) {
        PeerId peer = missingItem.next(isPresent);
        requests.add(new Request(peer, missingItem.request));
        missingItem.attempts++;
        if (isPresent.test(peer)) {
          missingItem.dueNanos = nowNanos + Math.max(missingItem.retryNanos, minWaitNanos);
          missingItem.retryNanos = Math.min(2 * missingItem.retryNanos, LONGEST_RETRY_NANOS);
        } else {
          missingItem.dueNanos = nowNanos + FIRST_RETRY_NANOS;
        }
      }
    });
    return requests;
  }

  /**
   * Returns requests to the leader of a stalled view, for each wanted item that is from an earlier
   * view or is no longer assumed to be in transit. Each item is requested once per stalled view.
   */
  List<Request> askLeader(long nowNanos, View stalled, PeerId leader) {
    List<Request> requests = new ArrayList<>();
    for (MissingItem missingItem : wants.values()) {
      boolean missing = stalled.isAfter(missingItem.view) || missingItem.isMissing(nowNanos);
      if (missing && !missingItem.hurriedIn.equals(stalled)) {
        requests.add(missingItem.hurried(leader, stalled, nowNanos));
      }
    }
    return requests;
  }

  /**
   * Returns extra requests to further peers for each missing item in a stalled view. Skips items
   * that have had such requests since the time {@code periodNanos}. Each round for an item asks
   * twice as many peers as the one before.
   */
  List<Request> askMore(
      long nowNanos, long periodNanos, View stalled, Predicate<PeerId> isPresent) {
    List<Request> requests = new ArrayList<>();
    for (MissingItem missingItem : wants.values()) {
      if (!missingItem.hurriedIn.equals(stalled) && missingItem.isMissing(nowNanos)) {
        missingItem.fanOut = missingItem.attempts == 0 ? 1 : 2;
      } else if (missingItem.hurriedIn.equals(stalled)
          && missingItem.hurriedNanos < periodNanos
          && missingItem.fanOut < missingItem.candidates.size()) {
        missingItem.fanOut *= 2;
      } else {
        continue;
      }
      for (int i = 0; i < Math.min(missingItem.fanOut, missingItem.candidates.size()); i++) {
        requests.add(missingItem.hurried(missingItem.next(isPresent), stalled, nowNanos));
      }
    }
    return requests;
  }

  /** When the next request is due. */
  OptionalLong nextNanos() {
    return wants.values().stream().mapToLong(missingItem -> missingItem.dueNanos).min();
  }
}
