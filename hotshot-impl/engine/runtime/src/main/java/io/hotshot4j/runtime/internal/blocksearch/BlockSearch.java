package io.hotshot4j.runtime.internal.blocksearch;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.runtime.internal.range.RangeFetchSession;
import io.hotshot4j.runtime.internal.range.RangeFetcher;
import io.hotshot4j.runtime.internal.snapshot.SourcePeers;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.transport.PeerId;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Asks peers for one decided block that the storage lacks or cannot read, and decides when to look
 * for a snapshot instead, or to give up. One thread calls {@link #poll}, {@link #restart} and
 * {@link #close}. The same or another thread calls the remaining methods.
 */
public final class BlockSearch {
  private static final long FIRST_ROUND_NANOS = 500_000_000L;

  /** The members that have answered are asked again this often. */
  private static final long REPEAT_NANOS = 2_000_000_000L;

  /**
   * The time, from the start of the search, after which a snapshot is sought if the members that
   * have pruned the block include an honest one.
   */
  private static final long LACKING_NANOS = 3_000_000_000L;

  private static final long SNAPSHOT_AGAIN_NANOS = 10_000_000_000L;

  /** The time after which a search is given up. */
  public static final long LIMIT_NANOS = 60_000_000_000L;

  public final BlockHeight height;
  private final Supplier<SourcePeers> sources;
  private final RangeFetchSession search;
  private final long sinceNanos;
  private final long roundNanos;
  private final Set<PeerId> lacking = ConcurrentHashMap.newKeySet();
  private final Set<PeerId> denying = ConcurrentHashMap.newKeySet();
  private long repeatNanos;
  private long snapshotNanos;

  /**
   * Creates a search.
   *
   * @param isUrgent whether to ask several peers at once, at the cost of getting the blocks twice
   * @param wake runs on any thread when an answer has arrived
   */
  public BlockSearch(
      RangeFetcher fetcher,
      Supplier<SourcePeers> sources,
      BlockHeight height,
      boolean isUrgent,
      long now,
      Runnable wake) {
    this.height = height;
    this.sources = sources;
    this.sinceNanos = now;
    this.repeatNanos = now + REPEAT_NANOS;
    this.search = new RangeFetchSession(fetcher, this::others, isUrgent, wake);
    this.roundNanos = isUrgent ? FIRST_ROUND_NANOS : REPEAT_NANOS;
    restart();
  }

  /** Asks every member again, also those whose answers could not be verified. */
  public void restart() {
    search.clear();
    search.want(height.value(), height.value() + 1, roundNanos);
  }

  private Set<PeerId> others() {
    return sources.get().members();
  }

  /** Returns the verified ranges that have arrived, or else sends the requests that are due. */
  public List<RangeFetchSession.Answer> poll(long now) {
    List<RangeFetchSession.Answer> answers = search.takeAnswers();
    others().stream().filter(it -> search.hasPruned(it, height.value())).forEach(lacking::add);
    others().stream().filter(it -> !search.mayHave(it, height.value())).forEach(denying::add);
    if (now >= repeatNanos) {
      repeatNanos = now + REPEAT_NANOS;
      search.forgetAnswers();
    }
    if (answers.isEmpty()) {
      search.send();
    }
    return answers;
  }

  /** Cancels the open requests. */
  public void close() {
    search.clear();
  }

  /**
   * Returns whether to look for a snapshot now, because the block seems to be pruned. Returns true
   * periodically, but only once after the search's time limit.
   */
  public boolean isSnapshotDue(long now) {
    if (now < snapshotNanos || !seemsPruned(now)) {
      return false;
    }
    snapshotNanos = isOverdue(now) ? Long.MAX_VALUE : now + SNAPSHOT_AGAIN_NANOS;
    return true;
  }

  /** Returns whether every other member has reported that it has pruned the block. */
  public boolean isPrunedByAll() {
    return lacking.containsAll(others());
  }

  /** Returns whether every other member has reported that it lacks the block. */
  public boolean isDeniedByAll() {
    return denying.containsAll(others());
  }

  /** Returns whether the members have pruned the block, or have long failed to supply it. */
  public boolean seemsPruned(long now) {
    long elapsed = now - sinceNanos;
    return isPrunedByAll()
        || elapsed >= LACKING_NANOS && sources.get().includeHonest(lacking)
        || elapsed >= LIMIT_NANOS / 2;
  }

  public boolean isOverdue(long now) {
    return others().isEmpty() || now - sinceNanos >= LIMIT_NANOS;
  }

  /** Describes why none of the connected peers has supplied the block. */
  public String answers(Set<PeerId> connected) {
    long pruned = connected.stream().filter(lacking::contains).count();
    long behind = connected.stream().filter(denying::contains).count() - pruned;
    long others = connected.size() - pruned - behind;
    var causes = new StringJoiner("; ").setEmptyValue("no peer is connected");
    String of = " of " + connected.size() + " connected peers ";
    if (pruned > 0) {
      causes.add(pruned + of + "have pruned height " + height);
    }
    if (behind > 0) {
      causes.add(behind + of + "have not reached height " + height);
    }
    if (others > 0) {
      causes.add(others + of + "gave no usable answer, perhaps because they are starting too");
    }
    return causes.toString();
  }

  /** The error for a block that nobody has supplied. */
  public HotShotException failure(Throwable why) {
    String start =
        "Cannot read the block at height "
            + height
            + " from the storage ("
            + FailureText.describe(why)
            + ")";
    return new HotShotException(
        others().isEmpty()
            ? start
                + ", and the network has no other member to supply it. Check the disk, and"
                + " restore the damaged file from a backup"
            : start
                + ", and no other member has supplied it within "
                + LIMIT_NANOS / 1_000_000_000L
                + " s. Check the disk, and "
                + (isPrunedByAll()
                    ? "restore the file if you can, because all members have pruned the block."
                        + " Otherwise move the storage and the application's data aside, keep"
                        + " both, and start the node with an empty storage, not as a founding"
                        + " member: it rejoins from a snapshot, if a member offers one"
                    : "start the node again when a member that retains the block is reachable"),
        why);
  }
}
