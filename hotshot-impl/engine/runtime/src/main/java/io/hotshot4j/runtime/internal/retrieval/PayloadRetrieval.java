package io.hotshot4j.runtime.internal.retrieval;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.core.verify.PayloadCheck;
import io.hotshot4j.runtime.internal.lane.Loop;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.runtime.internal.net.OutboundSender;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.payload.RetrievalSink;
import io.hotshot4j.runtime.internal.payload.UrgentPayloadRequest;
import io.hotshot4j.runtime.internal.payload.VerifiedPayloadShare;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.verify.KnownEpochs;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.PeerId;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Retrieves the missing payloads of decided blocks. It asks the peers that store whole payloads one
 * by one, and then falls back to shares. It works on a few at a time, in the background, without a
 * time limit. On its own loop unless stated otherwise.
 */
public final class PayloadRetrieval implements RetrievalSink {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(PayloadRetrieval.class);

  /** The number of payloads that are retrieved at a time; each takes up to twice its length. */
  private static final int MAX_ACTIVE = 4;

  /** The maximum number of queued heights. The application is asked again for any others. */
  public static final int MAX_WAITING = 16_384;

  /** The first pause before an unreadable block is read again. It doubles up to a maximum. */
  private static final long FIRST_REREAD_NANOS = 1_000_000_000L;

  private static final long MAX_REREAD_NANOS = 1_024 * FIRST_REREAD_NANOS;

  private static final long VOID_MEMORY_NANOS = 60_000_000_000L;

  private final RetrievalRequestSender requests;
  private final BlockLogReader log;

  private final Function<PayloadAssignment, PayloadCheck> checks;
  private final Scheduling scheduling;
  private final Destination destination;
  private final Consumer<PayloadRetrieval> moreWanted;
  private final Loop loop;

  /** Tasks for the loop. The outstanding requests bound their number. */
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

  /** A snapshot of the attempts that are waiting for answers, published for other threads. */
  private volatile List<RetrievalAttempt> open = List.of();

  private final Set<BlockHeight> waiting = new LinkedHashSet<>();

  /** The heights being retrieved that only the log needs, and not the application. */
  private final Set<BlockHeight> logOnly = new HashSet<>();

  /** Copies of waiting blocks whose local records are damaged, as supplied by other members. */
  private final Map<BlockHeight, Block> copies = new HashMap<>();

  /**
   * The heights of payloads that no peer has supplied, each with the number of times that its next
   * attempt may ask the whole committee.
   */
  private final SequencedMap<BlockHeight, Long> postponed = new LinkedHashMap<>();

  private final Map<BlockHeight, RetrievalAttempt> active = new TreeMap<>();
  private final UrgentRetrieval urgent = new UrgentRetrieval();

  private final Set<BlockHeight> unreadable = new TreeSet<>();
  private final Backoff rereads = new Backoff(FIRST_REREAD_NANOS, MAX_REREAD_NANOS);
  private long rereadAtNanos;

  /**
   * The heights of the unreadable blocks in the latest retry. Only another failure of one of these
   * lengthens the pause between retries.
   */
  private Set<BlockHeight> reread = Set.of();

  private final Set<BlockHeight> recentlyVoid = new HashSet<>();
  private long voidSinceNanos;
  private boolean askAgain;

  /** The height that a reader of the log has asked for last. */
  private Optional<BlockHeight> awaited = Optional.empty();

  private Follower follower = new Follower() {};

  /** A task that runs on the retrieval's loop and is told the outcome for each payload. */
  interface Follower {
    /** Does the work that is due, and returns the nanoseconds until there is more. */
    default long turn() {
      return Turn.IDLE;
    }

    /**
     * Returns whether the follower needs the outcome for this height. Such a height is kept even if
     * the queue of postponed payloads is full.
     */
    default boolean awaits(BlockHeight height) {
      return false;
    }

    /**
     * Returns whether the log needs only this node's share of the block's payload. Asked only for
     * payloads that the application does not need.
     */
    default boolean needsOnlyShare(Block block) {
      return false;
    }

    default void onStoredOrPruned(BlockHeight height) {}

    /**
     * Called when every connected member has been asked for a payload in vain. {@code absent} lists
     * the possible holders that were unreachable.
     */
    default void onAllAsked(BlockHeight height, Collection<PeerId> absent) {}

    default void onUnreadable(BlockHeight height) {}
  }

  /** Takes retrieved payloads. */
  public interface Destination {
    /** Writes a payload, a share or evidence to the log, and then calls back on any thread. */
    void store(BlockRecord retrieved, Runnable then);

    /** The log has no block up to this height any more, so their payloads will not come. */
    void onPruned(BlockHeight height);

    /** A wanted payload will not come soon, although it may be tried again. */
    void onUnsupplied(BlockHeight height);

