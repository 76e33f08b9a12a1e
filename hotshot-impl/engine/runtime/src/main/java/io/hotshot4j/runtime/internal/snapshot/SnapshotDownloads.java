package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Creates and manages the downloads of one snapshot search, in the way that the snapshot format
 * (whole or streamed) requires. Used on the loop of {@link SnapshotDownloadCoordinator}.
 */
public abstract class SnapshotDownloads {
  SnapshotDownloads() {}

  /**
   * Returns a manager that downloads snapshots into memory. Each may have at most {@code maxBytes},
   * and must pass {@code check}.
   */
  public static SnapshotDownloads whole(
      int chunkBytes,
      long maxBytes,
      Function<SnapshotWithBlockRecord, CompletableFuture<Boolean>> check) {
    return new SnapshotDownloads() {
      @Override
      CompletableFuture<Boolean> accepts(SnapshotWithBlockRecord record) {
        return check.apply(record);
      }

      @Override
      Optional<String> objectionTo(SnapshotResponse.Offer offer) {
        if (offer.hash().equals(StreamedSnapshotServer.id(offer.block()))) {
          return Optional.of("it is streamed, but this application's snapshots are not");
        }
        return offer.length() > maxBytes
            ? Optional.of(
                "it has " + offer.length() + " bytes, but at most " + maxBytes + " are allowed")
            : Optional.empty();
      }

      @Override
      SnapshotDownload begin(SnapshotOfferingPeer candidate, long queueNanos, long now) {
        return new InMemoryDownload(candidate, chunkBytes, queueNanos, now);
      }
    };
  }

  abstract Optional<String> objectionTo(SnapshotResponse.Offer offer);

  /**
   * Starts a download from a candidate. {@code queueNanos} is how long replies are expected to
   * queue on the link.
   */
  abstract SnapshotDownload begin(SnapshotOfferingPeer candidate, long queueNanos, long now);

  /** Whether a complete download may be stored. The result never fails. */
  CompletableFuture<Boolean> accepts(SnapshotWithBlockRecord record) {
    return CompletableFuture.completedFuture(true);
  }

  /** Whether one member can continue what another has sent. */
  boolean areResumable() {
    return false;
  }

  /**
   * Does a short step of the preparation for a snapshot search, such as rereading partial
   * downloads, and returns whether more remains.
   */
  boolean prepare() throws IOException {
    return false;
  }

  /**
   * Returns the request that asks a member which snapshot it has, for use while nothing is being
   * downloaded.
   */
  SnapshotRequest inquiry() {
    return SnapshotRequest.OFFER;
  }

  /** The number of bytes that a download from this candidate would start with. */
  long stored(SnapshotOfferingPeer candidate) {
    return 0;
  }

  /**
   * Deletes some of the data that earlier downloads have left.
   *
   * @param offering gives the stake of the members that offer a state
   */
  void retain(List<SnapshotDownload> running, ToLongFunction<Hash> offering) throws IOException {}

  /** Ends the search, once its loop has ended. Idempotent. */
  void close() {}
}
