package io.hotshot4j.transport.cdn.internal.client;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.support.internal.transport.NetworkKeys;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.cdn.internal.protocol.EpochMessages;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The keys that this node, while it is a member, asks the server to admit. Event loop only. */
final class NamedKeys {
  private NetworkKeys keys = NetworkKeys.NONE;
  private Set<PeerId> previous = Set.of();

  /** Sets the members of the genesis, unless members are known. */
  void begin(Committee first) {
    if (keys.current().isEmpty()) {
      keys = keys.with(first);
      previous = keys.current();
    }
  }

  void onEpochEnd(Committee next) {
    previous = keys.current();
    keys = keys.followedBy(next);
  }

  void change(UnaryOperator<NetworkKeys> change) {
    keys = change.apply(keys);
  }

  /**
   * Returns the named keys and the former members, and also those that have just joined: the server
   * may not have verified their epoch yet, or may lack its protocol version.
   */
  EpochMessages.Names names() {
    List<PublicKey> others =
        Stream.of(keys.current(), keys.named(), keys.former())
            .flatMap(Set::stream)
            .filter(key -> !(keys.current().contains(key) && previous.contains(key)))
            .filter(keys::admits)
            .distinct()
            .limit(EpochMessages.Names.MAX_KEYS)
            .map(key -> new PublicKey(Bytes.wrap(key.toByteArray())))
            .toList();
    return new EpochMessages.Names(keys.epoch(), others);
  }
}