    /** Gives a stored payload to the application, after which {@link #delivered} is called. */
    void apply(Block block, Payload payload);
  }

  /**
   * Creates the retrieval of one node.
   *
   * @param present whether a peer can be reached, as far as is known
   * @param checks gives the check of whether bytes are the payload of a header
   * @param moreWanted called at the start and when the queue can take more missing heights
   */
  public PayloadRetrieval(
      KnownEpochs epochs,
      BlockLogReader log,
      OutboundSender outbound,
      Predicate<PeerId> present,
      Function<PayloadAssignment, PayloadCheck> checks,
      Scheduling scheduling,
      Destination destination,
      Consumer<PayloadRetrieval> moreWanted,
      Consumer<Throwable> onFailure) {
    this.requests = new RetrievalRequestSender(epochs, outbound, present);
    this.log = log;

    this.checks = checks;
    this.scheduling = scheduling;
    this.destination = destination;
    this.moreWanted = moreWanted;
    this.loop = scheduling.loop("retrieve", this::turn, onFailure);
  }

  public void start() {
    loop.start();
    moreWanted.accept(this);
  }

  public void close() {
    loop.close();
  }

  /** Queues the retrieval of this decided block's missing payload. Thread-safe. */
  public void want(BlockHeight height) {
    want(List.of(height), false);
  }

  /**
   * Queues the heights of missing payloads.
   *
   * @param more whether others are missing, which are asked for after these
   */
  public void want(List<BlockHeight> heights, boolean more) {
    execute(() -> {
      askAgain |= more;
      for (BlockHeight height : heights) {
        logOnly.remove(height);
        if (waiting.size() >= MAX_WAITING) {
          askAgain = true;
          destination.onUnsupplied(height);
        } else if (postponed.containsKey(height)) {
          destination.onUnsupplied(height);
        } else if (!active.containsKey(height)) {
          waiting.add(height);
        }
      }
    });
  }

  /**
   * Retrieves the payloads that a leader waits for. Meanwhile, every attempt asks all members for
   * their shares at once, because the DA committee may be what withholds them. Thread-safe.
   */
  public void wantUrgently(UrgentPayloadRequest request) {
    execute(
        () -> urgent.begin(request, block -> newAttempt(block, 1, false), scheduling.nanoTime()));
  }

  /**
   * Queues the retrieval of a payload that is only to be stored, not given to the application.
   * Returns false if it is under way already. Runs on the retrieval's loop.
   */
  boolean takeOver(BlockHeight height) {
    return !active.containsKey(height)
        && !postponed.containsKey(height)
        && !unreadable.contains(height)
        && waiting.add(height)
        && logOnly.add(height);
  }

  /**
   * Queues the retrieval of a payload for the block log. If it was postponed after a failure, its
   * next attempt asks all members often enough to tell whether it is unavailable. Runs on the
   * retrieval's loop.
   */
  void insist(BlockHeight height) {
    takeOver(height);
    postponed.replace(height, RetrievalAttempt.FULL_PASSES);
  }

  /**
   * Sets the one task that runs in each iteration of the retrieval's loop and is told each
   * payload's outcome. Called on that loop.
   */
  void follow(Follower next) {
    follower = next;
  }

  /**
   * Gives a payload an extra retrieval slot, so that it does not wait behind others that may all be
   * lost. Runs on the retrieval's loop.
   */
  void hasten(BlockHeight height) {
    awaited = Optional.of(height);
  }

  /** Retrieves the payload of a block that the log cannot read. On the loop. */
  void repair(Block block) {
    if (hasRoom() && (takeOver(block.height()) || unreadable.contains(block.height()))) {
      copies.put(block.height(), block);
    }
  }

  /** Asks this former member too, for the payloads of any past epoch. On the loop. */
  void askAlso(PeerId formerMember) {
    requests.askAlso(formerMember);
  }

  /** Frees the retrieval slot of a payload that the application has taken. Thread-safe. */
  public void delivered(BlockHeight height) {
    execute(() -> active.remove(height));
  }

  @Override
  public boolean takes(Hash leaf) {
    return open.stream().anyMatch(each -> each.block().commitment().equals(leaf));
  }

  @Override
  public Optional<PayloadAssignment> takesShares(Hash vid) {
    return openWith(vid).map(RetrievalAttempt::assignment).findFirst();
  }

  @Override
  public boolean admitsEvidence(PeerId from, Hash vid) {
    return openWith(vid).anyMatch(each -> each.admitsEvidence(from));
  }

  private Stream<RetrievalAttempt> openWith(Hash vid) {
    return open.stream().filter(each -> each.block().header().vidCommitment().equals(vid));
  }

  @Override
  public void onBlock(PeerId from, Hash leaf, Optional<Payload> payload) {
    execute(() -> {
      for (RetrievalAttempt each : attempts().toList()) {
        if (each.block().commitment().equals(leaf)) {
          each.onAnswer(requests, from, payload.isPresent(), scheduling.nanoTime());
          payload.ifPresent(it -> onSupplied(each, it));
        }
      }
    });
  }

