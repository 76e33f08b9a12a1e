package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.runtime.internal.record.SnapshotFileName;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves streamed snapshots: the latest one, and older ones while peers keep asking for them. The
 * content is the file of chunks followed by the block's payload and any attachment, cut into pieces
 * that fit a frame. Any thread.
 */
final class StreamedSnapshotServer {
  /**
   * The chunk index that requests no data: it asks only for the description of a snapshot (its
   * block, proof and length), and that the member keep that snapshot.
   */
  static final int NO_PIECE = Integer.MAX_VALUE;

  /** The unit, in bytes, in which a snapshot's length is announced to peers. */
  static final long LENGTH_UNIT = 1 << 10;

  private static final long SECOND_NANOS = 1_000_000_000L;

  /** How long a snapshot is kept after a request: enough for the peer to restart. */
  private static final long HOLD_NANOS = 120 * SECOND_NANOS;

  /**
   * The rate that limits how long requests can keep a superseded snapshot: only as long as a
   * download at this rate takes.
   */
  private static final long MIN_BYTES_PER_SECOND = 128 << 10;

  private static final int MAX_HELD = 2;

  private final SnapshotStore store;
  private final int pieceBytes;
  private final LongSupplier nanoTime;

  // Guarded by this.
  private final List<Held> held = new ArrayList<>();
  private @Nullable SnapshotWithBlockRecord latest;

  /** The stored snapshot, while its file cannot be verified. */
  private @Nullable SnapshotWithBlockRecord withdrawn;

  /** A complete snapshot that may not replace the stored one yet. */
  private @Nullable SnapshotWithBlockRecord deferred;

  /** Files that have passed the verifier in this run. */
  private final Set<SnapshotFileName> verified = new HashSet<>();

  private static final class Held {
    final SnapshotWithBlockRecord record;
    long untilNanos;
    long limitNanos;

    Held(SnapshotWithBlockRecord record) {
      this.record = record;
    }
  }

  StreamedSnapshotServer(SnapshotStore store, int pieceBytes, LongSupplier nanoTime) {
    this.store = store;
    this.pieceBytes = pieceBytes;
    this.nanoTime = nanoTime;
  }

  /** Identifies the chunks of a state in offers and requests. */
  static Hash id(Hash state) {
    return CanonicalWriter.tagged("hotshot4j/snapshot-stream", 96).hash(state).sha256();
  }

  static Hash id(Block block) {
    return id(block.header().stateCommitment());
  }

  static long length(SnapshotWithBlockRecord record) {
    return record.chunks().orElseThrow().length()
        + record.block().header().payloadLength()
        + trailerLength(record);
  }

  /**
   * Returns the length of the snapshot's attachment (extra data outside the state commitment) with
   * its length prefix, or 0 if there is none. It is padded to at least one {@code LENGTH_UNIT}, so
   * that the offered length shows that an attachment exists.
   */
  private static int trailerLength(SnapshotWithBlockRecord record) {
    int length = record.attachment().length();
    return length == 0 ? 0 : (int) Math.max(LENGTH_UNIT, Integer.BYTES + length);
  }

  synchronized void setLatest(Optional<SnapshotWithBlockRecord> record) {
    latest = record.filter(each -> each.chunks().isPresent()).orElse(null);
    boolean isWithdrawn = latest != null && isIn(latest, withdrawnFile().orElse(null));
    withdrawn = isWithdrawn ? latest : null;
    latest = isWithdrawn ? null : latest;
    record.ifPresent(it -> verified.removeIf(file -> file.height() < it.block().height().value()));
  }

  synchronized Optional<SnapshotWithBlockRecord> deferred() {
    return Optional.ofNullable(deferred);
  }

  synchronized void setDeferred(Optional<SnapshotWithBlockRecord> record) {
    deferred = record.orElse(null);
  }

  /** Returns the file of the latest snapshot, unless it has passed the verifier in this run. */
  synchronized Optional<SnapshotFileName> unverifiedFile() {
    return Optional.ofNullable(latest)
        .map(record -> record.chunks().orElseThrow().name())
        .filter(file -> !verified.contains(file));
  }

  synchronized Optional<SnapshotFileName> withdrawnFile() {
    return Optional.ofNullable(withdrawn).map(record -> record.chunks().orElseThrow().name());
  }

  /**
   * Records that a file has passed the verifier. If it had seemed damaged, serves it again and
   * returns true.
   */
  synchronized boolean onVerified(SnapshotFileName file) {
    verified.add(file);
    if (withdrawn == null || !isIn(withdrawn, file)) {
      return false;
    }
    latest = withdrawn;
    withdrawn = null;
    return true;
  }

