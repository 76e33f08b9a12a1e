package io.hotshot4j.settlement.internal.seats;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.support.internal.transport.SideChannels;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Carries the frames of an {@link Agreement} over the engine's transport. It also lets the keys in
 * the stake table's snapshot connect to that transport, so that their nodes can catch up before
 * they become members.
 */
public final class SeatChannel implements Agreement.Peers {
  /** The broadcast topic for {@link Frame}s. Nodes without a stake table do not subscribe to it. */
  private static final Topic TOPIC = new Topic("staked-members");

  private final SeatMailbox mailbox = new SeatMailbox();
  private final SideChannels router;

  /** Creates a channel that shares a transport with the consensus engine. */
  public SeatChannel(Transport transport) {
    router = SideChannels.register(transport, TOPIC, Frame.MARK, mailbox::offer);
  }

  /** Returns the wrapped transport for the consensus engine, which hides this channel's frames. */
  public Transport transport() {
    return router;
  }

  /** Creates the {@link Agreement} that sends and receives over this channel. Call it once. */
  public Agreement agreement(Bytes table, CryptoSuite crypto, Membership in, Agreement.Host host) {
    return new Agreement(table, crypto, in, host, mailbox, this);
  }

  @Override
  public void send(PublicKey to, Frame frame) {
    router.send(to.toPeerId(), frame.encoded());
  }

  @Override
  public void broadcast(Frame frame) {
    router.broadcast(TOPIC, frame.encoded());
  }

  /** Lets the keys in a stake table snapshot connect to the transport. */
  public void admit(Optional<SealAtPosition> seal) {
    router.admit(
        seal.stream()
            .flatMap(it -> it.keys().stream())
            .map(PublicKey::toPeerId)
            .collect(Collectors.toSet()));
  }
}
