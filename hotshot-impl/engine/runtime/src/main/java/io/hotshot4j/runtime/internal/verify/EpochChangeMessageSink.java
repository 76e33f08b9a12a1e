package io.hotshot4j.runtime.internal.verify;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage;
import io.hotshot4j.transport.PeerId;

/** Receives the peers' messages about epochs, which bypass the replica. */
public interface EpochChangeMessageSink {

  /** A peer has sent a message of another epoch than the latest known. On the replica thread. */
  default void onEpochSeen(PeerId from, Epoch epoch) {}

  /**
   * Called when a peer has sent a message about the boundary between epochs. Runs on the replica
   * thread.
   */
  default void onEpochMessage(PeerId from, EpochChangeMessage message) {}

  /**
   * Called when a peer has asked for the members' reports of their latest views, which it needs to
   * rejoin after losing its safety record. The replica also receives the request. May be called on
   * any thread.
   */
  default void onReportRequest(PeerId from) {}
}
