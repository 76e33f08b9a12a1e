package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The subjects of one network: {@code PREFIX.NETWORK.ROLE.LANE.DESTINATION}. */
final class Subjects {
  /** The last token of the NATS subjects for heartbeats, which address all nodes. */
  static final String ALL = "all";

  /**
   * The properties that a subject implies for its messages.
   *
   * @param fromMember whether the publisher claims to be a member, which permissions may restrict
   */
  record Route(NatsTrafficLane lane, boolean fromMember, boolean isBroadcast) {}

  private final String root;
  private final String heartbeats;

  Subjects(String prefix, Hash genesis) {
    root = prefix + "." + abbreviated(genesis.toByteArray());
    heartbeats = name(true, NatsTrafficLane.CONTROL, ALL);
  }

  /**
   * Returns the last token of the NATS subjects that address a peer, made from the first 8 bytes of
   * its id. Peers that share these bytes receive each other's messages, and drop them.
   */
  static String of(PeerId peer) {
    return "peer." + abbreviated(peer.toByteArray());
  }

  /**
   * Returns the last token of a topic's NATS subjects. Dots become underscores, because a topic may
   * have them where a subject must not.
   */
  static String of(Topic topic) {
    return "topic." + topic.name().replace('.', '_');
  }

  private static String abbreviated(byte[] bytes) {
    return HexFormat.of().formatHex(bytes, 0, Math.min(8, bytes.length));
  }

  String name(boolean fromMember, NatsTrafficLane lane, String destination) {
    return root + (fromMember ? ".member." : ".observer.") + lane + "." + destination;
  }

  /** Returns the subject of the members' heartbeats. */
  String heartbeats() {
    return heartbeats;
  }

  /** Returns a subject of each kind that a member publishes on. */
  Set<String> publishedByMember(PeerId self, Set<Topic> topics) {
    return wantedBy(self, true, topics).entrySet().stream()
        .filter(each -> each.getValue().fromMember())
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** Returns the subjects that a node subscribes to. Only members hear observers' heartbeats. */
  Map<String, Route> wantedBy(PeerId self, boolean isMember, Set<Topic> topics) {
    Map<String, Route> routes = new HashMap<>();
    for (boolean fromMember : List.of(true, false)) {
      for (NatsTrafficLane lane : NatsTrafficLane.values()) {
        routes.put(name(fromMember, lane, of(self)), new Route(lane, fromMember, false));
        for (Topic topic : topics) {
          routes.put(name(fromMember, lane, of(topic)), new Route(lane, fromMember, true));
        }
      }
      if (fromMember || isMember) {
        routes.put(
            name(fromMember, NatsTrafficLane.CONTROL, ALL),
            new Route(NatsTrafficLane.CONTROL, fromMember, true));
      }
    }
    return Collections.unmodifiableMap(routes);
  }
}
