package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.runtime.internal.lane.Loop;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.transport.PeerId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Asks all members which snapshot they have, and downloads one after another until the caller
 * accepts one. {@link DownloadSourceSelector} chooses the members. On a loop of its own unless
 * stated otherwise.
 */
public final class SnapshotDownloadCoordinator {
  /** How long offers are awaited before the first download starts. */
  private static final long OFFERS_NANOS = 3_000_000_000L;

  /** How long a node that cannot continue without a snapshot waits for any usable offer. */
  private static final long LATE_OFFERS_NANOS = 10_000_000_000L;

  private static final long ASK_AGAIN_NANOS = 1_000_000_000L;

  /** The downloads have failed if no chunk arrives for this long. */
  private static final long SILENCE_NANOS = 60_000_000_000L;

  private static final long TICK_NANOS = 250_000_000L;

  /** The number of received bytes between progress reports. */
  private static final int REPORT_BYTES = 16 << 20;

  private final SourcePeers sources;
  private final boolean optional;
  private final BlockHeight above;
  private final WireCodec codec;
  private final BiConsumer<PeerId, SnapshotRequest> outbound;
  private final Predicate<CommitProof> proofs;
  private volatile BooleanSupplier abandoned = () -> false;
  private volatile Predicate<PeerId> unawaited = _ -> false;
  private volatile Function<Block, Optional<String>> objections = _ -> Optional.empty();
  private final SnapshotDownloads kind;
  private final Scheduling scheduling;
  private final Consumer<String> info;
  private final Loop loop;
  private final ReceivedSnapshotReplies replies;
  private final DownloadSourceSelector selector;

  private volatile @Nullable CompletableFuture<Optional<SnapshotWithBlockRecord>> wanted;

  /** Whether the search waits for the check of a download. */
  private volatile boolean checking;

  private final Set<PeerId> answered = new HashSet<>();
  private final Set<PeerId> without = new HashSet<>();
  private long askNanos;
  private long reported;

  /** The members that may change which snapshot they offer, because they have been asked again. */
  private final Set<PeerId> polled = new HashSet<>();

  private final Map<PeerId, Block> lastOffered = new HashMap<>();
  private long pollNanos;

  /** When members that failed without sending wrong content may be asked again. */
  private final Map<PeerId, Long> retryNanos = new HashMap<>();

  /**
   * The time on the search's own clock, in nanoseconds. The clock stands still while no caller
   * waits for a snapshot.
   */
  private long now;

  private long lastTurnNanos = -1;

  /**
   * Creates one search.
   *
   * @param optional whether the node can continue without a snapshot
   * @param above only snapshots of later blocks are wanted
   * @param outbound sends a request to a peer
   */
  public SnapshotDownloadCoordinator(
      SourcePeers sources,
      boolean optional,
      BlockHeight above,
      WireCodec codec,
      BiConsumer<PeerId, SnapshotRequest> outbound,
      Predicate<CommitProof> proofs,
      SnapshotDownloads kind,
      Scheduling scheduling,
      Consumer<String> info) {
    this.sources = sources;
    this.optional = optional;
    this.above = above;
    this.codec = codec;
    this.outbound = outbound;
    this.proofs = proofs;
    this.kind = kind;
    this.scheduling = scheduling;
    this.info = info;
    this.replies = new ReceivedSnapshotReplies(sources.members(), codec.limits());
    this.selector =
        new DownloadSourceSelector(
            sources, kind, codec.limits().chunkBytes(), scheduling.nonce().hashCode(), info);
    this.loop = scheduling.loop("snapshot", this::turn, this::fail);
  }

  /** Starts the search. Any thread, once. */
  public void start() {
    loop.start();
  }

  /** Ends the search, and fails an outstanding {@link #next}. Any thread. */
  public void close() {
    loop.close();
    replies.close();
    selector.clear();
    kind.close();
    fail(new IllegalStateException("closed"));
  }

  /** Returns the next completely downloaded snapshot, or empty if there is none. One at a time. */
  public CompletableFuture<Optional<SnapshotWithBlockRecord>> next() {
    CompletableFuture<Optional<SnapshotWithBlockRecord>> next = new CompletableFuture<>();
    wanted = next;
    loop.wake();
    return next;
  }

  /**
   * Sets a condition under which the search is abandoned and yields no more snapshots. Call this
   * before {@link #start}.
   */
  public void abandonIf(BooleanSupplier condition) {
    abandoned = condition;
  }

  /** Sets the members whose offers are not awaited. Call this before {@link #start}. */
  public void skipIf(Predicate<PeerId> condition) {
    unawaited = condition;
  }

  /** Sets a further check of the offered blocks. Call this before {@link #start}. */
  public void ignoreIf(Function<Block, Optional<String>> objection) {
    objections = objection;
  }

