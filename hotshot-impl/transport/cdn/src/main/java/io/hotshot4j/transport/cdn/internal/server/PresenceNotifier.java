package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.ControlMessages;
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
 * <p>Threads: guarded by the lock of {@code SharedServerState}.
 */
final class PresenceNotifier {
  private final Set<ClientSession> newcomers = new LinkedHashSet<>();
  private final List<ControlMessages.Peer> changes = new ArrayList<>();

  /** Records the arrival of a client whose transport has started. */
  void come(ClientSession session) {
    newcomers.add(session);
    changes.add(new ControlMessages.Peer(session.peer(), true));
  }

  /** Records the departure of a client whose transport had started. */
  void leave(ClientSession session) {
    newcomers.remove(session);
    changes.add(new ControlMessages.Peer(session.peer(), false));
  }

  boolean hasChanged() {
    return !changes.isEmpty();
  }

  /**
   * Sends the recorded changes to the subscribed sessions. Newcomers get the full list of peers
   * instead.
   */
  void tell(Collection<ClientSession> sessions) {
    List<ClientSession> present = sessions.stream().filter(one -> one.topics() != null).toList();
    List<ClientSession> settled = present.stream().filter(one -> !newcomers.contains(one)).toList();
    ByteBuf news =
        Unpooled.wrappedBuffer(
            changes.stream()
                .map(change -> CdnWireFormat.frame(CdnWireFormat.PEER, change.encoded()))
                .toArray(ByteBuf[]::new));
    SharedFrameBroadcast.send(settled, news);
    List<PeerId> peers =
        present.stream().limit(ControlMessages.MAX_PEERS).map(ClientSession::peer).toList();
    SharedFrameBroadcast.send(
        newcomers,
        CdnWireFormat.frame(CdnWireFormat.PEERS, new ControlMessages.Peers(peers).encoded()));
    newcomers.clear();
    changes.clear();
  }
}
