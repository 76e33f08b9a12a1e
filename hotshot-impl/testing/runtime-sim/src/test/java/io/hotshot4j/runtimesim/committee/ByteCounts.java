package io.hotshot4j.runtimesim.committee;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.tcp.MeshOptions;
import io.hotshot4j.transport.tcp.internal.pieces.AsyncErasureCoder;
import io.hotshot4j.transport.tcp.internal.pieces.ErasureCodedBroadcastSender;
import io.hotshot4j.transport.tcp.internal.pieces.PieceExchangeMeshAccess;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import io.hotshot4j.transport.tcp.internal.wire.OutgoingFrame;
import java.nio.ByteBuffer;
import java.util.List;

/** The bytes that each member sends and receives on the mesh, and would send through a CDN. */
final class ByteCounts {
  final long[] sent;
  final long[] received;
  final long[] sentToCdn;
  long sentByCdn;

  private final List<PeerId> peers;

  ByteCounts(List<PeerId> peers) {
    this.peers = peers;
    sent = new long[peers.size()];
    received = new long[peers.size()];
    sentToCdn = new long[peers.size()];
  }

  /** Counts a frame, which the mesh's own code splits into pieces if it would by default. */
  void add(PeerId from, List<PeerId> to, ByteBuffer frame) {
    sentToCdn[peers.indexOf(from)] += frame.remaining();
    sentByCdn += (long) frame.remaining() * to.size();
    var splitter =
        new ErasureCodedBroadcastSender(
            from,
            new Pieces(from, to),
            new AsyncErasureCoder(Runnable::run),
            MeshOptions.DEFAULT_PIECES_FROM);
    if (splitter.pays(frame.remaining(), to.size())) {
      splitter.send(frame, to);
    } else {
      to.forEach(it -> carry(from, it, frame.remaining()));
    }
  }

  private void carry(PeerId from, PeerId to, long bytes) {
    if (!from.equals(to)) {
      sent[peers.indexOf(from)] += bytes;
      received[peers.indexOf(to)] += bytes;
    }
  }

  /** Each recipient passes its piece on to all the others. */
  private final class Pieces implements PieceExchangeMeshAccess {
    private final PeerId origin;
    private final List<PeerId> recipients;

    Pieces(PeerId origin, List<PeerId> recipients) {
      this.origin = origin;
      this.recipients = recipients;
    }

    @Override
    public void send(PeerId to, OutgoingFrame frame) {
      int bytes = frame.prefix().length() + frame.payload().remaining();
      carry(origin, to, bytes);
      if (frame.type() == MeshWireFormat.PIECE) {
        recipients.forEach(it -> carry(to, it, bytes));
      }
    }

    @Override
    public boolean isConnected(PeerId peer) {
      return true;
    }

    @Override
    public boolean relay(PeerId to, OutgoingFrame frame) {
      throw new UnsupportedOperationException("an origin relays nothing");
    }

    @Override
    public void deliver(PeerId from, Bytes frame) {
      throw new UnsupportedOperationException("an origin restores nothing");
    }
  }
}