  /** Returns whether the search has been abandoned. Any thread. */
  public boolean isAbandoned() {
    return abandoned.getAsBoolean();
  }

  /** Queues a received frame for the search, if it is a member's snapshot response. Thread-safe. */
  public void onFrame(PeerId from, Bytes frame) {
    if (replies.add(from, frame)) {
      loop.wake();
    }
  }

  private void fail(Throwable cause) {
    CompletableFuture<Optional<SnapshotWithBlockRecord>> waiting = wanted;
    if (waiting != null) {
      waiting.completeExceptionally(cause);
    }
  }

  private long turn() {
    try {
      return search();
    } catch (IOException e) {
      throw new UncheckedIOException(FailureText.describe(e), e);
    }
  }

  private long search() throws IOException {
    if (checking) {
      return Turn.IDLE;
    }
    CompletableFuture<Optional<SnapshotWithBlockRecord>> waiting = wanted;
    if (waiting == null || waiting.isDone()) {
      return Turn.IDLE;
    }
    if (isAbandoned()) {
      waiting.complete(Optional.empty());
      return Turn.IDLE;
    }
    long nanos = scheduling.nanoTime();
    boolean preparing = kind.prepare();
    if (kind.areResumable() && nanos >= pollNanos) {
      pollNanos = nanos + ASK_AGAIN_NANOS;
      poll();
    }
    if (preparing) {
      return 0;
    }
    now += lastTurnNanos < 0 ? 0 : nanos - lastTurnNanos;
    lastTurnNanos = nanos;
    replies.drain(this::take);
    boolean allAnswered =
        sources.members().stream().allMatch(it -> answered.contains(it) || unawaited.test(it));
    if (!allAnswered && now < LATE_OFFERS_NANOS && !kind.areResumable()) {
      askForOffers();
    }
    if (!allAnswered && now < OFFERS_NANOS) {
      return TICK_NANOS;
    }
    Optional<SnapshotWithBlockRecord> record = download();
    boolean mayCome = !allAnswered && !optional && now < LATE_OFFERS_NANOS;
    if (record.isEmpty() && (mayCome || !selector.downloads().isEmpty())) {
      return TICK_NANOS;
    }
    lastTurnNanos = -1;
    checking = true;
    var _ =
        record
            .map(kind::accepts)
            .orElse(CompletableFuture.completedFuture(true))
            .thenAccept(isResult -> {
              if (isResult) {
                waiting.complete(record);
              }
              checking = false;
              loop.wake();
            });
    return Turn.IDLE;
  }

  private void askForOffers() {
    if (now >= askNanos) {
      askNanos = now + ASK_AGAIN_NANOS;
      for (PeerId member : sources.members()) {
        if (!answered.contains(member)) {
          outbound.accept(member, SnapshotRequest.OFFER);
        }
      }
    }
  }

  /**
   * Asks the members that are not being downloaded from whether they have the snapshot that is
   * being downloaded. The request also makes them keep that snapshot.
   */
  private void poll() {
    Optional<SnapshotOfferingPeer> leader =
        selector.downloads().stream().map(SnapshotDownload::candidate).findFirst();
    for (PeerId member : sources.members()) {
      // Readmits failed members after a while. Otherwise a slow faulty member could outlast honest
      // ones that were temporarily offline.
      if (now >= retryNanos.getOrDefault(member, Long.MAX_VALUE) && !isDispensable()) {
        retryNanos.remove(member);
        lastOffered.remove(member);
        selector.readmit(member);
      }
      if (selector.download(member).isEmpty() && !selector.isRemoved(member)) {
        polled.add(member);
        outbound.accept(
            member,
            selector
                .candidate(member)
                .filter(each -> kind.stored(each) > 0)
                .or(() -> leader)
                .map(each ->
                    new SnapshotRequest(each.offer().hash(), StreamedSnapshotServer.NO_PIECE))
                .orElseGet(kind::inquiry));
      }
    }
  }

  /** Advances the downloads, and returns a snapshot that is complete. */
  private Optional<SnapshotWithBlockRecord> download() throws IOException {
    for (SnapshotDownload each : selector.downloads()) {
      Optional<SnapshotWithBlockRecord> record;
      try {
        record = each.advance();
      } catch (DecodeException e) {
        info.accept("the snapshot from " + each.candidate().peer() + " " + e.getMessage());
        selector.remove(each, now);
        continue;
      }
      report(each);
      if (record.isPresent()) {
        selector.remove(each, now);
        return record;
      } else if (now - selector.progressNanos() >= SILENCE_NANOS) {
        leave(each, "stopped responding");
      } else if (isDispensable()
          && each.ageNanos(now) >= SnapshotManager.holdNanos(each.delivered())) {
        leave(each, "exceeded the time limit");
      }
    }
    selector.advance(now);
    kind.retain(selector.downloads(), this::stakeOffering);
    replies.expectChunks(
        selector.downloads().stream().map(each -> each.candidate().peer()).toList());
    for (SnapshotDownload each : selector.downloads()) {
      each.request(now, request -> outbound.accept(each.candidate().peer(), request));
    }
    return Optional.empty();
  }

