package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An immutable routing table. It is replaced when a client connects or leaves, so relaying takes no
 * lock.
 */
final class RoutingTable {
  static final RoutingTable NONE = new RoutingTable(List.of());

  private final Map<PeerId, ClientSession> byPeer = new HashMap<>();
  private final Map<String, List<ClientSession>> byTopic = new HashMap<>();

  /** Builds the routes to those sessions that have subscribed. */
  RoutingTable(Collection<ClientSession> sessions) {
    for (ClientSession session : sessions) {
      var topics = session.topics();
      if (topics != null) {
        byPeer.put(session.peer(), session);
        topics.forEach(
            topic -> byTopic.computeIfAbsent(topic.name(), _ -> new ArrayList<>()).add(session));
      }
    }
  }

  @Nullable ClientSession peer(PeerId peer) {
    return byPeer.get(peer);
  }

  List<ClientSession> topic(String name) {
    return byTopic.getOrDefault(name, List.of());
  }
}
