package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.support.internal.transport.EndsFrames;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import io.hotshot4j.transport.tcp.internal.wire.OutgoingFrame;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks visits: connections that are about to be refused, between nodes that know different
 * epochs. Either node may be out of date, so the engines first exchange epoch ends: each epoch's
 * last block with its commit proof. No other frame passes, and the engine never sees the peer as
 * present. Event loop only, except for {@link #send}.
 */
final class EpochSyncConnections {
  private static final long LONGEST_MILLIS = 3_000;

  private record SyncConnection(MeshLink link, long epoch, boolean isAhead) {}

  private final Map<PeerId, SyncConnection> epochSyncs = new ConcurrentHashMap<>();

  /**
   * Keeps a link that will be refused open for a few seconds, to exchange proofs of epoch changes.
   * Requests the peer's proofs if it claims a later epoch.
   */
  void begin(MeshLink link, long peersEpoch, long ownEpoch, String whyRefused) {
    SyncConnection earlier =
        epochSyncs.put(link.peer(), new SyncConnection(link, peersEpoch, peersEpoch > ownEpoch));
    if (earlier != null) {
      earlier.link().close("a newer connection has replaced it");
    }
    // The dialing side waits twice as long, so that the refusing side closes first and the dialer
    // learns the reason.
    long millis = link.purpose.isEmpty() ? LONGEST_MILLIS : 2 * LONGEST_MILLIS;
    link.refuseAfter(millis, whyRefused);
    if (peersEpoch > ownEpoch) {
      link.write(MeshWireFormat.DATA, EndsFrames.request(ownEpoch));
    }
  }

  /**
   * Closes the sync connections to peers that knew a later epoch, once this node has caught up with
   * them. The next connection attempt may be admitted.
   */
  void onEpoch(long ownEpoch) {
    for (SyncConnection syncConnection : epochSyncs.values()) {
      if (syncConnection.isAhead() && syncConnection.epoch() <= ownEpoch) {
        syncConnection.link().refuse("the ends of epochs have been exchanged");
      }
    }
  }

  /**
   * Gives the engine a frame from a peer that is not admitted, but only if the frame requests or
   * carries proofs of epoch changes.
   */
  void onFrame(MeshLink link, int type, ByteBuffer body, InboundHandler engine) {
    if (isVisit(link)
        && type == MeshWireFormat.DATA
        && EndsFrames.includes(body)
        && engine.onFrame(link.peer(), body) != Admission.ACCEPTED) {
      link.refuse("it has sent more than the engine accepts");
    }
  }

  /**
   * Removes a closed link, and returns whether it was open only to exchange proofs of epoch
   * changes.
   */
  boolean onClosed(MeshLink link) {
    return link.isIdentified() && isVisit(link) && epochSyncs.remove(link.peer()) != null;
  }

  private boolean isVisit(MeshLink link) {
    SyncConnection syncConnection = epochSyncs.get(link.peer());
    return syncConnection != null && syncConnection.link().equals(link);
  }

  SendResult send(PeerId to, ByteBuffer frame) {
    SyncConnection syncConnection = epochSyncs.get(to);
    if (syncConnection == null || !EndsFrames.includes(frame)) {
      return SendResult.UNREACHABLE;
    }
    syncConnection.link().send(OutgoingFrame.data(frame));
    return SendResult.SENT;
  }
}
