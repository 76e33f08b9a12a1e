package io.hotshot4j.runtime.internal.history;

import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.core.ReplicaStatus;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.health.StoredDataCompleteness;
import io.hotshot4j.runtime.internal.lane.CompletionStages;
import io.hotshot4j.runtime.internal.lane.Loop;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.runtime.internal.range.RangeFetchSession;
import io.hotshot4j.runtime.internal.record.BackfillProgressMarker;
import io.hotshot4j.runtime.internal.record.BackfillProgressMarker.Heights;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.snapshot.SnapshotManager;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.time.EtaEstimator;
import io.hotshot4j.transport.PeerId;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Backfills a member's log with the blocks below the snapshot that it started from, as far back as
 * its retention reaches, while the member votes. Afterwards it triggers a check for the missing
 * payloads of those blocks. A new member begins as soon as a pending change puts it in the next
 * committee. Public methods are thread-safe.
 */
public final class HistoryBackfill implements StoredDataCompleteness {
  /** The pause after an error, and between the checks whether an observer has become a member. */
  private static final long PAUSE_NANOS = 500_000_000L;

  /** After giving up, all members are asked again this often. */
  private static final long RETRY_NANOS = 60_000_000_000L;

  /**
   * The longest pause between two checks of payloads. Each check makes the node unready, so the
   * pause doubles up to this limit.
   */
  private static final long MAX_CHECK_PAUSE_NANOS = 64 * RETRY_NANOS;

  /**
   * The most retries that one member can trigger by connecting. A member that keeps connecting and
   * leaving must not keep this node unready.
   */
  private static final int MAX_RETRIES_PER_MEMBER = 8;

  /**
   * The number of failed steps after which the backfill gives up. The pauses between them give
   * peers time to repair the lowest block.
   */
  private static final int MAX_FAILURES = 60;

  /**
   * After this long without a reachable quorum, the backfill stops telling the application to
   * expect older blocks, so that the application serves those that it has.
   */
  private static final long MAX_DISCONNECTED_NANOS = 5_000_000_000L;

  private enum State {
    COMPLETE,
    FETCHING,
    /**
     * The backfill was complete, but has resumed because a former member has older blocks. The
     * node's readiness does not wait for it.
     */
    REOPENED,
    /**
     * The older blocks could not be fetched. The backfill keeps retrying, but the node's readiness
     * does not wait for it.
     */
    GIVEN_UP
  }

  private final NodeContext node;
  private final BlockLogReader log;
  private final SnapshotManager snapshots;
  private final Executor replicaThread;
  private final StoredDataCompleteness payloads;
  private final BackfillProgressMarker marker;
  private final RangeFetchSession search;
  private final BackfillRangePipeline ranges;

  /** The former members that have offered older blocks. */
  private final Set<PeerId> offering = new ConcurrentSkipListSet<>();

  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final Map<PeerId, Integer> retries = new HashMap<>();

  /**
   * The backfill's loop, created on first use because most nodes never need it. This field and
   * {@code isClosed} are guarded by this.
   */
  private @Nullable Loop loop;

  private boolean isClosed;

  private volatile State state;
  private volatile boolean isSuspended;
  private volatile long lowest;
  private volatile int checkedOffers;
  private volatile String timeLeft = "";
  private volatile Optional<Long> startedNanos = Optional.empty();

  /** The absent members that may have the blocks that were given up. */
  private volatile List<PeerId> unasked = List.of();

  private @Nullable LogBackfillBatchBuilder start;

  /** The height and time from which the backfill's speed is measured, to estimate the time left. */
  private @Nullable Progress measured;

  private record Progress(long height, long nanos) {}

  /**
   * Whether the log has blocks whose payloads have yet to be checked. This is also persisted, to
   * survive a restart.
   */
  private boolean hasNewBlocks;

  /** Whether a step is under way on another thread. */
  private boolean isWaiting;

  private long retryNanos;
  private long checkNanos;
  private long checkPauseNanos = RETRY_NANOS;
  private long reported;

  /** The steps that have thrown since the start of the log last moved. */
  private int failures;

