package io.hotshot4j.transport.tcp.internal.pieces;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import io.hotshot4j.transport.tcp.internal.wire.OutgoingFrame;
import io.hotshot4j.vid.ReedSolomon;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The origin's side of a large broadcast: splits the frame into erasure-coded pieces. The origin
 * uploads 1.5 times the frame's size, however many recipients there are, and each recipient then
 * uploads as much. Thread-safe.
 */
public final class ErasureCodedBroadcastSender {
  /**
   * The number of recent broadcast frames kept, to be sent whole to recipients that cannot collect
   * enough erasure-coded pieces from the others.
   */
  private static final int KEPT = 4;

  private final PeerId self;
  private final PieceExchangeMeshAccess pieceTransport;
  private final AsyncErasureCoder coder;
  private final long minSaving;

  // Guarded by this.
  private final Deque<RetainedFrame> retainedFrame = new ArrayDeque<>();
  private long nextId = ThreadLocalRandom.current().nextLong();

  private record RetainedFrame(long id, ByteBuffer frame, Set<PeerId> mayAsk) {}

  /**
   * Creates a splitter that uses pieces only where they save at least {@code minSaving} bytes of
   * transfer.
   */
  public ErasureCodedBroadcastSender(
      PeerId self,
      PieceExchangeMeshAccess pieceTransport,
      AsyncErasureCoder coder,
      long minSaving) {
    this.self = self;
    this.pieceTransport = pieceTransport;
    this.coder = coder;
    this.minSaving = minSaving;
  }

  /**
   * Returns whether sending a frame in pieces is quicker than sending it whole to each recipient.
   * The two hops of the pieces take as long as three whole copies.
   */
  public boolean pays(int length, int recipients) {
    long manifests = (long) BroadcastManifest.ENTRY_BYTES * recipients * recipients;
    long saving = (recipients - 3L) * length - manifests;
    return length > MeshWireFormat.CONTROL_BYTES && saving > 0 && saving >= minSaving;
  }

  /** Sends a frame in pieces, or returns false if the coder is too busy. */
  public boolean send(ByteBuffer frame, List<PeerId> recipients) {
    ByteBuffer whole = frame.duplicate();
    return coder.offer(recipients.size(), code -> split(code, whole, recipients));
  }

  private void split(ReedSolomon code, ByteBuffer frame, List<PeerId> recipients) {
    List<Bytes> pieces = code.encode(Bytes.wrap(frame.duplicate()));
    List<Hash> hashes = pieces.stream().map(Sha256::hash).toList();
    long id = keep(frame, recipients);
    Bytes manifest = new BroadcastManifest(id, frame.remaining(), recipients, hashes).encoded();
    for (PeerId recipient : recipients) {
      pieceTransport.send(
          recipient,
          new OutgoingFrame(MeshWireFormat.MANIFEST, Bytes.EMPTY, manifest.asReadOnlyBuffer()));
    }
    for (int i = 0; i < recipients.size(); i++) {
      pieceTransport.send(
          recipients.get(i), new ErasureCodedPiece(self, id, pieces.get(i)).outgoing());
    }
  }

  private synchronized long keep(ByteBuffer frame, List<PeerId> recipients) {
    retainedFrame.add(new RetainedFrame(nextId, frame, new HashSet<>(recipients)));
    if (retainedFrame.size() > KEPT) {
      retainedFrame.remove();
    }
    return nextId++;
  }

  /**
   * Sends a broadcast frame whole to a recipient that requests it instead of its pieces, if the
   * frame is still kept. Each recipient gets it at most once.
   */
  public synchronized void onWholeRequest(PeerId from, Bytes body) throws DecodeException {
    long id = new CanonicalReader(body).i64();
    for (RetainedFrame each : retainedFrame) {
      if (each.id() == id && each.mayAsk().remove(from)) {
        pieceTransport.send(from, OutgoingFrame.data(each.frame()));
      }
    }
  }
}
