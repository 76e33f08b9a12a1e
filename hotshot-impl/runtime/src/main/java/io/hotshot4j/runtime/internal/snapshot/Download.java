package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.runtime.internal.record.SnapshotRecord;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The transfer of one snapshot from one member. Only chunks that have arrived take memory, whatever
 * length was offered. On the loop of {@link SnapshotFetch}.
 */
final class Download {
  final Candidate candidate;
  final long begunNanos;
  private final int chunkBytes;
  private final long expectedNanos;
  private final TreeMap<Integer, Bytes> chunks = new TreeMap<>();
  private Window window;
  private int received;
  private long delivered;
  private long progressNanos;

  /** Starts on a link on which replies are expected to queue for so long. */
  Download(Candidate candidate, int chunkBytes, long queueNanos, long now) {
    this.expectedNanos = candidate.roundTripNanos + queueNanos;
    this.candidate = candidate;
    this.chunkBytes = chunkBytes;
    this.begunNanos = now;
    this.progressNanos = now;
    this.window = newWindow(now);
  }

  private Window newWindow(long now) {
    int count = (candidate.offer.length() - 1) / chunkBytes + 1;
    return new Window(count, chunkBytes, expectedNanos, now);
  }

  /** Starts again, because the candidate's offer has changed. */
  void restart(long now) {
    candidate.wastedBytes += received;
    chunks.clear();
    received = 0;
    window = newWindow(now);
  }

  /** Sends the requests that are due. */
  void request(long now, Consumer<SnapshotRequest> send) {
    window.request(now, chunk -> send.accept(new SnapshotRequest(candidate.offer.hash(), chunk)));
  }

  int received() {
    return received;
  }

  int remaining() {
    return candidate.offer.length() - received;
  }

  /** The bytes received, including those before a restart. */
  long delivered() {
    return delivered;
  }

  /** The bytes that are requested and have not arrived, at most. */
  long outstanding() {
    return (long) window.outstanding() * chunkBytes;
  }

  /** When the download began or last received a chunk. */
  long progressNanos() {
    return progressNanos;
  }

  /** Keeps a chunk if it is awaited and has the right length. */
  void add(SnapshotResponse response, long now, boolean isAlone) {
    Bytes bytes = response.bytes();
    long from = (long) response.chunk() * chunkBytes;
    if (bytes.length() == Math.min(chunkBytes, candidate.offer.length() - from)
        && window.onChunk(response.chunk(), now, isAlone)) {
      chunks.put(response.chunk(), Bytes.wrap(bytes.toByteArray())); // Without the frame.
      received += bytes.length();
      delivered += bytes.length();
      progressNanos = now;
    }
  }

  /** Returns the complete snapshot if it has the offered hash, and frees the chunks. */
  Optional<SnapshotRecord> finish() {
    byte[] content = new byte[received];
    chunks.forEach((index, chunk) -> chunk.copyTo(content, index * chunkBytes));
    chunks.clear();
    Bytes whole = Bytes.wrap(content);
    SnapshotResponse.Offer offer = candidate.offer;
    return Sha256.hash(whole).equals(offer.hash())
        ? Optional.of(new SnapshotRecord(offer.block(), offer.proof(), whole))
        : Optional.empty();
  }
}