  /**
   * Resumes the backfill that the storage has recorded, if any.
   *
   * @param isDue whether this start has begun the chain at a snapshot, or on a pruned backup
   */
  public HistoryBackfill(
      NodeContext node,
      BlockLogReader log,
      SnapshotManager snapshots,
      Executor replicaThread,
      StoredDataCompleteness payloads,
      boolean isDue) {
    this.node = node;
    this.log = log;
    this.snapshots = snapshots;
    this.replicaThread = replicaThread;
    this.payloads = payloads;
    this.marker = marker(node);
    this.search = new RangeFetchSession(node.net().ranges(), this::suppliers, false, this::wake);
    this.ranges = new BackfillRangePipeline(node, search);
    boolean isUnknown = !marker.isDurable() && node.components().storage().canPrepend();
    Optional<Heights> missing = isDue || isUnknown ? Optional.of(Heights.ALL) : marker.read();
    if (isDue) {
      marker.write(missing);
    }
    this.hasNewBlocks = missing.equals(Optional.of(Heights.ALL));
    this.state =
        hasNewBlocks ? State.FETCHING : missing.isPresent() ? State.GIVEN_UP : State.COMPLETE;
    this.lowest = Math.min(log.lastDecided().value(), missing.orElse(Heights.ALL).last() + 1);
    node.onClose(() -> markClosed().ifPresent(Loop::close));
  }

  private static BackfillProgressMarker marker(NodeContext node) {
    return new BackfillProgressMarker(
        "history", node.components().storage().snapshotStore(), node.reporter()::trouble);
  }

  /**
   * Records that a backfill of older blocks is due, before a starting node begins its log at a
   * snapshot.
   */
  public static void schedule(NodeContext node) {
    marker(node).write(Optional.of(Heights.ALL));
  }

  /**
   * Records that a backfill is due below a snapshot that a running node restores, unless the log
   * already has that height. The backfill must be suspended.
   */
  public CompletableFuture<Void> scheduleBelow(BlockHeight snapshot) {
    var recorded = new CompletableFuture<Void>();
    execute(() -> {
      if (snapshot.isAfter(log.lastDecided())) {
        markNewBlocks();
        state = State.FETCHING;
        lowest = snapshot.value();
        checkPauseNanos = RETRY_NANOS;
        failures = 0;
        start = null;
        reset();
      }
      recorded.complete(null);
    });
    return recorded;
  }

  /** Starts the backfill if one is due. Called once the node is listening for peers. */
  public void start() {
    startedNanos = Optional.of(node.nanoTime());
    if (state != State.COMPLETE) {
      wake();
    }
  }

  /** Pauses while a snapshot is restored, which may replace the log. */
  public void suspend() {
    isSuspended = true;
  }

  public void resume() {
    isSuspended = false;
    start();
  }

  /**
   * Records that a former member can supply older blocks. The first call for that member reopens a
   * completed backfill, which may have ended without that supplier, or with a shorter retention.
   *
   * @return the log's lowest height, unless the log has all retained blocks that exist
   */
  public OptionalLong offer(PeerId formerMember) {
    if (offering.add(formerMember)) {
      wake();
    }
    // Read checkedOffers before state. The loop reopens the backfill for a new former member before
    // it raises checkedOffers, so the other order could wrongly report completion.
    return offering.size() == checkedOffers && state == State.COMPLETE
        ? OptionalLong.empty()
        : OptionalLong.of(lowest);
  }

  /** Returns whether the log is about to get older blocks. */
  public boolean expectsBlocks() {
    long listening = startedNanos.map(since -> node.nanoTime() - since).orElse(0L);
    return isFetching()
        && Math.min(listening, node.net().connection().disconnectedNanos())
            < MAX_DISCONNECTED_NANOS;
  }

  private boolean isFetching() {
    // Read state last. A suspension or a newly connected member is cleared only after state has
    // changed, so the other order could miss a backfill that is just resuming.
    return (isSuspended || newcomer().isPresent() || state == State.FETCHING) && isMember();
  }

  @Override
  public void onCaughtUp(ReplicaStatus status) {
    if (state != State.FETCHING || !isMember()) {
      payloads.onCaughtUp(status);
    }
  }

  @Override
  public Optional<String> progress() {
    return isFetching()
        ? Optional.of(
            "retrieving the retained blocks below the snapshot%s: down to height %d"
                .formatted(timeLeft, lowest))
        : payloads.progress();
  }

