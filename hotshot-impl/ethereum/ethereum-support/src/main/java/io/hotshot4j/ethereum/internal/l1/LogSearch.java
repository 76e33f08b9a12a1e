package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a contract's events in ranges of blocks that the provider accepts. Not thread-safe.
 *
 * <p>No error code or text distinguishes a range limit from an outage, so after a failure it
 * requests a single block. If that fails too, the range was not the cause. Otherwise the range
 * grows again until a request fails, and that size is then tried again at doubling intervals.
 */
public final class LogSearch {
  private static final Logger LOG = LoggerFactory.getLogger(LogSearch.class);

  /** The range sizes to try, in blocks. They are round numbers, as providers' limits are. */
  private static final List<Integer> RANGES =
      List.of(1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000);

  private static final int FIRST_GROWTH_DELAY = 8;
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

  private final Contract contract;
  private final List<String> topics;
  private final boolean isNewestFirst;
  private final long blocks;
  private final Scheduler time;
  private Consumer<String> progress = LOG::info;
  private long reportedNanos;

  /** The lowest unread block number; {@code high} is the highest. */
  private long low;

  private long high;

  /** The index in {@code RANGES} of the number of blocks currently requested at once. */
  private int level = RANGES.size() - 1;

  private boolean hasJustGrown;

  /** The number of successful requests after which the next larger block range is tried. */
  private long growthDelay = 1;

  private long successes;

  private LogSearch(
      Contract contract, List<Hash> topics, long from, long to, boolean isNewestFirst) {
    this.contract = contract;
    this.topics = topics.stream().map(Hash::toString).toList();
    this.isNewestFirst = isNewestFirst;
    low = from;
    high = to;
    blocks = to - from + 1;
    time = L1Client.timeOf(contract.provider());
    reportedNanos = time.nanoTime();
  }

  /**
   * Returns a search of an inclusive range of blocks, which has sent no request yet.
   *
   * @param topics the leading topics that an event must have; the first is its signature's hash
   */
  public static LogSearch oldestFirst(Contract contract, List<Hash> topics, long from, long to) {
    return new LogSearch(contract, topics, from, to, false);
  }

  /** Like {@link #oldestFirst}, but begins with the last block. */
  public static LogSearch newestFirst(Contract contract, List<Hash> topics, long from, long to) {
    return new LogSearch(contract, topics, from, to, true);
  }

  /** Reports the progress of a long search to a consumer instead of the log, and returns this. */
  public LogSearch reportingTo(Consumer<String> lines) {
    progress = lines;
    return this;
  }

  /** Returns whether any block of the searched range is still unread. */
  public boolean hasNext() {
    return low <= high;
  }

  /** Returns the lowest block that has not been read. */
  public long lowestUnread() {
    return low;
  }

  /** Reads all remaining blocks, and returns their matching events. */
  public List<Json> all() throws IOException {
    List<Json> events = new ArrayList<>();
    while (hasNext()) {
      events.addAll(next());
    }
    return events;
  }

  /** Reads block ranges until one has matching events, and returns those; empty if none has. */
  public List<Json> nextFound() throws IOException {
    List<Json> events = List.of();
    while (events.isEmpty() && hasNext()) {
      events = next();
    }
    return events;
  }

  /**
   * Reads the next range of blocks, and returns its matching events, oldest first.
   *
   * @throws IOException if the provider does not even serve one block. Calling this method again
   *     resumes the search
   */
  public List<Json> next() throws IOException {
    while (hasNext()) {
      long span = Math.min(RANGES.get(level) - 1, high - low);
      long from = isNewestFirst ? high - span : low;
      List<Json> events;
      try {
        events = request(from, from + span);
      } catch (IOException e) {
        if (span == 0 || Thread.currentThread().isInterrupted()) {
          throw e;
        }
        shrink();
        continue;
      }
      // Lower high instead of raising low, which would overflow at block Long.MAX_VALUE.
      if (isNewestFirst || from + span == high) {
        high = from - 1;
      } else {
        low = from + span + 1;
      }
      reportProgress(span + 1);
      growIfDue();
      return events;
    }
    return List.of();
  }

  private List<Json> request(long from, long to) throws IOException {
    Map<String, Object> filter =
        Map.of(
            "address",
            contract.address().toString(),
            "topics",
            topics,
            "fromBlock",
            Json.quantity(from),
            "toBlock",
            Json.quantity(to));
    return contract.provider().call("eth_getLogs", filter).items();
  }

  private void shrink() {
    level = hasJustGrown ? level - 1 : 0;
    growthDelay = hasJustGrown ? Math.max(FIRST_GROWTH_DELAY, 2 * growthDelay) : 1;
    hasJustGrown = false;
    successes = 0;
  }

  private void growIfDue() {
    growthDelay = hasJustGrown ? 1 : growthDelay;
    hasJustGrown = ++successes >= growthDelay && level < RANGES.size() - 1;
    if (hasJustGrown) {
      level++;
      successes = 0;
    }
  }

  private void reportProgress(long range) {
    if (hasNext() && time.nanoTime() - reportedNanos >= PROGRESS_INTERVAL.toNanos()) {
      reportedNanos = time.nanoTime();
      progress.accept(
          "searching the events of %s: %d of %d L1 blocks read, %d in each request"
              .formatted(contract.address(), blocks - (high - low + 1), blocks, range));
    }
  }
}
