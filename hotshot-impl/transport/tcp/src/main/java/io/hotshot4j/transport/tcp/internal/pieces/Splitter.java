package io.hotshot4j.transport.tcp.internal.pieces;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.tcp.internal.wire.Outgoing;
import io.hotshot4j.transport.tcp.internal.wire.Wire;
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
public final class Splitter {
  /** So many frames are kept for recipients that cannot reach enough of the others. */
  private static final int KEPT = 4;

  private final PeerId self;
  private final Members members;
  private final Coder coder;
  private final long minSaving;

  // Guarded by this.
  private final Deque<Kept> kept = new ArrayDeque<>();
  private long nextId = ThreadLocalRandom.current().nextLong();

  private record Kept(long id, ByteBuffer frame, Set<PeerId> mayAsk) {}

  /**
   * Creates a splitter that uses pieces only where they save at least {@code minSaving} bytes of
   * transfer.
   */
  public Splitter(PeerId self, Members members, Coder coder, long minSaving) {
    this.self = self;
    this.members = members;
    this.coder = coder;
    this.minSaving = minSaving;
  }

  /**
   * Returns whether sending a frame in pieces is quicker than sending it whole to each recipient.
   * The two hops of the pieces take as long as three whole copies.
   */
  public boolean pays(int length, int recipients) {
    long manifests = (long) Manifest.ENTRY_BYTES * recipients * recipients;
    long saving = (recipients - 3L) * length - manifests;
    return length > Wire.CONTROL_BYTES && saving > 0 && saving >= minSaving;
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
    Bytes manifest = new Manifest(id, frame.remaining(), recipients, hashes).encoded();
    for (PeerId recipient : recipients) {
      members.send(
          recipient, new Outgoing(Wire.MANIFEST, Bytes.EMPTY, manifest.asReadOnlyBuffer()));
    }
    for (int i = 0; i < recipients.size(); i++) {
      members.send(recipients.get(i), new Piece(self, id, pieces.get(i)).outgoing());
    }
  }

  private synchronized long keep(ByteBuffer frame, List<PeerId> recipients) {
    kept.add(new Kept(nextId, frame, new HashSet<>(recipients)));
    if (kept.size() > KEPT) {
      kept.remove();
    }
    return nextId++;
  }

  /** A recipient asks for a whole frame, which it gets once. */
  public synchronized void onWholeRequest(PeerId from, Bytes body) throws DecodeException {
    long id = new CanonicalReader(body).i64();
    for (Kept each : kept) {
      if (each.id() == id && each.mayAsk().remove(from)) {
        members.send(from, Outgoing.data(each.frame()));
      }
    }
  }
}