  @Override
  public Optional<String> losses() {
    return state != State.GIVEN_UP
        ? payloads.losses()
        : Optional.of(
            "lacks the retained blocks below height "
                + lowest
                + payloads.losses().map(it -> "; " + it).orElse(""));
  }

  private boolean isMember() {
    return node.epochs()
        .history()
        .latest()
        .committee()
        .indexOf(node.components().self())
        .isPresent();
  }

  /**
   * Returns whether this node should fetch older blocks: it is a member, or a pending change makes
   * it one and payloads are not dispersed. Dispersed blocks are useless without their payloads,
   * which only members retrieve.
   */
  private boolean needsHistory() {
    NodeComponents own = node.components();
    return isMember()
        || !own.assignment().isDispersed() && node.net().members().isNamed(own.self().toPeerId());
  }

  private Optional<PeerId> newcomer() {
    return unasked.stream().filter(node.net().peers()::isPresent).findFirst();
  }

  private synchronized void wake() {
    if (isClosed) {
      return;
    }
    if (loop == null) {
      loop = node.scheduling().loop("history", this::turn, node::fail);
      loop.start();
    }
    loop.wake();
  }

  private synchronized Optional<Loop> markClosed() {
    isClosed = true;
    return Optional.ofNullable(loop);
  }

  private void execute(Runnable task) {
    tasks.add(task);
    wake();
  }

