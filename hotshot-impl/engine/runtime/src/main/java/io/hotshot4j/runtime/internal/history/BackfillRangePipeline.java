package io.hotshot4j.runtime.internal.history;

import io.hotshot4j.core.internal.SlowLinkTransitTime;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.range.BlockProofDeriver;
import io.hotshot4j.runtime.internal.range.RangeFetchSession;
import io.hotshot4j.runtime.internal.range.RangeFetchSession.Answer;
import io.hotshot4j.runtime.internal.range.RangeFetcher;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps several ranges below the start of the log in flight, and buffers those that arrive early. A
 * request names only its first height, so each assumes that its range will be as long as the recent
 * ones. Further requests close the gaps.
 */
final class BackfillRangePipeline {
  /**
   * The most ranges that are planned at once. {@code MAX_BYTES} limits their expected total size.
   */
  static final int MAX_RANGES = 32;

  static final long MAX_BYTES = 8 << 20;

  /**
   * An answer within this time grows the window (the number of block ranges requested at once) by
   * one. An answer that takes at least twice this time halves the window.
   */
  private static final long PROMPT_NANOS = 1_000_000_000L;

  /**
   * If a block would get a commit proof with more leaves than this, further suppliers are asked for
   * its range.
   */
  private static final int MAX_USUAL_PATH = RangeResponse.MAX_BLOCKS + 8;

  /**
   * How often the parent of the lowest block is requested. More than once, because a supplier's
   * empty answer may have been meant for an earlier request.
   */
  private static final int ATTEMPTS = 3;

  private static final long ATTEMPT_NANOS = 500_000_000L;
  private static final int RECENT_RANGES = 8;

  private final NodeContext node;
  private final RangeFetchSession search;

  /** The ranges that wait for the blocks above them, by first height. */
  private final TreeMap<Long, Answer> received = new TreeMap<>();

  /**
   * By first height, the answer with the shortest commit proof for each range that has so far come
   * only with an unusually long proof or none. Kept while other peers are asked.
   */
  private final Map<Long, Answer> padded = new HashMap<>();

  private final ArrayDeque<Size> recent = new ArrayDeque<>();
  private int window = 1;

  /** The highest height that no supplier had. */
  private long floor;

  /**
   * The number of times that no supplier had the parent of the log's lowest block, and when to ask
   * again.
   */
  private int attempts;

  private long attemptNanos;

  private record Size(int blocks, int bytes) {}

  BackfillRangePipeline(NodeContext node, RangeFetchSession search) {
    this.node = node;
    this.search = search;
  }

  /** Forgets all requests and answers, so that every supplier is asked again. */
  void reset() {
    search.clear();
    received.clear();
    padded.clear();
    recent.clear();
    window = 1;
    floor = 0;
    attempts = 0;
  }

  /** Takes the answers that have arrived. */
  void receive() {
    for (Answer answer : search.takeAnswers()) {
      long first = BlockProofDeriver.first(answer.range());
      if (pathLength(answer) <= MAX_USUAL_PATH) {
        keep(answer);
      } else if (!received.containsKey(first)) {
        node.net().ranges().demote(answer.supplier());
        padded.merge(
            first, answer, (one, other) -> pathLength(other) < pathLength(one) ? other : one);
      }
    }
    for (Answer best : List.copyOf(padded.values())) {
      long first = BlockProofDeriver.first(best.range());
      if (search.isExhausted(first) || node.sources().includeHonest(search.suppliersOf(first))) {
        keep(best);
      }
    }
  }

  /** Returns the number of leaves in the proof of a range's first block. */
  private static int pathLength(Answer answer) {
    int blocks = answer.range().blocks().size();
    return answer
        .range()
        .proof()
        .map(it -> blocks + it.path().size() - 1)
        .orElse(Integer.MAX_VALUE);
  }