  @Override
  public void onShare(VidShare message, VerifiedPayloadShare share) {
    execute(() -> {
      for (RetrievalAttempt each : attempts().toList()) {
        if (!each.isFinished() && each.isOf(message)) {
          each.onShare(requests, message.member(), scheduling.nanoTime());
          each.add(share).ifPresent(payload -> onSupplied(each, payload));
        }
      }
    });
  }

  private Stream<RetrievalAttempt> attempts() {
    return Stream.concat(active.values().stream(), urgent.attempts().stream());
  }

  /** Runs a task on the loop. Any thread. */
  void execute(Runnable task) {
    tasks.add(task);
    loop.wake();
  }

  private void onSupplied(RetrievalAttempt attempt, Payload payload) {
    if (!attempt.isFinished()) {
      attempt.onSupplied(requests, scheduling.nanoTime());
      if (!urgent.finish(attempt, payload)) {
        finish(attempt, payload);
      }
    }
  }

  private void finish(RetrievalAttempt attempt, Payload payload) {
    Block block = attempt.block();
    if (logOnly.contains(block.height())
        && payload.encoded().isEmpty()
        && !attempt.assignment().keepsEvidence()) {
      // No payload matches this header, and the log cannot record that. Ask the application again
      // which payloads it lacks, in case it needs this result.
      askAgain |= recentlyVoid().add(block.height());
    }
    boolean onlyShare =
        logOnly.contains(block.height())
            && !payload.encoded().isEmpty()
            && follower.needsOnlyShare(block);
    destination.store(
        onlyShare ? attempt.finishWithShare(payload) : attempt.finish(payload),
        () -> execute(() -> onStored(block, payload)));
  }

  /**
   * Returns the heights for which shares have proved, in the current minute, that no payload
   * matches the header, and for which the log cannot record that. Readers of the log do not start
   * their retrieval again. Runs on the retrieval's loop.
   */
  Set<BlockHeight> recentlyVoid() {
    if (recentlyVoid.isEmpty() || scheduling.nanoTime() - voidSinceNanos >= VOID_MEMORY_NANOS) {
      recentlyVoid.clear();
      voidSinceNanos = scheduling.nanoTime();
    }
    return recentlyVoid;
  }

  private void onStored(Block block, Payload payload) {
    follower.onStoredOrPruned(block.height());
    if (logOnly.remove(block.height())) {
      active.remove(block.height());
    } else {
      destination.apply(block, payload);
    }
  }

  /** Returns whether the queue has space for more heights. Runs on the retrieval's loop. */
  boolean hasRoom() {
    return waiting.size() < MAX_WAITING;
  }

  private long turn() {
    for (Runnable next = tasks.poll(); next != null; next = tasks.poll()) {
      next.run();
    }
    if (!unreadable.isEmpty() && scheduling.nanoTime() - rereadAtNanos >= 0) {
      reread = Set.copyOf(unreadable);
      want(List.copyOf(unreadable), false);
      unreadable.clear();
    }
    postponeFruitless();
    long followerPause = follower.turn();
    while (!postponed.isEmpty() && active.size() < MAX_ACTIVE && retries() < MAX_ACTIVE / 2) {
      BlockHeight height = nextPostponed();
      begin(height, Objects.requireNonNull(postponed.remove(height)));
    }
    while (active.size() < MAX_ACTIVE && !waiting.isEmpty()) {
      BlockHeight height = nextWaiting();
      waiting.remove(height);
      begin(height, 1);
    }
    if (active.size() <= MAX_ACTIVE) { // The awaited payload has an extra slot.
      awaited.ifPresent(this::beginAwaited);
      awaited = Optional.empty();
    }
    long urgentPause = urgent.expire(scheduling.nanoTime());
    open = attempts().filter(each -> !each.isFinished()).toList();
    if (urgent.isOpen()) {
      open.forEach(RetrievalAttempt::hurry);
    }
    if (waiting.isEmpty() && askAgain && postponed.size() < MAX_WAITING / 2) {
      askAgain = false;
      moreWanted.accept(this);
    }
    long now = scheduling.nanoTime();
    long pause = unreadable.isEmpty() ? Turn.IDLE : Math.max(1, rereadAtNanos - now);
    requests.setLoad(
        open.stream().mapToLong(each -> each.block().header().payloadLength()).sum(),
        open.stream().mapToLong(each -> each.outstandingBytes(now)).sum());
    for (RetrievalAttempt each : open) {
      pause = Math.min(pause, each.sendDue(requests, now));
    }
    return Math.min(pause, Math.min(followerPause, urgentPause));
  }

