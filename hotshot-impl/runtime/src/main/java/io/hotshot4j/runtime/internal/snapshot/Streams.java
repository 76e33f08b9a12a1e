package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.core.verify.PayloadCheck;
import io.hotshot4j.runtime.internal.lane.Loop;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.runtime.internal.record.SnapshotRecord;
import io.hotshot4j.runtime.internal.record.StreamName;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The streamed snapshots of one node. A loop of its own copies the application's chunks to a file,
 * one in each turn, and deletes unused files. Any thread unless stated otherwise.
 */
public final class Streams {
  private static final long SWEEP_NANOS = 5_000_000_000L;

  /** Taking or restoring a smaller snapshot is not logged. */
  private static final long REPORT_BYTES = 64 << 20;

  final StreamOffers offers;
  final StreamFiles files;
  private final StreamingSnapshotApplication application;
  private final int pieceBytes;
  private final Scheduling scheduling;
  private final Consumer<String> info;
  private final Consumer<String> trouble;
  private final Pace pace = new Pace();
  private final Loop loop;
  private final AtomicReference<@Nullable Taking> taking = new AtomicReference<>();
  private volatile long applied;
  private volatile boolean closed;

  private record Taking(
      DecidedBlock at,
      ChunkFile file,
      SnapshotChunks chunks,
      long begunNanos,
      Consumer<SnapshotRecord> keep) {}

  /**
   * Creates the loop without starting it.
   *
   * @param pieceBytes the most content in one frame
   */
  public Streams(
      StreamingSnapshotApplication application,
      SnapshotStore store,
      int pieceBytes,
      Scheduling scheduling,
      Consumer<String> info,
      Consumer<String> trouble,
      Consumer<Throwable> onFailure) {
    this.application = application;
    this.pieceBytes = pieceBytes;
    this.scheduling = scheduling;
    this.info = info;
    this.trouble = trouble;
    this.offers = new StreamOffers(store, pieceBytes, scheduling::nanoTime);
    this.files = new StreamFiles(store, application, offers);
    this.loop = scheduling.loop("snapshot-writer", this::turn, onFailure);
  }

  /** Starts the loop, once the application is known to be at this height. */
  public void start(BlockHeight height) {
    onApplied(height);
    loop.start();
  }

  /** Abandons a snapshot that is being taken or restored, after the current chunk. */
  public void close() {
    closed = true;
    loop.close();
    abandon();
  }

  /** Returns the downloads of a new search for snapshots above a height. One search at a time. */
  public Downloads downloads(BlockHeight above, PayloadCheck payloads) {
    return new StreamDownloads(files, above, pieceBytes, payloads, info, loop::wake);
  }

  void onApplied(BlockHeight height) {
    applied = height.value();
  }

  /** The stored record is this one, and may be offered. */
  void onStored(Optional<SnapshotRecord> record) {
    offers.setLatest(record);
    files.onRecord(record);
    record
        .filter(each -> each.chunks().isPresent())
        .ifPresent(
            each ->
                pace.onSnapshot(
                    each.block().header().timestampMillis(), StreamOffers.length(each), 0));
  }

  /** Starts to take a snapshot unless it is too soon. On the application lane. */
  void take(DecidedBlock at, Consumer<SnapshotRecord> keep) {
    if (!pace.admits(at.block().header().timestampMillis()) || taking.get() != null) {
      return;
    }
    try {
      ChunkFile file = files.open(StreamName.of(false, at.block()));
      SnapshotChunks chunks =
          Objects.requireNonNull(application.openSnapshot(at), "openSnapshot returned null");
      taking.set(new Taking(at, file, chunks, scheduling.nanoTime(), keep));
    } catch (IOException | RuntimeException e) {
      // Failure policy: the node continues with its previous snapshot.
      failed(at, e);
    }
    if (closed) {
      close();
    }
    loop.wake();
  }

  private long turn() {
    Taking current = taking.get();
    if (current != null) {
      if (!copyChunk(current)) {
        return 0;
      }
      pace.onSnapshot(
          current.at().block().header().timestampMillis(),
          current.file().position(),
          millis(current));
      abandon();
    }
    try {
      return files.sweep(applied) ? SWEEP_NANOS : Turn.IDLE;
    } catch (IOException e) {
      cannotDelete(e);
      return Turn.IDLE;
    }
  }

  /** Returns whether the snapshot is stored or has failed. */
  private boolean copyChunk(Taking current) {
    DecidedBlock at = current.at();
    ChunkFile file = current.file();
    try {
      Optional<Bytes> chunk = current.chunks().next();
      if (chunk.isPresent() == file.isComplete()) {
        throw new DecodeException("its chunks do not end where its verifier reports the end");
      }
      if (chunk.isPresent()) {
        file.append(chunk.get());
        return false;
      }
      current.keep().accept(file.finish(at.block(), at.proof(), at.payload().encoded()));
      if (file.position() >= REPORT_BYTES) {
        info.accept(
            "took the snapshot at height %s (%d bytes) in %d ms"
                .formatted(at.height(), file.position(), millis(current)));
      }
    } catch (IOException | DecodeException | RuntimeException e) {
      // Failure policy: the node continues with its previous snapshot.
      failed(at, e);
    }
    return true;
  }

  private long millis(Taking current) {
    return (scheduling.nanoTime() - current.begunNanos()) / 1_000_000;
  }

  /** Closes the application's chunks, and deletes the file unless it has been stored. */
  private void abandon() {
    Taking current = taking.getAndSet(null);
    if (current != null) {
      try {
        current.chunks().close();
        files.discard(current.file().name);
      } catch (IOException e) {
        cannotDelete(e);
      } catch (RuntimeException e) {
        // Failure policy: the next sweep deletes the file.
        failed(current.at(), e);
      }
    }
  }

  private void failed(DecidedBlock at, Exception why) {
    trouble.accept("cannot take a snapshot at height " + at.height() + ": " + why);
  }

  private void cannotDelete(IOException why) {
    trouble.accept("cannot delete an unused snapshot: " + why);
  }

  /** Restores a stored snapshot, and verifies it again on the way. On the application lane. */
  CompletionStage<Void> restore(Block at, SnapshotRecord.Chunks stored) {
    ChunkFile file = files.open(stored.name());
    return application.restore(
        at,
        () -> {
          if (closed) {
            throw new IOException("the node is closing");
          }
          long before = file.position() / REPORT_BYTES;
          Optional<Bytes> chunk = file.isComplete() ? Optional.empty() : Optional.of(file.read());
          if (file.position() / REPORT_BYTES > before) {
            info.accept(
                "restored %d of %d bytes of the snapshot"
                    .formatted(file.position(), stored.length()));
          }
          return chunk;
        });
  }
}
