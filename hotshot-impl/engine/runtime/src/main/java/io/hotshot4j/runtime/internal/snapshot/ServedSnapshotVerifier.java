package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.runtime.internal.record.SnapshotFileName;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the snapshot files that this node serves, after a peer has asked for a snapshot or
 * before the log is pruned below one. They have no checksums, so they are read through the
 * application's verifier. On the loop of {@link StreamedSnapshotManager}.
 */
final class ServedSnapshotVerifier {
  private static final long MIN_REST_NANOS = 10_000_000_000L;

  /**
   * The pause after a check, as a multiple of the check's duration. It limits the work that peers
   * can cause.
   */
  private static final int REST = 16;

  private final SnapshotChunkFileStore files;
  private final StreamedSnapshotServer offers;
  private final LongSupplier nanoTime;
  private final BiConsumer<SnapshotFileName, IOException> onFailed;
  private final Consumer<SnapshotFileName> onVerified;
  private final ArrayDeque<SnapshotFileName> unchecked = new ArrayDeque<>();
  private volatile boolean requested;
  private @Nullable ChunkFile file;
  private long begunNanos;
  private long nextNanos;

  ServedSnapshotVerifier(
      SnapshotChunkFileStore files,
      StreamedSnapshotServer offers,
      LongSupplier nanoTime,
      BiConsumer<SnapshotFileName, IOException> onFailed,
      Consumer<SnapshotFileName> onVerified) {
    this.files = files;
    this.offers = offers;
    this.nanoTime = nanoTime;
    this.onFailed = onFailed;
    this.onVerified = onVerified;
  }

  /** Requests a check, and returns true if no request was already pending. Thread-safe. */
  boolean request() {
    boolean isNew = !requested;
    requested = true;
    return isNew;
  }

  /** Verifies one chunk if a check is due, and returns the time until the next step. */
  long step() {
    if (unchecked.isEmpty()) {
      long now = nanoTime.getAsLong();
      if (!requested || now < nextNanos) {
        return requested ? nextNanos - now : Turn.IDLE;
      }
      requested = false;
      begunNanos = now;
      unchecked.addAll(offered());
      offers.withdrawnFile().ifPresent(unchecked::add);
    } else if (!readChunk(unchecked.element())) {
      unchecked.remove();
      file = null;
      long now = nanoTime.getAsLong();
      nextNanos = now + Math.max(MIN_REST_NANOS, REST * (now - begunNanos));
    }
    return 0;
  }

  private List<SnapshotFileName> offered() {
    return offers.available().stream()
        .flatMap(record -> record.chunks().stream())
        .map(SnapshotWithBlockRecord.Chunks::name)
        .distinct()
        .toList();
  }

  /** Verifies the next chunk of a file, and returns whether more chunks remain to be checked. */
  private boolean readChunk(SnapshotFileName name) {
    try {
      ChunkFile reading = file == null ? files.open(name) : file;
      file = reading;
      reading.read();
      if (reading.isComplete()) {
        onVerified.accept(name);
      }
      return !reading.isComplete();
    } catch (IOException | RuntimeException e) {
      // Failure policy: a snapshot that cannot be verified is replaced, and the node continues.
      // A file that is no longer offered may simply have been deleted.
      if (offered().contains(name) || offers.withdrawnFile().equals(Optional.of(name))) {
        onFailed.accept(name, e instanceof IOException known ? known : new IOException(e));
      }
      return false;
    }
  }
}
