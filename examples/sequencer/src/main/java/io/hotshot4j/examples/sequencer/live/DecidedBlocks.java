package io.hotshot4j.examples.sequencer.live;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.PublicKey;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The latest decided blocks, and their totals per second. Not thread-safe.
 *
 * <p>A block is <em>late</em> if this node got it while catching up. Its age is then no latency,
 * and it counts in the second of its proposal, which is about when the network decided it.
 */
final class DecidedBlocks {
  private static final int SECONDS = 120;
  private static final int BLOCKS = 12;

  /** A proposal shows that the block so many heights below is decided, unless views have failed. */
  private static final int DEPTH = 2;

  /** Allows for the difference between a leader's clock and this node's. */
  private static final long TOLERANCE_MILLIS = 5_000;

  /** A block of this age is late, even before later blocks show it. */
  private static final long MAX_AGE_MILLIS = 60_000;

  /** The latest blocks, oldest first. They can still turn out to be late. */
  private final List<Arrival> latest = new ArrayList<>();

  /** The totals of all earlier blocks. */
  private final NavigableMap<Long, Second> earlier = new TreeMap<>();

  /** When this node started, or was last found behind. Earlier proposals are late. */
  private long behindAt;

  private record Arrival(RecentBlock block, @Nullable PublicKey leader, long millis) {
    Arrival asLate() {
      return new Arrival(block.withoutLatency(), leader, millis);
    }

    void addTo(NavigableMap<Long, Second> totals) {
      long second = (block.decidedAfterMillis() == null ? block.timestampMillis() : millis) / 1000;
      totals.put(second, totals.getOrDefault(second, new Second(second, 0, 0, 0, 0)).plus(block));
    }
  }

  DecidedBlocks(long startMillis) {
    behindAt = startMillis;
  }

  /** Records the next block, which this node has decided at {@code now}. */
  void add(Block block, @Nullable PublicKey leader, long now) {
    long proposedAt = block.header().timestampMillis();
    int parents = latest.size() - DEPTH;
    if (parents >= 0 && latest.get(parents).millis() - proposedAt > TOLERANCE_MILLIS) {
      latest.subList(parents, latest.size()).replaceAll(Arrival::asLate);
      behindAt = now;
    }
    behindAt = Math.min(behindAt, now); // The clock may have been set back.
    var recent =
        new RecentBlock(
            block.height().value(),
            block.view().value(),
            -1,
            proposedAt,
            Math.max(0, now - proposedAt),
            block.header().transactionCount(),
            block.header().payloadLength());
    var arrival = new Arrival(recent, leader, now);
    boolean isLate = proposedAt < behindAt || now - proposedAt > MAX_AGE_MILLIS;
    latest.add(isLate ? arrival.asLate() : arrival);
    if (latest.size() > BLOCKS) {
      latest.removeFirst().addTo(earlier);
      window(earlier, now);
    }
  }

  /** Returns the totals of each recent second that has a block, oldest first. */
  List<Second> seconds(long now) {
    NavigableMap<Long, Second> all = new TreeMap<>(earlier);
    latest.forEach(arrival -> arrival.addTo(all));
    window(all, now);
    return List.copyOf(all.values());
  }

  /** Returns the latest blocks, newest first, each with the index that its leader has now. */
  List<RecentBlock> blocks(Function<@Nullable PublicKey, Integer> index) {
    return latest.reversed().stream()
        .map(it -> it.block().ledBy(index.apply(it.leader())))
        .toList();
  }

  private static void window(NavigableMap<Long, Second> totals, long now) {
    totals.headMap(now / 1000 - SECONDS, false).clear();
    totals.tailMap(now / 1000, false).clear();
  }
}
