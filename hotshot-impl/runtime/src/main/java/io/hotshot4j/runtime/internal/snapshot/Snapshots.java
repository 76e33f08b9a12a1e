package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.lane.Stages;
import io.hotshot4j.runtime.internal.record.BlockLog;
import io.hotshot4j.runtime.internal.record.SnapshotRecord;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes snapshots of the application, keeps the latest one in the storage, and serves it. The
 * snapshot being served stays the same, and in memory, for long enough that a peer can get all of
 * it. The content of streamed snapshots is left to {@link Streams}.
 */
public final class Snapshots {
  /** A snapshot that a peer has asked for is served this long at least, even if one is newer. */
  private static final long HOLD_NANOS = 60_000_000_000L;

  /** The hold covers a download at this rate: half of what all non-members together get. */
  private static final long USUAL_BYTES_PER_SECOND = 512 << 10;

  /** Requests for chunks extend the hold, but only to cover a download at this rate. */
  private static final long SLOWEST_BYTES_PER_SECOND = 64 << 10;

  /** How far one request extends the hold. */
  private static final long EXTENSION_NANOS = 30_000_000_000L;

  private static final long NONE = -1;

  private final ConsensusStorage storage;
  private final @Nullable SnapshotApplication application;
  private final long every;
  private final int maxBytes;
  private final int chunkBytes;
  private final Lane applicationLane;
  private final Lane ioLane;
  private final LongSupplier nanoTime;
  private final Consumer<String> trouble;
  private volatile @Nullable Streams streams;
  private volatile long keptHeight = NONE;
  private volatile boolean writing;
  private volatile boolean unreadable;

  /** Whether the stored snapshot cannot be offered, so that the next one is due at once. */
  private volatile boolean lost;

  /** Guarded by this, as is the storage's snapshot. */
  private @Nullable Held held;

  /** The height of one of another member that is kept in place of the own; guarded by this. */
  private long replacedBy = NONE;

  /** Heights of snapshots handed out, and until when the blocks above them are needed. */
  private final ConcurrentSkipListMap<Long, Long> handedOut = new ConcurrentSkipListMap<>();

  /** Where the next one is taken; on the application lane. */
  private long due;

  private record Held(
      SnapshotResponse.Offer offer, Bytes content, long untilNanos, long latestNanos) {
    Held extended(long now) {
      long until = Math.max(untilNanos, Math.min(latestNanos, now + EXTENSION_NANOS));
      return new Held(offer, content, until, latestNanos);
    }

    long height() {
      return offer.block().height().value();
    }
  }

  /**
   * Of one node.
   *
   * @param chunkBytes most bytes of content in one answer
   * @param trouble takes errors the node can live with, from any thread
   */
  public Snapshots(
      ConsensusStorage storage,
      Application application,
      NodeOptions options,
      int chunkBytes,
      Lane applicationLane,
      Lane ioLane,
      LongSupplier nanoTime,
      Consumer<String> trouble) {
    this.storage = storage;
    this.application = application instanceof SnapshotApplication able ? able : null;
    this.every = options.snapshotEvery();
    this.maxBytes = options.maxSnapshotBytes();
    this.chunkBytes = chunkBytes;
    this.applicationLane = applicationLane;
    this.ioLane = ioLane;
    this.nanoTime = nanoTime;
    this.trouble = trouble;
  }

  /** Makes snapshots streamed. Call it before any other method. */
  public void streamWith(Streams streamed) {
    streams = streamed;
    streamed.onLost(() -> lost = true);
  }

  /** How long a snapshot of this length is served without an extension. */
  static long holdNanos(long length) {
    return HOLD_NANOS + (long) (length * 1e9 / USUAL_BYTES_PER_SECOND);
  }

  /** The latest one in the storage, unless it is of no use. Any thread. */
  public synchronized Optional<SnapshotRecord> load() {
    Optional<SnapshotRecord> loaded = Optional.empty();
    unreadable = false;
    if (application != null || streams != null) {
      try {
        Optional<Bytes> stored = storage.snapshot();
        if (stored.isPresent()) {
          loaded = Optional.of(complete(SnapshotRecord.decode(stored.get())));
        }
        onStored(loaded);
        if (streams != null && loaded.filter(each -> each.chunks().isEmpty()).isPresent()) {
          lost = true; // The application has switched to streaming.
        }
      } catch (IOException | DecodeException e) {
        unreadable = true;
        lost = true;
        trouble.accept("ignoring the unreadable stored snapshot: " + e.getMessage());
      }
    }
    keptHeight = heightOf(loaded);
    return loaded;
  }

