package io.hotshot4j.settlement.internal.seats;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.support.internal.transport.SideChannel;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Carries the frames of an {@link Agreement} over the engine's transport. It also names the sealed
 * keys to that transport, which then lets them connect and catch up before any change is due.
 */
public final class SeatChannel extends SideChannel {
  /** Nodes without a stake table do not subscribe to it. */
  private static final Topic TOPIC = new Topic("staked-members");

  private final Mail mail = new Mail();

  // Guarded by this.
  private Set<PeerId> named = Set.of();
  private Set<PeerId> sealed = Set.of();

  /** Wraps a transport. */
  public SeatChannel(Transport transport) {
    super(transport, TOPIC, Frame.MARK);
  }

  /** Returns the agreement that uses this channel. Call it once. */
  public Agreement agreement(Bytes table, CryptoSuite crypto, Membership in, Agreement.Host host) {
    Agreement.Peers peers =
        new Agreement.Peers() {
          @Override
          public void send(PublicKey to, Frame frame) {
            SeatChannel.this.send(to.toPeerId(), frame.encoded());
          }

          @Override
          public void broadcast(Frame frame) {
            SeatChannel.this.broadcast(TOPIC, frame.encoded());
          }
        };
    return new Agreement(table, crypto, in, host, mail, peers);
  }

  /** Admits the keys of this seal instead of the previous one. */
  public synchronized void admit(Sealed seal) {
    Set<PeerId> peers = seal.keys().stream().map(PublicKey::toPeerId).collect(Collectors.toSet());
    if (!peers.equals(sealed)) {
      sealed = peers;
      onMembersNamed(named);
    }
  }

  @Override
  public synchronized void onMembersNamed(Set<PeerId> members) {
    named = Set.copyOf(members);
    Set<PeerId> all = new HashSet<>(members);
    all.addAll(sealed);
    super.onMembersNamed(all);
  }

  /** The mesh forgets the named keys when an epoch ends. */
  @Override
  public synchronized void onEpochEnd(ByteBuffer end) {
    super.onEpochEnd(end);
    if (!sealed.isEmpty()) {
      onMembersNamed(Set.of());
    }
  }

  @Override
  protected void receive(PeerId from, ByteBuffer frame) {
    mail.offer(from, frame);
  }
}
