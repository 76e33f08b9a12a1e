package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import java.util.Optional;

/**
 * A snapshot download into memory. Only the pieces that have arrived use memory, whatever length
 * was offered.
 */
final class InMemoryDownload extends SnapshotDownload {
  private int received;

  InMemoryDownload(SnapshotOfferingPeer candidate, int pieceBytes, long queueNanos, long now) {
    super(candidate, candidate.offer().length(), pieceBytes, queueNanos, now);
  }

  @Override
  long length() {
    return candidate().offer().length();
  }

  @Override
  long received() {
    return received;
  }

  @Override
  long delivered() {
    return transferred();
  }

  @Override
  long remaining(SnapshotDownload rival) {
    return length() - received;
  }

  @Override
  boolean hasAll() {
    return received == length();
  }

  @Override
  boolean follow(SnapshotResponse.Offer offer, long now) {
    if (candidate().hasContentOf(offer)) {
      candidate().replaceOffer(offer, 0);
    } else {
      candidate().replaceOffer(offer, received);
      received = 0;
      restart(offer.length(), now);
    }
    return true;
  }

  @Override
  void add(SnapshotResponse response, long now, boolean isAlone) {
    int length = response.bytes().length();
    long from = (long) response.chunk() * pieceBytes;
    if (length == Math.min(pieceBytes, length() - from) && keep(response, now, isAlone)) {
      received += length;
    }
  }

  @Override
  Optional<SnapshotWithBlockRecord> advance() throws DecodeException {
    if (!hasAll()) {
      return Optional.empty();
    }
    byte[] content = new byte[received];
    pieces.forEach((index, piece) -> piece.copyTo(content, index * pieceBytes));
    pieces.clear();
    Bytes whole = Bytes.wrap(content);
    SnapshotResponse.Offer offer = candidate().offer();
    if (!Sha256.hash(whole).equals(offer.hash())) {
      throw new DecodeException("does not match the offered hash");
    }
    return Optional.of(
        new SnapshotWithBlockRecord(offer.block(), offer.proof(), whole, Optional.empty()));
  }
}
