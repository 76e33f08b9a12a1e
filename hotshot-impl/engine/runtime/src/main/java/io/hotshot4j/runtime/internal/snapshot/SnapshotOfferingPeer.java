package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.transport.PeerId;

/**
 * A member that has offered an acceptable snapshot during one search. Used on the loop of {@link
 * SnapshotDownloadCoordinator}.
 */
final class SnapshotOfferingPeer {
  /**
   * Limits how often a member may switch the snapshot that it offers. It may not switch again once
   * its switches have wasted this many times the snapshot's length in downloaded bytes, or
   * restarted the download this many times.
   */
  private static final int MAX_WASTED = 2;

  private final PeerId peer;

  /** How long the member's offer of a snapshot took to arrive. */
  private final long roundTripNanos;

  private SnapshotResponse.Offer offer;

  /** The downloaded bytes that were discarded because the member switched to another snapshot. */
  private long wastedBytes;

  /** How many downloads have ended because the member switched to another snapshot. */
  private int restarts;

  SnapshotOfferingPeer(PeerId peer, SnapshotResponse.Offer offer, long roundTripNanos) {
    this.peer = peer;
    this.offer = offer;
    this.roundTripNanos = roundTripNanos;
  }

  PeerId peer() {
    return peer;
  }

  long roundTripNanos() {
    return roundTripNanos;
  }

  SnapshotResponse.Offer offer() {
    return offer;
  }

  boolean mayChangeOffer() {
    return wastedBytes < (long) MAX_WASTED * offer.length() && restarts < MAX_WASTED;
  }

  void replaceOffer(SnapshotResponse.Offer next, long discardedBytes) {
    offer = next;
    wastedBytes += discardedBytes;
  }

  void restartWith(SnapshotResponse.Offer next) {
    offer = next;
    restarts++;
  }

  BlockHeight height() {
    return offer.block().height();
  }

  boolean hasContentOf(SnapshotResponse.Offer other) {
    return other.hash().equals(offer.hash()) && other.length() == offer.length();
  }
}
