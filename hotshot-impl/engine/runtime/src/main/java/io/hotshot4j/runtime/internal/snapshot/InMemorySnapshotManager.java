package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.core.verify.PayloadCheck;
import io.hotshot4j.runtime.internal.lane.CompletionStages;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Snapshots that are one array of bytes. The one being served stays the same, and in memory, for
 * long enough that a peer can download all of it.
 */
public final class InMemorySnapshotManager extends SnapshotManager {
  /**
   * The rate that limits how long chunk requests can keep a snapshot in service once a newer one
   * exists: only as long as a download at this rate takes.
   */
  private static final long MIN_BYTES_PER_SECOND = 64 << 10;

  /** How long a snapshot is still served after a chunk request. */
  private static final long EXTENSION_NANOS = 30_000_000_000L;

  private final @Nullable SnapshotApplication application;
  private final int maxBytes;
  private final Lane applicationLane;
  private final Lane ioLane;

  /** The height of the snapshot that is being taken or written. */
  private final AtomicLong pending = new AtomicLong(NONE);

  /** The snapshot that is being served to peers. Guarded by this, as is the storage's snapshot. */
  private @Nullable Held held;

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
   * Creates the snapshots of one node. There are none unless the application supports them.
   *
   * @param chunkBytes the maximum length of the content in one answer
   * @param trouble receives non-fatal errors, on any thread
   */
  public InMemorySnapshotManager(
      ConsensusStorage storage,
      Application application,
      NodeOptions options,
      int chunkBytes,
      Lane applicationLane,
      Lane ioLane,
      LongSupplier nanoTime,
      Consumer<String> trouble) {
    super(storage, application, options, chunkBytes, nanoTime, trouble);
    this.application = application instanceof SnapshotApplication able ? able : null;
    this.maxBytes = options.maxSnapshotBytes();
    this.applicationLane = applicationLane;
    this.ioLane = ioLane;
  }

  @Override
  public synchronized Optional<SnapshotWithBlockRecord> load() {
    return application == null ? Optional.empty() : super.load();
  }

  @Override
  void requireFile(SnapshotWithBlockRecord.Chunks file) throws IOException {
    throw new IOException("it is streamed, but this application's snapshots are not");
  }

  @Override
  public synchronized void onBegun(BlockHeight height) {
    super.onBegun(height);
    // A snapshot still being taken is obsolete, and its stage may never complete.
    pending.set(NONE);

    held = null;
  }

  @Override
  public synchronized void putBack(Optional<SnapshotWithBlockRecord> before) throws IOException {
    held = null; // The rejected snapshot may be the one being served, if a peer has asked for it.
    super.putBack(before);
  }

  @Override
  public SnapshotDownloads downloads(BlockHeight above, PayloadCheck payloads, int maxBlockBytes) {
    return SnapshotDownloads.whole(
        chunkBytes, SnapshotWithBlockRecord.maxContentBytes(maxBlockBytes, maxBytes), this::check);
  }

  private CompletableFuture<Boolean> check(SnapshotWithBlockRecord record) {
    return CompletableFuture.supplyAsync(
            () -> {
              try {
                Bytes state = record.state();
                requireCommitment(record.block(), state);
                return Objects.requireNonNull(application).checkSnapshot(record.block(), state);
              } catch (DecodeException e) {
                throw new CompletionException(e);
              }
            },
            applicationLane::execute)
        .thenCompose(stage -> stage)
        .handle((_, failure) -> {
          if (failure != null) {
            trouble.accept(
                "Rejected the snapshot at height %s: %s"
                        .formatted(
                            record.block().height(), FailureText.describe(failure.getCause()))
                    + ". The node looks for another one");
          }
          return failure == null;
        });
  }

  @Override
  CompletionStage<Void> takeIfDue(DecidedBlock block, BlockHeight decided) {
    SnapshotApplication able = application;
    boolean urgent = isUrgent(block);
    if (able == null
        || isTaking()
        || !isDue(block, decided, urgent)
        || !able.canSnapshot(block.block())) {
      return CompletableFuture.completedFuture(null);
    }
    claim(block, urgent);
    long height = block.height().value();
    pending.set(height);
    CompletableFuture<Void> taken = new CompletableFuture<>();
    CompletionStages.then(
        CompletionStages.called(() -> able.snapshot(block)),
        applicationLane::execute,
        (state, failure) -> {
          if (pending.get() == height) {
            onTaken(block, state, failure);
          }
          taken.complete(null);
        });
    return taken;
  }

  @Override
  boolean isTaking() {
    return pending.get() != NONE;
  }

  private void onTaken(DecidedBlock block, @Nullable Bytes state, @Nullable Throwable failure) {
    if (state != null && state.length() <= maxBytes) {
      try {
        requireCommitment(block.block(), state);
      } catch (DecodeException | RuntimeException e) {
        // Failure policy: the node continues with its previous snapshot.
        pending.set(NONE);
        onRefused(block, e);
        return;
      }
      var record =
          SnapshotWithBlockRecord.of(
              block.block(), block.proof(), block.payload().encoded(), state);
      ioLane.execute(() -> replace(record));
      return;
    }
    pending.set(NONE);
    if (state == null) {
      onRefused(block, failure);
    } else {
      trouble.accept(
          "discarded the snapshot at height %s: it has %d bytes, but at most %d are allowed"
                  .formatted(block.height(), state.length(), maxBytes)
              + ". Make the application's snapshots smaller, or raise the limit");
    }
  }

  private synchronized void replace(SnapshotWithBlockRecord record) {
    if (write(record) && held != null && now() >= held.untilNanos()) {
      held = null;
    }
    pending.compareAndSet(record.block().height().value(), NONE);
  }

  @Override
  public synchronized SnapshotResponse answer(SnapshotRequest request, BlockLogReader log) {
    reloadIfDue();
    Held current = current();
    if (current == null || !log.keeps(current.offer().block().height())) {
      // A snapshot is useless without the blocks above it.
      return SnapshotResponse.NONE;
    }
    // The peer has yet to restore the snapshot and fetch the blocks above it.
    retainAbove(current.offer().block().height(), 2 * HOLD_NANOS);
    SnapshotResponse.Offer offer = current.offer();
    long from = (long) request.chunk() * chunkBytes;
    if (!request.snapshot().equals(offer.hash()) || from >= offer.length()) {
      return new SnapshotResponse(Optional.of(offer), 0, Bytes.EMPTY);
    }
    int length = (int) Math.min(chunkBytes, offer.length() - from);
    if (from + length < offer.length()) { // The peer will ask for more.
      held = current.extended(now());
    }
    return new SnapshotResponse(
        Optional.of(offer), request.chunk(), current.content().slice((int) from, length));
  }

  private @Nullable Held current() {
    Held current = held;
    if (keptHeight() == NONE && current == null) {
      return null;
    }
    long now = now();
    if (current == null || now >= current.untilNanos() && keptHeight() > current.height()) {
      current = load().map(record -> held(record, now)).orElse(null);
      held = current;
    }
    return current;
  }

  private static Held held(SnapshotWithBlockRecord record, long now) {
    Bytes content = record.content();
    return new Held(
        new SnapshotResponse.Offer(
            record.block(), record.proof(), content.length(), Sha256.hash(content)),
        content,
        now + holdNanos(content.length()),
        now + HOLD_NANOS + content.length() * 1_000_000_000L / MIN_BYTES_PER_SECOND);
  }
}