  private long turn() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
    int offers = offering.size();
    if (offers > checkedOffers && !isWaiting) {
      if (state == State.COMPLETE) {
        start = null;
        state = State.REOPENED;
      }
      checkedOffers = offers;
    }
    if (state == State.COMPLETE || isSuspended || isWaiting) {
      return Turn.IDLE;
    }
    try {
      step();
    } catch (RuntimeException e) {
      // Failure policy: retry, and give up the backfill in the end. Neither a damaged block nor an
      // exception from the host's retention predicate may stop a voting member.
      start = null;
      reset();
      if (++failures >= MAX_FAILURES) {
        unasked = List.of();
        giveUp(FailureText.describe(e));
        return RETRY_NANOS;
      }
      return PAUSE_NANOS;
    }
    return needsHistory() ? RangeFetchSession.TICK_NANOS : PAUSE_NANOS;
  }

  private void step() {
    retryForNewcomer();
    LogBackfillBatchBuilder first =
        start != null ? start : new LogBackfillBatchBuilder(node.components(), log, snapshots);
    start = first;
    lowest = first.height();
    if (!first.needsParent()) {
      finish();
    } else if (isMember() && !node.components().storage().canPrepend()) {
      if (first.isPruned()) {
        finish();
      } else {
        giveUp("its storage does not support canPrepend");
      }
    } else if (needsHistory() && node.components().storage().canPrepend()) {
      fetch(first);
    }
  }

  private void retryForNewcomer() {
    Optional<PeerId> newcomer = newcomer();
    if (newcomer.isPresent()) {
      retries.merge(newcomer.get(), 1, Integer::sum);
      state = State.FETCHING;
      unasked = List.of();
      reset();
    }
  }

  private void fetch(LogBackfillBatchBuilder first) {
    ranges.receive();
    while (first.hasRoom()) {
      Optional<RangeResponse> range = ranges.next(first);
      if (range.isEmpty()) {
        break;
      }
      first.extend(range.get());
    }
    if (first.needsParent()) {
      ranges.request(first.height());
    }
    Optional<WriteBatch> batch = first.takeBatch();
    if (batch.isPresent()) {
      estimate(first);
      write(first, batch.get());
    } else if (ranges.isExhausted(first.height())) {
      onExhausted(first);
    }
  }

  private void estimate(LogBackfillBatchBuilder first) {
    Progress since = measured != null ? measured : new Progress(first.height(), node.nanoTime());
    measured = since;
    Duration time = Duration.ofNanos(node.nanoTime() - since.nanos());
    long done = since.height() - first.height();
    timeLeft =
        done > 0 ? ", about " + EtaEstimator.of(first.remaining(), done, time) + " left" : "";
  }

  /** Returns the members of the latest epoch and the one before, and other former members. */
  private Set<PeerId> suppliers() {
    Set<PeerId> all = new LinkedHashSet<>(node.sources().members());
    all.addAll(node.epochs().parts(node.epochs().history().latest().root().leaf().epoch()).peers());
    all.addAll(offering);
    all.remove(node.components().self().toPeerId());
    return all;
  }

  /** Forgets all requests and answers, so that every supplier is asked again. */
  private void reset() {
    ranges.reset();
    measured = null;
    timeLeft = "";
  }

  private void onExhausted(LogBackfillBatchBuilder first) {
    List<PeerId> holders =
        suppliers().stream().filter(it -> search.mayHave(it, lowest - 1)).toList();
    long networkHeight = node.sources().honestHeight(search::decidedBy);
    if (state == State.GIVEN_UP && node.nanoTime() < retryNanos) {
      noteUnasked(holders);
    } else if (isCutOff()) {
      reset();
    } else if (first.isPruned()
        || holders.stream().noneMatch(offering::contains)
            && !first.isLoss(
                networkHeight, holders.stream().anyMatch(node.sources().members()::contains))) {
      finish();
    } else if (!first.awaitsHeight(networkHeight)) {
      noteUnasked(holders);
      if (state == State.GIVEN_UP) {
        reset();
      }
      giveUp(
          "no connected member supplies them; it tries again when another one connects."
              + " If a member that has them is down, start it before you replace another disk");
    }
  }

  /** Returns whether this node's own link may be the reason why no supplier is left. */
  private boolean isCutOff() {
    List<PeerId> present =
        node.sources().members().stream().filter(node.net().peers()::isPresent).toList();
    return !node.net().connection().isConnected()
        || !present.isEmpty() && present.stream().allMatch(search::isSilent);
  }

  private void noteUnasked(List<PeerId> holders) {
    unasked =
        holders.stream()
            .filter(member -> !node.net().peers().isPresent(member) || unasked.contains(member))
            .filter(member -> retries.getOrDefault(member, 0) < MAX_RETRIES_PER_MEMBER)
            .toList();
  }

  private void write(LogBackfillBatchBuilder first, WriteBatch batch) {
    failures = 0;
    markNewBlocks();
    Runnable then =
        afterWaiting(() -> {
          if (first.isPruned()) {
            finish();
          }
        });
    replicaThread.execute(() ->
        CompletionStages.then(
            node.components().storage().append(batch, Durability.SYNCED),
            replicaThread,
            (_, failure) -> {
              if (failure != null) {
                node.fail(failure);
              } else {
                then.run();
              }
            }));
  }

  private void markNewBlocks() {
    if (!hasNewBlocks) {
      hasNewBlocks = true;
      marker.write(Optional.of(Heights.ALL));
    }
  }

  /**
   * Pauses the backfill until the returned callback is run. The callback then runs {@code task} on
   * the backfill's loop, unless the log may have been replaced in the meantime.
   */
  private Runnable afterWaiting(Runnable task) {
    isWaiting = true;
    LogBackfillBatchBuilder before = start;
    return () ->
        execute(() -> {
          isWaiting = false;
          if (!isSuspended && Objects.equals(before, start)) {
            task.run();
          }
        });
  }

  private void finish() {
    node.reporter().info("the log begins at height " + lowest);
    reset();
    unasked = List.of();
    end(State.COMPLETE, Optional.empty());
  }

  private void giveUp(String why) {
    report(why);
    long now = node.nanoTime();
    retryNanos = now + RETRY_NANOS;
    if (state != State.GIVEN_UP || hasNewBlocks && now >= checkNanos) {
      if (state == State.GIVEN_UP) {
        checkPauseNanos = Math.min(2 * checkPauseNanos, MAX_CHECK_PAUSE_NANOS);
      }
      checkNanos = now + checkPauseNanos;
      end(State.GIVEN_UP, Optional.of(new Heights(1, lowest - 1)));
    }
  }

  private void report(String why) {
    if (reported != lowest) {
      reported = lowest;
      node.reporter()
          .trouble("gave up on the retained blocks below height %d: %s".formatted(lowest, why));
    }
  }

  /**
   * Ends the backfill in the given state, and persists the heights that are still missing. If
   * blocks were added, the check of their payloads is scheduled first, so that neither a readiness
   * query nor a crash can fall between the two.
   */
  private void end(State next, Optional<Heights> missing) {
    Runnable then =
        afterWaiting(() -> {
          marker.write(missing);
          hasNewBlocks = false;
          state = next;
        });
    if (hasNewBlocks) {
      payloads.recheck(then);
    } else {
      then.run();
    }
  }
}