  private void beginAwaited(BlockHeight height) {
    takeOver(height);
    if (waiting.remove(height)) {
      begin(height, 1);
    } else if (postponed.remove(height) != null) {
      begin(height, 2);
    }
  }

  /**
   * Postpones the attempts that have asked all members as often as allowed and expect no more
   * answers, if other payloads wait, and drops those whose blocks are pruned. A payload may be lost
   * with the members that held it, and must not hold up the others.
   */
  private void postponeFruitless() {
    long now = scheduling.nanoTime();
    for (RetrievalAttempt each : List.copyOf(active.values())) {
      if (!each.isIdle(requests, now)) {
        continue;
      }
      BlockHeight height = each.block().height();
      if (each.wasFruitless()) {
        destination.onUnsupplied(height);
      }
      if (each.wasFruitless() && !log.keeps(height)) {
        drop(height);
        continue;
      }
      if (each.endPass() && each.hasAskedAll()) {
        follower.onAllAsked(height, each.absent(requests));
      }
      if (each.hasUsedItsPasses() && !(waiting.isEmpty() && postponed.isEmpty())) {
        active.remove(height);
        if (postponed.size() < MAX_WAITING || follower.awaits(height)) {
          postponed.put(height, each.passesOfNextAttempt());
        } else {
          askAgain |= !logOnly.remove(height);
        }
      }
    }
  }

  private void drop(BlockHeight pruned) {
    active.remove(pruned);
    logOnly.remove(pruned);
    destination.onPruned(pruned);
    follower.onStoredOrPruned(pruned);
  }

  private long retries() {
    return active.values().stream().filter(RetrievalAttempt::isRetry).count();
  }

  /**
   * Returns the next height to retrieve: the first one queued or, while any payload is postponed
   * because nobody supplied it, the highest. Other old payloads may then be lost too, and would
   * take long to fail.
   */
  private BlockHeight nextWaiting() {
    return postponed.isEmpty() ? waiting.iterator().next() : Collections.max(waiting);
  }

  private BlockHeight nextPostponed() {
    return postponed.keySet().stream()
        .filter(follower::awaits)
        .findFirst()
        .orElseGet(() -> postponed.firstEntry().getKey());
  }

  private void begin(BlockHeight height, long passes) {
    Optional<BlockRecord> stored = read(height);
    if (stored.isEmpty()) {
      logOnly.remove(height);
      destination.onUnsupplied(height);
      return;
    }
    Block block = stored.get().block();
    // Ask for shares first only while another attempt asks the DA committee, to notice when that
    // is fast again.
    boolean sharesFirst =
        !waiting.isEmpty()
            && requests.areSharesFaster()
            && active.values().stream().anyMatch(each -> !each.asksSharesFirst());
    RetrievalAttempt attempt = newAttempt(block, passes, sharesFirst);
    PayloadAssignment assignment = attempt.assignment();
    active.put(height, attempt);
    if (stored.get().hasPayload()) {
      finish(attempt, BlockLogReader.payload(stored.get()));
      return;
    }
    // Start with this node's own shares. They are enough by themselves if it has more than a
    // third of the stake.
    assignment
        .share(stored.get(), assignment.self())
        .flatMap(assignment::proven)
        .flatMap(attempt::add)
        .ifPresent(payload -> finish(attempt, payload));
  }

  private RetrievalAttempt newAttempt(Block block, long passes, boolean sharesFirst) {
    PayloadAssignment assignment = requests.holders(block).assignment();
    return new RetrievalAttempt(
        block, assignment, checks.apply(assignment), passes, sharesFirst, scheduling.nanoTime());
  }

  /**
   * Reads a decided block's record, or returns empty if it is pruned or unreadable. An unreadable
   * block is tried again later, because the error may be transient.
   */
  private Optional<BlockRecord> read(BlockHeight height) {
    Block copy = copies.remove(height);
    try {
      boolean isDecided = !height.isAfter(log.lastDecided());
      Optional<BlockRecord> stored = log.decided(height).map(BlockLogReader.Decided::record);
      if (stored.isEmpty() && isDecided) {
        drop(height);
      }
      return stored;
    } catch (UncheckedIOException e) {
      if (copy != null) {
        return Optional.of(new BlockRecord(copy, Optional.empty(), Bytes.EMPTY));
      }
      LOG.get()
          .warn(
              "Cannot retrieve the payload at height {}: {}. The node tries again; if this"
                  + " repeats, check the disk",
              height,
              FailureText.message(e));
      follower.onUnreadable(height);
      if (unreadable.isEmpty()) {
        if (!reread.contains(height)) {
          rereads.reset();
        }
        rereadAtNanos = scheduling.nanoTime() + rereads.next();
      }
      if (unreadable.size() < MAX_WAITING && !logOnly.contains(height)) {
        unreadable.add(height);
      }
      return Optional.empty();
    }
  }
}
