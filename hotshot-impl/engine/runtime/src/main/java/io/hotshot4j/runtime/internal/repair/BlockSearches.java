package io.hotshot4j.runtime.internal.repair;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.snapshot.Sources;
import io.hotshot4j.support.internal.text.Problems;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.transport.PeerId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the members to ask for decided blocks that the storage cannot read. A search starts with
 * the member that was quickest last time and one other, and each round asks twice as many. No reply
 * postpones a round, so faulty members gain nothing by replying. One thread at a time.
 */
public final class BlockSearches {
  private static final long FIRST_ROUND_NANOS = 500_000_000L;
  private static final long MAX_ROUND_NANOS = 4_000_000_000L;
  private static final int MAX_PER_ROUND = 32;

  /** A member that has not replied is not asked again sooner. */
  private static final long REPEAT_NANOS = 2_000_000_000L;

  /** Once an honest member lacks the block, the others have this long to supply it. */
  private static final long LACKING_NANOS = 3_000_000_000L;

  private static final long SNAPSHOT_AGAIN_NANOS = 10_000_000_000L;
  private static final long LIMIT_NANOS = 60_000_000_000L;

  private final Supplier<Sources> latest;
  private final Predicate<PeerId> isPresent;
  private final BiConsumer<PeerId, RangeRequest> outbound;
  private Sources sources;
  private List<PeerId> others;
  private int turn;
  private @Nullable PeerId quickest;

  BlockSearches(
      Supplier<Sources> latest,
      Predicate<PeerId> isPresent,
      BiConsumer<PeerId, RangeRequest> outbound) {
    this.latest = latest;
    this.sources = latest.get();
    this.others = List.copyOf(sources.members());
    this.isPresent = isPresent;
    this.outbound = outbound;
  }

  public static BlockSearches of(NodeContext node) {
    return new BlockSearches(
        node::sources, node.net().peers()::isPresent, node.net().outbound()::send);
  }

  public Search begin(BlockHeight height, long now) {
    return new Search(height, now);
  }

  /** This member was the first to supply a block. */
  public void onSupplied(PeerId member) {
    quickest = member;
  }

  /** The search for one block. */
  public final class Search {
    public final BlockHeight height;
    private final long sinceNanos;
    private final Map<PeerId, Long> askedNanos = new HashMap<>();
    private final Set<PeerId> lacking = new HashSet<>();
    private long snapshotNanos;
    private final Backoff widths = new Backoff(2, MAX_PER_ROUND);
    private final Backoff rounds = new Backoff(FIRST_ROUND_NANOS, MAX_ROUND_NANOS);

    private Search(BlockHeight height, long sinceNanos) {
      this.height = height;
      this.sinceNanos = sinceNanos;
    }

    /** Asks the next members, and returns when the next round is due. */
    public long round(long now) {
      sources = latest.get();
      others = List.copyOf(sources.members());
      int left = (int) widths.next();
      if (quickest != null && askedNanos.isEmpty()) {
        ask(quickest, now);
        left--;
      }
      // The transport may be wrong about absent members, so they are asked if others are used up.
      left = askInTurn(left, now, isPresent);
      askInTurn(left, now, member -> true);
      return now + rounds.next();
    }

    private int askInTurn(int max, long now, Predicate<PeerId> eligible) {
      int left = max;
      for (int i = 0; i < others.size() && left > 0; i++) {
        PeerId member = others.get(turn % others.size());
        turn = (turn + 1) % others.size();
        Long asked = askedNanos.get(member);
        if (eligible.test(member) && (asked == null || now - asked >= REPEAT_NANOS)) {
          ask(member, now);
          left--;
        }
      }
      return left;
    }

    private void ask(PeerId member, long now) {
      askedNanos.put(member, now);
      outbound.accept(member, new RangeRequest(height));
    }

    /** A member has replied without blocks, and reported its decided height. */
    public void onEmpty(PeerId member, BlockHeight decided) {
      if (askedNanos.containsKey(member) && !height.isAfter(decided)) {
        lacking.add(member);
      }
    }

    /** Whether to look for a snapshot now. That is repeated, but only once after the limit. */
    public boolean isSnapshotDue(long now) {
      if (now < snapshotNanos || !seemsPruned(now)) {
        return false;
      }
      snapshotNanos = isOverdue(now) ? Long.MAX_VALUE : now + SNAPSHOT_AGAIN_NANOS;
      return true;
    }

    private boolean seemsPruned(long now) {
      long elapsed = now - sinceNanos;
      return lacking.containsAll(others)
          || elapsed >= LACKING_NANOS && sources.includeHonest(lacking)
          || elapsed >= LIMIT_NANOS / 2;
    }

    public boolean isOverdue(long now) {
      return others.isEmpty() || now - sinceNanos >= LIMIT_NANOS;
    }

    /** The error for a block that nobody has supplied. */
    public HotShotException failure(Throwable why) {
      String start =
          "Cannot read the block at height "
              + height
              + " from the storage ("
              + Problems.describe(why)
              + ")";
      return new HotShotException(
          others.isEmpty()
              ? start
                  + ", and the network has no other member to supply it. Check the disk, and"
                  + " restore the damaged file from a backup"
              : start
                  + ", and no other member has supplied it within "
                  + LIMIT_NANOS / 1_000_000_000L
                  + " s. Check the disk, and "
                  + (lacking.containsAll(others)
                      ? "restore the file if you can, because all members have pruned the block."
                          + " Otherwise move the storage away, reset the application and start"
                          + " the node with an empty storage, not as a founding member: it"
                          + " rejoins from a snapshot"
                      : "start the node again when a member that retains the block is reachable"),
          why);
    }
  }
}
