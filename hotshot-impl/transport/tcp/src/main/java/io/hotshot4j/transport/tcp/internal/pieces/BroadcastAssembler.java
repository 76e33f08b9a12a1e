package io.hotshot4j.transport.tcp.internal.pieces;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.support.internal.transport.FrameLimit;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import io.hotshot4j.transport.tcp.internal.wire.OutgoingFrame;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;

/**
 * The recipients' side of a large broadcast: forwards this node's erasure-coded piece and restores
 * the frame. The manifest (the list of the pieces' hashes) comes directly from the broadcasting
 * member, so no other member can alter the frame. All limits are per member, so none can use up
 * another's capacity. Event loop only.
 */
public final class BroadcastAssembler {
  /**
   * The number of recent broadcasts remembered per broadcasting member, so that erasure-coded
   * pieces that arrive late are recognized.
   */
  private static final int REMEMBERED = 16;

  /**
   * The maximum number of erasure-coded pieces kept per sender that arrive before their broadcast's
   * manifest, which has the hashes to verify them.
   */
  private static final int EARLY = 4;

  /**
   * The maximum number of one broadcasting member's erasure-coded pieces that may be queued for
   * forwarding to one peer.
   */
  private static final int RELAYING = 2;

  /** The least time without a new piece after which the origin is asked for the whole frame. */
  private static final long STALL_TIMEOUT_NANOS = 1_000_000_000L;

  private static final long LIFETIME_NANOS = 30_000_000_000L;

  private final PeerId self;
  private final PieceExchangeMeshAccess pieceTransport;
  private final AsyncErasureCoder coder;
  private final Executor loop;
  private final IntSupplier longestFrame;
  private final Map<PeerId, Sender> senders = new HashMap<>();
  private long now;

  private static final class Sender {
    final Deque<Assembly> assemblies = new ArrayDeque<>();
    final Deque<ErasureCodedPiece> early = new ArrayDeque<>();

    /**
     * The pieces of this member's broadcasts that were queued for forwarding, by target peer. A
     * buffer with no bytes remaining has left the send queue.
     */
    final Map<PeerId, List<ByteBuffer>> relayed = new HashMap<>();

    long heardNanos;
  }

  private static final class Assembly {
    final BroadcastManifest manifest;
    final SortedMap<Integer, Bytes> pieces = new TreeMap<>();
    final BitSet seen = new BitSet();
    final long begunNanos;
    long grownNanos;
    boolean isCollecting = true;

    /**
     * Whether the whole frame may be requested: true from the arrival of this node's own piece
     * until that request.
     */
    boolean mayAsk;

    Assembly(BroadcastManifest manifest, long now) {
      this.manifest = manifest;
      this.begunNanos = now;
    }

    /**
     * Returns whether pieces have stopped arriving, so that the whole frame should be requested.
     * The timeout is longer if pieces came slowly, because whole frames would make slow links
     * worse.
     */
    boolean isStalled(long now) {
      long timeout = Math.max(STALL_TIMEOUT_NANOS, 2 * (grownNanos - begunNanos));
      return isCollecting && mayAsk && now - grownNanos > timeout;
    }

    void stop() {
      isCollecting = false;
      pieces.clear();
    }
  }

  public BroadcastAssembler(
      PeerId self,
      PieceExchangeMeshAccess pieceTransport,
      AsyncErasureCoder coder,
      Executor loop,
      IntSupplier longestFrame) {
    this.self = self;
    this.pieceTransport = pieceTransport;
    this.coder = coder;
    this.loop = loop;
    this.longestFrame = longestFrame;
  }

  /**
   * Requests the whole frame of each broadcast whose erasure-coded pieces have stopped arriving,
   * and drops the state of members that have long sent none.
   */
  public void tick(long nanos) {
    now = nanos;
    senders.values().removeIf(sender -> now - sender.heardNanos > LIFETIME_NANOS);
    senders.forEach((origin, sender) -> {
      for (Assembly assembly : sender.assemblies) {
        if (assembly.isStalled(now)) {
          assembly.mayAsk = false;
          askForWhole(origin, assembly.manifest);
        }
      }
    });
  }

  private Sender heardFrom(PeerId member) {
    Sender sender = senders.computeIfAbsent(member, _ -> new Sender());
    sender.heardNanos = now;
    return sender;
  }

  public void onManifest(PeerId origin, Bytes body) throws DecodeException {
    BroadcastManifest manifest = BroadcastManifest.decode(body, FrameLimit.MAX_BYTES);
    if (!manifest.recipients().contains(self)) {
      throw new DecodeException("a manifest does not name its recipient");
    }
    if (!fits(manifest)) {
      return;
    }
    Assembly assembly = new Assembly(manifest, now);
    add(heardFrom(origin).assemblies, assembly);
    long reachable = 1 + manifest.recipients().stream().filter(pieceTransport::isConnected).count();
    if (reachable < manifest.needed()) {
      assembly.stop();
      askForWhole(origin, manifest);
    }
    senders.forEach((from, sender) -> {
      for (ErasureCodedPiece piece : List.copyOf(sender.early)) {
        if (piece.origin().equals(origin) && piece.id() == manifest.id()) {
          sender.early.remove(piece);
          take(assembly, from, piece);
        }
      }
    });
  }

