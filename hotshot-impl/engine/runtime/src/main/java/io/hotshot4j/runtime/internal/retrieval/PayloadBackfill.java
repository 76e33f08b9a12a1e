package io.hotshot4j.runtime.internal.retrieval;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.ReplicaStatus;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.health.StoredDataCompleteness;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.record.BackfillProgressMarker;
import io.hotshot4j.runtime.internal.record.BackfillProgressMarker.Heights;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.transport.PeerId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Restores the payloads and shares that a member has lost with its storage or skipped with a
 * snapshot, and copies those of past epochs that may exist on only one disk ({@link
 * SingleCopyEpochs}). Once the member has rejoined, this reads the log in order and retrieves
 * whatever is missing, whether or not the application wants it. On the loop of the {@link
 * PayloadRetrieval}, except for {@link StoredDataCompleteness}.
 */
public final class PayloadBackfill implements StoredDataCompleteness, PayloadRetrieval.Follower {
  /** The search of the log pauses while this many payloads are missing. */
  private static final int MAX_MISSING = 1_024;

  /** The log is read at about 250 MB/s at most. */
  private static final long NANOS_PER_BYTE = 4;

  /**
   * How long the scan for missing payloads pauses when it must wait for the application to apply
   * the next block, and the node's readiness depends on that block.
   */
  private static final long APPLY_NANOS = 20_000_000L;

  private static final long REVIEW_NANOS = 1_000_000_000L;

  /**
   * The number of failed reads after which a damaged block is given up. Peers may repair it between
   * the reads.
   */
  private static final int MAX_FAILED_READS = 30;

  /**
   * The signing floor (the view up to which a member must not sign) of the members of a new
   * network.
   */
  private static final View FIRST_FLOOR = View.GENESIS.next();

  private final NodeContext node;
  private final Dependencies dependencies;
  private final BackfillProgressMarker marker;
  private final AbandonedPayloadBackfills abandoned = new AbandonedPayloadBackfills();
  private final SingleCopyEpochs unreplicatedEpochs;
  private final AtomicBoolean hasBegun;

  /**
   * The heights whose payloads are being retrieved, each with the number of times that its block
   * could not be read.
   */
  private final TreeMap<Long, Integer> missing = new TreeMap<>();

  /** The next height to read, and the last one. */
  private long next;

  private long last;

  /** The member may have voted up to this view before it lost its storage. */
  private View floor = View.GENESIS;

  private Optional<Heights> copying = Optional.empty();
  private boolean isRunning;
  private boolean needsSync = true;
  private boolean isSyncing;
  private long readAtNanos;
  private long reviewAtNanos;

  /** The node is not ready until the blocks up to this height are checked for missing payloads. */
  private volatile long required;

  private volatile long checked;
  private volatile boolean isComplete;

  /**
   * The heights whose payloads were given up before the last restart. They are sought again, but
   * the node's readiness does not wait for them.
   */
  private volatile Optional<Heights> background;

  /**
   * The other parts of the node that the backfill uses.
   *
   * @param applied gives the application's height, on any thread
   * @param afterSync runs a task once all that the log has stored so far is durable
   */
  public record Dependencies(
      BlockLogReader log,
      PayloadRetrieval retrieval,
      StoredPayloadScanner scanner,
      Supplier<BlockHeight> applied,
      Executor afterSync) {}

  private PayloadBackfill(
      NodeContext node,
      Dependencies dependencies,
      BackfillProgressMarker marker,
      Optional<Heights> heights) {
    this.node = node;
    this.dependencies = dependencies;
    this.marker = marker;
    this.unreplicatedEpochs = new SingleCopyEpochs(node);
    this.next = heights.orElse(Heights.ALL).first();
    this.last = heights.orElse(Heights.ALL).last();
    this.isComplete = heights.isEmpty();
    this.hasBegun = new AtomicBoolean(isComplete);
    this.background = heights.filter(it -> !it.equals(Heights.ALL));
  }

  /**
   * Begins a backfill of missing payloads if the node has no safety record, or resumes one that is
   * unfinished. Must be called before the replica starts, because that may store a new record.
   */
  public static StoredDataCompleteness open(
      NodeContext node, SafetyGuard guard, Dependencies dependencies) {
    var marker =
        new BackfillProgressMarker(
            "refill", node.components().storage().snapshotStore(), node.reporter()::trouble);
    boolean hasLostStorage =
        !guard.hasRecord()
            || node.start().hasLostRecord()
            || !marker.isDurable() && guard.record().floor().isAfter(FIRST_FLOOR);
    Optional<Heights> heights = hasLostStorage ? Optional.of(Heights.ALL) : marker.read();
    if (hasLostStorage) {
      marker.write(heights);
    }
    return new PayloadBackfill(node, dependencies, marker, heights);
  }