  private SnapshotRecord complete(SnapshotRecord record) throws IOException {
    if (record.chunks().isPresent()) {
      SnapshotRecord.Chunks file = record.chunks().get();
      if (streams == null) {
        throw new IOException("it is streamed, but this application's snapshots are not");
      }
      if (streams.files.store.length(file.name().toString()) < file.length()) {
        throw new IOException("its file " + file.name() + " is missing or truncated");
      }
    }
    return record;
  }

  private void store(SnapshotRecord record) throws IOException {
    Bytes encoded = record.encoded();
    Optional<SnapshotStore> disk = storage.snapshotStore();
    if (disk.isPresent() && record.chunks().isEmpty()) {
      Space.require(disk.get(), encoded.length(), encoded.length());
    }
    storeUnchecked(record, encoded);
  }

  private void storeUnchecked(SnapshotRecord record, Bytes encoded) throws IOException {
    if (streams != null) {
      streams.files.onRecord(Optional.of(record));
    }
    storage.keepSnapshot(encoded);
    lost = false;
  }

  private void onStored(Optional<SnapshotRecord> record) {
    if (streams != null) {
      streams.onStored(record);
    }
  }

  /** Whether the last {@link #load} found one that cannot be read. Any thread. */
  public boolean isUnreadable() {
    return unreadable;
  }

  /**
   * Keeps one of another member in place of the own: above the last decided block it tells the next
   * start how to go on, should this one end before the chain has begun there.
   *
   * @return the one before, for {@link #putBack} if the application does not take this one
   * @throws IOException if it cannot be kept
   */
  public synchronized Optional<SnapshotRecord> replaceBy(SnapshotRecord record) throws IOException {
    Optional<SnapshotRecord> before = load();
    store(record);
    if (storage.snapshot().isEmpty()) {
      throw new IOException("the storage does not support snapshots");
    }
    replacedBy = record.block().height().value();
    return before;
  }

  /** The chain has begun with the block of that snapshot, so it is offered from now on. */
  public synchronized void onBegun(BlockHeight height) {
    if (streams != null) {
      streams.onApplied(height);
      streams.offers.release();
      load();
    }
    keptHeight = height.value();
    held = null;
  }

  /**
   * Undoes {@link #replaceBy}; without one before, the next start looks at what is there and leaves
   * it aside. Somebody may have asked meanwhile: what was refused here is not handed out.
   *
   * @throws IOException if it cannot be kept
   */
  public synchronized void putBack(Optional<SnapshotRecord> before) throws IOException {
    held = null;
    replacedBy = NONE;
    keptHeight = heightOf(before);
    if (before.isPresent()) {
      storeUnchecked(before.get(), before.get().encoded()); // It has been on this disk before.
    }
  }

  private static long heightOf(Optional<SnapshotRecord> record) {
    return record.map(kept -> kept.block().height().value()).orElse(NONE);
  }

  /** The lowest height a peer may need that has begun with a snapshot from here. Any thread. */
  public long neededFrom() {
    if (every == 0) {
      return Long.MAX_VALUE;
    }
    long needed = keptHeight;
    long now = nanoTime.getAsLong();
    handedOut.values().removeIf(until -> now >= until);
    Map.Entry<Long, Long> lowest = handedOut.firstEntry();
    if (lowest != null) {
      needed = Math.min(needed, lowest.getKey());
    }
    return Math.max(0, needed);
  }

  // ---------------------------------------------------------------- take, on the application lane

  /**
   * The application has applied a block; the next one has to wait for the stage, which never fails.
   * There is none where the next one is due among the blocks that are decided already, and where
   * one cannot be taken the next block is tried.
   */
  public CompletionStage<Void> onApplied(DecidedBlock block, BlockHeight decided) {
    CompletableFuture<Void> taken = new CompletableFuture<>();
    SnapshotApplication able = application;
    Streams streamed = streams;
    boolean urgent =
        lost && block.height().value() > keptHeight && (streamed == null || !streamed.isTaking());
    boolean isDue = isDue(block, decided, urgent);
    if (isDue) {
      lost &= !urgent; // If this attempt fails, the next one waits for its height.
      due = (block.height().value() / every + 1) * every;
    }
    if (streamed != null) {
      streamed.onApplied(block.height());
      if (isDue && block.height().value() > keptHeight) {
        streamed.take(block, urgent, this::write);
      }
    }
    if (streamed != null || able == null || !isDue) {
      taken.complete(null);
      return taken;
    }
    Stages.then(
        Stages.called(() -> able.snapshot(block)),
        applicationLane::execute,
        (state, failure) -> {
          if (state == null) {
            trouble.accept("cannot take a snapshot at height " + block.height() + ": " + failure);
          } else if (state.length() > maxBytes) {
            trouble.accept(
                "discarded the snapshot at height %s: it has %d bytes, but at most %d are allowed"
                    .formatted(block.height(), state.length(), maxBytes));
          } else {
            keep(SnapshotRecord.of(block.block(), block.proof(), block.payload().encoded(), state));
          }
          taken.complete(null);
        });
    return taken;
  }