  private static boolean isIn(SnapshotWithBlockRecord record, @Nullable SnapshotFileName file) {
    return record.chunks().orElseThrow().name().equals(file);
  }

  /** Stops offering a damaged file, and returns whether it was the latest snapshot. */
  synchronized boolean withdraw(SnapshotFileName file) {
    held.removeIf(each -> isIn(each.record, file));
    setDeferred(deferred().filter(record -> !isIn(record, file)));
    if (latest == null || !isIn(latest, file)) {
      return false;
    }
    withdrawn = latest;
    latest = null;
    return true;
  }

  /**
   * Stops keeping older snapshots for peers, because the blocks above those snapshots are no longer
   * stored.
   */
  synchronized void release() {
    held.clear();
    deferred = null;
    withdrawn = null; // The file may have been downloaded again.
  }

  /** The snapshots whose files are needed, oldest first. */
  synchronized List<SnapshotWithBlockRecord> available() {
    long now = nanoTime.getAsLong();
    held.removeIf(each -> now >= each.untilNanos);
    return Stream.concat(
            held.stream().map(each -> each.record),
            Stream.of(latest, deferred).filter(Objects::nonNull))
        .toList();
  }

  /**
   * Returns the requested snapshot, or else the newest one that can be kept for a peer, and extends
   * the time for which it is kept.
   *
   * @param isOffered tests whether the deferred snapshot is offered, given its height
   */
  synchronized Optional<SnapshotWithBlockRecord> hold(Hash id, LongPredicate isOffered) {
    long now = nanoTime.getAsLong();
    held.removeIf(each -> now >= each.untilNanos);
    SnapshotWithBlockRecord newest =
        deferred != null && isOffered.test(deferred.block().height().value()) ? deferred : latest;
    Optional<Held> found = find(id);
    if (found.isEmpty() && newest != null) {
      found = find(id(newest.block()));
      if (found.isEmpty() && held.size() < MAX_HELD) {
        held.add(new Held(newest));
      }
    }
    if (held.isEmpty()) {
      return Optional.empty();
    }
    Held chosen = found.orElse(held.getLast());
    if (newest != null && chosen.record.chunks().equals(newest.chunks())) {
      chosen.limitNanos = now + HOLD_NANOS + length(newest) / MIN_BYTES_PER_SECOND * SECOND_NANOS;
    }
    chosen.untilNanos = Math.min(chosen.limitNanos, now + HOLD_NANOS);
    return Optional.of(chosen.record);
  }

  private Optional<Held> find(Hash id) {
    return held.stream().filter(each -> id(each.record.block()).equals(id)).findFirst();
  }

  /**
   * Returns a response that describes this snapshot. It includes the requested piece if the request
   * names this snapshot and the piece exists.
   */
  SnapshotResponse answer(SnapshotWithBlockRecord record, SnapshotRequest request)
      throws IOException {
    long length = length(record);
    int units = (int) Math.min(Integer.MAX_VALUE, (length - 1) / LENGTH_UNIT + 1);
    var offer =
        new SnapshotResponse.Offer(record.block(), record.proof(), units, id(record.block()));
    long from = (long) request.chunk() * pieceBytes;
    boolean exists = request.snapshot().equals(offer.hash()) && from < length;
    return new SnapshotResponse(
        Optional.of(offer),
        request.chunk(),
        exists ? read(record, from, (int) Math.min(pieceBytes, length - from)) : Bytes.EMPTY);
  }

  private Bytes read(SnapshotWithBlockRecord record, long from, int length) throws IOException {
    SnapshotWithBlockRecord.Chunks file = record.chunks().orElseThrow();
    int stored = (int) Math.max(0, Math.min(length, file.length() - from));
    Bytes head = stored == 0 ? Bytes.EMPTY : store.read(file.name().toString(), from, stored);
    if (stored == length) {
      return head;
    }
    try {
      Bytes attachment = record.attachment();
      CanonicalWriter piece = new CanonicalWriter(length).raw(head);
      long skipped = from + stored - file.length();
      int left = length - stored;
      Bytes prefix = new CanonicalWriter(Integer.BYTES).i32(attachment.length()).toBytes();
      for (Bytes part : List.of(record.payload(), prefix, attachment)) {
        int start = (int) Math.min(skipped, part.length());
        int count = Math.min(left, part.length() - start);
        piece.raw(part.slice(start, count));
        skipped -= start;
        left -= count;
      }
      return piece.raw(Bytes.wrap(new byte[left])).toBytes();
    } catch (DecodeException e) {
      throw new IOException("the snapshot record is damaged: " + e.getMessage(), e);
    }
  }
}
