package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.cdn.internal.protocol.Messages;
import io.hotshot4j.transport.cdn.internal.protocol.Wire;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Notifies clients of connected peers. Changes are batched: when thousands of members connect at
 * once, a separate notice for each pair would take the server minutes.
 *
 * <p>Threads: guarded by the hub's lock.
 */
final class Presence {
  private final Set<Session> newcomers = new LinkedHashSet<>();
  private final List<Messages.Peer> changes = new ArrayList<>();

  /** Records the arrival of a client whose transport has started. */
  void come(Session session) {
    newcomers.add(session);
    changes.add(new Messages.Peer(session.peer(), true));
  }

  /** Records the departure of a client whose transport had started. */
  void leave(Session session) {
    newcomers.remove(session);
    changes.add(new Messages.Peer(session.peer(), false));
  }

  boolean hasChanged() {
    return !changes.isEmpty();
  }

  /**
   * Sends the recorded changes to the subscribed sessions. Newcomers get the full list of peers
   * instead.
   */
  void tell(Collection<Session> sessions) {
    List<Session> present = sessions.stream().filter(one -> one.topics() != null).toList();
    List<Session> settled = present.stream().filter(one -> !newcomers.contains(one)).toList();
    ByteBuf news =
        Unpooled.wrappedBuffer(
            changes.stream()
                .map(change -> Wire.frame(Wire.PEER, change.encoded()))
                .toArray(ByteBuf[]::new));
    Announcement.send(settled, news);
    List<PeerId> peers = present.stream().limit(Messages.MAX_PEERS).map(Session::peer).toList();
    Announcement.send(newcomers, Wire.frame(Wire.PEERS, new Messages.Peers(peers).encoded()));
    newcomers.clear();
    changes.clear();
  }
}
