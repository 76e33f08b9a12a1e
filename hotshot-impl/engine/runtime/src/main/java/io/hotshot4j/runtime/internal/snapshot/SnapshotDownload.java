package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import java.io.IOException;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The transfer of one snapshot from one member. On the loop of {@link SnapshotDownloadCoordinator}.
 */
abstract class SnapshotDownload {
  private final SnapshotOfferingPeer candidate;
  private final long begunNanos;

  /** The bytes of content in each reply but the last. */
  protected final int pieceBytes;

  /** The replies that are in memory, by index. */
  protected final TreeMap<Integer, Bytes> pieces = new TreeMap<>();

  private ChunkRequestWindow window;

  /** When the download began or last received a piece. */
  private long progressNanos;

  private final long expectedNanos;
  private long transferred;

  SnapshotDownload(
      SnapshotOfferingPeer candidate, long length, int pieceBytes, long queueNanos, long now) {
    this.expectedNanos = candidate.roundTripNanos() + queueNanos;
    this.candidate = candidate;
    this.pieceBytes = pieceBytes;
    this.begunNanos = now;
    this.progressNanos = now;
    this.window = newWindow(length, now);
  }

  private ChunkRequestWindow newWindow(long length, long now) {
    return new ChunkRequestWindow(
        (int) ((length - 1) / pieceBytes + 1), pieceBytes, expectedNanos, now);
  }

  final SnapshotOfferingPeer candidate() {
    return candidate;
  }

  final long ageNanos(long now) {
    return now - begunNanos;
  }

  final long progressNanos() {
    return progressNanos;
  }

  /**
   * Takes over the other download's time of last progress, so that this one counts as silent for
   * just as long.
   */
  final void inheritSilence(SnapshotDownload other) {
    progressNanos = other.progressNanos;
  }

  /** Discards all pieces, and starts again on content of this length. */
  final void restart(long length, long now) {
    pieces.clear();
    window = newWindow(length, now);
  }

  /** Discards the replies below an index, and moves the request window to the next missing one. */
  final void skipTo(int index) {
    pieces.headMap(index).clear();
    int missing = index;
    while (pieces.containsKey(missing)) {
      missing++;
    }
    window.slideTo(missing);
  }

  /** Sends the requests that are due. */
  void request(long now, Consumer<SnapshotRequest> send) {
    window.request(now, piece -> send.accept(new SnapshotRequest(candidate.offer().hash(), piece)));
  }

  /**
   * Keeps the piece of the snapshot in a reply if it was requested and is new, and returns whether
   * it was kept. {@code isAlone} means that no other download is running.
   */
  final boolean keep(SnapshotResponse response, long now, boolean isAlone) {
    if (!window.onChunk(response.chunk(), now, isAlone)) {
      return false;
    }
    // Copies the bytes, so that the frame is not kept in memory.
    pieces.put(response.chunk(), Bytes.wrap(response.bytes().toByteArray()));
    transferred += response.bytes().length();
    progressNanos = now;
    return true;
  }

  /** The bytes that this member has sent, useful or not. */
  final long transferred() {
    return transferred;
  }

  /** The bytes that are requested and have not arrived, at most. */
  final long outstanding() {
    return (long) window.outstanding() * pieceBytes;
  }

  /** The snapshot's length in bytes that the member claims. */
  abstract long length();

  /** The bytes of the snapshot that this node has. */
  abstract long received();

  /** Returns the bytes credited to this download when its speed is compared with another's. */
  abstract long delivered();

  /**
   * Returns the bytes that this download still needs, to compare it with a competing one. It may
   * assume the rival's greater total length, so that a member cannot win by understating its own.
   */
  abstract long remaining(SnapshotDownload rival);

  /**
   * Adds a reply with a piece of the snapshot that the member has offered. {@code isAlone} means
   * that no other download is running.
   */
  abstract void add(SnapshotResponse response, long now, boolean isAlone);

  /** Returns whether all pieces have arrived, so that further replies are of no use. */
  boolean hasAll() {
    return false;
  }

  /**
   * Switches to another snapshot that the same member now offers, and returns whether this download
   * can continue.
   */
  abstract boolean follow(SnapshotResponse.Offer offer, long now);

  /**
   * Processes what has arrived, and returns the snapshot once it is complete.
   *
   * @throws DecodeException if the member has sent wrong content
   */
  abstract Optional<SnapshotWithBlockRecord> advance() throws IOException, DecodeException;
}
