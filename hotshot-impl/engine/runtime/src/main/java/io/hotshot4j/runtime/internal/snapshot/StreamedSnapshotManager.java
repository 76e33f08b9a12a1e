package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.core.verify.PayloadCheck;
import io.hotshot4j.runtime.internal.lane.Loop;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.SnapshotFileName;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.support.internal.chain.SnapshotWithAttachment;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Snapshots that are a stream of chunks. A loop of its own copies the application's chunks to a
 * file, one per iteration, verifies the files that are served to peers, and deletes unused files.
 * Any thread unless stated otherwise.
 *
 * <p>A snapshot that {@linkplain #mayStore may not be stored} yet is <i>deferred</i>: its file
 * stays, and no other is scheduled until it has been stored. A restart discards it.
 */
public final class StreamedSnapshotManager extends SnapshotManager {
  private static final long SWEEP_NANOS = 5_000_000_000L;

  /** Taking or restoring a smaller snapshot is not logged. */
  private static final long REPORT_BYTES = 64 << 20;

  /**
   * Every this many attempts, a snapshot is started without checking that one of the previous
   * length would fit on the disk, because the state may have shrunk.
   */
  private static final int ATTEMPTS_PER_TRIAL = 8;

  private final SnapshotStore store;
  private final StreamedSnapshotServer offers;
  private final SnapshotChunkFileStore files;
  private final StreamingSnapshotApplication application;
  private final Consumer<String> info;
  private final SnapshotFrequencyLimiter period = new SnapshotFrequencyLimiter();
  private final ServedSnapshotVerifier checks;
  private final Loop loop;
  private final AtomicReference<@Nullable SnapshotInProgress> inProgress = new AtomicReference<>();
  private volatile long applied;
  private volatile boolean closed;
  private volatile boolean reading;

  /** The length of the last snapshot, which the next one is expected to have too. */
  private volatile long lastBytes;

  /** How many snapshots have been begun. On the application lane. */
  private long attempts;

  /** The last file that {@link #verifyStored} has asked to verify. On the application lane. */
  private Optional<SnapshotFileName> verifying = Optional.empty();

  private record SnapshotInProgress(
      DecidedBlock at, ChunkFile file, SnapshotChunks chunks, Bytes attachment, long begunNanos) {}

  /**
   * Creates the loop without starting it.
   *
   * @param pieceBytes the most content in one frame
   */
  public StreamedSnapshotManager(
      ConsensusStorage storage,
      SnapshotStore store,
      StreamingSnapshotApplication application,
      NodeOptions options,
      int pieceBytes,
      Scheduling scheduling,
      Consumer<String> info,
      Consumer<String> trouble,
      Consumer<Throwable> onFailure) {
    super(storage, application, options, pieceBytes, scheduling::nanoTime, trouble);
    this.application = application;
    this.info = info;
    this.store = store;
    this.offers = new StreamedSnapshotServer(store, pieceBytes, scheduling::nanoTime);
    this.files = new SnapshotChunkFileStore(store, application, offers);
    this.checks =
        new ServedSnapshotVerifier(
            files, offers, scheduling::nanoTime, this::withdraw, this::onVerified);
    this.loop = scheduling.loop("snapshot-writer", this::turn, onFailure);
  }

  @Override
  public void start(BlockHeight height) {
    super.start(height);
    applied = height.value();
    loop.start();
  }

  /** Abandons a snapshot that is being taken or restored, after the current chunk. */
  public void close() {
    closed = true;
    loop.close();
    // Skips the cleanup if the background thread is stuck reading a chunk from the application:
    // closing has stopped waiting for that thread, and it may still use the chunks.
    if (!reading) {
      abandon();
    }
  }

  @Override
  public SnapshotDownloads downloads(BlockHeight above, PayloadCheck payloads, int maxBlockBytes) {
    return new FileDownloads(files, above, chunkBytes, payloads, info, trouble, loop::wake);
  }

  @Override
  void requireFile(SnapshotWithBlockRecord.Chunks file) throws IOException {
    if (store.length(file.name().toString()) < file.length()) {
      throw new DamagedSnapshotException(
          "its file " + file.name() + " is missing or truncated", null);
    }
  }

  @Override
  boolean isFileVerified() {
    return offers.withdrawnFile().isEmpty() && offers.unverifiedFile().isEmpty();
  }

  @Override
  boolean isFileWithdrawn() {
    return offers.withdrawnFile().isPresent();
  }

  @Override
  boolean hasDeferred() {
    return offers.deferred().isPresent();
  }

  @Override
  void keep(SnapshotWithBlockRecord record, Bytes encoded) throws IOException {
    files.onRecord(Optional.of(record));
    super.keep(record, encoded);
  }

  @Override
  public synchronized void onBegun(BlockHeight height) {
    applied = height.value();
    offers.release();
    load();
    super.onBegun(height);
  }

  @Override
  public boolean isForStreamAbove(SnapshotRequest request, long bytes) {
    return offers.available().stream()
        .filter(each -> StreamedSnapshotServer.length(each) > bytes)
        .anyMatch(each -> StreamedSnapshotServer.id(each.block()).equals(request.snapshot()));
  }

  @Override
  public SnapshotResponse answer(SnapshotRequest request, BlockLogReader log) {
    reloadIfDue();
    SnapshotWithBlockRecord record =
        offers.hold(request.snapshot(), this::servesRequest).orElse(null);
    if (checks.request()) {
      loop.wake();
    }
    if (record == null || !log.keeps(record.block().height())) {
      return SnapshotResponse.NONE;
    }
    // Keeps the blocks longer for a larger snapshot: the peer's restore also takes time in
    // proportion to the length.
    retainAbove(
        record.block().height(), HOLD_NANOS + holdNanos(StreamedSnapshotServer.length(record)));
    try {
      return offers.answer(record, request);
    } catch (IOException e) {
      withdraw(record.chunks().orElseThrow().name(), e);
      return SnapshotResponse.NONE;
    }
  }

  /**
   * Stops offering a file that cannot be read or verified. The error may be temporary, so the file
   * is checked again, and is deleted only once it has been replaced.
   */
  private void withdraw(SnapshotFileName file, IOException why) {
    if (offers.withdrawnFile().equals(Optional.of(file))) {
      onCheckFailed(why);
      return;
    }
    trouble.accept(
        "cannot serve the snapshot at height %d, and no longer offers it; check the disk: %s"
            .formatted(file.height(), why.getMessage()));
    if (offers.withdraw(file)) {
      onFailed(why);
    }
  }

  private void onVerified(SnapshotFileName file) {
    if (offers.onVerified(file)) {
      onIntact();
    }
  }

  @Override
  void onStored(Optional<SnapshotWithBlockRecord> record) {
    offers.setLatest(record);
    files.onRecord(record);
    if (record.flatMap(SnapshotWithBlockRecord::chunks).isPresent()) {
      lastBytes = StreamedSnapshotServer.length(record.get());
      period.onSnapshot(record.get().block().header().timestampMillis(), lastBytes, 0);
    } else if (record.isPresent()) {
      // The stored snapshot is not streamed, so it cannot be offered: the application has switched
      // to streaming.
      onLost();
    }
  }

  @Override
  CompletionStage<Void> takeIfDue(DecidedBlock block, BlockHeight decided) {
    applied = block.height().value();
    if (retainedFrom(block.height()) > 0) {
      verifyStored();
    }
    boolean urgent = isUrgent(block) && !isTaking();
    if (isDue(block, decided, urgent)) {
      boolean isRetry = claim(block, urgent);
      if (block.height().value() > newestHeight()) {
        take(block, urgent, isRetry);
      }
    }
    return CompletableFuture.completedFuture(null);
  }

  /**
   * Has the stored snapshot verified, unless this run has written or read all of it. An earlier
   * run's file may be damaged, or come from a backup that was restored without a verifier.
   */
  private void verifyStored() {
    Optional<SnapshotFileName> file = offers.unverifiedFile();
    if (file.isPresent() && !file.equals(verifying)) {
      verifying = file;
      checks.request();
      loop.wake();
    }
  }

  @Override
  long newestHeight() {
    // Read first: a snapshot stops being deferred after it has been stored.
    long deferred = offers.deferred().map(it -> it.block().height().value()).orElse(NONE);
    return Math.max(deferred, keptHeight());
  }

  @Override
  boolean isTaking() {
    return inProgress.get() != null;
  }

  /** Starts to take a snapshot, unless it is too soon and not urgent. On the application lane. */
  private void take(DecidedBlock at, boolean urgent, boolean isRetry) {
    boolean isAdmitted = period.admits(at.block().header().timestampMillis()) || isRetry;
    // Keeps a deferred snapshot: if each were replaced by the next, none might ever be stored.
    if (isTaking() || !urgent && (!isAdmitted || hasDeferred())) {
      return;
    }
    try {
      if (++attempts % ATTEMPTS_PER_TRIAL != 0) {
        SnapshotDiskSpaceCheck.require(store, lastBytes, lastBytes);
      }
      ChunkFile file = files.open(SnapshotFileName.of(false, at.block()));
      open(at)
          .ifPresent(chunks ->
              inProgress.set(
                  new SnapshotInProgress(
                      at, file, chunks, SnapshotWithAttachment.of(chunks), now())));
    } catch (IOException | RuntimeException e) {
      // Failure policy: the node continues with its previous snapshot.
      reportFailure(at, e);
    }
    if (closed) {
      close();
    }
    loop.wake();
  }

  private Optional<SnapshotChunks> open(DecidedBlock at) {
    try {
      return Optional.of(
          Objects.requireNonNull(application.openSnapshot(at), "openSnapshot returned null"));
    } catch (IOException | RuntimeException e) {
      // Failure policy: the node tries again at a later block.
      onRefused(at, e);
      return Optional.empty();
    }
  }

  private long turn() {
    SnapshotInProgress current = inProgress.get();
    if (current != null) {
      if (!copyChunk(current)) {
        return 0;
      }
      period.onSnapshot(
          current.at().block().header().timestampMillis(),
          current.file().position(),
          millis(current));
      abandon();
    }
    offers.deferred().ifPresent(this::storeOrDefer);
    long untilCheck = hasDeferred() ? recheckStored() : checks.step();
    try {
      return untilCheck > 0 && files.sweep(applied)
          ? Math.min(SWEEP_NANOS, untilCheck)
          : untilCheck;
    } catch (IOException e) {
      cannotDelete(e);
      return untilCheck;
    }
  }

  /**
   * Checks a stored snapshot that has failed again, since only proven damage lets the deferred one
   * replace it early. Returns the time until the next turn.
   */
  private long recheckStored() {
    reloadIfDue();
    if (isFileWithdrawn()) {
      checks.request();
    }
    return Math.min(SWEEP_NANOS, checks.step());
  }

  /** Stores a complete snapshot, or defers it to a later turn. */
  private void storeOrDefer(SnapshotWithBlockRecord record) {
    if (mayStore(record.block().height().value())) {
      write(record);
      offers.setDeferred(Optional.empty());
    } else {
      offers.setDeferred(Optional.of(record));
    }
  }

  /**
   * Copies the application's next chunk to the file, or completes the snapshot after the last one.
   * Returns true once the snapshot is stored, is deferred or has failed.
   */
  private boolean copyChunk(SnapshotInProgress current) {
    DecidedBlock at = current.at();
    ChunkFile file = current.file();
    try {
      Optional<Bytes> chunk = next(current.chunks());
      if (chunk.isPresent() == file.isComplete()) {
        throw new DecodeException("its chunks do not end where its verifier reports the end");
      }
      if (chunk.isPresent()) {
        file.append(chunk.get());
        return false;
      }
      var record = file.finish(at.block(), at.proof(), at.payload().encoded());
      offers.onVerified(file.name());
      storeOrDefer(record.with(current.attachment()));
      if (file.position() >= REPORT_BYTES) {
        info.accept(
            "took the snapshot at height %s (%d bytes) in %d ms"
                .formatted(at.height(), file.position(), millis(current)));
      }
    } catch (IOException | DecodeException | RuntimeException e) {
      // Failure policy: the node continues with its previous snapshot.
      reportFailure(at, e);
    }
    return true;
  }

  private Optional<Bytes> next(SnapshotChunks chunks) throws IOException {
    reading = true;
    try {
      return chunks.next();
    } finally {
      reading = false;
    }
  }

  private long millis(SnapshotInProgress current) {
    return (now() - current.begunNanos()) / 1_000_000;
  }

  /** Closes the application's chunks, and deletes the file unless it has been stored. */
  private void abandon() {
    SnapshotInProgress current = inProgress.getAndSet(null);
    if (current != null) {
      try {
        current.chunks().close();
        files.discard(current.file().name());
      } catch (IOException e) {
        cannotDelete(e);
      } catch (RuntimeException e) {
        // Failure policy: the failure is only logged. The next cleanup of unused files deletes the
        // snapshot's file.
        reportFailure(current.at(), e);
      }
    }
  }

  private void cannotDelete(IOException why) {
    trouble.accept(
        "cannot delete an unused snapshot: " + FailureText.describe(why) + ". Check the disk");
  }

  @Override
  Supplier<CompletionStage<Hash>> restoration(SnapshotWithBlockRecord record)
      throws DecodeException {
    Hash state = record.block().header().stateCommitment();
    return record.chunks().isEmpty()
        ? super.restoration(record)
        : () -> restore(record, record.chunks().get()).thenApply(_ -> state);
  }

  /** Restores a stored snapshot, and verifies it again on the way. On the application lane. */
  private CompletionStage<Void> restore(
      SnapshotWithBlockRecord record, SnapshotWithBlockRecord.Chunks stored) {
    ChunkFile file = files.open(stored.name());
    SnapshotChunks chunks =
        () -> {
          if (closed) {
            throw new IOException("the node is closing");
          }
          long before = file.position() / REPORT_BYTES;
          Optional<Bytes> chunk = file.isComplete() ? Optional.empty() : Optional.of(read(file));
          if (file.position() / REPORT_BYTES > before) {
            info.accept(
                "restored %d of %d bytes of the snapshot"
                    .formatted(file.position(), stored.length()));
          }
          return chunk;
        };
    return application.restore(
        record.block(), SnapshotWithAttachment.attach(record.attachment(), chunks));
  }

  private Bytes read(ChunkFile file) throws IOException {
    try {
      Bytes chunk = file.read();
      if (file.isComplete()) {
        onVerified(file.name());
      }
      return chunk;
    } catch (IOException e) {
      if (offers.withdraw(file.name())) {
        onFailed(e);
      }
      throw e;
    }
  }
}