  private void keep(Answer answer) {
    long first = BlockProofDeriver.first(answer.range());
    cancel(first);
    received.put(first, answer);
    while (received.size() > 1
        && received.values().stream().mapToLong(Answer::bytes).sum() > 2 * MAX_BYTES) {
      received.pollFirstEntry();
    }
    recent.add(new Size(answer.range().blocks().size(), answer.bytes()));
    if (recent.size() > RECENT_RANGES) {
      recent.remove();
    }
    if (answer.nanos() < PROMPT_NANOS) {
      window = Math.min(MAX_RANGES, window + 1);
    } else if (answer.nanos() >= 2 * PROMPT_NANOS) {
      window = Math.max(1, window / 2);
    }
  }

  private void cancel(long from) {
    search.cancel(from);
    padded.remove(from);
  }

  /** Removes and returns a received range that has the parent of the lowest block. */
  Optional<RangeResponse> next(LogBackfillBatchBuilder start) {
    for (Answer answer : List.copyOf(received.headMap(start.height()).values())) {
      if (above(answer) >= start.height()) {
        received.remove(BlockProofDeriver.first(answer.range()));
        if (start.hasParentIn(answer.range())) {
          attempts = 0;
          return Optional.of(answer.range());
        }
        search.reject(answer.supplier());
      }
    }
    return Optional.empty();
  }

  private static long above(Answer answer) {
    return BlockProofDeriver.first(answer.range()) + answer.range().blocks().size();
  }

  /** Sends the requests that are due for the blocks below a height. */
  void request(long lowest) {
    received.tailMap(lowest).clear();
    search.wanted().tailMap(lowest).keySet().forEach(this::cancel);
    floor = lowest <= floor ? 0 : floor;
    do {
      plan(lowest);
    } while (raiseFloor(lowest - 1));
    if (attempts < ATTEMPTS && search.isExhausted(lowest - 1) && node.nanoTime() >= attemptNanos) {
      attemptNanos = node.nanoTime() + ATTEMPT_NANOS;
      if (++attempts < ATTEMPTS) {
        search.forgetDenials();
      }
    }
    search.send();
  }

  /** Cancels the ranges that nobody has, and returns whether there were any. */
  private boolean raiseFloor(long parent) {
    List<Long> exhausted = search.wanted().keySet().stream().filter(search::isExhausted).toList();
    exhausted.forEach(from -> floor = Math.max(floor, from));
    // Keep requesting the parent of the log's lowest block, because a peer that connects later may
    // have it.
    List<Long> cancelled = exhausted.stream().filter(from -> from != parent).toList();
    cancelled.forEach(this::cancel);
    return !cancelled.isEmpty();
  }

  /**
   * Walks down from the lowest height over the ranges that are received or requested, and schedules
   * requests for the gaps, within the window.
   */
  private void plan(long lowest) {
    NavigableMap<Long, Long> covered = search.wanted();
    received.forEach((first, answer) -> covered.put(first, above(answer)));
    int span = recent.stream().mapToInt(Size::blocks).max().orElse(RangeResponse.MAX_BLOCKS);
    int bytes = recent.stream().mapToInt(Size::bytes).max().orElse(RangeFetcher.RANGE_BYTES);
    long patience = 2 * PROMPT_NANOS + SlowLinkTransitTime.nanos(bytes);
    long until = lowest;
    for (long left = Math.max(1, Math.min(window, MAX_BYTES / bytes));
        left > 0 && until > 1;
        left--) {
      long from = Math.max(1, until - span);
      boolean isCovered = false;
      for (Map.Entry<Long, Long> range : covered.headMap(until, false).entrySet()) {
        isCovered = range.getValue() >= until;
        from = isCovered ? range.getKey() : Math.max(from, range.getValue());
        if (isCovered) {
          break;
        }
      }
      if (!isCovered && from <= floor) {
        if (until == lowest) { // The suppliers' logs begin in this range, so bisect it.
          search.want(Math.min(until - 1, (floor + until + 1) / 2), until, patience);
        }
        return;
      }
      if (!isCovered) {
        search.want(from, until, patience);
      }
      until = from;
    }
  }

  /** Returns whether no connected supplier is left to ask for the block below a height. */
  boolean isExhausted(long lowest) {
    return attempts == ATTEMPTS && search.isExhausted(lowest - 1);
  }
}