  private boolean isDue(DecidedBlock block, BlockHeight decided, boolean urgent) {
    long height = block.height().value();
    if (every == 0 || decided.value() - height >= every) {
      return false;
    }
    if (due == 0) {
      // The first one since the start.
      due = (height + every - 1) / every * every;
    }
    return (urgent || height >= due)
        && !writing
        && block.proof().isAbout(block.block().commitment());
  }

  private void keep(SnapshotRecord record) {
    writing = true;
    ioLane.execute(() -> write(record));
  }

  private synchronized void write(SnapshotRecord record) {
    if (record.block().height().value() < replacedBy) {
      writing = false; // Taken before; the next start could not go on from it.
      return;
    }
    try {
      store(record);
      onStored(Optional.of(record));
      keptHeight = record.block().height().value();
    } catch (IOException e) {
      trouble.accept(
          "cannot store the snapshot at height " + record.block().height() + ": " + e.getMessage());
    } finally {
      writing = false;
    }
    Held current = held;
    if (current != null && nanoTime.getAsLong() >= current.untilNanos()) {
      held = null;
    }
  }

  // ---------------------------------------------------------------- serve, any thread

  /** The answer to a peer. */
  public SnapshotResponse answer(SnapshotRequest request, BlockLog log) {
    Streams streamed = streams;
    return streamed == null ? answerWhole(request, log) : answer(streamed, request, log);
  }

  /** Whether a request is for a streamed snapshot of more than this length. */
  public boolean isForStreamAbove(SnapshotRequest request, long bytes) {
    Streams streamed = streams;
    return streamed != null
        && streamed.offers.available().stream()
            .anyMatch(
                each ->
                    StreamOffers.length(each) > bytes
                        && StreamOffers.id(each.block()).equals(request.snapshot()));
  }

  private SnapshotResponse answer(Streams streamed, SnapshotRequest request, BlockLog log) {
    StreamOffers offers = streamed.offers;
    Optional<SnapshotRecord> record = offers.hold(request.snapshot());
    streamed.onRequest();
    if (record.isEmpty() || !log.keeps(record.get().block().height())) {
      return SnapshotResponse.NONE;
    }
    // A restore takes time in proportion to the length, too.
    handedOut.put(
        heightOf(record),
        nanoTime.getAsLong() + HOLD_NANOS + holdNanos(StreamOffers.length(record.get())));
    try {
      return offers.answer(record.get(), request);
    } catch (IOException e) {
      streamed.withdraw(record.get().chunks().orElseThrow().name(), e);
      return SnapshotResponse.NONE;
    }
  }

  private synchronized SnapshotResponse answerWhole(SnapshotRequest request, BlockLog log) {
    Held current = current();
    if (current == null || !log.keeps(current.offer().block().height())) {
      // Without the blocks above it a snapshot leads nowhere.
      return SnapshotResponse.NONE;
    }
    // The peer has yet to restore the snapshot and fetch the blocks above it.
    handedOut.put(current.height(), nanoTime.getAsLong() + 2 * HOLD_NANOS);
    SnapshotResponse.Offer offer = current.offer();
    long from = (long) request.chunk() * chunkBytes;
    if (!request.snapshot().equals(offer.hash()) || from >= offer.length()) {
      return new SnapshotResponse(Optional.of(offer), 0, Bytes.EMPTY);
    }
    int length = (int) Math.min(chunkBytes, offer.length() - from);
    if (from + length < offer.length()) { // The peer will ask for more.
      held = current.extended(nanoTime.getAsLong());
    }
    return new SnapshotResponse(
        Optional.of(offer), request.chunk(), current.content().slice((int) from, length));
  }

  private @Nullable Held current() {
    Held current = held;
    if (keptHeight == NONE && current == null) {
      return null;
    }
    long now = nanoTime.getAsLong();
    if (current == null || now >= current.untilNanos() && keptHeight > current.height()) {
      current = load().map(record -> held(record, now)).orElse(null);
      held = current;
    }
    return current;
  }

  private static Held held(SnapshotRecord record, long now) {
    Bytes content = record.content();
    return new Held(
        new SnapshotResponse.Offer(
            record.block(), record.proof(), content.length(), Sha256.hash(content)),
        content,
        now + holdNanos(content.length()),
        now + HOLD_NANOS + content.length() * 1_000_000_000L / SLOWEST_BYTES_PER_SECOND);
  }
}
