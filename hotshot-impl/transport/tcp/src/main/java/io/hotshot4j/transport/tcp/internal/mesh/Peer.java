package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.tcp.internal.wire.MeshTrafficLane;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The connections to one process of a peer. If both ends dial at once, a lane has two, and frames
 * take the newer. The event loop changes this, and any thread may read its volatile fields.
 */
final class Peer {
  /**
   * The ticks that a peer must be present before it is used for relaying. A peer that has just
   * connected is probably still connecting to the other members.
   */
  private static final int SETTLED_TICKS = 10;

  final PeerId id;
  final Hash process;
  volatile boolean isMember;
  volatile boolean isPresent;
  volatile boolean maySubmit;
  volatile @Nullable Set<Topic> topics;

  /**
   * The permission to submit transactions ({@link #maySubmit}) that was last sent to the peer, or
   * null if none was sent since its connections changed.
   */
  private @Nullable Boolean toldMaySubmit;

  /** Whether the peer has said that this node may not submit transactions to it. */
  boolean refusesTransactions;

  /** Whether this peer's admission as a non-member has been logged. */
  boolean isLogged;

  /**
   * Whether, at the last tick, the peer's ping was overdue on a connection that is used for sending
   * to it.
   */
  boolean isSilent;

  private int presentTicks;

  final AddressGossipLimiter gossip = new AddressGossipLimiter(System.nanoTime());

  private final List<MeshLink> links = new ArrayList<>();
  private volatile @Nullable MeshLink control;
  private volatile @Nullable MeshLink bulk;

  Peer(PeerId id, Hash process) {
    this.id = id;
    this.process = process;
  }

  @Nullable MeshLink link(MeshTrafficLane lane) {
    return lane == MeshTrafficLane.CONTROL ? control : bulk;
  }

  /**
   * Returns the connections to this peer. The list is a copy, because closing a link removes it
   * from the original.
   */
  List<MeshLink> links() {
    return List.copyOf(links);
  }

  /** Adds a link, and closes an older one that the same end has opened for the same lane. */
  void add(MeshLink added) {
    for (MeshLink older : links()) {
      if (older.lane() == added.lane() && older.purpose.isPresent() == added.purpose.isPresent()) {
        links.remove(older);
        older.close("a newer connection has replaced it");
      }
    }
    links.add(added);
    choose();
  }

  boolean has(MeshLink link) {
    return links.contains(link);
  }

  void remove(MeshLink link) {
    links.remove(link);
    choose();
  }

  private void choose() {
    control = newest(MeshTrafficLane.CONTROL);
    toldMaySubmit = null;
    bulk = newest(MeshTrafficLane.BULK);
  }

  private @Nullable MeshLink newest(MeshTrafficLane lane) {
    return links.stream().filter(link -> link.lane() == lane).reduce((_, b) -> b).orElse(null);
  }

  /**
   * Tells the peer whether it may submit transactions, if that has changed. The flag travels in the
   * body of a ping, which peers without this feature ignore.
   */
  void tellRights() {
    MeshLink link = control;
    if (link != null && !Boolean.valueOf(maySubmit).equals(toldMaySubmit)) {
      toldMaySubmit = maySubmit;
      link.write(MeshWireFormat.PING, Bytes.wrap(new byte[] {(byte) (maySubmit ? 1 : 0)}));
    }
  }

  /**
   * Reads from a ping's body whether this node may submit transactions to the peer, and returns
   * whether that has changed.
   */
  boolean takeRights(ByteBuffer ping) {
    boolean before = refusesTransactions;
    refusesTransactions = ping.hasRemaining() ? ping.get() == 0 : before;
    return refusesTransactions != before;
  }

  /** Returns the memory that frames for this peer take. */
  long heldBytes() {
    return links.stream().mapToLong(MeshLink::heldBytes).sum();
  }

  void tick() {
    presentTicks = isPresent ? Math.min(presentTicks + 1, SETTLED_TICKS) : 0;
    isSilent = false;
    for (MeshLink link : links) {
      isSilent |= link.tick() && link.equals(link(link.lane()));
    }
  }

  boolean isSettled() {
    return presentTicks == SETTLED_TICKS;
  }

  boolean isComplete() {
    return control != null && bulk != null && topics != null;
  }

  boolean subscribesTo(Topic topic) {
    Set<Topic> wanted = topics;
    return wanted != null && wanted.contains(topic);
  }
}
