package io.hotshot4j.settlement.internal.seats;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.settlement.internal.l1.StakeTableContract;
import io.hotshot4j.support.internal.transport.SideChannels;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Carries the frames of an {@link Agreement} over the engine's transport. It also lets the keys in
 * the stake table's snapshot connect to that transport, so that their nodes can catch up before
 * they become members.
 */
public final class SeatChannel implements Agreement.Peers {
  /** The broadcast topic for {@link Frame}s. Nodes without a stake table do not subscribe to it. */
  private static final Topic TOPIC = new Topic("staked-members");

  /** How long a former member may stay connected, to hand over its pending transactions. */
  private static final long HANDOVER_MILLIS = 600_000;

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

  /**
   * Lets the keys in a stake table snapshot, and members that have just left, connect to the
   * transport. The peer-to-peer transport by itself admits former members only for one more epoch,
   * which may last only seconds.
   *
   * @param history finds the members of an earlier epoch
   */
  public void admit(
      Optional<SealAtPosition> seal,
      Membership latest,
      Function<Epoch, Optional<Membership>> history,
      long now) {
    Set<PeerId> peers = new HashSet<>();
    Membership in = latest;
    while (!in.epoch().equals(Epoch.FIRST)
        && now - in.root().header().timestampMillis() < HANDOVER_MILLIS) {
      in = history.apply(new Epoch(in.epoch().value() - 1)).orElseThrow();
      for (Member member : in.committee().members()) {
        if (latest.committee().indexOf(member.key()).isEmpty()
            && peers.size() < StakeTableContract.MAX_SEATS) {
          peers.add(member.key().toPeerId());
        }
      }
    }
    seal.ifPresent(it -> it.keys().forEach(key -> peers.add(key.toPeerId())));
    router.admit(peers);
  }
}