  /**
   * Answers the announcement of an erasure-coded broadcast by requesting the whole frame instead.
   * Used when this node does not know the sender as a member.
   */
  public void decline(PeerId origin, Bytes body) throws DecodeException {
    BroadcastManifest manifest = BroadcastManifest.decode(body, FrameLimit.MAX_BYTES);
    if (fits(manifest)) {
      askForWhole(origin, manifest);
    }
  }

  /** Returns false for a frame whose length only a later epoch than this node's can allow. */
  private boolean fits(BroadcastManifest manifest) {
    return manifest.length() <= longestFrame.getAsInt();
  }

  private void askForWhole(PeerId origin, BroadcastManifest manifest) {
    ByteBuffer id = new CanonicalWriter(8).i64(manifest.id()).toBytes().toFrame();
    pieceTransport.send(origin, new OutgoingFrame(MeshWireFormat.WHOLE_REQUEST, Bytes.EMPTY, id));
  }

  /**
   * Adds a broadcast to those being reassembled from one sender. Stops collecting pieces for the
   * older ones once the total length exceeds twice the maximum frame length.
   */
  private void add(Deque<Assembly> assemblies, Assembly newest) {
    assemblies.addFirst(newest);
    if (assemblies.size() > REMEMBERED) {
      assemblies.removeLast();
    }
    long bytes = 0;
    for (Assembly each : assemblies) {
      bytes += each.isCollecting ? each.manifest.length() : 0;
      if (bytes > 2L * longestFrame.getAsInt()) {
        each.stop();
      }
    }
  }

  public void onPiece(PeerId from, Bytes body) throws DecodeException {
    ErasureCodedPiece piece = ErasureCodedPiece.decode(body);
    Optional<Assembly> assembly =
        Optional.ofNullable(senders.get(piece.origin())).stream()
            .flatMap(origin -> origin.assemblies.stream())
            .filter(each -> each.manifest.id() == piece.id())
            .findFirst();
    if (assembly.isPresent()) {
      take(assembly.get(), from, piece);
      return;
    }
    Deque<ErasureCodedPiece> early = heardFrom(from).early;
    early.add(piece);
    while (early.size() > EARLY
        || early.stream().mapToLong(each -> each.data().length()).sum() > longestFrame.getAsInt()) {
      early.remove();
    }
  }

  private void take(Assembly assembly, PeerId from, ErasureCodedPiece piece) {
    BroadcastManifest manifest = assembly.manifest;
    boolean isOwn = from.equals(piece.origin());
    int index = manifest.recipients().indexOf(isOwn ? self : from);
    if (index < 0 || assembly.seen.get(index) || !isOwn && !assembly.isCollecting) {
      return;
    }
    assembly.seen.set(index);
    if (!manifest.matches(index, piece.data())) {
      return; // Drop the piece without blaming its sender: the origin may be the faulty one.
    }
    assembly.grownNanos = now;
    if (isOwn) {
      assembly.mayAsk = true;
      passOn(manifest, index, piece);
    }
    if (assembly.isCollecting) {
      assembly.pieces.put(index, piece.data());
      if (assembly.pieces.size() == manifest.needed()) {
        restore(piece.origin(), manifest, new TreeMap<>(assembly.pieces));
        assembly.stop();
      }
    }
  }

  /**
   * Forwards this node's piece to the other recipients. Starts with the next one in the list, so
   * that the members do not all serve the same one first.
   */
  private void passOn(BroadcastManifest manifest, int own, ErasureCodedPiece piece) {
    Map<PeerId, List<ByteBuffer>> relayed =
        Objects.requireNonNull(senders.get(piece.origin())).relayed;
    relayed.keySet().removeIf(peer -> !pieceTransport.isConnected(peer));
    List<PeerId> recipients = manifest.recipients();
    for (int step = 1; step < recipients.size(); step++) {
      PeerId to = recipients.get((own + step) % recipients.size());
      if (pieceTransport.isConnected(to)) {
        List<ByteBuffer> waiting = relayed.computeIfAbsent(to, _ -> new ArrayList<>());
        waiting.removeIf(payload -> !payload.hasRemaining());
        OutgoingFrame frame = piece.outgoing();
        if (waiting.size() < RELAYING && pieceTransport.relay(to, frame)) {
          waiting.add(frame.payload());
        }
      }
    }
  }

  private void restore(
      PeerId origin, BroadcastManifest manifest, SortedMap<Integer, Bytes> pieces) {
    boolean isQueued =
        coder.offer(
            manifest.recipients().size(),
            code -> {
              Bytes frame = code.decode(pieces, manifest.length());
              loop.execute(() -> pieceTransport.deliver(origin, frame));
            });
    if (!isQueued) {
      askForWhole(origin, manifest);
    }
  }
}