  @Override
  public void recheck(Runnable then) {
    dependencies
        .retrieval()
        .execute(() -> {
          reset();
          then.run();
        });
  }

  private void reset() {
    marker.write(Optional.of(Heights.ALL));
    next = Heights.ALL.first();
    last = Heights.ALL.last();
    checked = 0;
    isRunning = false;
    needsSync = true;
    isComplete = false;
    background = Optional.empty();
    abandoned.clear();
    hasBegun.set(false);
  }

  @Override
  public void onCaughtUp(ReplicaStatus status) {
    if (status.record().epoch().equals(node.epochs().latest())) {
      if (!hasBegun.get() && !hasBegun.getAndSet(true)) {
        schedule(status);
      }
      unreplicatedEpochs
          .take()
          .ifPresent(heights -> dependencies.retrieval().execute(() -> copy(heights)));
    }
  }

  private void schedule(ReplicaStatus status) {
    boolean isMember = node.epochs().parts(status.record().epoch()).assignment().self() >= 0;
    long decided = isMember ? status.decided().height().value() : 0;
    View votedUpTo = isMember ? status.record().floor() : View.GENESIS;
    required = decided;
    isComplete = decided == 0;
    dependencies.retrieval().execute(() -> begin(votedUpTo));
  }

  private void begin(View votedUpTo) {
    floor = votedUpTo;
    last = floor.isAfter(FIRST_FLOOR) ? last : Math.min(last, required);
    required = Math.min(required, last);
    run();
  }

  private void copy(Heights heights) {
    copying = Optional.of(heights);
    if (!hasBegun.get()) {
      return; // The whole log is about to be checked.
    }
    boolean isIdle = isComplete && !isRunning;
    next = isIdle ? heights.first() : Math.min(next, heights.first());
    last = isIdle ? heights.last() : Math.max(last, heights.last());
    required = Math.min(last, Math.max(required, heights.last()));
    isComplete = false;
    needsSync = true;
    run();
  }

  private void run() {
    readAtNanos = node.nanoTime();
    reviewAtNanos = readAtNanos + REVIEW_NANOS;
    isRunning = true;
    dependencies.retrieval().follow(this);
  }

  @Override
  public Optional<String> progress() {
    // Read newcomer() before isComplete and background. A retry for a newly connected member resets
    // those fields before it clears that member, so the other order could report completion early.
    return !unreplicatedEpochs.isDue()
            && newcomer().isEmpty()
            && (isComplete || background.isPresent())
        ? Optional.empty()
        : Optional.of(
            "retrieving the payloads that this member must keep: at height %d of %d"
                .formatted(Math.min(checked, required), required));
  }

  @Override
  public Optional<String> losses() {
    return background
        .filter(_ -> !isComplete)
        .map(it -> "still seeks payloads at heights %d to %d".formatted(it.first(), it.last()))
        .or(abandoned::describe);
  }

  private Optional<PeerId> newcomer() {
    return abandoned.newcomer(node.net().peers()::isPresent);
  }

  @Override
  public long turn() {
    if (!isRunning) {
      return Turn.IDLE;
    }
    long now = node.nanoTime();
    if (now - reviewAtNanos >= 0) {
      reviewAtNanos = now + REVIEW_NANOS;
      review(now);
    }
    if (now - readAtNanos >= 0) {
      readAtNanos = now + Math.max(1, NANOS_PER_BYTE * search());
    }
    checked = (missing.isEmpty() ? next : missing.firstKey()) - 1;
    if (needsSync && !isSyncing && missing.isEmpty() && next > required) {
      sync();
    }
    long pause = reviewAtNanos - now;
    if (maySearch()) {
      return Math.min(pause, readAtNanos - now);
    }
    return next <= required && missing.size() < MAX_MISSING ? Math.min(pause, APPLY_NANOS) : pause;
  }

  private void review(long now) {
    abandoned.takeReport().ifPresent(node.reporter()::trouble);
    newcomer().ifPresent(member -> abandoned.range().ifPresent(heights -> retry(heights, member)));
    if (!node.net().connection().isConnected()) {
      abandoned.takeRecent(now).forEach(height -> seek(new BlockHeight(height)));
    }
    // Queue the missing heights again, because the retrieval drops a block that it cannot read.
    missing.keySet().forEach(height -> dependencies.retrieval().takeOver(new BlockHeight(height)));
  }

