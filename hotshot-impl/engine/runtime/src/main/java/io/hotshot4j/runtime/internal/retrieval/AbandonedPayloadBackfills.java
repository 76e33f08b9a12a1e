package io.hotshot4j.runtime.internal.retrieval;

import io.hotshot4j.runtime.internal.record.BackfillProgressMarker.Heights;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The payloads that a {@link PayloadBackfill} has given up on, and the members that could not be
 * asked for them. Thread-safe.
 */
final class AbandonedPayloadBackfills {
  /**
   * The most retries that one member can trigger by connecting. A member that keeps connecting and
   * leaving must not keep this node unready.
   */
  static final int MAX_RETRIES_PER_MEMBER = 8;

  /**
   * How long after a payload was given up it is still retried if this node turns out to be
   * disconnected. Members may appear connected for this long after this node's own link has failed.
   */
  private static final long RECENT_NANOS = 60_000_000_000L;

  private static final int MAX_HEIGHTS = PayloadRetrieval.MAX_WAITING;

  // All guarded by this.
  private final TreeSet<Long> heights = new TreeSet<>();
  private final List<Long> unreported = new ArrayList<>();
  private final Set<PeerId> unasked = new LinkedHashSet<>();
  private final Map<PeerId, Integer> retries = new HashMap<>();

  /** The time at which each recent height was abandoned, oldest first. */
  private final Map<Long, Long> recent = new LinkedHashMap<>();

  /**
   * Whether {@code heights} has overflowed, so that it omits some between its lowest and its
   * highest. From then on, heights are not removed individually, so that those two still span the
   * omitted ones.
   */
  private boolean overflowed;

  synchronized void add(long height, Collection<PeerId> notAsked, long now) {
    expire(now);
    recent.put(height, now);
    heights.add(height);
    unreported.add(height);
    if (heights.size() > MAX_HEIGHTS) {
      overflowed = true;
      heights.remove(Objects.requireNonNull(heights.higher(heights.first())));
    }
    notAsked.stream()
        .filter(member -> retries.getOrDefault(member, 0) < MAX_RETRIES_PER_MEMBER)
        .forEach(unasked::add);
  }

  /**
   * Removes a height whose payload has arrived after all, or whose block is pruned. Returns whether
   * the set of abandoned heights has changed.
   */
  synchronized boolean remove(long height) {
    recent.remove(height);
    boolean removed = !overflowed && heights.remove(height);
    if (heights.isEmpty()) {
      unasked.clear();
    }
    return removed;
  }

  /** Removes and returns the heights that may have failed because this node's link was down. */
  synchronized List<Long> takeRecent(long now) {
    expire(now);
    List<Long> taken = List.copyOf(recent.keySet());
    taken.forEach(this::remove);
    return taken;
  }

  private void expire(long now) {
    for (var times = recent.values().iterator();
        times.hasNext() && now - times.next() > RECENT_NANOS; ) {
      times.remove();
    }
  }

  synchronized Optional<Heights> range() {
    return heights.isEmpty()
        ? Optional.empty()
        : Optional.of(new Heights(heights.first(), heights.last()));
  }

  synchronized boolean hasUnasked() {
    return !unasked.isEmpty();
  }

  /** Returns a member that is connected now but was unreachable when a payload was given up. */
  synchronized Optional<PeerId> newcomer(Predicate<PeerId> present) {
    return unasked.stream().filter(present).findFirst();
  }

  /**
   * Clears all heights so that they are retried, and counts the retry against the member whose
   * connection triggered it.
   */
  synchronized void clear(PeerId newcomer) {
    retries.merge(newcomer, 1, Integer::sum);
    clear();
  }

  synchronized void clear() {
    recent.clear();
    heights.clear();
    unasked.clear();
    overflowed = false;
  }

  /** Returns a log message that lists the heights given up since the last call, if any. */
  synchronized Optional<String> takeReport() {
    if (unreported.isEmpty()) {
      return Optional.empty();
    }
    String list =
        unreported.stream().sorted().map(String::valueOf).collect(Collectors.joining(", "));
    unreported.clear();
    return Optional.of(
        "gave up on payloads that no connected member supplies, and tries again when another one"
            + " connects; heights: "
            + list
            + ". Start any member that is down before you replace another disk. If all are"
            + " connected, only a backup can have these payloads");
  }

  synchronized Optional<String> describe() {
    return range()
        .map(all ->
            heights.size() == 1
                ? "no connected member supplies the payload at height " + all.first()
                : "no connected member supplies %s%d payloads at heights %d to %d"
                    .formatted(
                        overflowed ? "more than " : "", heights.size(), all.first(), all.last()));
  }
}