  private long stakeOffering(Hash state) {
    return lastOffered.entrySet().stream()
        .filter(each -> each.getValue().header().stateCommitment().equals(state))
        .mapToLong(each -> sources.stake(each.getKey()))
        .sum();
  }

  private void report(SnapshotDownload download) {
    if (selector.downloads().stream().anyMatch(other -> other.received() > download.received())) {
      return;
    }
    long step = download.received() / REPORT_BYTES;
    if (step > reported) {
      info.accept(
          "received %d of %d bytes of the snapshot from %s"
              .formatted(download.received(), download.length(), download.candidate().peer()));
    }
    reported = step;
  }

  /**
   * Returns whether the node should give up on slow downloads: it can continue without a snapshot,
   * an honest member has none, and all offers may come from faulty members. There is then no honest
   * download to compare speeds with.
   */
  private boolean isDispensable() {
    return optional && sources.includeHonest(without) && !sources.includeHonest(selector.members());
  }

  private void leave(SnapshotDownload download, String why) {
    SnapshotOfferingPeer from = download.candidate();
    info.accept(
        "%s %s after %d of %d bytes of its snapshot"
            .formatted(from.peer(), why, download.received(), download.length()));
    retryNanos.put(from.peer(), now + SILENCE_NANOS);
    selector.remove(download, now);
  }

  private void take(PeerId peer, Bytes frame) {
    Optional<SnapshotDownload> running = selector.download(peer);
    boolean isAwaited = answered.add(peer) | polled.remove(peer);
    if (running.isEmpty() && (!isAwaited || selector.isRemoved(peer))) {
      return;
    }
    try {
      if (codec.decode(frame) instanceof SnapshotResponse response) {
        running.ifPresentOrElse(each -> take(each, response), () -> takeOffer(peer, response));
      }
    } catch (DecodeException e) {
      info.accept(peer + " replied with an invalid frame: " + e.getMessage());
      running.ifPresent(each -> selector.remove(each, now));
    }
  }

  private void takeOffer(PeerId peer, SnapshotResponse response) {
    if (response.offer().isEmpty()) {
      without.add(peer);
      return;
    }
    without.remove(peer);
    SnapshotResponse.Offer offer = response.offer().get();
    if (!offer.block().equals(lastOffered.put(peer, offer.block())) && isGood(peer, offer)) {
      long roundTrip = kind.areResumable() ? Math.min(now, ASK_AGAIN_NANOS) : now;
      selector
          .candidate(peer)
          .ifPresentOrElse(
              known -> known.replaceOffer(offer, 0),
              () -> selector.add(new SnapshotOfferingPeer(peer, offer, roundTrip)));
    }
  }

  private void take(SnapshotDownload download, SnapshotResponse response) {
    if (download.hasAll() || response.chunk() == StreamedSnapshotServer.NO_PIECE) {
      return;
    }
    if (response.offer().isEmpty()) {
      leave(download, "withdrew its offer");
      return;
    }
    SnapshotResponse.Offer offer = response.offer().get();
    SnapshotOfferingPeer from = download.candidate();
    boolean sameContent = from.hasContentOf(offer);
    if (offer.block().height().isAfter(from.height())) {
      if (!from.mayChangeOffer() || !isGood(from.peer(), offer)) {
        leave(download, "changed its offer");
        return;
      }
      lastOffered.put(from.peer(), offer.block());
      if (!download.follow(offer, now)) {
        selector.end(download, now);
        return;
      }
    }
    if (sameContent) {
      download.add(response, now, selector.downloads().size() == 1);
    }
  }

  private boolean isGood(PeerId peer, SnapshotResponse.Offer offer) {
    String objection = null;
    Optional<String> ofKind = kind.objectionTo(offer);
    if (ofKind.isPresent()) {
      objection = ofKind.get();
    } else if (offer.length() == 0 || !offer.block().height().isAfter(BlockHeight.GENESIS)) {
      objection = "it is empty or at the genesis height";
    } else if (!offer.block().height().isAfter(above)) {
      objection = "its height is " + offer.block().height() + ", but this node is at " + above;
    } else if (!offer.proof().fits(offer.block()) || !proofs.test(offer.proof())) {
      objection = "its block has no valid commit proof";
    } else {
      objection = objections.apply(offer.block()).orElse(null);
    }
    if (objection != null) {
      info.accept("ignoring the snapshot offered by " + peer + ": " + objection);
    }
    return objection == null;
  }
}