  private void retry(Heights heights, PeerId newcomer) {
    isComplete = false;
    background = Optional.empty();
    needsSync = true;
    if (next > last && missing.isEmpty()) {
      last = heights.last();
    }
    required = Math.min(last, Math.max(required, heights.last()));
    next = Math.min(next, heights.first());
    abandoned.clear(newcomer);
  }

  private void seek(BlockHeight height) {
    isComplete = false;
    needsSync = true;
    missing.putIfAbsent(height.value(), 0);
    dependencies.retrieval().insist(height);
  }

  /**
   * Returns whether the next block may be checked now. The search stops at the applied height,
   * because the application itself asks for the payloads of later blocks.
   */
  private boolean maySearch() {
    return missing.size() < MAX_MISSING
        && next <= Math.min(last, dependencies.applied().get().value());
  }

  /**
   * Checks the next blocks of the log, requests their missing payloads, and returns the cost of the
   * reads in bytes.
   */
  private long search() {
    long bytes = 0;
    while (maySearch() && bytes < StoredPayloadScanner.MAX_BYTES) {
      BlockHeight height = new BlockHeight(next++);
      Optional<BlockRecord> record = dependencies.scanner().read(height.value());
      bytes += StoredPayloadScanner.cost(record);
      if (record.isEmpty() && !dependencies.log().keeps(height)) {
        next = dependencies.log().firstKept(next, dependencies.log().lastDecided().value());
      } else if (record.filter(this::holdsItsPart).isEmpty()) {
        seek(height);
      }
      if (next > required && record.filter(it -> !floor.isAfter(it.block().view())).isPresent()) {
        last = height.value();
      }
      needsSync = true;
    }
    return bytes;
  }

  private boolean holdsItsPart(BlockRecord record) {
    return record.hasPayload()
        || !needsPayload(record.block())
            && (record.share().isPresent() || !assignment(record.block()).keepsShares());
  }

  /**
   * Returns whether this node must store a block's whole payload. That holds if it was on the DA
   * committee of the block's epoch. For a past epoch it also holds if this node has retrieval on or
   * is on the current DA committee, because such members take over the payloads of former members,
   * or if the payload may exist on only one disk.
   */
  private boolean needsPayload(Block block) {
    PayloadAssignment current = node.epochs().current().assignment();
    return assignment(block).storesPayloads()
        || !block.leaf().epoch().equals(node.epochs().current().epoch())
            && (node.components().options().retrieval()
                || current.storesPayloads()
                || mayBeSoleCopy(block));
  }

  private boolean mayBeSoleCopy(Block block) {
    return SingleCopyEpochs.areIn(node.epochs().history().at(block.height()));
  }

  private PayloadAssignment assignment(Block block) {
    return node.epochs().parts(block.leaf().epoch()).assignment();
  }

  /**
   * Syncs the log before the backfill counts as complete. Retrieved payloads are written without a
   * sync, and the operator may replace another member's disk as soon as this node is ready.
   */
  private void sync() {
    needsSync = false;
    isSyncing = true;
    abandoned.takeReport().ifPresent(node.reporter()::trouble);
    dependencies.afterSync().execute(() -> dependencies.retrieval().execute(this::onSynced));
  }

  private void onSynced() {
    isSyncing = false;
    if (needsSync) {
      return;
    }
    isComplete = true;
    if (next > last) {
      marker.write(abandoned.range());
      isRunning = abandoned.range().isPresent();
    }
    copying.ifPresent(heights -> unreplicatedEpochs.onChecked(heights, abandoned.hasUnasked()));
    copying = Optional.empty();
  }

  @Override
  public boolean awaits(BlockHeight height) {
    return missing.containsKey(height.value());
  }

  @Override
  public boolean needsOnlyShare(Block block) {
    return isRunning
        && !node.components().options().retrieval()
        && !needsPayload(block)
        && !mayBeSoleCopy(block)
        && assignment(block).keepsShares();
  }

  @Override
  public void onStoredOrPruned(BlockHeight height) {
    needsSync |= missing.remove(height.value()) != null || abandoned.remove(height.value());
  }

  @Override
  public void onAllAsked(BlockHeight height, Collection<PeerId> absent) {
    if (node.net().connection().isConnected() && missing.remove(height.value()) != null) {
      abandoned.add(height.value(), absent, node.nanoTime());
      needsSync = true;
    }
  }

  @Override
  public void onUnreadable(BlockHeight height) {
    if (awaits(height) && missing.merge(height.value(), 1, Integer::sum) >= MAX_FAILED_READS) {
      onAllAsked(height, List.of());
    }
  }
}
